// The kernel chooses the nodes, takes the client's reports, and records what happens to the current node. The leader
// could miss that: a fenced node may have rejoined before it looks.
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/operations/progress_directives.hpp"
#include "actors/cluster/operations/votes.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/console/console.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace rolling_rules_detail {

using command::rolling_step;
using operations::command_state, operations::rolling_event, operations::rolling_task, operations::rolling_update;
using update_progress = operations::rolling_update_progress;

objection conflict_with(const rolling_update& what, const std::optional<command::rolling_progress>& earlier) {
  if (!earlier)
    return what.resumes ? objection{operations::cause{.kind = name_of(cause_kind::nothing_to_resume)}} : std::nullopt;
  const bool resumes = what.resumes && what.resumes->sequence == earlier->sequence &&
                       (earlier->runner.empty() || what.resumes->take_over);
  if (resumes) return std::nullopt;
  return operations::cause{.kind = name_of(cause_kind::update_unfinished), .node = earlier->remaining.at(0)};
}

// Replicas are updated before primaries. The client's node comes last, because its reboot ends the client.
std::vector<node_name> choose_nodes(const state& s, const rolling_update& what, const node_name& client,
                                    const std::optional<command::rolling_progress>& earlier) {
  std::vector<node_name> nodes;
  for (const auto& node : earlier ? earlier->remaining : what.nodes)
    if (std::ranges::count(nodes, node) == 0) nodes.push_back(node);
  if (nodes.empty()) {
    std::set<node_name> primaries;
    for (const auto& [key, found] : s.all<holder_key>())
      if (found.value.role == config::role::promoted) primaries.insert(key.node);
    for (const auto& [key, found] : s.all<member_key>()) nodes.push_back(key.node);
    std::stable_partition(nodes.begin(), nodes.end(), [&](const auto& node) { return !primaries.contains(node); });
  }
  std::erase_if(nodes, [&](const auto& node) {
    return !is_configured_node(s, node) || std::ranges::count(what.excluded, node) > 0;
  });
  const bool begun =
      earlier && earlier->step != rolling_step::check && !nodes.empty() && nodes.front() == earlier->remaining.front();
  std::stable_partition(nodes.begin() + (begun ? 1 : 0), nodes.end(), [&](const auto& node) { return node != client; });
  return nodes;
}

// What happens to the node from now on counts as an effect of the command.
void begin_watching(const state& s, update_progress& p) {
  const auto& node = p.remaining.front();
  const auto& m = *member_of(s, node);
  p.touched = true;
  p.boot = m.boot;
  p.boot_mark = m.boot_mark;
  p.failures_since = s.now();
  p.failed_probes.clear();
  for (const auto& [key, found] : s.all<failure_key>())
    if (key.node == node && found.value.operation == failed_operation::probe &&
        p.failed_probes.size() < config::max_resources)
      p.failed_probes.push_back(key.resource);
}

void resume_at(const state& s, const command::rolling_progress& earlier, bool skip, update_progress& p) {
  begin_watching(s, p);
  if (!skip && earlier.step == rolling_step::drain) return; // begins again with the check
  p.step = skip ? rolling_step::restore : earlier.step;
  p.client = p.step == rolling_step::command ? command_state::interrupted : command_state::succeeded;
  p.shut_down = true;
  if (p.boot != earlier.boot) p.boot_mark = {};
  p.boot = earlier.boot;
}

// The operator has seen the failures so far.
std::optional<operations::rolling_history> inherited_history(const state& s, log_index successor) {
  std::optional<operations::rolling_history> latest;
  for (const auto& [key, found] : s.all<operation_key>())
    if (const auto* p = std::get_if<update_progress>(&found.value.step);
        p != nullptr && found.value.admitted && key.id < successor)
      latest = p->history;
  if (latest)
    for (auto& each : latest->patched) each.since = s.now();
  return latest;
}

void set_deadline(const state& s, operations::record& r, duration timeout) {
  r.deadline = s.now() + std::chrono::ceil<std::chrono::milliseconds>(timeout);
}

