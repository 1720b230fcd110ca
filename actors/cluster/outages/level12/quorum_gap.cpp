#include "actors/cluster/outages/level12/quorum_gap.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules::level12 {

void note_quorum_gap(transaction& t, const command::quorum_regained& c) {
  const auto& gaps = t.now().all<quorum_gap_key>();
  if (gaps.size() == outages::max_quorum_gaps) t.erase(quorum_gap_key(gaps.begin()->first));
  t.put(quorum_gap_key{t.at()}, {t.at(), t.now().now(), c.missing, c.uncounted, c.is_estimated});
  if (c.is_estimated) return; // measured by a system clock, so the dates show it already
  std::vector<outage_key> ongoing;
  for (const auto& [key, stored] : t.now().all<outage_key>())
    if (!stored.value.is_over()) ongoing.push_back(key);
  for (const auto& key : ongoing) t.update(key, [&](outages::record& o) { o.opened += c.uncounted; });
}

// A leader that has restarted may know less than a node that was online until the gap began.
static void extend_estimated_gap(transaction& t, outages::span absent_for) {
  const auto& gaps = t.now().all<quorum_gap_key>();
  if (gaps.empty() || !gaps.rbegin()->second.value.is_estimated) return;
  const auto last = gaps.rbegin()->second.value;
  const auto length = absent_for - span(last.ended_at, t.now().now());
  if (length <= last.length) return;
  t.update(quorum_gap_key{last.entry}, [&](outages::quorum_gap& gap) { gap.length = length; });
}

std::optional<stamp> unprobed_absence(const state& s, const node_name& node) {
  constexpr std::chrono::minutes longest_probes{10}; // an older inventory waits for something else
  const auto* absent = s.find(absence_key{node});
  const auto* inventory = s.find(inventory_key{node});
  if (absent == nullptr || inventory == nullptr || span(absent->value.to, date_of(s, s.now())) > longest_probes)
    return std::nullopt;
  const auto is_unconfirmed = [&](const resource_name& r) {
    const auto* held = s.find(holder_key{r, 0, node, inventory->value.boot});
    return held != nullptr && held->version <= absent->version;
  };
  return std::ranges::any_of(inventory->value.pending, is_unconfirmed) ? std::optional(absent->value.from)
                                                                       : std::nullopt;
}

void note_absence(transaction& t, const command::command& c) {
  const auto& s = t.now();
  const auto* joins = std::get_if<command::node_joined>(&c.what);
  if (joins == nullptr) return;
  // A session that ended before its probes has not told what the absence before it has stopped.
  const auto unexplained = unprobed_absence(s, joins->node);
  t.erase(absence_key{joins->node}); // so that its version is always that of the session
  // If the log has the node's departure, the others had quorum without it.
  const auto& before = *member_of(s, joins->node);
  if (!is_present(before) || joins->last_contact == stamp{} || joins->last_contact > s.now()) return;
  const auto today = date_of(s, s.now());
  const auto length = span(joins->last_contact, s.now());
  if (std::holds_alternative<joined>(before.here)) extend_estimated_gap(t, std::min(length, longest_age));
  t.put(absence_key{joins->node}, {joins->node, std::min(today - length, unexplained.value_or(today)), today});
}

std::optional<past_moment> begin_of_gap(const state& s, outages::span age, outages::span slack, log_index heard) {
  std::optional<past_moment> out;
  outages::span uncounted{}; // of the newer gaps
  const auto& gaps = s.all<quorum_gap_key>();
  for (auto at = gaps.rbegin(); at != gaps.rend() && at->first.entry > heard; ++at) {
    const auto& gap = at->second.value;
    const auto end = span(gap.ended_at, s.now()) + uncounted;
    if (end > age + (out ? std::max(slack, time_to_stop(s)) : slack)) break;
    uncounted += gap.uncounted;
    const auto begin = std::min(end + gap.length, longest_age);
    if (begin < age) continue;
    out = {begin, gap.is_estimated || (out && out->is_estimated)};
    age = begin;
  }
  return out;
}

outages::span lacked_quorum_for(const state& s, outages::span time) {
  outages::span longest{};
  for (const auto& [key, gap] : s.all<quorum_gap_key>())
    if (span(gap.value.ended_at, s.now()) < time) longest = std::max(longest, gap.value.length);
  return longest;
}

outages::span since_first_gap(const state& s, outages::span time) {
  const auto first = first_gap_within(s, time);
  if (!first) return {};
  const auto& gap = s.find(quorum_gap_key{*first})->value;
  return gap.length + span(gap.ended_at, s.now());
}

std::optional<log_index> first_gap_within(const state& s, outages::span time) {
  for (const auto& [key, gap] : s.all<quorum_gap_key>())
    if (span(gap.value.ended_at, s.now()) < time) return key.entry;
  return std::nullopt;
}

log_index last_word_of(const state& s, const node_name& node) {
  const auto* m = s.find(member_key{node});
  // Losing or fencing the node changes its record, and is no sign of life.
  return is_trusted(m->value) ? m->version : log_index{m->value.session.value};
}

log_index last_report_of(const state& s, const node_name& node) {
  auto last = last_word_of(s, node);
  for (const auto& [key, row] : s.all<holder_key>())
    if (key.node == node && row.origin.why == reason::result && !row.value.open && row.version < s.index())
      last = std::max(last, row.version);
  return last;
}

std::optional<outages::absence> unheard_since_gap(const state& s, const node_name& node) {
  if (s.all<absence_key>().empty()) return std::nullopt;
  const auto heard = last_word_of(s, node);
  // A node that has stopped its resources needs a new session to report, even before the others have joined.
  if (const auto& gaps = s.all<quorum_gap_key>(); !gaps.empty() && gaps.rbegin()->first.entry < heard)
    return std::nullopt;
  const auto& voters = s.constitution().voters;
  std::vector<outages::absence> absent;
  for (const auto& each : voters)
    if (const auto* found = s.find(absence_key{each.node}); found != nullptr && found->version > heard)
      absent.push_back(found->value);
  const auto long_enough = time_to_stop(s);
  std::ranges::sort(absent, std::greater{}, &outages::absence::to);
  for (const auto& last : absent) {
    const auto together = std::ranges::count_if(
        absent, [&](const auto& each) { return each.from <= last.from && last.from + long_enough <= each.to; });
    if (2 * static_cast<std::size_t>(together) > voters.size()) return outages::absence{{}, last.from, last.to};
  }
  return std::nullopt;
}

bool is_recent(const state& s, const outages::absence& gap) {
  return span(gap.to, date_of(s, s.now())) <= std::chrono::ceil<outages::span>(s.config().value.boot_grace);
}

bool stops_without_quorum(const state& s) {
  return s.config().value.no_quorum == config::no_quorum_policy::stop;
}

} // namespace troupe::cluster::outage_rules::level12
