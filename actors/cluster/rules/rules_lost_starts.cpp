// When the loss of a node counts as a failure of a start, and when that is taken back. See lost_starts.hpp.
#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/failures/restart_pauses.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/actions.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace lost_start_rules {

using config::action;

// Losses that are this many times `tolerate` apart, or less, may have one cause.
constexpr int shared_loss_window = 10;

struct unfinished {
  action what{};
  log_index id{};
  stamp since{}; // 0 if it is not known
};

std::optional<unfinished> unfinished_start(const holder& h) {
  const auto what = unfinished_action(h);
  if (!what || !brings_up(*what)) return std::nullopt;
  return h.open ? unfinished{*what, h.open->id, h.open->since} : unfinished{*what, check_wait_of(h)->id};
}

// A graceful shutdown begins with a standby.
bool is_in_standby(const state& s, const node_name& node) {
  return s.find(directive_key{command::directive_kind::standby, node.text}) != nullptr;
}

const attempt* attempt_on(const state& s, const node_name& node, log_index boot) {
  const auto* found = s.find(attempt_key{node});
  return found != nullptr && found->value.boot == boot ? &found->value : nullptr;
}

// On request, or for a failed stop.
bool was_fenced_while_online(const state& s, const holder_key& key, const unfinished& start) {
  const auto* fencing = attempt_on(s, key.node, key.boot);
  if (fencing == nullptr || fencing->id < start.id) return false;
  const auto* gone = std::get_if<lost>(&member_of(s, key.node)->here);
  return gone == nullptr || fencing->opened_at < gone->since;
}

// The resource cannot be the reason for a loss of this node. A guest goes down with its host, and so proves nothing.
bool is_bystander(const state& s, const resource_name& resource, const node_name& node) {
  const auto* failure = s.find(failure_key{resource, node});
  bool was_starting = failure != nullptr && failure->value.lost_starts > 0;
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    was_starting = was_starting || (key.node == node && unfinished_start(h));
  });
  return !was_starting && !is_guest(s, node);
}

// Another node went down during the same start, as in a power cut or the loss of a switch.
bool is_shared_loss(const state& s, const holder_key& key, const unfinished& start) {
  const auto* gone = std::get_if<lost>(&member_of(s, key.node)->here);
  const auto window = std::chrono::ceil<stamp::duration>(shared_loss_window * s.config().value.tolerate);
  const auto from = std::max(start.since, (gone != nullptr ? gone->since : s.now()) - window);
  return std::ranges::any_of(s.all<member_key>(), [&](const auto& row) {
    const auto& node = row.first.node;
    const auto& m = row.second.value;
    const bool rebooted = m.boot > start.id && m.dead_up_to && attempt_on(s, node, *m.dead_up_to) == nullptr;
    auto is_recent = [&](const loss& l) { return l.node == node && l.at > from; };
    return node != key.node && (rebooted || std::ranges::any_of(s.constitution().recent_losses, is_recent)) &&
           is_bystander(s, key.resource, node);
  });
}

void forget_losses(transaction& t, const failure_key& key, action during) {
  const auto* found = t.now().find(key);
  const auto count = found != nullptr ? losses_during(found->value, during) : 0;
  if (count == 0) return;
  if (count == found->value.count) return t.erase(key);
  t.update(key, [&](failures& f) {
    auto& in_a_row = during == action::start ? f.failed_starts : f.failed_promotes;
    in_a_row -= std::min(in_a_row, count);
    f.lost_starts -= count;
    f.shared_loss = f.shared_loss && f.lost_starts > 0;
    f.count -= count;
    f.bygone = std::min(f.bygone, f.count);
  });
}

template <class Filter>
std::vector<failure_key> records_with_losses(const state& s, Filter wanted) {
  std::vector<failure_key> keys;
  for (const auto& [key, found] : s.all<failure_key>())
    if (found.value.lost_starts > 0 && wanted(key, found)) keys.push_back(key);
  return keys;
}

// The resources for which one loss counts. Each is marked now: later, the first to be cleared would no longer be found.
void mark_shared_loss(transaction& t, const node_name& node) {
  const auto suspects = records_with_losses(t.now(), [&](const failure_key& key, const entry<failures>& found) {
    return key.node == node && found.value.last == t.now().now();
  });
  for (const auto& key : suspects) t.update(key, [&](failures& f) { f.shared_loss = suspects.size() > 1; });
}

} // namespace lost_start_rules

void count_lost_start(transaction& t, const holder_key& key) {
  using namespace lost_start_rules;
  const auto& s = t.now();
  const auto* held = s.find(key);
  const auto start = held != nullptr ? unfinished_start(held->value) : std::nullopt;
  if (!start || standing_of(s, key.resource) == nullptr) return;
  if (is_address(s, key.resource)) return; // its start runs no program that could crash the machine
  if (is_in_standby(s, key.node) || was_fenced_while_online(s, key, *start) || is_shared_loss(s, key, *start)) return;
  const failure_key where{key.resource, key.node};
  auto f = s.find(where) != nullptr ? s.find(where)->value : failures{};
  if (has_been_well(f, s.now())) f.bygone = f.count;
  const bool promotes = start->what == action::promote;
  auto& in_a_row = promotes ? f.failed_promotes : f.failed_starts;
  in_a_row = std::min(in_a_row + 1, max_in_a_row);
  ++f.count;
  ++f.lost_starts;
  f.last = s.now();
  f.exit_code = static_cast<std::int32_t>(agents::ocf::code::generic);
  f.operation = promotes ? failed_operation::promote : failed_operation::start;
  f.note = promotes ? "the node was lost during the promotion" : "the node was lost during the start";
  f.output.clear();
  t.put(where, std::move(f));
  mark_shared_loss(t, key.node);
}

void review_lost_starts(transaction& t, const node_name& node, const member& before, bool same_boot) {
  using namespace lost_start_rules;
  const auto& s = t.now();
  // After a power cut the nodes join one by one, and the first one seems to have failed alone.
  const bool unnoticed_reboot =
      !same_boot && is_present(before) && !is_in_standby(s, node) && attempt_on(s, node, before.boot) == nullptr;
  auto is_disproved = [&](const failure_key& key, const entry<failures>& found) {
    if (same_boot) // it was only cut off
      return key.node == node && is_lost_or_dead(before) && found.version.value > before.session.value;
    return unnoticed_reboot && s.now() - found.value.last <= s.config().value.boot_grace &&
           is_bystander(s, key.resource, node);
  };
  for (const auto& key : records_with_losses(s, is_disproved)) {
    forget_losses(t, key, action::promote);
    forget_losses(t, key, action::start);
  }
}

void clear_lost_starts(transaction& t, const failure_key& key, config::action action) {
  using namespace lost_start_rules;
  const auto& s = t.now();
  std::vector<failure_key> cleared;
  const auto& all = s.all<failure_key>();
  for (auto row = all.lower_bound({key.resource, {}}); row != all.end() && row->first.resource == key.resource; ++row) {
    const auto& f = row->second.value;
    if (f.lost_starts > 0 && (row->first == key || f.shared_loss)) cleared.push_back(row->first);
  }
  for (const auto& each : cleared) forget_losses(t, each, action);
}

} // namespace troupe::cluster::rules
