// I17: a daemon that is told to exit first stops the managed resources, with or without quorum.
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace shutdown_judge {

constexpr duration detach_commits_within = std::chrono::seconds{1};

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
    if (event.cause != truth_cause::left || knows.read < rules_changed_at_) return;
    count_case();
    const auto node = name_of(event.machine);
    for (const auto& [key, h] : world_.log().all<cluster::holder_key>()) {
      const auto& r = key.resource.text;
      if (key.node != node || world_.find(r, node) == nullptr || world_.log().resource(r) == nullptr ||
          is_left_alone(world_, r, node) || knows.failed_stops.contains(r) || knows.read < h.version ||
          key.boot != world_.log().find(cluster::member_key{node})->boot || was_left_alone(knows, r, node))
        continue;
      return report(event.at, "I17",
                    fmt::format("the daemon of {} exits for a shutdown, and {} still runs", node.text, r));
    }
  }

private:
  struct daemon_knowledge {
    log_index read;
    std::set<std::string> failed_stops; // that it ran by itself
    std::optional<instant> detached_at;
  };

  // The daemon had decided to leave the resource running before its maintenance ended.
  [[nodiscard]] bool was_left_alone(const daemon_knowledge& knows, const std::string& r, const node_name& node) const {
    const auto found = left_alone_until_.find({r, node});
    return knows.detached_at && found != left_alone_until_.end() &&
           found->second + detach_commits_within >= *knows.detached_at;
  }

  void track_left_alone(instant at) {
    for (const auto& each : std::exchange(left_alone_, {})) left_alone_until_[each] = at;
    for (const auto& [key, h] : world_.log().all<cluster::holder_key>())
      if (world_.log().resource(key.resource.text) != nullptr && is_left_alone(world_, key.resource.text, key.node))
        left_alone_.emplace(key.resource.text, key.node);
  }

  void reached(machine_index who, log_index index) override { nodes_[who].read = index; }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    const auto count = std::ranges::count_if(after.all<cluster::directive_key>(), [](const auto& d) {
      return d.first.kind == command::directive_kind::maintenance;
    });
    const auto before = std::exchange(in_maintenance_, count);
    if (count < before || std::holds_alternative<command::config_set>(what.what)) rules_changed_at_ = newest();
    if (count > 0 || !left_alone_.empty() || std::holds_alternative<command::config_set>(what.what))
      track_left_alone(at);
    if (const auto* d = std::get_if<command::detach>(&what.what)) nodes_[machine_of(d->node)].detached_at = at;
  }

  std::map<machine_index, daemon_knowledge> nodes_;
  std::set<std::pair<std::string, node_name>> left_alone_;
  std::map<std::pair<std::string, node_name>, instant> left_alone_until_;
  std::ptrdiff_t in_maintenance_ = 0;
  log_index rules_changed_at_;
};

} // namespace shutdown_judge

std::unique_ptr<observer> shutdown_stops_everything(const situation& w) {
  return std::make_unique<shutdown_judge::shutdown_observer>(w);
}

} // namespace troupe::sim
