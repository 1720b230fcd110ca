// The core of `troupe node remove`: admit, drain, admit again, shut down, remove from the configuration. The kernel
// ends the operation when the node has no vote (remove_node_rules.cpp).
#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/operations/admission.hpp"
#include "actors/operations/drain.hpp"
#include "conf/membership/without_node.hpp"
#include "conf/validate/known_findings.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/events/text.hpp"

#include <algorithm>

namespace troupe::operations {

namespace removal_detail {

constexpr duration election_limit = std::chrono::minutes{5};
// After the shutdown the operator's timeout no longer applies, but the reservation must not last for ever.
constexpr duration patience_after_shutdown = std::chrono::minutes{30};
// A daemon that is cut off before it learns that it has left would not disarm its watchdog.
constexpr stamp::duration max_wait_for_exit = std::chrono::seconds{5};

bool is_off(const cluster::state& s, const node_name& node) {
  if (cluster::is_lost_and_removable(s, node)) return true;
  return cluster::is_away(*cluster::member_of(s, node)) && !cluster::holds_anything(s, node);
}

command::config_set configuration_without(const cluster::state& s, const node_name& node) {
  return {s.version_of(cluster::configuration_key{}), conf::without_node(s.config().value, node).configuration,
          "remove node " + node.text};
}

// Errors that the configuration has already do not count.
std::optional<cause> new_error(const config::cluster& present, const config::cluster& next, const node_name& node) {
  for (const auto& f : conf::new_findings(present, next))
    if (f.level == conf::severity::error)
      return cause{.kind = name_of(cause_kind::invalid_configuration),
                   .node = node,
                   .detail = f.key.text() + ": " + f.what + "; " + f.fix};
  return std::nullopt;
}

bool has_successor(const context& c, const node_name& node) {
  return std::ranges::any_of(c.state.config().value.nodes, [&](const config::node& n) {
    return n.name != node && !n.witness && !n.light && n.voter != false &&
           cluster::can_be_relied_on(c.state, n.name, c.operation.id);
  });
}

bool has_only_vote(const cluster::vote_check& votes) {
  return votes.obstacle && votes.obstacle->kind == cause_kind::only_voter;
}

decision unconfigure(const context& c, const node_name& node) {
  const auto* left = std::get_if<cluster::left>(&cluster::member_of(c.state, node)->here);
  if (left != nullptr && !c.seen.faults.silent.contains(node) && c.seen.now < left->since + max_wait_for_exit)
    return {};
  auto next = configuration_without(c.state, node);
  auto obstacle = new_error(c.state.config().value, next.configuration, node);
  if (const auto bad = cluster::rules::check(c.state, {}, next); !obstacle && bad != refusal::none)
    obstacle = cause{.kind = name_of(cause_kind::rejected), .node = node, .detail = std::string(plain_text(bad))};
  if (obstacle) return c.operation.admitted ? waiting(*obstacle) : ending_with(refused(*obstacle));
  return {
      .next = {.step = removal_progress{removal_step::release_vote}, .reserved = reservation{}, .timeout = duration{}},
      .configuration = std::move(next)};
}

// A dry run passes `warnings`, and does not wait.
decision begin(const context& c, const node_name& node, std::vector<cause>* warnings = nullptr) {
  const auto& s = c.state;
  if (auto conflict = cluster::reservation_conflict(s, c.operation.id, {.nodes = {node}}))
    return ending_with(refused(*conflict));
  if (is_off(s, node)) return unconfigure(c, node);
  if (!cluster::acting_session(s, node)) return ending_with(refused({name_of(cause_kind::node_unclean), node}));
  auto votes = admit(c, node);
  if (votes.obstacle && !(has_only_vote(votes) && has_successor(c, node))) return ending_with(refused(*votes.obstacle));
  if (auto invalid = new_error(s.config().value, configuration_without(s, node).configuration, node))
    return ending_with(refused(*invalid));
  auto drain = plan_drain(c, node, accept_none);
  if (drain.obstacle) return ending_with(refused(*drain.obstacle));
  if (drain.delay && warnings == nullptr) return waiting(*drain.delay);
  if (drain.delay) warnings->push_back(*drain.delay);
  return {.next = {.step = removal_progress{removal_step::drain, std::move(drain.progress)},
                   .effects = std::move(drain.effects),
                   .reserved = reservation{.nodes = {node}},
                   .relies_on = std::move(votes.relies_on)}};
}

decision transfer_vote(const context& c, const node_name& node, const removal_progress& p) {
  command::config_set next{c.state.version_of(cluster::configuration_key{}), c.state.config().value,
                           "prepare to remove node " + node.text};
  std::ranges::find(next.configuration.nodes, node, &config::node::name)->voter = false;
  return {.next = {.step = removal_progress{removal_step::transfer_vote, p.drain}}, .configuration = std::move(next)};
}

// The node is drained. It may have rejoined since an earlier shutdown, so every shutdown is admitted again.
decision take_offline(const context& c, const node_name& node, const removal_progress& p) {
  if (is_off(c.state, node)) return unconfigure(c, node);
  const auto session = cluster::acting_session(c.state, node);
  if (!session) return waiting({name_of(cause_kind::node_unclean), node});
  auto votes = admit(c, node);
  if (has_only_vote(votes) && config::find_node(c.state.config().value, node)->voter != false && has_successor(c, node))
    return transfer_vote(c, node, p);
  if (has_only_vote(votes) && p.step == removal_step::transfer_vote) return {};
  if (votes.obstacle) return waiting(*votes.obstacle);
  return {.next = {.step = removal_progress{removal_step::shut_down, p.drain},
                   .effects = {shut_down{node, *session}},
                   .relies_on = std::move(votes.relies_on),
                   .timeout = duration{}}};
}

bool is_shutting_down(const context& c, const node_name& node) {
  const auto& told = c.operation.shutdown;
  return told && cluster::acting_session(c.state, node) == told->session;
}

// Undoes transfer_vote().
std::optional<command::config_set> restored_vote(const cluster::state& s, const node_name& node) {
  if (config::find_node(s.config().value, node)->voter != false) return std::nullopt;
  command::config_set next{s.version_of(cluster::configuration_key{}), s.config().value,
                           "abandon the removal of node " + node.text};
  auto& setting = std::ranges::find(next.configuration.nodes, node, &config::node::name)->voter;
  setting.reset();
  for (const auto& [key, kept] : s.all<cluster::kept_version_key>()) {
    const auto* earlier = kept.value.what ? config::find_node(*kept.value.what, node) : nullptr;
    if (earlier != nullptr && earlier->voter != false) setting = earlier->voter;
  }
  if (cluster::rules::check(s, {}, next) != refusal::none) return std::nullopt;
  return next;
}

decision next_step(const context& c, const node_name& node, const removal_progress& p) {
  if (auto ended = interruption(c)) return ending_with(*ended);
  if (p.step == removal_step::check) return begin(c, node);
  if (p.step == removal_step::shut_down && !cluster::acting_session(c.state, node)) return take_offline(c, node, p);
  if (auto by = assess_drain(c, node, p.drain, accept_none)) return held_up(*by);
  return take_offline(c, node, p);
}

} // namespace removal_detail

decision decide(const context& c, const remove_node& what, const remove_node::progress& p) {
  using namespace removal_detail;
  const auto& node = what.node;
  // Neither the removal from the configuration nor the shutdown of a daemon can be cancelled.
  if (p.step == removal_step::release_vote) {
    const cause why{name_of(cause_kind::still_votes), node};
    return waited_for(c, why.kind) < election_limit ? waiting(why) : ending_with({ending::failed, why, true});
  }
  if (is_shutting_down(c, node)) return {};
  auto decided = next_step(c, node, p);
  const auto& why = decided.next.waits_for;
  if (p.step == removal_step::shut_down && why && waited_for(c, why->kind) >= patience_after_shutdown)
    return ending_with({ending::timed_out, *why, true});
  if (p.step == removal_step::transfer_vote && decided.next.result)
    decided.configuration = restored_vote(c.state, node);
  return decided;
}

forecast preview(const context& c, const remove_node& what, const remove_node::progress&) {
  std::vector<cause> warnings;
  auto first = removal_detail::begin(c, what.node, &warnings).next;
  if (first.result) return {first.result->why};
  return {.warnings = std::move(warnings), .step = first.step};
}

} // namespace troupe::operations
