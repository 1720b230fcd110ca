// The steps of a rolling update. The client only logs in and runs the command (task_of()).
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/instance_state.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/operations/admission.hpp"
#include "actors/operations/rolling_history.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::operations {

namespace rolling_core {

using command::rolling_step;

constexpr duration brief_patience = std::chrono::seconds{2};
// The previous node needs time to regain its vote, and its replicas to become promotable.
constexpr duration recovery_patience = std::chrono::minutes{5};

// Unset: the cluster has nothing left to do, and every instance is healthy.
std::optional<cause> unfinished_work(const context& c) {
  for (const auto& [key, found] : c.state.all<cluster::holder_key>())
    if (state_of(c.state, key, found.value) != cluster::instance_state::serving &&
        !cluster::left_alone(c.state, key.resource, key.node, cluster::group_of(c.state, key.resource)))
      return cause{name_of(cause_kind::not_ready), key.node, key.resource};
  for (const auto& step : plan_of(c, c.state).steps) {
    if (step.kind == supervisor::step_kind::look) return cause{name_of(cause_kind::not_probed), step.node};
    if (!step.resource.empty()) return cause{name_of(cause_kind::not_ready), step.node, step.resource};
  }
  return std::nullopt;
}

bool has_primary(const cluster::state& s, const resource_name& resource) {
  return cluster::any_holder_of(s, resource, [&](const cluster::holder_key&, const cluster::holder& h) {
    return h.role == config::role::promoted;
  });
}

cluster::vote_check votes_without(const context& c, const rolling_update& what, const node_name& node) {
  if (!cluster::acting_session(c.state, node)) return {cause{name_of(cause_kind::node_offline), node}};
  auto votes = admit(c, node);
  if (what.allow_outage && !(votes.obstacle && votes.obstacle->kind == cause_kind::reserved)) return {};
  const bool has_only_vote = votes.obstacle && votes.obstacle->kind == cause_kind::only_voter;
  if (has_only_vote && unresponsive_nodes(c.seen).empty() && cluster::pair_can_spare(c.state, node, c.operation.id))
    return {};
  return votes;
}

class update {
public:
  update(const context& c, const rolling_update& what, const rolling_update_progress& p)
    : c_(c)
    , s_(c.state)
    , what_(what)
    , p_(p)
    , node_(p.remaining.at(0)) {}

  [[nodiscard]] decision next() const {
    if (auto result = early_result()) return wind_down(*result);
    if (p_.fenced) return fail(cause_kind::node_fenced);
    if (auto end = interruption(c_)) return ending_with(*end);
    const auto* m = cluster::member_of(s_, node_);
    if (m == nullptr || !m->configured) return p_.touched ? fail(cause_kind::unknown_node) : to_next_node(false);
    switch (p_.step) {
    case rolling_step::check: return check();
    case rolling_step::drain: return drain();
    case rolling_step::command: return await_command();
    case rolling_step::rejoin: return await_rejoin();
    case rolling_step::restore: break;
    }
    return restore();
  }

private:
  [[nodiscard]] std::optional<final_result> early_result() const {
    if (!c_.operation.cancelled_by.empty()) return interruption(c_);
    if (p_.client == command_state::failed)
      return final_result{
          ending::failed, {.kind = name_of(cause_kind::command_failed), .node = node_, .detail = p_.failure}, true};
    if (p_.client == command_state::unknown)
      return final_result{ending::failed, {name_of(cause_kind::result_unknown), node_}, true};
    return std::nullopt;
  }

  // The end of the operation frees the node's vote, so it waits while the command can still take the node offline.
  [[nodiscard]] decision wind_down(const final_result& result) const {
    const auto* m = cluster::member_of(s_, node_);
    const bool overdue = !c_.operation.deadline || c_.seen.now >= *c_.operation.deadline;
    if (!is_patching(p_) || p_.fenced || overdue || m == nullptr || !m->configured) return ending_with(result);
    if (is_online() && has_rebooted()) return ending_with(result);
    const bool may_run = p_.client == command_state::running || p_.client == command_state::unknown;
    const bool will_reboot = p_.client == command_state::succeeded && what_.expect_reboot;
    if (may_run || will_reboot || !is_online()) return waiting({name_of(cause_kind::reserved_for_command), node_});
    if (p_.stays_up) return ending_with(result);
    const auto pause = p_.client == command_state::disconnected ? pause_after_disconnection() : what_.pause;
    return waiting(
        {name_of(has_been_online_for(pause) ? cause_kind::reserved_for_check : cause_kind::reserved_for_command),
         node_});
  }

