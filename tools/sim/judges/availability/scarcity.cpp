// I6 as well: no node is given more than it has, what is serial is never started or stopped at the same time, and where
// nobody is to look for a resource its agent is not called.
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::sim {

namespace scarcity_detail {

constexpr duration well_for_turns = std::chrono::seconds{10}; // who is lost or alone meanwhile is passed over

class scarcity_observer final : public weather_observer {
public:
  void operation(const operation_event& op) override {
    if (configuration() == nullptr) return;
    if (op.began() && never_on_[op.machine].contains(resource_name{op.slice}))
      report(op.at, "I6",
             fmt::format("n{} calls {} of {}, and is not to look for it", op.machine.value + 1, op.action, op.slice));
    if (!act_number(op) || (op.action != "start" && op.action != "stop")) return;
    if (!op.began()) return void(at_work_[op.slice].erase(op.machine));
    at_work_[op.slice].insert(op.machine);
    if (all_well(op.at, well_for_turns) && !stops_surplus_instance(op)) judge_turn(op);
  }

private:
  bool stops_surplus_instance(const operation_event& op) {
    const auto& all = configuration()->resources;
    const auto r = std::ranges::find(all, resource_name{op.slice}, &config::resource::name);
    return op.action == "stop" && r != all.end() && !r->clone && std::ranges::any_of(runs_, [&](const auto& on) {
             return on.first != op.machine && on.second.contains(op.slice);
           });
  }

  void fact(instant at, const command::command& what, const cluster::state& /*after*/) override {
    for (const auto& [slice, machine] : acts_ended_by(what)) at_work_[slice].erase(machine);
    if (configured_since() != at) return;
    for (const auto& n : configuration()->nodes)
      never_on_[machine_of(n.name)] = config::never_on(*configuration(), n.name);
  }

  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::power_off)
      for (auto& [slice, on] : at_work_) on.erase(event.machine);
    if (event.kind == truth_kind::service_stopped) runs_[event.machine].erase(event.slice);
    if (event.kind != truth_kind::service_started || event.cause == truth_cause::system_start) return;
    runs_[event.machine].insert(event.slice);
    if (configuration() != nullptr) judge_room(event);
  }

  void judge_room(const truth_event& start) {
    const auto* node = config::find_node(*configuration(), name_of(start.machine));
    if (node == nullptr) return;
    auto left = node->capacity;
    for (const auto& r : configuration()->resources)
      if (!r.uses.empty() && runs_[start.machine].contains(r.name.text))
        for (const auto& [kind, amount] : r.uses) left[kind] -= amount;
    if (left != node->capacity) count_case();
    for (const auto& [kind, amount] : left)
      if (amount < 0)
        report(start.at, "I6",
               fmt::format("{} starts on n{}, which lacks {} {}", start.slice, start.machine.value + 1, -amount, kind));
  }

  void judge_turn(const operation_event& op) {
    for (const auto& o : configuration()->orders) {
      if (o.kind != config::order_kind::serial || (o.first != op.slice && o.then != op.slice)) continue;
      const auto& other = o.first == op.slice ? o.then : o.first;
      count_case();
      if (!at_work_[other].empty())
        report(op.at, "I6",
               fmt::format("n{} begins to {} {}, and it is the turn of {}", op.machine.value + 1, op.action, op.slice,
                           other));
    }
  }

  std::map<machine_index, std::set<resource_name>> never_on_;
  std::map<machine_index, std::set<std::string>> runs_;
  std::map<std::string, std::set<machine_index>> at_work_;
};

} // namespace scarcity_detail

std::unique_ptr<observer> scarcity_heeded() {
  return std::make_unique<scarcity_detail::scarcity_observer>();
}

} // namespace troupe::sim
