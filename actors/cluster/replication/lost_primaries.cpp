#include "actors/cluster/replication/lost_primaries.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/promotion.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace announcement_detail {

// With `by-position`, the action `position` prepares the replicas.
bool is_announced(const state& s, const resource_name& resource) {
  const auto* configured = s.has(feature::demotion_notices) ? standing_of(s, resource) : nullptr;
  if (configured == nullptr || configured->may.promoted_max == 0) return false;
  const auto* r = definition_of(s, resource, configured->defined_at);
  return r != nullptr && r->promotable && !r->promotable->by_position && rules::notifies(s.config().value, resource);
}

// An instance that was never probed has this role only as a precaution.
bool is_primary(const holder& h) {
  return h.role == config::role::promoted && !std::holds_alternative<unknown>(h.now);
}

// On the node's present boot.
template <class Matches>
bool has_instance(const state& s, const resource_name& resource, const node_name& node, Matches matches) {
  const auto* m = member_of(s, node);
  return any_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    return key.node == node && m != nullptr && key.boot == m->boot && matches(h);
  });
}

bool can_be_demoted(const holder& h) {
  const auto* down = std::get_if<failed>(&h.now);
  return is_primary(h) && (down != nullptr ? !down->demote : std::holds_alternative<running>(h.now));
}

// The announcement would then make the replicas leave a working primary.
bool has_all_primaries(const state& s, const resource_name& resource) {
  std::uint32_t count = 0;
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    const auto* m = member_of(s, key.node);
    if (is_primary(h) && std::holds_alternative<running>(h.now) && is_trusted(*m) && key.boot == m->boot) ++count;
  });
  return count >= standing_of(s, resource)->may.promoted_max;
}

void insert_sorted(std::vector<node_name>& to, const node_name& node) {
  if (const auto at = std::ranges::lower_bound(to, node); at == to.end() || *at != node) to.insert(at, node);
}

untold record_or_empty(const state& s, const resource_name& resource) {
  const auto* found = s.find(untold_key{resource});
  return found != nullptr ? found->value : untold{};
}

void count_attempt(untold& record, stamp now) {
  const auto pause = backoff_delay(first_announcement_pause, record.attempts, longest_announcement_pause);
  record.retry_at = now + std::chrono::ceil<stamp::duration>(pause);
  record.attempts = std::min(record.attempts + 1, max_in_a_row);
}

bool is_about(const std::vector<command::placement>& demoting, const untold& record) {
  return std::ranges::equal(demoting, record.primaries, {}, &command::placement::node);
}

void release_score(transaction& t, const resource_name& resource, const node_name& node) {
  if (is_kept_score(t.now(), resource, node))
    t.erase(attribute_key{node, command::lifetime::reboot, promotion_attribute(resource)});
}

void follow(transaction& t, const resource_name& resource) {
  const auto& s = t.now();
  if (!is_announced(s, resource) || has_all_primaries(s, resource)) return rules::end_announcement(t, resource);
  auto record = record_or_empty(s, resource);
  // A probe has found the primary again, so a real demotion will be announced if one is needed.
  std::erase_if(record.primaries, [&](const node_name& node) {
    if (member_of(s, node) != nullptr && !has_instance(s, resource, node, can_be_demoted)) return false;
    release_score(t, resource, node);
    return true;
  });
  std::erase_if(record.failed, [&](const node_name& node) {
    return !has_instance(s, resource, node, [](const holder&) { return true; });
  });
  const bool is_over = record.primaries.empty() || (record.attempts > 0 && record.failed.empty());
  t.put(untold_key{resource}, std::move(record));
  if (is_over) rules::end_announcement(t, resource);
}

} // namespace announcement_detail

const untold* pending_announcement(const state& s, const resource_name& resource) {
  const auto* found = s.find(untold_key{resource});
  return found != nullptr && !found->value.primaries.empty() ? &found->value : nullptr;
}

bool is_kept_score(const state& s, const resource_name& resource, const node_name& node) {
  const auto* pending = pending_announcement(s, resource);
  if (pending == nullptr || !std::ranges::binary_search(pending->primaries, node)) return false;
  const auto* kept = s.find(attribute_key{node, command::lifetime::reboot, promotion_attribute(resource)});
  const auto* m = member_of(s, node);
  return kept != nullptr && m != nullptr && (!is_present(*m) || kept->version < m->boot);
}

