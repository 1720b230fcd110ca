// I7 as well: a machine that was switched off to prove it dead is switched on again, where its devices are to reboot.
// An operator who does it first hides that from the others, but not from this judge: it watches who fenced.
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/disk_array.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace troupe::sim {

namespace {

constexpr duration switched_on_within = std::chrono::seconds{40}; // a device may be busy, and is tried again

class switched_on_observer final : public weather_observer {
public:
  void operation(const operation_event& op) override {
    if (op.target.empty() || op.slice.ends_with(array_device)) return;
    if (op.action == "on") note_on(op);
    if (!op.began()) return;
    auto attempt = leading_number(op.scope);
    auto& last = tried_[op.target];
    if (attempt && op.action == "off") {
      if (last.attempt != *attempt) last = {*attempt, {}};
      last.devices.insert(op.slice);
      last.at = op.at;
    }
    if (op.action != "on") return;
    last.devices.erase(op.slice); // perhaps before the proof is in the log
    if (last.devices.empty() && owed_.erase(op.target) != 0) count_case();
  }
  void actors(instant at, machine_index, const std::vector<watching::actor_row>&) override {
    std::erase_if(owed_, [&](auto& o) {
      auto& [target, by] = o;
      if (outside().changed(by.executor) > by.at) return true; // what it had to do is forgotten
      if (by.at + switched_on_within > at) return false;
      report(at, "I7",
             fmt::format("{} has proved {} dead at {}, and does not switch it on again", name_of(by.executor).text,
                         target, show_time(by.at)));
      return true;
    });
    std::erase_if(failed_on_, [&](auto& f) {
      auto& [target, by] = f;
      if (outside().changed(by.executor) > by.at) return true;
      if (by.at + switched_on_within > at) return false;
      report(at, "I7",
             fmt::format("{} is still off: its power-on failed at {}, and is not retried", target, show_time(by.at)));
      return true;
    });
  }

private:
  struct proof {
    instant at;
    machine_index executor;
  };

  // An `on` that failed is still owed while the machine is off.
  void note_on(const operation_event& op) {
    failed_on_.erase(op.target);
    if (op.began() || !off_.contains(op.target) || op.status == 0) return;
    count_case();
    failed_on_[op.target] = {op.at, op.machine};
  }
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::power_off) off_.insert(name_of(event.machine).text);
    if (event.kind != truth_kind::power_on) return;
    off_.erase(name_of(event.machine).text);
    failed_on_.erase(name_of(event.machine).text);
  }

  void fact(instant at, const command::command& what, const cluster::state&) override {
    auto& c = *configuration();
    if (configured_since() == at) owed_.clear(); // other devices, perhaps
    std::erase_if(failed_on_, [&](auto& f) { return !config::find_node(c, node_name{f.first}); });
    auto* p = std::get_if<command::fence_proof>(&what.what);
    if (!p || p->kind != config::proof_kind::power) return;
    auto off = tried_.find(p->target.text);
    bool reboots = std::ranges::all_of(c.devices, [](auto& d) { return d.reboot; });
    if (off == tried_.end() || off->second.attempt != p->attempt || off->second.devices.empty() || !reboots) return;
    auto by = machine_of(what.from.by.node);
    if (outside().changed(by) <= off->second.at) owed_[p->target.text] = {at, by}; // a proof may outlive its daemon
  }

  struct tries { // the attempt that last told devices to switch a target off, and those that have not been told "on"
                 // since
    log_index attempt;
    std::set<std::string> devices;
    instant at{}; // of the last `off`
  };
  std::map<std::string, tries> tried_;     // by target
  std::map<std::string, proof> owed_;      // by target
  std::map<std::string, proof> failed_on_; // by target
  std::set<std::string> off_;
};

} // namespace

std::unique_ptr<observer> switched_on_again() {
  return std::make_unique<switched_on_observer>();
}

} // namespace troupe::sim
