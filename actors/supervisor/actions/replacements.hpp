// Finds the configured resources that may be the same service as a retired instance.
//
// An instance is retired when it is still active although its resource was removed or has new parameters. The kernel
// counts instances by name, so it cannot see that a renamed resource, or one that took over another's disk, would run
// twice. Agent metadata is not in the log, so the parameters decide. Compared with the last configuration that had the
// retired definition, a new or changed resource replaces it if
//   - it has the same agent type and parameters, or
//   - it has gained a parameter value that the retired definition has given up. Values that several resources of the
//     agent shared, such as a netmask, count only if there is no other; or
//   - it is new and has the same agent type, and the removed resource had no value of its own.
// A resource that was enabled in that configuration and has not changed replaces nothing, so its failover never waits.
#pragma once

#include "actors/cluster/state.hpp"

#include <map>
#include <vector>

namespace troupe::supervisor {

// Valid until the configuration changes: no instance becomes retired in between.
class replacements {
public:
  struct handover { // each of `to` may replace each of `from`, except itself
    std::vector<cluster::definition_key> from;
    std::vector<resource_name> to;
  };

  explicit replacements(const cluster::state& s); // constant time if no instance is retired

  [[nodiscard]] const std::vector<handover>& all() const { return handovers_; }
  [[nodiscard]] const handover& at(std::size_t index) const { return handovers_.at(index); }
  // Indexes of the handovers in which the resource takes over, and of those in which it is replaced.
  [[nodiscard]] const std::vector<std::size_t>& to(const resource_name& r) const { return find(to_, r); }
  [[nodiscard]] const std::vector<std::size_t>& from(const resource_name& r) const { return find(from_, r); }

private:
  using by_resource = std::map<resource_name, std::vector<std::size_t>>;
  static const std::vector<std::size_t>& find(const by_resource& in, const resource_name& r);
  void add(std::vector<handover> found);

  std::vector<handover> handovers_;
  by_resource to_, from_;
};

} // namespace troupe::supervisor
