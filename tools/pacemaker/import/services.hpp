// Finds what Pacemaker runs for the class `service`. It decides on each node: an init script of that name if one
// exists, and otherwise a unit (resources_find_service_class in its lib/services/services.c).
#pragma once

#include <cstdint>
#include <functional>
#include <string>

namespace troupe::pacemaker::import_cib {

enum class service_kind : std::uint8_t {
  missing,
  unit,
  script,
  redirected_script, // the distribution's shell functions pass its actions to systemd
};

using service_lookup = std::function<service_kind(const std::string& name)>;

// `root` precedes every path, and is empty for this machine.
service_kind service_below(const std::string& root, const std::string& name);

inline service_kind installed_service(const std::string& name) {
  return service_below({}, name);
}

} // namespace troupe::pacemaker::import_cib
