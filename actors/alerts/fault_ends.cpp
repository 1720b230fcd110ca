#include "actors/alerts/fault_ends.hpp"

#include <algorithm>

namespace troupe::alerts {

bool ends(const agents::alert::event& end, const agents::alert::event& fault) {
  using enum agents::alert::event_type;
  if (!end.ends_fault || end.is_local != fault.is_local) return false;
  if (end.is_local ? end.when < fault.when : end.position() <= fault.position()) return false;
  const auto same = [&](const char* name) { return end.fact(name) == fault.fact(name); };
  const bool same_node = end.node == fault.node;
  if (end.outage != 0 && (end.type == problem_cleared || end.type == warning_cleared))
    return fault.type == action_failed ? std::ranges::count(end.resources, fault.fact("rsc")) > 0
                                       : fault.type == problem_raised && fault.outage == end.outage;
  switch (fault.type) {
  case node_lost:
  case node_assumed_off:
  case fenced: return end.type == node_joined && same_node;
  case fence_failed: return (end.type == node_joined || end.type == fenced) && same_node;
  case quorum_lost: return end.type == quorum_regained;
  case device_unusable: return end.type == device_usable && same("device") && same("checked_from");
  case action_failed:
  case stop_failed: return end.type == action_succeeded && same("rsc") && (same_node || !end.of_one_instance);
  case warning_raised:
  case problem_raised:
    return (end.type == warning_cleared || end.type == problem_cleared) && fault.outage == 0 && same_node &&
           same("finding") && same("rsc") && same("device") && same("name");
  default: return false;
  }
}

agents::alert::event_ptr open_failures::take(const agents::alert::event_ptr& e) {
  using enum agents::alert::event_type;
  if (e->type == action_failed && by_instance_.size() < max_open_failures) by_instance_[{e->fact("rsc"), e->node}] = e;
  const bool brings_up =
      e->fact("task") == name_of(config::action::start) || e->fact("task") == name_of(config::action::promote);
  const bool may_end = e->type == action_succeeded && brings_up && !e->repeats_outage;
  if (by_instance_.empty() || (!e->ends_fault && !may_end)) return e;
  auto end = *e;
  if (!end.ends_fault) end.ends_fault = traits_of(action_failed).severity;
  const auto ended = std::erase_if(by_instance_, [&](const auto& open) { return ends(end, *open.second); });
  return ended == 0 || e->ends_fault ? e : std::make_shared<const agents::alert::event>(std::move(end));
}

} // namespace troupe::alerts
