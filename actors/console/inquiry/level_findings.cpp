#include "actors/console/inquiry/level_findings.hpp"

#include "messages/findings/kinds.hpp"

namespace troupe::console {

using supervisor::raise_obstacle;

supervisor::raise_plan plan_of_pending_raise(const cluster::state& s, stamp now) {
  if (supervisor::obstacle_to_raise(s, stamp::max()) != raise_obstacle::none) return {};
  return supervisor::plan_raise(s, now);
}

void add_level_findings(std::vector<finding>& out, const cluster::state& s, stamp now,
                        const supervisor::raise_plan& plan) {
  if (s.constitution().level >= known_level) return;
  if (supervisor::is_level_held(s))
    return add(out, {.kind = finding_kind::level_held, .count = s.constitution().level});
  finding f{.kind = finding_kind::level_raise_pending, .count = known_level};
  switch (supervisor::obstacle_to_raise(s, now)) {
  case raise_obstacle::not_upgraded:
  case raise_obstacle::held: return;
  case raise_obstacle::too_early:
    if (const auto due = supervisor::stored_raise_time(s))
      f.time = span_within(now, *due, {}, std::chrono::duration_cast<stamp::duration>(std::chrono::years{1}));
    break;
  case raise_obstacle::node_offline:
    f.kind = finding_kind::level_raise_blocked;
    f.nodes = supervisor::offline_nodes(s);
    break;
  case raise_obstacle::maintenance: f.cause = "all maintenance has ended"; break;
  case raise_obstacle::operation: f.cause = "all operations have ended"; break;
  case raise_obstacle::none:
    if (!plan.first_step.empty()) f.kind = finding_kind::level_raise_disruptive;
    f.cause = plan.is_busy ? "no action is pending" : plan.first_step;
    break;
  }
  add(out, std::move(f));
}

} // namespace troupe::console
