// Carries out the faults that rewrite a data directory: a restored snapshot, and `troupe recover`.
//
// The standard judges assume one log that only grows. So these runs have a fixed cluster and their own judges.
#pragma once

#include "tools/sim/world.hpp"

namespace troupe::sim {

// The attribute that an operator sets after a snapshot, with the draw `kept-fork`.
inline constexpr std::string_view change_after_snapshot = "changed";

class disk_restorer final : public observer {
public:
  explicit disk_restorer(world& w)
    : world_(w) {}
  void struck(instant at, const fault& f) override;
  void applied(instant at, machine_index who, const node::applied_command& what) override;

private:
  using files = std::map<std::string, byte_buffer>;
  files read_disk(const node_name& node);
  void restore(const node_name& node);
  void recover(const node_name& node);
  void after_snapshot(const node_name& node);
  void add_other_nodes();
  void found_again();
  void remove_node(const node_name& node);

  world& world_;
  std::map<node_name, files> snapshots_;
  std::optional<config::cluster> configuration_; // the one that was applied last, with its version
  log_index version_;
};

config::cluster cluster_for_restores(const std::vector<node_name>& machines, const draws& drawn);
invariant_registry invariants_for_restores(); // judges/restored_logs.cpp

} // namespace troupe::sim
