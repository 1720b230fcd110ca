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
  mark_shared();
}

static bool is_up_or_starting(const unit_state& s) {
  return what_is(s) == found::running || s.active == "activating" || (s.active == "inactive" && s.job);
}

// PartOf= alone is not enough: many units name docker.service there, only to be restarted with it.
bool unit_family::has_other_owner(const member& part) const {
  const auto& s = part.state;
  return part.is == relation::part && std::ranges::any_of(members_, [&](const member& m) {
           const bool is_other = m.is >= relation::dependent && m.name != state_.id && !lists(state_.part_of, m.name);
           return is_other && lists(s.part_of, m.name) && (lists(s.wanted_by, m.name) || lists(s.needed_by, m.name)) &&
                  is_up_or_starting(m.state);
         });
}

// Follows the relations from the unit, except PartOf= of a part with another owner. The rest is shared.
void unit_family::mark_shared() {
  const bool any = std::ranges::any_of(members_, [&](const member& m) { return has_other_owner(m); });
  for (auto& m : members_) m.is_shared = any;
  if (!any) return;
  for (std::vector<const unit_state*> open{&state_}; !open.empty();) {
    const auto& from = *open.back();
    open.pop_back();
    for (auto& m : members_) {
      if (!m.is_shared || m.is == relation::owner) continue;
      const bool is_own_part = lists(from.parts, m.name) && !(lists(m.state.part_of, from.id) && has_other_owner(m));
      m.is_shared = !is_own_part && !lists(from.needed_by, m.name) && !lists(from.triggered_by, m.name) &&
                    !lists(from.triggered, m.name);
      if (!m.is_shared) open.push_back(&m.state);
    }
  }
}

bool unit_family::may_share_parts() const {
  return std::ranges::any_of(members_,
                             [](const member& m) { return m.is == relation::part && m.state.part_of.size() > 1; });
}

bool unit_family::shares_parts() const {
  return std::ranges::any_of(members_, &member::is_shared);
}

std::vector<std::string> unit_family::in_stop_order() const {
  std::vector<member> left{{name_, relation::part, state_}};
  for (const auto& m : members_)
    if (m.stops_with_unit() && !is_down(m.state)) left.push_back(m);
  std::vector<std::string> out;
  while (!left.empty()) {
    auto next = std::ranges::find_if(left, [&](const member& m) {
      return std::ranges::none_of(left, [&](const member& other) { return lists(other.state.after, m.state.id); });
    });
    if (next == left.end()) next = left.begin(); // a cycle
    out.push_back(next->name);
    left.erase(next);
  }
  return out;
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
  for (const auto& m : known) {
    if (m.is != relation::owner) add_relatives(m.state, m.is);
    if (m.is == relation::part && m.state.part_of.size() > 1) add(m.state.part_of, relation::owner);
  }
  return members_.size() > known.size();
}

// The job of a timer or path ends by itself, and may be run by hand. The service of a socket is the resource's work.
bool unit_family::is_working(const member& m) const {
  const bool belongs = m.is == relation::part || (m.is == relation::triggered && name_.ends_with(".socket"));
  return belongs && is_working_unit(m) && !is_down(m.state);
}

const unit_family::member* unit_family::running_member() const {
  const auto found = std::ranges::find_if(members_, [&](const member& m) { return is_working(m) && !m.is_shared; });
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
  const bool is_empty = std::ranges::none_of(members_, [&](const member& m) { return is_working(m); });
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
