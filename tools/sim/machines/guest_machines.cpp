#include "tools/sim/machines/guest_machines.hpp"

namespace troupe::sim {

guest_machines::guest_machines(kernel& k, const config::cluster& c, means can)
  : kernel_(k)
  , can_(std::move(can)) {
  for (const auto& n : c.nodes)
    if (!n.runs_in.empty()) guests_[kernel_.find(n.name)].slice = n.runs_in.text;
  for (const auto& each : guests_) follow_its_service(each.first);
  kernel_.truth().subscribe([this](const truth_event& event) { see(event); });
}

bool guest_machines::may_have_power(machine_index m) const {
  auto found = guests_.find(m);
  return found == guests_.end() || !found->second.hosts.empty();
}

// What follows comes in the same moment, when all who read the truth have seen its cause.
void guest_machines::see(const truth_event& event) {
  if (event.kind == truth_kind::power_off && guests_.contains(event.machine))
    kernel_.after({}, kernel_.world(), [this, m = event.machine] { end_its_service(m); });
  if (event.kind != truth_kind::service_started && event.kind != truth_kind::service_stopped) return;
  for (auto& [m, g] : guests_) {
    if (g.slice != event.slice) continue;
    if (event.kind == truth_kind::service_started)
      g.hosts.insert(event.machine);
    else
      g.hosts.erase(event.machine);
    kernel_.after({}, kernel_.world(), [this, m = m] { follow_its_service(m); });
  }
}

void guest_machines::follow_its_service(machine_index m) {
  if (may_have_power(m))
    can_.power_on(m);
  else
    can_.power_off(m, "its machine runs nowhere");
}

void guest_machines::end_its_service(machine_index m) {
  if (kernel_.hardware(m).power != power::off) return; // it was only reset
  auto as_it_was = guests_.at(m);
  for (auto host : as_it_was.hosts) can_.kill_service(host, as_it_was.slice);
}

} // namespace troupe::sim