// The standby that the earlier update has left behind becomes this operation's again.
void take_over(transaction& t, operations::record& r, const update_progress& p) {
  const auto earlier = resume_point_before(t.now(), r.id);
  supersede_update(t, r.id);
  r.admitted = true;
  set_deadline(t.now(), r, operations::step_timeout_of(std::get<rolling_update>(r.what)));
  if (!p.touched) return;
  const auto& node = p.remaining.front();
  r.reserved.nodes = {node};
  const directive_key standby{command::directive_kind::standby, node.text};
  if (t.now().find(standby) == nullptr) return;
  apply_effect(t, r, operations::claim{operations::claim_kind::standby, node.text});
  if (!earlier.value().keep_standby) drop_claim(t, standby, {});
}

bool fences(const state& s, const command::command& c, const operations::record& r, const node_name& node) {
  if (const auto* proof = std::get_if<command::fence_proof>(&c.what))
    return proof->target == node && proof->kind != config::proof_kind::assumed;
  // The node may rejoin before the device's proof arrives.
  const auto* joins = std::get_if<command::node_joined>(&c.what);
  const auto* last = joins != nullptr && joins->node == node ? s.find(attempt_key{node}) : nullptr;
  return last != nullptr && last->version == s.index() && last->value.id > r.id &&
         last->value.ended == attempt::end::proved;
}

void watch_presence(const state& s, const command::command& c, const member& m, update_progress& p) {
  const auto* joins = std::get_if<command::node_joined>(&c.what);
  const bool rejoins = joins != nullptr && joins->node == p.remaining.front();
  const bool online = std::holds_alternative<joined>(m.here);
  if (m.boot_mark == p.boot_mark && !p.fenced) {
    if (rejoins) p.shut_down = false;
    if (std::holds_alternative<left>(m.here) || std::holds_alternative<detached>(m.here)) p.shut_down = true;
  }
  if (rejoins || !online) {
    p.online_since.reset();
    p.stays_up = false;
  }
  if (online && !p.online_since && p.client != command_state::running) p.online_since = s.now();
}

rolling_task task_for(rolling_event event) {
  switch (event) {
  case rolling_event::logged_in:
  case rolling_event::login_failed: return rolling_task::log_in;
  case rolling_event::starting: return rolling_task::start_command;
  case rolling_event::succeeded:
  case rolling_event::failed:
  case rolling_event::disconnected: return rolling_task::run_command;
  case rolling_event::stays_up: return rolling_task::check_shutdown;
  case rolling_event::released: break;
  }
  return rolling_task::none;
}

std::string user_of(const command::provenance& from) {
  return console::cut(from.by.user.value_or(from.by.node.text), operations::max_owner);
}

} // namespace rolling_rules_detail

objection prepare(const state& s, const operations::rolling_update& what, operations::record& r) {
  using namespace rolling_rules_detail;
  for (const auto* names : {&what.nodes, &what.excluded})
    for (const auto& node : *names)
      if (!is_configured_node(s, node))
        return operations::cause{.kind = name_of(cause_kind::unknown_node), .node = node};
  const auto earlier = resume_point_before(s, r.id);
  if (auto why = conflict_with(what, earlier)) return why;
  update_progress p{.remaining = choose_nodes(s, what, r.origin, earlier)};
  if (p.remaining.empty()) return operations::cause{.kind = name_of(cause_kind::no_node_left)};
  if (const auto* client = member_of(s, r.origin)) p.client_boot = client->boot;
  if (what.resumes) p.history = inherited_history(s, r.id);
  const auto node = p.remaining.front();
  const bool begun = earlier && earlier->step != rolling_step::check && node == earlier->remaining.front();
  if (!begun && what.resumes && what.resumes->skip)
    return operations::cause{.kind = name_of(cause_kind::not_begun), .node = node};
  if (begun) {
    const auto* open = open_operation_behind(s, {command::directive_kind::rolling});
    if (auto why = reservation_conflict(s, open != nullptr ? open->id : r.id, {.nodes = {node}})) return why;
    resume_at(s, *earlier, what.resumes->skip, p);
  }
  r.step = std::move(p);
  return std::nullopt;
}