  [[nodiscard]] decision check() const {
    if (c_.operation.admitted) {
      if (auto why = failure_on_patched_node(c_, p_)) return fail(*why);
      if (p_.client == command_state::none) return await_client(); // no node is drained for a client that has gone
      if (auto why = unfinished_work(c_)) return waiting(*why);
    }
    const auto votes = votes_without(c_, what_, node_);
    if (votes.obstacle) return held_up_by(*votes.obstacle);
    auto planned = plan_drain(c_, node_, accepted_outages(c_, what_, p_));
    if (planned.obstacle) return held_up_by(*planned.obstacle);
    if (!c_.operation.admitted) return advance(p_);
    if (planned.delay) return waiting(*planned.delay);

    auto p = at(rolling_step::drain);
    p.drain = std::move(planned.progress);
    for (const auto& resource : planned.stopping)
      if (has_primary(s_, resource)) p.lost_primaries.push_back(resource);
    auto d = advance(std::move(p));
    d.next.effects = std::move(planned.effects);
    d.next.reserved = reservation{.nodes = {node_}};
    d.next.relies_on = votes.relies_on;
    return d;
  }

  // Unset: the node may go offline without a loss of services. The end of the operation undoes the drain.
  [[nodiscard]] std::optional<decision> unfinished_drain() const {
    // A node on which an earlier attempt has run the command is no fallback, so only what it serves now counts.
    const outage_policy not_served = [](const loss& each) { return each.kind != loss_kind::stranded; };
    const auto by = assess_drain(c_, node_, p_.drain, p_.touched ? not_served : accepted_outages(c_, what_, p_));
    if (by && by->is_final) return held_up(*by);
    if (auto why = failure_on_patched_node(c_, p_)) return fail(*why);
    return by ? std::optional(held_up(*by)) : std::nullopt;
  }

  [[nodiscard]] decision drain() const {
    if (auto d = unfinished_drain()) return *d;
    const auto votes = votes_without(c_, what_, node_); // another node may have failed during a long drain
    if (votes.obstacle) return held_up_by(*votes.obstacle);
    auto p = at(rolling_step::command);
    p.drain = {};
    auto d = advance(std::move(p));
    d.next.relies_on = votes.relies_on;
    return d;
  }

  [[nodiscard]] decision await_command() const {
    if (p_.client == command_state::logged_in) {
      const auto votes = votes_without(c_, what_, node_);
      if (votes.obstacle) return held_up_by(*votes.obstacle);
      if (auto d = unfinished_drain()) return *d;
      return await_client();
    }
    if (!is_online()) return waiting({name_of(cause_kind::node_offline), node_});
    if (has_rebooted()) {
      // A client on another node may still report a failure.
      const bool may_report = p_.client == command_state::running && node_ != c_.operation.origin;
      if (may_report && waited_for(c_, name_of(cause_kind::client)) < rolling_client_patience)
        return waiting({name_of(cause_kind::client), node_});
      return p_.shut_down ? advance(at(rolling_step::restore)) : fail(cause_kind::unclean_reboot);
    }
    if (p_.client == command_state::running) return waiting({name_of(cause_kind::command_running), node_});
    if (p_.client == command_state::interrupted) {
      auto p = for_nodes(p_.remaining);
      p.touched = true;
      return advance(std::move(p));
    }
    return watch_for_shutdown(pause_after_disconnection());
  }

  // `reboot` returns before the node goes down, so an online node is not necessarily back.
  [[nodiscard]] decision await_rejoin() const {
    if (!is_online()) return waiting({name_of(cause_kind::node_offline), node_});
    if (has_rebooted() || p_.stays_up) return advance(at(rolling_step::restore));
    return what_.expect_reboot ? waiting({name_of(cause_kind::not_rebooted), node_}) : watch_for_shutdown(what_.pause);
  }

  [[nodiscard]] decision watch_for_shutdown(duration pause) const {
    return waiting({name_of(has_been_online_for(pause) ? cause_kind::shutdown_check : cause_kind::pausing), node_});
  }

  [[nodiscard]] decision restore() const {
    if (!is_online()) return waiting({name_of(cause_kind::node_offline), node_});
    if (auto why = new_failure()) return fail(*why);
    // Probes find a missing agent before any resource returns.
    if (s_.find(cluster::inventory_key{node_}) != nullptr) return waiting({name_of(cause_kind::not_probed), node_});
    if (!p_.restored) {
      auto p = p_;
      p.restored = true;
      auto d = advance(std::move(p));
      d.next.effects = {undo_drain(node_)};
      return d;
    }
    if (auto why = unfinished_work(c_)) return waiting(*why);
    if (auto why = missing_primary()) return waiting(*why);
    if (auto by = instability_of(c_, managed_instances_on(s_, node_))) return held_up(*by);
    // With more nodes to come, the next check reports it.
    if (auto why = p_.remaining.size() == 1 ? failure_on_patched_node(c_, p_) : std::nullopt) return fail(*why);
    return to_next_node(true);
  }

  // The cluster settles around a broken node by avoiding it. The same command must not break the next node.
  [[nodiscard]] std::optional<cause> new_failure() const {
    for (const auto& [key, found] : s_.all<cluster::failure_key>()) {
      const auto& f = found.value;
      if (key.node != node_ || f.last <= p_.failures_since) continue;
      if (f.operation == cluster::failed_operation::probe && std::ranges::count(p_.failed_probes, key.resource) > 0)
        continue;
      return cause{.kind = name_of(cause_kind::failed_after_command),
                   .node = node_,
                   .resource = key.resource,
                   .detail = cluster::failure_detail(f)};
    }
    return std::nullopt;
  }

