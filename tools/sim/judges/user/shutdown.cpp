// I17: a daemon that is told to exit first stops the managed resources, with or without quorum.
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace shutdown_judge {

class shutdown_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::self_stop_failed)
      nodes_[line.machine].failed_stops.emplace(line.signal.instance);
  }

  void see(const truth_event& event) override {
    if (event.kind != truth_kind::daemon_down) return;
    const auto knows = std::exchange(nodes_[event.machine], {});
    // A node without quorum cannot know that maintenance has ended.
    if (event.detail != after_leaving || knows.read < rules_changed_at_) return;
    count_case();
    const auto node = name_of(event.machine);
    for (const auto& [key, h] : world_.log().all<cluster::holder_key>()) {
      const auto& r = key.resource.text;
      if (key.node != node || world_.find(r, node) == nullptr || world_.log().resource(r) == nullptr ||
          is_left_alone(world_, r, node) || knows.failed_stops.contains(r) || knows.read < h.version ||
          key.boot != world_.log().find(cluster::member_key{node})->boot)
        continue;
      return report(event.at, "I17",
                    fmt::format("the daemon of {} exits for a shutdown, and {} still runs", node.text, r),
                    {symptom::unclean_shutdown, r, node, event.at});
    }
  }

private:
  struct daemon_knowledge {
    log_index read;
    std::set<std::string> failed_stops; // that it ran by itself
  };

  void reached(machine_index who, log_index index) override { nodes_[who].read = index; }

  void fact(instant, const command::command& what, const cluster::state& after) override {
    const auto count = std::ranges::count_if(after.all<cluster::directive_key>(), [](const auto& d) {
      return d.first.kind == command::directive_kind::maintenance;
    });
    const auto before = std::exchange(in_maintenance_, count);
    if (count < before || std::holds_alternative<command::config_set>(what.what)) rules_changed_at_ = newest();
  }

  std::map<machine_index, daemon_knowledge> nodes_;
  std::ptrdiff_t in_maintenance_ = 0;
  log_index rules_changed_at_;
};

} // namespace shutdown_judge

std::unique_ptr<observer> shutdown_stops_everything(const situation& w) {
  return std::make_unique<shutdown_judge::shutdown_observer>(w);
}

} // namespace troupe::sim
