// The core of `troupe leave`: admit, drain, admit again, shut down. The kernel ends the operation (leave_rules.cpp).
#include "actors/cluster/holdings.hpp"
#include "actors/operations/drain.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations {

namespace leave_detail {

// A node-local resource stops with its node. Resources in maintenance keep running below a daemon that restarts.
bool accepts(const loss& each) {
  return each.pinned || (each.kind == loss_kind::stranded && !each.delays_stop);
}

// How long a drained node waits for the other voters to recover.
constexpr duration vote_patience = std::chrono::minutes{1};

// Another operation may have reserved the node, such as a rolling update whose command runs `troupe leave`.
cluster::vote_check check_votes(const context& c, const leave& what) {
  return cluster::can_spare(c.state, what.node, c.seen.faults, c.operation.id);
}

std::optional<reservation> reserve(const context& c, const leave& what) {
  if (cluster::reserver_of(c.state, what.node, c.operation.id) != nullptr) return std::nullopt;
  return reservation{.nodes = {what.node}};
}

decision stop_daemon(const context& c, const leave& what, const leave_progress& p, std::vector<node_name> relies_on) {
  return {.next = {.step = leave_progress{leave_step::shut_down, p.session},
                   .effects = {shut_down{what.node, p.session}},
                   .reserved = reserve(c, what),
                   .relies_on = std::move(relies_on),
                   .timeout = duration{}}};
}

cause outage_of(const cluster::state& s, const resource_name& resource, const node_name& node) {
  const bool is_elsewhere =
      cluster::may_be_active(s, resource).active > 0 && cluster::may_be_active_on(s, resource, node).active == 0;
  return {name_of(is_elsewhere ? cause_kind::dependent_stops : cause_kind::stops_with_node), node, resource};
}

std::vector<cause> locked_resources(const cluster::state& s, const node_name& node) {
  std::vector<cause> out;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder&) {
    const bool stays = cluster::left_alone(s, key.resource, node, cluster::group_of(s, key.resource));
    if (!stays && cluster::may_be_active(s, key.resource).active == 1)
      out.push_back({name_of(cause_kind::stops_with_node), node, key.resource});
  });
  return out;
}

decision prevented_by(const context& c, const cause& why) {
  return ending_with(c.operation.admitted ? final_result{ending::failed, why, true} : refused(why));
}

// A dry run passes `warnings`, and does not wait.
decision begin(const context& c, const leave& what, const leave_progress& p, std::vector<cause>* warnings = nullptr) {
  auto votes = check_votes(c, what);
  if (votes.obstacle) return prevented_by(c, *votes.obstacle);
  // With `shutdown-lock`, resources stop and wait for their node.
  if (c.state.config().value.shutdown_lock) {
    if (warnings != nullptr) *warnings = locked_resources(c.state, what.node);
    return stop_daemon(c, what, p, std::move(votes.relies_on));
  }
  auto drain = plan_drain(c, what.node, accepts);
  if (warnings != nullptr)
    for (const auto& resource : drain.stopping) warnings->push_back(outage_of(c.state, resource, what.node));
  if (drain.obstacle) return prevented_by(c, *drain.obstacle);
  if (drain.delay && warnings == nullptr) {
    auto delayed = waiting(*drain.delay);
    if (c.operation.admitted) return delayed;
    delayed.next.step = p; // the command returns when the operation is admitted
    delayed.next.reserved = reserve(c, what);
    delayed.next.relies_on = std::move(votes.relies_on);
    return delayed;
  }
  if (drain.delay) warnings->push_back(*drain.delay);
  return {.next = {.step = leave_progress{leave_step::drain, p.session, std::move(drain.progress)},
                   .effects = std::move(drain.effects),
                   .reserved = reserve(c, what),
                   .relies_on = std::move(votes.relies_on)}};
}

decision finish_drain(const context& c, const leave& what, const leave_progress& p) {
  const auto by = assess_drain(c, what.node, p.drain, accepts);
  auto votes = check_votes(c, what);
  // The votes come before stability. A successor that answers only at times would restart the limits of both waits.
  if (by && (by->is_final || by->why.kind != cause_kind::stabilizing || !votes.obstacle)) return held_up(*by);
  if (!votes.obstacle) return stop_daemon(c, what, p, std::move(votes.relies_on));
  if (waited_for(c, votes.obstacle->kind) < vote_patience) return waiting(*votes.obstacle);
  return ending_with({ending::failed, *votes.obstacle, true});
}

} // namespace leave_detail

decision decide(const context& c, const leave& what, const leave::progress& p) {
  using namespace leave_detail;
  if (p.step == leave_step::shut_down) return {}; // a daemon cannot abort its shutdown
  if (auto ended = interruption(c)) return ending_with(*ended);
  if (!cluster::acting_session(c.state, what.node)) return waiting({name_of(cause_kind::node_offline), what.node});
  const bool goes_anyway = cluster::leaves_alone(c.state, what.node) ||
                           cluster::is_told_to_go(c.state, *cluster::member_of(c.state, what.node));
  if (goes_anyway && c.operation.admitted) return stop_daemon(c, what, p, {});
  return p.step == leave_step::check ? begin(c, what, p) : finish_drain(c, what, p);
}

forecast preview(const context& c, const leave& what, const leave::progress& p) {
  std::vector<cause> warnings;
  auto first = leave_detail::begin(c, what, p, &warnings).next;
  if (first.result) return {first.result->why, std::move(warnings)}; // for --force
  return {.warnings = std::move(warnings), .step = first.step};
}

} // namespace troupe::operations
