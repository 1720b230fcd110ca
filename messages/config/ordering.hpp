// The orders between the actions of single resources, with groups taken apart. Use model::action_order(), which keeps
// it.
//
// An order between groups applies between all their members, because one active member is already in the way. A
// dependent waits only for the instance on its own node in three cases: within a group, if it is an interleaved clone,
// and if it must run with that clone (companions.hpp). Otherwise it waits for the whole clone.
#pragma once

#include "messages/actions.hpp"

#include <functional>
#include <memory>

namespace troupe::config {

class model;

struct edge {
  resource_name other; // the first resource in a list of predecessors, and the second one in a list of successors
  action first_action = action::start;
  action then_action = action::start;
  bool mandatory = true;
  bool symmetrical = true;
  bool same_node = false;
  // Not 0: of all edges to one resource that have this number, any `at_least` instances are enough.
  std::uint32_t choice = 0;
  std::uint32_t at_least = 1;
};

// The second resource starts after the first one, and stops before it.
inline bool binds_both_ways(const edge& e) {
  return e.symmetrical && brings_up(e.first_action) && brings_up(e.then_action);
}

// A stop or demotion that comes before the stop of a resource. cluster/stop_order/stop_rule.hpp says when it is waited
// for.
struct stop_order {
  edge link;                   // as in successors(): `other` stops first
  bool holds_demotion = false; // it also delays the demotion that precedes the stop
  bool of_stops = false;       // the order names two stops or demotions, and implies no dependency
};

class ordering {
public:
  explicit ordering(const model& m); // keeps no reference

  [[nodiscard]] const std::vector<edge>& predecessors(const resource_name& of) const { return at(of).before; }
  [[nodiscard]] const std::vector<edge>& successors(const resource_name& of) const { return at(of).after; }
  [[nodiscard]] const std::vector<stop_order>& stop_orders(const resource_name& of) const { return at(of).stops; }
  // The predecessors of its stop or demotion, except those that would close a cycle.
  [[nodiscard]] const std::vector<edge>& before_going(const resource_name& of) const { return at(of).before_going; }
  // The targets of its mandatory colocations. The actions stand for the roles, and imply no order.
  [[nodiscard]] const std::vector<edge>& colocated_with(const resource_name& of) const { return at(of).with; }
  struct rival { // must never be on the same node
    resource_name other;
    std::optional<role> own_role{}, other_role{}; // unset: any
    std::string by{};                             // an attribute whose value stands for the node
  };
  [[nodiscard]] const std::vector<rival>& apart(const resource_name& of) const { return at(of).apart; }
  struct serial_with { // never starts or stops at the same time
    resource_name other;
    bool goes_first = false; // if both are due
  };
  [[nodiscard]] const std::vector<serial_with>& serial(const resource_name& of) const { return at(of).serial; }
  [[nodiscard]] const node_name& guest_in(const resource_name& of) const { return at(of).guest; } // empty: none
  [[nodiscard]] bool notifies(const resource_name& of) const { return at(of).notifies; }
  // The resources that make up one instance of an ordered clone; nullptr: it is not part of one.
  [[nodiscard]] const std::vector<resource_name>* in_turn(const resource_name& of) const {
    return at(of).in_turn.get();
  }
  [[nodiscard]] std::vector<resource_name> names() const;
  // The resources whose next action may change with these: all dependents, the direct predecessors of those, their
  // rivals, and the other parts of an ordered clone.
  //
  // With `has_instances`, the walk ends at an unchanged resource without instances, unless the next order is optional:
  // such a resource is down for its dependents, whatever happens before it.
  [[nodiscard]] std::vector<resource_name>
  concerned(const std::set<resource_name>& changed,
            const std::function<bool(const resource_name&)>& has_instances = {}) const;

private:
  class builder;
  struct links {
    std::vector<edge> before, after, before_going, with;
    std::vector<stop_order> stops;
    std::vector<rival> apart;
    std::vector<serial_with> serial;
    node_name guest;
    bool notifies = false;
    std::shared_ptr<const std::vector<resource_name>> in_turn; // one for all members of a group
  };
  void add_stop_orders(const resource_name& name, links& its);
  [[nodiscard]] bool goes_before(const resource_name& first, const resource_name& then) const;
  [[nodiscard]] std::set<resource_name> before_promotion(const resource_name& of) const;
  [[nodiscard]] const links& at(const resource_name& of) const;

  std::map<resource_name, links> links_;
  bool stops_wait_for_starts_ = false; // then a stop depends on whole chains of resources that are down
};

} // namespace troupe::config
