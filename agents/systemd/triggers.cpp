#include "agents/systemd/triggers.hpp"

namespace troupe::agents::systemd {

std::vector<std::string> trigger_names(const unit_state& unit) {
  auto out = unit.triggered_by;
  out.insert(out.end(), unit.upheld_by.begin(), unit.upheld_by.end());
  return out;
}

trigger judge_trigger(const unit_state& unit, const std::string& name, const unit_state& state) {
  const bool is_active = what_is(state) == found::running;
  if (lists(unit.upheld_by, name))
    return {name, is_active || is_enabled(state) ? trigger_risk::upholds : trigger_risk::none};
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
  case trigger_risk::none: break;
  }
  return t.name + " can start " + unit + ", so the cluster stops both together";
}

std::string trigger_remedy(const trigger& t, const std::string& unit) {
  switch (t.risk) {
  case trigger_risk::enabled: return "run `systemctl disable " + t.name + "`";
  case trigger_risk::active: return "run `systemctl disable --now " + t.name + "`";
  case trigger_risk::upholds: return "remove " + unit + " from Upholds= of " + t.name;
  case trigger_risk::none: break;
  }
  return "keep " + t.name + " disabled on every node, and add PartOf=" + unit + " to it to remove this warning";
}

} // namespace troupe::agents::systemd
