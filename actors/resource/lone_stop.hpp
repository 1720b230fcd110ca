// The order in which a node that is alone stops what it holds. Pure.
//
// It follows the same orders and the same rule as the leader (actors/cluster/stop_order/stop_rule.hpp), by the configurations that
// this node knows. Dependents on other nodes count as inactive. A failed stop delays no other one. A demotion and its
// stop are one step, so orders can form a cycle; it is cut at the first name.
#pragma once

#include "actors/resource/node_view.hpp"

namespace troupe::resource {

inline constexpr std::size_t max_lone_stops = 32; // at once

class lone_stop {
public:
  lone_stop() = default;
  lone_stop(const std::vector<holding>& here, const config::model& m, const earlier_orders& earlier = {});

  std::vector<holding> next();         // to be stopped now
  void ended(const instance& what);    // stopped, or not to be stopped
  // A leader is heard again: what was not begun goes on running.
  void no_more() {
    spared_ = spared_ || !waiting_.empty();
    waiting_.clear();
  }
  [[nodiscard]] bool has_spared() const { return spared_; }
  [[nodiscard]] bool finished() const { return waiting_.empty() && under_way_.empty(); }

private:
  bool spared_ = false;
  [[nodiscard]] bool may_go(const instance& what) const;
  [[nodiscard]] bool has_turn(const instance& what) const; // by the serial orders

  std::map<instance, blueprint> waiting_;
  std::set<instance> under_way_;
  std::set<std::pair<resource_name, resource_name>> before_; // first stops before second
  std::set<std::pair<resource_name, resource_name>> serial_; // never at the same time; first goes first if both can
};

// The resources whose stop waits for these running, unmanaged ones, directly or through others.
std::set<resource_name> held_by_unmanaged(const config::model& m, const std::set<resource_name>& unmanaged);

} // namespace troupe::resource
