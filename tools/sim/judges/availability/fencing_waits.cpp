// I9: fencing skips no wait that protects a machine.
// - A node is lost by a reading of its plugs only if its machine has really lost power since it joined.
// - A last resort gets no `off` while a lower level has not failed, and still has time to answer.
#include "agents/processes.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace troupe::sim {

namespace fencing_wait_judge {

using namespace std::chrono_literals;

constexpr duration join_commits_within = 1min; // a node may lose its power while its join is on the way

class early_loss_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::power_off) off_.insert(event.machine);
    if (event.kind == truth_kind::power_on && off_.erase(event.machine) > 0) rebooted_at_[event.machine] = event.at;
  }

private:
  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (const auto* join = std::get_if<command::node_joined>(&what.what)) joined_at_[join->node] = at;
    const auto* lost = std::get_if<command::node_lost>(&what.what);
    if (lost == nullptr || lost->off_plugs == 0) return;
    count_case();
    const auto machine = machine_of(lost->node);
    const auto rebooted = rebooted_at_.find(machine);
    if (off_.contains(machine)) return;
    if (rebooted != rebooted_at_.end() && rebooted->second + join_commits_within > joined_at_[lost->node]) return;
    report(at, "I9", lost->node.text + " is declared lost by a reading of its plugs, and has not lost its power");
  }

  std::set<machine_index> off_;
  std::map<machine_index, instant> rebooted_at_;
  std::map<node_name, instant> joined_at_;
};

class last_resort_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::paused)
      std::erase_if(readings_, [&](const auto& each) { return each.first.first == event.machine; });
  }

  void operation(const operation_event& op) override {
    const auto* device = device_of(op);
    if (device == nullptr) return;
    const node_name target{op.target};
    if (op.action == "off" && op.began() && device->last_resort) judge(op.at, *device, target);
    if (op.action == "off") failed_.insert({target, device->level}); // if another level follows
    if (op.action != "status") return;
    const auto key = std::pair(op.machine, op.slice + op.scope);
    if (op.began()) return void(readings_[key] = {target, device->level, op.at + device->timeout});
    readings_.erase(key);
    if (op.status != 0 && op.status != 2) failed_.insert({target, device->level});
  }

private:
  struct reading {
    node_name target;
    std::uint32_t level = 0;
    instant times_out;
  };

  [[nodiscard]] const config::fence_device* device_of(const operation_event& op) const {
    if (op.target.empty() || configuration() == nullptr) return nullptr;
    const auto& devices = configuration()->devices;
    const auto found = std::ranges::find_if(
        devices, [&](const auto& d) { return op.slice == std::string(agents::device_slices) + d.name.text; });
    return found != devices.end() ? &*found : nullptr;
  }

  void judge(instant at, const config::fence_device& last_resort, const node_name& target) {
    count_case();
    for (const auto& [key, r] : readings_)
      if (r.target == target && r.level < last_resort.level && at < r.times_out &&
          !failed_.contains({target, r.level}) && configured_since() < attempted_at_[target])
        return report(at, "I9",
                      fmt::format("the last resort {} powers {} off, and level {} may still answer",
                                  last_resort.name.text, target.text, r.level));
  }

  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (const auto* attempt = std::get_if<command::fence_attempt>(&what.what)) attempted_at_[attempt->target] = at;
    if (const auto* join = std::get_if<command::node_joined>(&what.what)) {
      attempted_at_[join->node] = at; // an even split has no attempts
      std::erase_if(failed_, [&](const auto& each) { return each.first == join->node; });
    }
  }

  std::map<std::pair<machine_index, std::string>, reading> readings_; // in progress
  std::set<std::pair<node_name, std::uint32_t>> failed_;              // targets and levels, since the target's join
  std::map<node_name, instant> attempted_at_;                         // the key may have been set since
};

} // namespace fencing_wait_judge

std::unique_ptr<observer> early_losses_are_true() {
  return std::make_unique<fencing_wait_judge::early_loss_observer>();
}

std::unique_ptr<observer> last_resorts_come_last() {
  return std::make_unique<fencing_wait_judge::last_resort_observer>();
}

} // namespace troupe::sim
