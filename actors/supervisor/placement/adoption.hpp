// Adoption of resources that already run when the cluster first probes them. Probes answer in any order, and a
// resource whose probe has not answered is neither running nor stopped.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/scheduler/native/parts.hpp"

#include <optional>
#include <set>
#include <vector>

namespace troupe::supervisor {

// An online node whose probe of the resource has not answered yet.
std::optional<node_name> probing_node(const cluster::state& s, const resource_name& r);

// A node that has never joined may run the resource, which therefore gets no first assignment: the probe would find it
// in the wrong place. A clone waits only until that node is lost, because its other instances can start then.
bool waits_for_new_node(const cluster::state& s, const resource_name& r);

// The cluster cannot continue without this node, which it has not seen yet, and declares it lost after boot-grace.
// False if the node has only to probe resources that nothing needs to run.
bool is_awaited(const cluster::state& s, const node_name& node);

// Resources that must not get a new assignment yet, because they are placed together with a new resource whose location
// is unknown. A failover is never held back.
std::set<resource_name> awaiting_adoption(const cluster::state& s);

// The same for a caller that asks repeatedly. It keeps what it has derived from a configuration until that changes.
class adoption {
public:
  // `among` are configured resources. `found_late`: the placement was computed without a probe or tracking result of
  // these.
  std::set<resource_name> awaiting(const cluster::state& s, const std::vector<resource_name>& among,
                                   const std::set<resource_name>& found_late);

private:
  void learn(const cluster::state& s);

  log_index version_;
  std::optional<scheduler::configuration_parts> parts_;
  std::vector<std::size_t> by_name_; // positions in the configuration
};

} // namespace troupe::supervisor
