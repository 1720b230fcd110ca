// The configuration's orders, resource by resource: what must be up before what, with groups taken apart. Compiled once
// per configuration; whoever asks gets short lists instead of a walk over all constraints.
//
// An order between groups is one between all their members, because a member that is up while its group is not is
// still in the way. Instances: members of one group, clones of which the second one interleaves, and whoever must be
// with the clone that it comes after (an address with its broker), wait for the instance on their own node, and leave
// when that is down; else whoever comes second waits for the whole of the first.
#pragma once

#include "messages/config/config.hpp"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace troupe::supervisor {

struct edge {
  resource_name other; // of a predecessor's list the first, of a successor's the second
  config::action first_action = config::action::start;
  config::action then_action = config::action::start;
  bool mandatory = true;
  bool symmetrical = true;
  bool same_node = false;
  // Not 0: of all edges to one resource that have this number, `at_least` instances are needed, whichever they are.
  std::uint32_t choice = 0;
  std::uint32_t at_least = 1;
};

class ordering {
public:
  explicit ordering(const config::cluster& c);

  [[nodiscard]] const std::vector<edge>& predecessors(const resource_name& of) const { return at(of).before; }
  [[nodiscard]] const std::vector<edge>& successors(const resource_name& of) const { return at(of).after; }
  // Of its predecessors those that its stop or demotion waits for. None that would close a circle: a stop must come.
  [[nodiscard]] const std::vector<edge>& before_going(const resource_name& of) const { return at(of).before_going; }
  // The targets of its mandatory colocations. The actions stand for the roles, and imply no order.
  [[nodiscard]] const std::vector<edge>& colocated_with(const resource_name& of) const { return at(of).with; }
  // A chain of symmetrical orders leads from `first` to the promotion of `then`.
  [[nodiscard]] bool precedes_promotion(const resource_name& first, const resource_name& then) const;
  // What must never be on the same node.
  struct rival {
    resource_name other;
    std::optional<config::role> own_role{}, other_role{}; // unset: any
    std::string by{};                                     // an attribute whose value stands for the node
  };
  [[nodiscard]] const std::vector<rival>& apart(const resource_name& of) const { return at(of).apart; }
  // What is never started or stopped at the same time: `goes_first` where both are due.
  struct serial_with {
    resource_name other;
    bool goes_first = false;
  };
  [[nodiscard]] const std::vector<serial_with>& serial(const resource_name& of) const { return at(of).serial; }
  // The guest that runs in it; empty: none does.
  [[nodiscard]] const node_name& guest_in(const resource_name& of) const { return at(of).guest; }
  // The group that it is in; empty: none.
  [[nodiscard]] const std::string& group_of(const resource_name& of) const { return at(of).group; }
  [[nodiscard]] bool notifies(const resource_name& of) const { return at(of).notifies; } // a clone whose instances are told
  // It is of a clone whose instances have their turns: what an instance consists of, the resource or a group's members;
  // nullptr: they have none.
  [[nodiscard]] const std::vector<resource_name>* in_turn(const resource_name& of) const {
    return at(of).in_turn.get();
  }
  [[nodiscard]] std::vector<resource_name> names() const;
  // Whatever may have to do something else when these change. Whether something stays hangs on all before it, so all
  // that comes after one of them is among it; what may start or stop hangs on whether those right behind it stay, so
  // all that stand right before one of these are, and whatever has its turn with one of them. One walk for all of them:
  // along a chain each concerns nearly all others.
  //
  // With `has_instances`, the walk ends at an unchanged resource without instances, unless the next order is optional:
  // such a resource is down for its dependents, whatever happens before it.
  [[nodiscard]] std::vector<resource_name>
  concerned(const std::set<resource_name>& changed,
            const std::function<bool(const resource_name&)>& has_instances = {}) const;

private:
  struct links {
    std::vector<edge> before, after, before_going, with;
    std::vector<rival> apart;
    std::vector<serial_with> serial;
    node_name guest;
    std::string group;
    bool notifies = false;
    std::shared_ptr<const std::vector<resource_name>> in_turn; // one for all members of a group
  };
  [[nodiscard]] bool goes_before(const resource_name& first, const resource_name& then) const;
  [[nodiscard]] const links& at(const resource_name& of) const;

  std::map<resource_name, links> links_;
  bool stops_wait_for_starts_ = false; // then a stop depends on whole chains of resources that are down
};

} // namespace troupe::supervisor
