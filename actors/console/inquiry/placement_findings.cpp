#include "actors/console/inquiry/placement_findings.hpp"

#include "actors/scheduler/native/conflicts.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::console {

static constexpr std::size_t max_broken_rules_shown = 8; // so that they cannot crowd out an outage

static void add_search_limit(std::vector<finding>& out, const cluster::state& s, const service_lines& services) {
  const auto is_down = [](const service_line& line) {
    return line.now == service_state::nowhere || line.now == service_state::not_promoted;
  };
  if (std::ranges::none_of(services.lines, is_down)) return;
  finding f{.kind = finding_kind::placement_search_limit};
  for (const auto r : scheduler::place_cluster(s).repairs.undecided)
    f.resources.push_back(s.config().value.resources[r].name);
  if (f.resources.empty()) return;
  f.resource = f.resources.front();
  add(out, std::move(f));
}

void add_placement_findings(std::vector<finding>& out, const cluster::state& s, const service_lines& services) {
  auto broken = scheduler::broken_rules(s);
  broken.resize(std::min(broken.size(), max_broken_rules_shown));
  for (auto& each : broken)
    add(out, {.kind = finding_kind::constraint_broken,
              .node = std::move(each.node),
              .resource = std::move(each.resource),
              .cause = std::move(each.rule)});
  add_search_limit(out, s, services);
}

} // namespace troupe::console