  // An agent may set its promotion score only in a later monitor, so no plan has that promotion.
  [[nodiscard]] std::optional<cause> missing_primary() const {
    if (s_.find(cluster::directive_key{command::directive_kind::standby, node_.text}) != nullptr) return std::nullopt;
    for (const auto& resource : p_.lost_primaries) {
      const auto* configured = cluster::standing_of(s_, resource);
      if (configured == nullptr || has_primary(s_, resource)) continue;
      const auto& defined = *cluster::definition_of(s_, resource, configured->defined_at);
      if (cluster::wanted_role(s_, defined, cluster::group_of(s_, resource)) == config::role::promoted)
        return cause{.kind = name_of(cause_kind::not_promoted), .resource = resource};
    }
    return std::nullopt;
  }

  [[nodiscard]] decision to_next_node(bool updated) const {
    auto p = for_nodes({p_.remaining.begin() + 1, p_.remaining.end()});
    if (updated) p.done.push_back(node_);
    if (updated && p.history) p.history->patched.push_back({node_, s_.now()});
    if (p.remaining.empty()) return {{.step = std::move(p), .result = final_result{ending::succeeded}}};
    auto d = advance(std::move(p));
    d.next.effects = {undo_drain(node_)};
    d.next.reserved = reservation{};
    return d;
  }

  [[nodiscard]] decision await_client() const {
    return waited_for(c_, name_of(cause_kind::client)) < rolling_client_patience
               ? waiting({name_of(cause_kind::client), node_})
               : fail(cause_kind::client_gone);
  }

  [[nodiscard]] decision held_up_by(const cause& why) const {
    const bool may_pass = c_.operation.admitted && why.kind != cause_kind::voter_offline &&
                          why.kind != cause_kind::node_offline && why.kind != cause_kind::only_voter;
    if (waited_for(c_, why.kind) < (may_pass ? recovery_patience : brief_patience)) return waiting(why);
    return c_.operation.admitted ? fail(why) : ending_with(refused(why));
  }

  [[nodiscard]] decision advance(rolling_update_progress p) const {
    return {{.step = std::move(p), .timeout = step_timeout_of(what_)}};
  }
  [[nodiscard]] static decision fail(const cause& why) { return ending_with({ending::failed, why, true}); }
  [[nodiscard]] decision fail(cause_kind kind) const { return fail(cause{name_of(kind), node_}); }

  [[nodiscard]] rolling_update_progress at(rolling_step step) const {
    auto p = p_;
    p.step = step;
    return p;
  }
  [[nodiscard]] rolling_update_progress for_nodes(std::vector<node_name> remaining) const {
    return {.remaining = std::move(remaining), .done = p_.done, .client_boot = p_.client_boot, .history = p_.history};
  }

  [[nodiscard]] bool is_online() const { return cluster::acting_session(s_, node_).has_value(); }
  [[nodiscard]] bool has_been_online_for(duration pause) const {
    return p_.online_since && c_.seen.now - *p_.online_since >= pause;
  }
  [[nodiscard]] duration pause_after_disconnection() const { return std::max(what_.pause, brief_patience); }
  // Not by the boot's number: a node that was only assumed to be dead gets a new one.
  [[nodiscard]] bool has_rebooted() const { return cluster::member_of(s_, node_)->boot_mark != p_.boot_mark; }

  const context& c_;
  const cluster::state& s_;
  const rolling_update& what_;
  const rolling_update_progress& p_;
  const node_name& node_;
};

} // namespace rolling_core

decision decide(const context& c, const rolling_update& what, const rolling_update::progress& p) {
  using namespace rolling_core;
  if (p.history || p.step != rolling_step::check) return update(c, what, p).next();
  auto surveyed = p;
  surveyed.history = survey(c, p.remaining);
  auto d = update(c, what, surveyed).next();
  if (c.operation.admitted && !d.next.step && !d.next.result) d.next.step = std::move(surveyed);
  return d;
}

// Finds what would stop the update halfway. Each node is checked again when its turn comes.
forecast preview(const context& c, const rolling_update& what, const rolling_update::progress& p) {
  using namespace rolling_core;
  forecast out{.step = p};
  if (what.resumes) return out;
  for (const auto& node : p.remaining) {
    out.refusal = votes_without(c, what, node).obstacle;
    if (out.refusal) break;
    if (!cluster::holds_anything(c.state, node)) continue;
    auto planned = plan_drain(c, node, accepted_outages(c, what, p));
    out.refusal = planned.obstacle;
    if (out.refusal) break;
    if (!planned.stopping.empty())
      out.warnings.push_back(
          {.kind = name_of(cause_kind::outage), .node = node, .resources = std::move(planned.stopping)});
  }
  return out;
}

} // namespace troupe::operations
