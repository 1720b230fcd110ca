#include "actors/console/inquiry/resources/placement_findings.hpp"

#include "actors/scheduler/native/conflicts.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

static constexpr std::size_t max_broken_rules_shown = 8; // so that they cannot crowd out an outage

static void add_search_limit(std::vector<finding>& out, const cluster::state& s,
                             const scheduler::placement_result& placed) {
  finding f{.kind = finding_kind::placement_search_limit};
  for (const auto r : placed.repairs.undecided) f.resources.push_back(s.config().value.resources[r].name);
  if (f.resources.empty()) return;
  f.resource = f.resources.front();
  add(out, std::move(f));
}

finding finding_of(const scheduler::offer& offered) {
  const auto& first = offered.moves.front();
  std::vector<std::string> others;
  for (auto move = offered.moves.begin() + 1; move != offered.moves.end(); ++move)
    others.push_back(
        fmt::format("{}{} to {}", move->is_primary ? "the primary of " : "", move->subject, move->to.text));
  const auto kind = first.is_primary  ? finding_kind::switchover_would_help
                    : first.needs_ban ? finding_kind::ban_would_help
                                      : finding_kind::move_would_help;
  return describe({.kind = kind,
                   .node = kind == finding_kind::ban_would_help ? first.from : first.to,
                   .resource = offered.resource,
                   .name = first.subject,
                   .cause = fmt::format("{}", fmt::join(others, " and "))});
}

void add_placement_findings(std::vector<finding>& out, const cluster::state& s, const resource_report& services) {
  auto broken = scheduler::broken_rules(s);
  broken.resize(std::min(broken.size(), max_broken_rules_shown));
  for (auto& each : broken)
    add(out, {.kind = finding_kind::constraint_broken,
              .node = std::move(each.node),
              .resource = std::move(each.resource),
              .cause = std::move(each.rule)});
  const auto is_down = [](const service_line& line) {
    return line.now == service_state::nowhere || line.now == service_state::not_promoted;
  };
  if (std::ranges::none_of(services.lines, is_down)) return;
  const auto placed = scheduler::place_cluster(s);
  add_search_limit(out, s, placed);
  for (const auto& each : scheduler::find_offers(s, placed)) out.push_back(finding_of(each));
}

} // namespace troupe::console
