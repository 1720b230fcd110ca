// I6 as well: the instances of an ordered clone start, and are promoted, one after the other. Whoever is lost meanwhile
// is passed over, so it is judged while all are well.
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::sim {

namespace {

constexpr duration well_in_turn = std::chrono::seconds{10};

class turn_observer final : public weather_observer {
public:
  void operation(const operation_event& op) override {
    if (!act_number(op) || (op.action != "start" && op.action != "promote")) return;
    auto& here = under_way_[{op.slice, op.action}];
    if (!op.began()) return void(here.erase(op.machine));
    here[op.machine] = op.at;
    auto since = ordered_since_.find(op.slice);
    if (since == ordered_since_.end() || since->second + well_in_turn > op.at || !all_well(op.at, well_in_turn)) return;
    count_case();
    for (auto& [other, began] : here)
      if (other != op.machine)
        report(op.at, "I6",
               fmt::format("n{} begins to {} {}, and n{} is at it: they are to come in turn", op.machine.value + 1,
                           op.action, op.slice, other.value + 1));
  }

private:
  void happened(const truth_event& event) override {
    if (event.kind != truth_kind::daemon_down && event.kind != truth_kind::power_off) return;
    for (auto& [what, on] : under_way_) on.erase(event.machine);
  }
  void fact(instant at, const command::command& what, const cluster::state&) override {
    for (const auto& [slice, machine] : acts_ended_by(what))
      for (const auto* action : {"start", "promote"}) under_way_[{slice, action}].erase(machine);
    if (const auto* d = std::get_if<command::detach>(&what.what)) // its next daemon ends what is under way
      for (auto& [which, on] : under_way_) on.erase(machine_of(d->node));
    if (configured_since() != at) return;
    for (auto& r : configuration()->resources)
      if (r.clone && r.clone->ordered)
        ordered_since_.try_emplace(r.name.text, at);
      else
        ordered_since_.erase(r.name.text);
  }

  std::map<std::string, instant> ordered_since_;
  std::map<std::pair<std::string, std::string>, std::map<machine_index, instant>> under_way_; // by slice and action
};

} // namespace

std::unique_ptr<observer> in_turn() {
  return std::make_unique<turn_observer>();
}

} // namespace troupe::sim
