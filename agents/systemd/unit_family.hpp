// A resource's unit and the units that are related to it. They are learned step by step: each answer of systemd may
// name more of them. Pure.
#pragma once

#include "agents/systemd/unit.hpp"

#include <memory>
#include <set>

namespace troupe::agents::systemd {

inline constexpr std::size_t max_parts = 500; // that one unit may stand for

// The units of all configured resources. Null: there are none.
using resource_units = std::shared_ptr<const std::set<std::string>>;

enum class relation {
  part,      // it is PartOf= or BindsTo= the unit or another part
  triggered, // the unit is a socket, timer, path or automount that starts it, or it is a part of such a one
  trigger,   // it can start one of the above
  dependent, // systemd stops it with one of the above, but it is not part of the resource
  owner,     // a part is also PartOf= this unit, which is otherwise unrelated
};

class unit_family {
public:
  struct member {
    std::string name;
    relation is{};
    unit_state state{};
    // Another active unit starts it and has it as a part, or it is related only through such a shared part.
    bool is_shared = false;

    [[nodiscard]] bool stops_with_unit() const { return is != relation::owner && !is_shared; }
  };

  unit_family(std::string unit, resource_units resources)
    : name_(std::move(unit))
    , resources_(std::move(resources)) {}

  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] const unit_state& state() const { return state_; }
  [[nodiscard]] const std::vector<member>& members() const { return members_; }

  [[nodiscard]] bool is_resource(const std::string& unit) const { return resources_ && resources_->contains(unit); }
  [[nodiscard]] std::vector<std::string> names() const; // the unit first
  void take(std::vector<unit_state> states);            // in the order of names()
  // Adds the units that the states name, up to relation `farthest`. True: there are new ones, whose state is unknown.
  bool learn(relation farthest);
  void forget_members() { members_.clear(); }

  [[nodiscard]] bool may_share_parts() const; // if so, take() needs `health_properties`
  [[nodiscard]] bool shares_parts() const;
  // The unit and the members that are up and stop with it. Each comes before those that it is ordered after.
  [[nodiscard]] std::vector<std::string> in_stop_order() const;

  // A member that runs as part of the resource. Null: none.
  [[nodiscard]] const member* running_member() const;
  // A part whose end is a failure of the running unit. Null: none.
  [[nodiscard]] const member* broken_part() const;

private:
  void add(const std::vector<std::string>& units, relation is);
  void mark_shared();
  [[nodiscard]] bool has_other_owner(const member& part) const;
  [[nodiscard]] bool is_working(const member& m) const;
  [[nodiscard]] bool is_needed_by_running_unit(const std::vector<std::string>& needed_by) const;

  std::string name_;
  resource_units resources_;
  unit_state state_;
  std::vector<member> members_;
};

} // namespace troupe::agents::systemd
