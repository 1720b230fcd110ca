// Reports where Troupe decides otherwise than Pacemaker which of two resources runs.
#include "messages/config/model.hpp"
#include "tools/pacemaker/import/draft.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::pacemaker::import_cib {

// The highest among the subject and the resources that need it.
static std::int32_t effective_priority(const config::subject& of) {
  config::dependency_walk walk(config::dependency_walk::to_dependents,
                               {.order = [](const config::resolved_order& o) { return o.is_mandatory(); },
                                .colocation = [](const config::colocation& k) { return k.weight.must(); }});
  auto highest = of.members.front()->as_resource->priority;
  for (const auto* each : walk.add(of)) highest = std::max(highest, each->as_resource->priority);
  return highest;
}

// Pacemaker places `with` first, whatever the priorities.
void drafter::priorities() {
  const auto& c = out_.cluster;
  const config::model names(c);
  for (const auto& [k, avoiding, avoided] : names.colocations()) {
    if (!k.weight.must_not() || avoiding.members.empty() || avoided.members.empty()) continue;
    if (const auto priority = effective_priority(avoiding); priority > effective_priority(avoided))
      differs("priority",
              fmt::format("{0} must avoid {1}, and it or a resource that needs it has a higher priority. So "
                          "{1} stays down if only the node of {0} is left. Pacemaker stops {0} instead. To "
                          "keep that, give {1} the priority {2}",
                          k.what, k.with, priority));
    else if (!avoided.members.front()->as_resource->critical)
      differs("priority", fmt::format("{0} must avoid {1}, which is not critical, so {1} stays down if only the node "
                                      "of {0} is left. Pacemaker stops {0} instead. To keep that, make {1} critical",
                                      k.what, k.with));
  }
  for (const auto& r : c.resources) {
    const auto is_outranked = [&](const config::resource& other) {
      return !other.uses.empty() && other.priority < r.priority;
    };
    if (!r.critical && !r.uses.empty() && std::ranges::any_of(c.resources, is_outranked))
      differs("priority", r.name.text + ": is not critical, so it takes no capacity from a running resource with a "
                                        "lower priority");
  }
}

} // namespace troupe::pacemaker::import_cib