void follow(transaction& t, const command::command& c, const operations::rolling_update& what, operations::record& r) {
  using namespace rolling_rules_detail;
  auto& p = std::get<update_progress>(r.step);
  TROUPE_ASSERT(!p.remaining.empty(), "an open rolling update has no node");
  if (r.id == t.at() && what.resumes) take_over(t, r, p);
  if (!r.cancelled_by.empty()) {
    if (!operations::is_patching(p)) return end_as_cancelled(r);
    // Only the reservation stays, until the core ends the update. The standby is the operator's by now.
    apply_effect(t, r, operations::release{operations::claim_kind::standby, p.remaining.front().text});
  }
  const auto* m = member_of(t.now(), p.remaining.front());
  if (m == nullptr || p.step == rolling_step::check) return;
  if (fences(t.now(), c, r, p.remaining.front())) p.fenced = true;
  if (p.client >= command_state::running) watch_presence(t.now(), c, *m, p);
}

refusal check_report(const state& s, const command::provenance& from, const operations::record& r,
                     const operations::rolling_report& report) {
  using namespace rolling_rules_detail;
  const auto& p = std::get<update_progress>(r.step);
  if (report.event == rolling_event::released)
    return report.node == p.remaining.at(0) ? refusal::none : refusal::stale_if;
  if (user_of(from) != r.owner) return refusal::not_its_own;
  if (!r.admitted || report.node != p.remaining.at(0) || task_for(report.event) != task_of(p, r.waits_for))
    return refusal::stale_if;
  if (report.event != rolling_event::starting) return refusal::none;
  if (r.waits_for && r.waits_for->kind != cause_kind::client) return refusal::few_voters; // the leader has seen a fault
  // The client may have been suspended since the leader's check.
  if (!acting_session(s, report.node)) return refusal::not_joined;
  if (holds_anything(s, report.node)) return refusal::still_holds;
  const bool spare = std::get<rolling_update>(r.what).allow_outage || pair_can_spare(s, report.node, r.id) ||
                     !can_spare(s, report.node, {}, r.id).obstacle;
  return spare ? refusal::none : refusal::few_voters;
}

void apply_report(transaction& t, const command::provenance& from, operations::record& r,
                  const operations::rolling_report& report) {
  using namespace rolling_rules_detail;
  auto& p = std::get<update_progress>(r.step);
  auto timeout = operations::step_timeout_of(std::get<rolling_update>(r.what));
  switch (report.event) {
  case rolling_event::logged_in: p.client = command_state::logged_in; break;
  case rolling_event::login_failed:
    r.result = {operations::ending::failed,
                {.kind = name_of(cause_kind::login_failed), .node = report.node, .detail = report.detail},
                true};
    return;
  case rolling_event::starting:
    p.client = command_state::running;
    begin_watching(t.now(), p);
    timeout += operations::rolling_client_patience; // the client reports a timeout of the command itself
    break;
  case rolling_event::succeeded:
    p.client = command_state::succeeded;
    p.step = rolling_step::rejoin;
    break;
  case rolling_event::failed: // it may have scheduled a reboot before it failed
    p.client = command_state::failed;
    p.failure = report.detail;
    break;
  case rolling_event::disconnected: p.client = command_state::disconnected; break;
  case rolling_event::stays_up:
    p.stays_up = true;
    if (p.client == command_state::disconnected) p.client = command_state::unknown;
    break;
  case rolling_event::released:
    if (r.cancelled_by.empty()) r.cancelled_by = user_of(from);
    return end_as_cancelled(r);
  }
  r.waits_for.reset();
  set_deadline(t.now(), r, timeout);
}

} // namespace troupe::cluster::rules
