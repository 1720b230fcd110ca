#include "actors/console/health/failure_tally.hpp"

#include "actors/console/health/status_rows.hpp"

#include <map>
#include <tuple>
#include <utility>

namespace troupe::console {

static bool has_succeeded_since(const cluster_status& c, const failed_action& failed) {
  bool found = false;
  for_each_holder(c, failed.resource, [&](const holder_line& h) {
    const bool has_role = !failed.promotion || h.role == config::role::promoted;
    found = found || (h.node == failed.node && h.now == phase::running && !h.open && has_role);
  });
  return found;
}

failure_tally updated_tally(const failure_tally& earlier, const cluster_status& c, bool begins) {
  std::map<std::tuple<resource_name, node_name, bool>, failed_action> all;
  for (const auto& each : earlier.actions) all[{each.resource, each.node, each.promotion}] = each;
  for (const auto& f : c.failures) {
    const bool promotion = f.failed_starts == 0;
    const std::tuple key{f.resource, f.node, promotion};
    if ((promotion && f.failed_promotes == 0) || (all.size() >= max_rows && !all.contains(key))) continue;
    auto& seen = all.try_emplace(key, failed_action{f.resource, f.node, promotion}).first->second;
    if (std::exchange(seen.last, f.last) != f.last && !begins) ++seen.count;
  }
  failure_tally out{.earlier_fencing = earlier.earlier_fencing};
  for (auto& [key, each] : all) {
    if (has_succeeded_since(c, each)) each.count = 0;
    out.actions.push_back(std::move(each));
  }
  for (const auto& a : c.attempts)
    if (begins && out.earlier_fencing.size() < max_rows) out.earlier_fencing.push_back({a.target, a.failures});
  return out;
}

} // namespace troupe::console
