#include "agents/systemd/triggers.hpp"

#include <algorithm>

namespace troupe::agents::systemd {

static bool is_loose_service(const unit_state& target, const std::string& name) {
  return target.id.ends_with(".target") && name.ends_with(".service") && lists(target.pulled_in, name) &&
         !lists(target.parts, name) && !lists(target.needed_by, name);
}

static bool outlives(const unit_state& service, const unit_state& target) {
  const auto is_part = [&](const std::string& unit) { return lists(target.parts, unit); };
  const bool ends_by_itself = service.stops_when_unneeded || (service.is_oneshot && !service.remains_after_exit);
  return service.load == "loaded" && !ends_by_itself && std::ranges::none_of(service.part_of, is_part);
}

std::vector<std::string> trigger_names(const unit_state& unit) {
  auto out = unit.triggered_by;
  out.insert(out.end(), unit.upheld_by.begin(), unit.upheld_by.end());
  for (const auto& name : unit.pulled_in)
    if (is_loose_service(unit, name) && !lists(out, name)) out.push_back(name);
  return out;
}

trigger judge_trigger(const unit_state& unit, const std::string& name, const unit_state& state) {
  const bool is_active = what_is(state) == found::running;
  if (lists(unit.upheld_by, name))
    return {name, is_active || is_enabled(state) ? trigger_risk::upholds : trigger_risk::none};
  if (is_loose_service(unit, name))
    return {name, outlives(state, unit) ? trigger_risk::left_running : trigger_risk::none};
  if (is_active && is_down(unit)) return {name, trigger_risk::active};
  return {name, is_enabled(state) ? trigger_risk::enabled : trigger_risk::none};
}

bool needs_warning(const unit_state& unit, const trigger& t) {
  return t.risk != trigger_risk::none || (starts_others(t.name) && !lists(unit.parts, t.name));
}

std::string trigger_text(const trigger& t, const std::string& unit) {
  switch (t.risk) {
  case trigger_risk::enabled: return t.name + " is enabled, and can start " + unit + " outside the cluster's control";
  case trigger_risk::active: return t.name + " is active, and can start " + unit + " outside the cluster's control";
  case trigger_risk::upholds: return t.name + " starts " + unit + " again after each stop by the cluster";
  case trigger_risk::left_running:
    return t.name + " starts with " + unit + " but does not stop with it, so it runs on two nodes after a move";
  case trigger_risk::none: break;
  }
  return t.name + " can start " + unit + ", so the cluster stops both together";
}

std::string trigger_remedy(const trigger& t, const std::string& unit) {
  switch (t.risk) {
  case trigger_risk::enabled: return "run `systemctl disable " + t.name + "`";
  case trigger_risk::active: return "run `systemctl disable --now " + t.name + "`";
  case trigger_risk::upholds: return "remove " + unit + " from Upholds= of " + t.name;
  case trigger_risk::left_running:
    return "add PartOf=" + unit + " to " + t.name + ", or make it a cloned resource if it may run on every node";
  case trigger_risk::none: break;
  }
  return "keep " + t.name + " disabled on every node, and add PartOf=" + unit + " to it to remove this warning";
}

} // namespace troupe::agents::systemd
