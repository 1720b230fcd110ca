// The failure record of a resource on a node.
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/failures/restart_pauses.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "actors/cluster/rules/results.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/actions.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

failed_operation operation_of(config::action action) {
  switch (action) {
  case config::action::start: return failed_operation::start;
  case config::action::stop: return failed_operation::stop;
  case config::action::promote: return failed_operation::promote;
  case config::action::demote: return failed_operation::demote;
  }
  return failed_operation::unknown;
}

static std::uint32_t up_one(std::uint32_t in_a_row, bool more) {
  return std::min(in_a_row + (more ? 1 : 0), max_in_a_row);
}

static bool has_one_instance(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  return configured != nullptr && configured->may.max == 1;
}

// A failed probe or stop interrupts no service, and neither does the failure of a second copy.
static bool interrupts_service(const state& s, const failure_key& key, failed_operation operation) {
  if (operation == failed_operation::probe || operation == failed_operation::stop) return false;
  const bool serves_elsewhere = any_holder_of(
      s, key.resource, [&](const holder_key& other, const holder& h) { return other.node != key.node && is_ready(h); });
  return !serves_elsewhere || !has_one_instance(s, key.resource);
}

void count_failure(transaction& t, const failure_key& key, const reported_failure& failure) {
  const auto& s = t.now();
  const auto* found = s.find(key);
  auto f = found != nullptr ? found->value : failures{};
  if (has_been_well(f, s.now())) f.bygone = f.count;
  ++f.count;
  f.last = s.now();
  f.exit_code = failure.exit_code;
  f.note = failure.note;
  f.failed_starts = up_one(f.failed_starts, failure.operation == failed_operation::start);
  f.failed_promotes = up_one(f.failed_promotes, failure.operation == failed_operation::promote);
  f.operation = failure.operation;
  f.output = failure.output;
  if (interrupts_service(s, key, failure.operation)) f.unrecovered = true;
  t.put(key, std::move(f));
  if (failure.operation != failed_operation::probe) abort_restarts(t, key.resource, key.node);
}

// Only the fail count remains. If the agent had rejected the node, the whole record goes, or it would ban the node
// again.
static void clear_failed_starts(transaction& t, const failure_key& key) {
  const auto* before = t.now().find(key);
  if (before == nullptr) return;
  if (agents::ocf::reach_of(before->value.exit_code) == agents::ocf::reach::node) return t.erase(key);
  t.update(key, [](failures& f) {
    f.failed_starts = 0;
    f.died_with_it.reset();
  });
}

void note_success(transaction& t, const holder_key& key, config::action action) {
  const failure_key past{key.resource, key.node};
  if (brings_up(action)) clear_lost_starts(t, past, action);
  if (action == config::action::start) clear_failed_starts(t, past);
  if (action != config::action::promote) return;
  if (t.now().find(past) != nullptr) t.update(past, [](failures& f) { f.failed_promotes = 0; });
}

void note_recovery(transaction& t, const holder_key& key) {
  const auto& s = t.now();
  const auto& all = s.all<failure_key>();
  std::vector<failure_key> recovered;
  for (auto at = all.lower_bound({key.resource, {}}); at != all.end() && at->first.resource == key.resource; ++at)
    if (at->second.value.unrecovered && (at->first.node == key.node || has_one_instance(s, key.resource)))
      recovered.push_back(at->first);
  if (recovered.empty()) return;
  const auto* h = s.find(key);
  if (h == nullptr || !is_ready(h->value) || h->value.open) return;
  for (const auto& each : recovered) t.update(each, [](failures& f) { f.unrecovered = false; });
}

} // namespace troupe::cluster::rules
