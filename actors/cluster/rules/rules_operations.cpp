// Bans, and the directives of restarts and rolling updates. See also operations/progress_directives.hpp.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/progress_directives.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

static std::vector<directive_key> operations_lifted_by(const state& s, const command::directive& c) {
  std::vector<directive_key> keys;
  for (const auto& [key, found] : s.all<directive_key>())
    if (key.kind == c.kind && key.subject == c.subject && (c.node.empty() || key.node == c.node)) keys.push_back(key);
  return keys;
}

static refusal check_rolling(const state& s, const command::directive& c) {
  if (!c.rolling || c.rolling->remaining.empty() || !c.subject.empty()) return refusal::unknown_node;
  const auto* stored = s.find(directive_key{c.kind});
  const std::uint64_t last = stored != nullptr ? stored->value.rolling.value().sequence : 0;
  return c.rolling->sequence == last + 1 ? refusal::none : refusal::stale_if;
}

// The directive `restart` requests an operation.
static command::operation_requested as_request(const command::directive& restart) {
  return {operations::restart{restart.subject, restart.node}, restart.note};
}

// An operation always has an owner.
static provenance with_user(provenance from) {
  from.by.user = from.by.user.value_or(from.by.node.text);
  return from;
}

static refusal check_restart_operation(const state& s, const command::directive& c) {
  if (open_operations(s).size() >= operations::max_open) return refusal::too_large;
  operations::reservation needed;
  for (const auto& each : begin_restart(s, c).awaited) needed.resources.push_back(each.resource);
  return reservation_conflict(s, {}, needed) ? refusal::act_open : refusal::none;
}

refusal check_operation(const state& s, const command::directive& c) {
  if (c.lifted && open_operation_behind(s, {c.kind, c.subject}) != nullptr) return refusal::none;
  if (c.lifted) return operations_lifted_by(s, c).empty() ? refusal::no_directive : refusal::none;
  if (c.kind == command::directive_kind::rolling) return check_rolling(s, c);
  const bool bans = c.kind == command::directive_kind::ban;
  // The subject and the role must be valid as in a start request.
  const command::directive start{.kind = command::directive_kind::target_role, .subject = c.subject, .role = c.role};
  if (auto bad = check(s, provenance{}, start); bad != refusal::none) return bad;
  if ((bans || !c.node.empty()) && member_of(s, c.node) == nullptr) return refusal::unknown_node;
  if (bans) return refusal::none;
  const auto bad = check_restart(s, c);
  return bad == refusal::none ? check_restart_operation(s, c) : bad;
}

void apply_operation(transaction& t, const provenance& from, const command::directive& c) {
  if (c.lifted) {
    if (const auto* open = open_operation_behind(t.now(), {c.kind, c.subject}))
      effect(t, with_user(from), command::operation_cancelled{open->id, std::string(operations::kind_of(open->what))});
    for (const auto& key : operations_lifted_by(t.now(), c)) erase_progress_directive(t, key);
    return;
  }
  const directive_key key{c.kind, c.subject};
  directive record{.owner = from.by.user.value_or(from.by.node.text), .note = c.note};
  if (c.kind == command::directive_kind::restart) {
    effect(t, with_user(from), as_request(c));
    record.restart = begin_restart(t.now(), c);
  } else {
    supersede_update(t, {});
    record.rolling = c.rolling;
  }
  t.put(key, std::move(record));
}

// The update must not end a standby that an operator has requested on top of the update's own.
void note_standby_during_update(transaction& t, const provenance& from, const command::directive& c) {
  const directive_key key{command::directive_kind::rolling};
  const auto* update = t.now().find(key);
  if (update == nullptr || c.kind != command::directive_kind::standby || c.lifted || !from.by.user) return;
  const auto* earlier = t.now().find(directive_key{c.kind, c.subject});
  const auto& p = update->value.rolling.value();
  if (p.remaining.at(0).text != c.subject) return;
  const bool on_top = earlier != nullptr && (earlier->value.owner != from.by.user || earlier->value.note != c.note);
  if (on_top || p.runner.empty()) t.update(key, [](directive& d) { d.rolling->keep_standby = true; });
}

void forget_bans(transaction& t, const node_name& node) {
  for (const auto& [key, found] : std::map(t.now().all<directive_key>()))
    if (key.node == node) t.erase(key);
}

// An update without an operation takes its client's node last. If the command reboots that node, no client is left to
// end the standby.
static void finish_rolling_after_reboot(transaction& t) {
  const directive_key key{command::directive_kind::rolling};
  const auto* stored = t.now().find(key);
  if (stored == nullptr || open_operation_behind(t.now(), key) != nullptr) return;
  const auto& p = stored->value.rolling.value();
  if (p.remaining != std::vector{p.runner} || p.step < command::rolling_step::command) return;
  if (!acting_session(t.now(), p.runner) || member_of(t.now(), p.runner)->boot == p.runner_boot) return;
  if (!p.keep_standby) drop_claim(t, {command::directive_kind::standby, p.runner.text}, {});
  t.erase(key);
}

void advance_operations(transaction& t) {
  advance_restarts(t);
  finish_rolling_after_reboot(t);
}

} // namespace troupe::cluster::rules
