// Nodes that leave, are removed, and return with `troupe join`. The decisions are the product's own.
#pragma once

#include "actors/node/node_main.hpp"
#include "tools/sim/log_view.hpp"
#include "tools/sim/requests/workplace.hpp"

namespace troupe::sim {

class node_changes {
public:
  node_changes(const workplace& at, const log_view& log)
    : at_(at)
    , log_(log) {}

  void leave(machine_index where);
  void remove(machine_index where, const node_name& node);

  void expect_removal(); // restore() returns to the present configuration
  // Takes one step to undo the removals. False: none is left.
  bool restore(machine_index where, random_source& random);
  void applied(const node::applied_command& what);

private:
  const workplace& at_;
  const log_view& log_;
  std::optional<config::cluster> complete_; // from before the first removal
  std::set<node_name> wiped_;
};

} // namespace troupe::sim
