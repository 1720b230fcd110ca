#include "actors/cluster/outages/terms.hpp"

namespace troupe::cluster::outage_rules {

using outages::term;

bool has_open_term(const term_list& terms, const node_name& node) {
  return std::ranges::any_of(
      terms, [&](const term& each) { return each.until == term::open && (node.empty() || each.node == node); });
}

static outages::periods covered(const term_list& terms, stamp term::* end, stamp now) {
  outages::periods out;
  for (const auto& each : terms) out.push_back({each.from, std::min(each.*end, now)});
  return outages::merged(std::move(out));
}

outages::periods served(const term_list& terms, stamp now) {
  return covered(terms, &term::until, now);
}

outages::periods maybe_served(const term_list& terms, stamp now) {
  return covered(terms, &term::latest_until, now);
}

outages::downtime cut_terms(term_list& terms, const node_name& node, stamp earliest, stamp latest, stamp back,
                            stamp now) {
  const auto certainly = served(terms, now), possibly = maybe_served(terms, now);
  term_list resumed;
  for (auto& each : terms) {
    if (each.node != node || back <= each.from || back <= earliest) continue;
    if (back < each.latest_until) resumed.push_back({node, back, std::max(back, each.until), each.latest_until});
    each.until = std::clamp(earliest, each.from, each.until);
    each.latest_until = std::clamp(std::min(latest, back), each.until, each.latest_until);
  }
  terms.append_range(resumed);
  return {without(certainly, served(terms, now)), without(possibly, maybe_served(terms, now))};
}

void trim_terms(term_list& terms) {
  std::erase_if(terms, [](const term& each) { return each.latest_until == each.from; });
  const auto ended = std::ranges::count_if(terms, [](const term& each) { return each.latest_until != term::open; });
  if (std::cmp_less_equal(ended, outages::max_ended_terms)) return;
  std::ranges::stable_sort(terms, {}, &term::latest_until);
  terms.erase(terms.begin(), terms.begin() + ended - outages::max_ended_terms);
}

} // namespace troupe::cluster::outage_rules
