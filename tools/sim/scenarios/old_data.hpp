// The draw `import`: the cluster is founded below oldest_level by daemons of the previous release, and is then
// upgraded. All daemons stop and start at different times, and one machine loses power when the import is about to be
// logged.
//
// The old rules are gone, so the old daemons run today's. Instead, the importer forgets instances, as a replay with
// other rules could.
#pragma once

#include "actors/node/node_main.hpp"
#include "tools/sim/kernel.hpp"
#include "tools/sim/plants/plant_set.hpp"
#include "tools/sim/scenarios/fault.hpp"

#include <functional>

namespace troupe::sim {

inline constexpr std::string_view import_draw = "import";

class old_data_upgrade {
public:
  using strike = std::function<void(const fault&)>;
  old_data_upgrade(kernel& k, strike begin_fault, const plant_set& planted);

  // Call it before each start of a daemon.
  void install_version(node::node_options& options) const;

private:
  void restart_all();

  kernel& kernel_;
  strike begin_fault_;
  bool omits_probes_;
  random_source random_;
  bool is_upgraded_ = false;
};

} // namespace troupe::sim
