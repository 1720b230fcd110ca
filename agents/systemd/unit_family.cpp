#include "agents/systemd/unit_family.hpp"

#include "agents/systemd/commands.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::agents::systemd {

static bool is_working_unit(const unit_family::member& m) {
  return !holds_others(m.name) && !starts_others(m.name);
}

std::vector<std::string> unit_family::names() const {
  std::vector<std::string> out{name_};
  for (const auto& m : members_) out.push_back(m.name);
  return out;
}

void unit_family::take(std::vector<unit_state> states) {
  TROUPE_ASSERT(states.size() == members_.size() + 1, "each unit has a state");
  state_ = std::move(states.front());
  for (std::size_t i = 0; i < members_.size(); ++i) members_[i].state = std::move(states[i + 1]);
}

void unit_family::add(const std::vector<std::string>& units, relation is) {
  for (const auto& unit : units) {
    if (unit == name_ || unit == daemon_unit) continue;
    const auto known = std::ranges::find(members_, unit, &member::name);
    if (known != members_.end())
      known->is = std::min(known->is, is);
    else if (members_.size() < max_parts)
      members_.push_back({unit, is});
  }
}

bool unit_family::learn(relation farthest) {
  // Another resource has its own starts, stops and monitors. It only counts where systemd stops it anyway.
  auto add_own = [&](std::vector<std::string> units, relation is) {
    if (is > farthest) return;
    if (resources_ && is != relation::dependent)
      std::erase_if(units, [&](const auto& unit) { return resources_->contains(unit); });
    add(units, is);
  };
  auto add_relatives = [&](const unit_state& of, relation is) {
    if (is <= relation::triggered) add_own(of.parts, is);
    if (is <= relation::triggered) add_own(of.triggered_by, relation::trigger);
    add_own(of.parts, relation::dependent);
    add_own(of.needed_by, relation::dependent);
  };
  const auto known = members_;
  add_own(state_.triggered, relation::triggered);
  add_relatives(state_, relation::part);
  for (const auto& m : known) add_relatives(m.state, m.is);
  return members_.size() > known.size();
}

// The job of a timer or path ends by itself, and may be run by hand. The service of a socket is the resource's work.
const unit_family::member* unit_family::running_member() const {
  const auto found = std::ranges::find_if(members_, [&](const member& m) {
    const bool belongs = m.is == relation::part || (m.is == relation::triggered && name_.ends_with(".socket"));
    return belongs && is_working_unit(m) && !is_down(m.state);
  });
  return found == members_.end() ? nullptr : &*found;
}

bool unit_family::is_needed_by_running_unit(const std::vector<std::string>& needed_by) const {
  return lists(needed_by, name_) || lists(needed_by, state_.id) || std::ranges::any_of(members_, [&](const member& m) {
           return m.is == relation::part && !is_down(m.state) && lists(needed_by, m.name);
         });
}

// A unit with a process of its own fails only with a part that it requires. Any other unit exists for its parts.
const unit_family::member* unit_family::broken_part() const {
  const bool has_process = state_.sub != "exited" && !holds_others(name_);
  const bool is_empty = running_member() == nullptr;
  const auto found = std::ranges::find_if(members_, [&](const member& m) {
    const auto& s = m.state;
    if (m.is != relation::part || !is_working_unit(m) || !is_down(s)) return false;
    const bool failed = what_is(s) == found::failed;
    const bool ended = s.was_started && s.result == "success" && !s.is_oneshot && s.triggered_by.empty();
    if (is_needed_by_running_unit(s.needed_by)) return failed || ended;
    const bool wanted = is_needed_by_running_unit(s.wanted_by);
    return !has_process && (failed ? wanted || is_empty : ended && wanted && is_empty);
  });
  return found == members_.end() ? nullptr : &*found;
}

} // namespace troupe::agents::systemd