void rules::note_lost_primary(transaction& t, const holder_key& key) {
  using namespace announcement_detail;
  const auto* lost = t.now().find(key);
  if (lost == nullptr || !is_primary(lost->value) || !is_announced(t.now(), key.resource)) return;
  auto record = record_or_empty(t.now(), key.resource);
  insert_sorted(record.primaries, key.node);
  t.put(untold_key{key.resource}, {std::move(record.gone), std::move(record.primaries)});
}

bool rules::must_keep_score(const state& s, const attribute_key& key) {
  using namespace announcement_detail;
  const resource_name resource{std::string(promoted_resource(key.name))};
  if (resource.empty() || !is_announced(s, resource)) return false;
  const auto* pending = pending_announcement(s, resource);
  return (pending != nullptr && std::ranges::binary_search(pending->primaries, key.node)) ||
         has_instance(s, resource, key.node, is_primary);
}

bool rules::is_announcement(const state& s, const command::notice_begun& c) {
  const auto* pending = pending_announcement(s, c.resource);
  return pending != nullptr && c.operation == config::action::demote &&
         announcement_detail::is_about(c.what.demoting, *pending);
}

bool rules::is_outdated_demotion(const state& s, const command::notice_begun& c) {
  using namespace announcement_detail;
  if (!s.has(feature::demotion_notices) || c.operation != config::action::demote || is_announcement(s, c)) return false;
  return std::ranges::none_of(c.what.demoting, [&](const command::placement& p) {
    return has_instance(s, c.resource, p.node, [](const holder& h) { return h.role == config::role::promoted; });
  });
}

// As after a real demotion, the list of active instances has the primary in its former role.
void rules::begin_announcement(transaction& t, const command::notice_begun& c, notices round) {
  const auto record = *pending_announcement(t.now(), c.resource);
  if (record.attempts > 0)
    std::erase_if(round.asked,
                  [&](const auto& each) { return !std::ranges::binary_search(record.failed, each.first); });
  for (const auto& p : c.what.demoting) {
    std::erase_if(round.active, [&](const command::placement& each) { return each.node == p.node; });
    round.active.push_back({p.node, p.ordinal, config::role::promoted});
  }
  round.stage = command::notice_stage::after;
  round.of_lost_primary = true;
  if (round.asked.empty()) return note_announced(t, c.resource, round);
  t.put(notices_key{c.resource}, std::move(round));
}

void rules::note_notification(transaction& t, const notices& round, const node_name& node,
                              const command::notified& result) {
  using namespace announcement_detail;
  const auto& s = t.now();
  if (round.operation != config::action::demote || round.stage != command::notice_stage::after) return;
  if (!is_announced(s, result.resource)) return;
  const auto is_replica = [](const holder& h) { return !is_primary(h) && std::holds_alternative<running>(h.now); };
  const bool counts = result.failed && has_instance(s, result.resource, node, is_replica) &&
                      std::ranges::count(round.what.demoting, node, &command::placement::node) == 0;
  auto record = record_or_empty(s, result.resource);
  if (record.primaries.empty()) {
    if (!counts || round.of_lost_primary) return;
    for (const auto& p : round.what.demoting) insert_sorted(record.primaries, p.node);
    count_attempt(record, s.now());
  }
  if (counts) insert_sorted(record.failed, node);
  if (!result.failed) std::erase(record.failed, node);
  t.put(untold_key{result.resource}, std::move(record));
}

// If another primary was lost during the round, the next round is a first attempt again.
void rules::note_announced(transaction& t, const resource_name& resource, const notices& round) {
  using namespace announcement_detail;
  const auto* pending = pending_announcement(t.now(), resource);
  if (round.of_lost_primary && pending != nullptr && is_about(round.what.demoting, *pending))
    t.update(untold_key{resource}, [&](untold& record) { count_attempt(record, t.now().now()); });
}

void rules::end_announcement(transaction& t, const resource_name& resource) {
  auto record = announcement_detail::record_or_empty(t.now(), resource);
  for (const auto& node : record.primaries) announcement_detail::release_score(t, resource, node);
  if (record.gone.empty())
    t.erase(untold_key{resource});
  else
    t.put(untold_key{resource}, {std::move(record.gone)});
}

void rules::follow_announcements(transaction& t) {
  std::vector<resource_name> pending;
  for (const auto& [key, found] : t.now().all<untold_key>())
    if (!found.value.primaries.empty()) pending.push_back(key.resource);
  for (const auto& resource : pending) announcement_detail::follow(t, resource);
}

} // namespace troupe::cluster
