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
};

class unit_family {
public:
  struct member {
    std::string name;
    relation is{};
    unit_state state{};
  };

  unit_family(std::string unit, resource_units resources)
    : name_(std::move(unit))
    , resources_(std::move(resources)) {}

  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] const unit_state& state() const { return state_; }
  [[nodiscard]] const std::vector<member>& members() const { return members_; }

  [[nodiscard]] std::vector<std::string> names() const; // the unit first
  void take(std::vector<unit_state> states);            // in the order of names()
  // Adds the units that the states name, up to relation `farthest`. True: there are new ones, whose state is unknown.
  bool learn(relation farthest);
  void forget_members() { members_.clear(); }

  // A member that runs as part of the resource. Null: none.
  [[nodiscard]] const member* running_member() const;
  // A part whose end is a failure of the running unit. Null: none.
  [[nodiscard]] const member* broken_part() const;

private:
  void add(const std::vector<std::string>& units, relation is);
  [[nodiscard]] bool is_needed_by_running_unit(const std::vector<std::string>& needed_by) const;

  std::string name_;
  resource_units resources_;
  unit_state state_;
  std::vector<member> members_;
};

} // namespace troupe::agents::systemd
