#include "actors/cluster/outages/quorum_gap.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

refusal check(const state& s, const provenance& from, const command::quorum_regained& c) {
  if (!s.has(feature::outages)) return refusal::bad_level;
  const bool is_valid = !from.by.user && c.uncounted >= outages::span{} && c.uncounted <= c.missing &&
                        c.missing <= outage_rules::longest_age;
  return is_valid ? refusal::none : refusal::not_its_own;
}

void effect(transaction& t, const provenance&, const command::quorum_regained& c) {
  const auto& gaps = t.now().all<quorum_gap_key>();
  if (gaps.size() == outages::max_quorum_gaps) t.erase(quorum_gap_key(gaps.begin()->first));
  t.put(quorum_gap_key{t.at()}, {t.at(), t.now().now(), c.missing, c.uncounted, c.is_estimated});
}

} // namespace troupe::cluster::rules

namespace troupe::cluster::outage_rules {

static std::optional<outages::absence> gap_after(const state& s, log_index heard) {
  const auto& voters = s.constitution().voters;
  std::vector<outages::absence> absent;
  for (const auto& each : voters)
    if (const auto* found = s.find(absence_key{each.node}); found != nullptr && found->version > heard)
      absent.push_back(found->value);
  const auto long_enough = 3 * std::chrono::ceil<outages::span>(s.config().value.tolerate);
  std::ranges::sort(absent, std::greater{}, &outages::absence::to);
  for (const auto& last : absent) {
    const auto together = std::ranges::count_if(
        absent, [&](const auto& each) { return each.from <= last.from && last.from + long_enough <= each.to; });
    if (2 * static_cast<std::size_t>(together) > voters.size()) return outages::absence{{}, last.from, last.to};
  }
  return std::nullopt;
}

std::optional<outages::absence> unheard_since_gap(const state& s, const node_name& node) {
  if (s.all<absence_key>().empty()) return std::nullopt;
  const auto* m = s.find(member_key{node});
  // Losing or fencing the node changes its record, and is no sign of life.
  return gap_after(s, is_trusted(m->value) ? m->version : log_index{m->value.session.value});
}

std::optional<outages::absence> latest_quorum_gap(const state& s) {
  return gap_after(s, {});
}

bool is_recent(const state& s, const outages::absence& gap) {
  return span(gap.to, date_of(s, s.now())) <= std::chrono::ceil<outages::span>(s.config().value.boot_grace);
}

} // namespace troupe::cluster::outage_rules
