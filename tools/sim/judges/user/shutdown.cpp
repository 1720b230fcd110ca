// I17: when a machine shuts down, its daemon stops the managed resources before it exits.
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace shutdown_judge {

using namespace std::chrono_literals;

class shutdown_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void struck(instant at, const fault& f) override {
    const auto* shutdown = std::get_if<faults::machine_shutdown>(&f.what);
    if (shutdown != nullptr && world_.quorum().contains(shutdown->node)) began_[shutdown->node] = at;
  }

  void see(const truth_event& event) override {
    if (event.kind != truth_kind::daemon_down) return;
    const auto node = name_of(event.machine);
    const auto began = began_.extract(node);
    if (!began || event.detail != after_leaving) return;
    count_case();
    for (const auto& [key, h] : world_.log().all<cluster::holder_key>()) {
      const auto& r = key.resource.text;
      if (key.node != node || world_.find(r, node) == nullptr || world_.log().resource(r) == nullptr ||
          is_left_alone(world_, r, node) || std::holds_alternative<cluster::stop_failed>(h.value.now))
        continue;
      return report(event.at, "I17",
                    fmt::format("the daemon of {} exits for a shutdown, and {} still runs", node.text, r),
                    {symptom::unclean_shutdown, r, node, began.mapped()});
    }
  }

private:
  std::map<node_name, instant> began_;
};

} // namespace shutdown_judge

std::unique_ptr<observer> shutdown_stops_everything(const situation& w) {
  return std::make_unique<shutdown_judge::shutdown_observer>(w);
}

} // namespace troupe::sim
