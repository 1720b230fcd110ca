// I3: a resource that takes over the parameter `disk` starts after its last user stops (docs/reference/changes.md).
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace handover_judge {

using namespace std::chrono_literals;

class handover_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    if (event.kind != truth_kind::service_started) return;
    const auto disk = disk_in(event.detail);
    if (disk.empty() || world_.config().fencing == config::fencing_policy::off) return;
    count_case();
    for (const auto& [key, held] : world_.log().all<cluster::holder_key>()) {
      const auto* other = world_.find(key.resource.text, key.node);
      if (other != nullptr && key.resource.text != event.slice && disk_in(other->parameters) == disk)
        report(event.at, "I3", fmt::format("{} starts while {} runs with {}", event.slice, key.resource.text, disk));
    }
  }

private:
  static std::string disk_in(const std::string& parameters) {
    const auto from = parameters.find("disk=");
    return from == std::string::npos ? "" : parameters.substr(from, parameters.find(' ', from) - from);
  }
};

} // namespace handover_judge

std::unique_ptr<observer> disks_have_one_user(const situation& w) {
  return std::make_unique<handover_judge::handover_observer>(w);
}

} // namespace troupe::sim
