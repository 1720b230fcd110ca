// What really runs, which faults are active, and what the log says. The judges in this directory share one, and it sees
// every event before they do.
#pragma once

#include "tools/sim/judges/user/dependencies.hpp"
#include "tools/sim/judges/user/healthy_quorum.hpp"

#include <deque>

namespace troupe::sim {

class situation final : public observer {
public:
  struct instance {
    std::string parameters;
    instant since{};
    instant warms_since{};      // its start, or its last reload
    instant maintained_until{}; // the latest time in maintenance, while it was broken
    bool promoted = false;
    bool broken = false;    // it fails its health check
    bool checked = false;   // it has passed its health check since it started
    bool by_system = false; // the cluster has neither started nor reloaded it
    bool released = false;  // its resource was removed meanwhile, so the cluster no longer knows its parameters
  };
  enum class call_kind : std::uint8_t { action, probe, monitor, check, fencing };
  struct call { // of an agent
    call_kind kind{};
    node_name node;
    std::string subject; // a resource, or the node that is fenced
    instant from, to;
    instant counts_until{}; // as work that an outage has to wait for
    bool is_start = false, is_self_stop = false;
  };

  void begins(const scenario& s) override { health_.begins(s); }
  void reads_data_from(const database_map& databases) override { databases_ = &databases; }
  void see(const truth_event& event) override;
  void struck(instant at, const fault& f) override;
  void operation(const operation_event& op) override;
  void logged(const log_line& line) override;
  void applied(instant at, machine_index who, const node::applied_command& what) override;
  void each_second(instant at) override;

  [[nodiscard]] instant now() const { return now_; }
  [[nodiscard]] const log_view& log() const { return log_; }
  [[nodiscard]] const config::cluster& config() const { return log_.config(); }
  [[nodiscard]] const world_health& health() const { return health_; }
  [[nodiscard]] const healthy_quorum& quorum() const { return quorum_; }
  [[nodiscard]] const dependencies& relations(const std::string& resource) const { return dependencies_.at(resource); }
  [[nodiscard]] const std::map<node_name, instance>& instances(const std::string& resource) const;
  [[nodiscard]] const instance* find(const std::string& resource, const node_name& node) const;
  [[nodiscard]] const replicated_database* database(const std::string& resource) const; // null: it has no data

  // The calls that are open or have ended after `since`. Passed checks and quick monitors are not kept.
  [[nodiscard]] std::vector<const call*> calls(instant since) const;

  [[nodiscard]] instant member_disturbed_at() const { return member_disturbed_at_; } // its machine, disk or links
  [[nodiscard]] instant failed_at(const std::string& resource) const;                // by itself; 0: never
  [[nodiscard]] instant detected_by() const { return detected_by_; }                 // the latest fault of a member
  [[nodiscard]] instant fencing_may_land_until(const node_name& target) const;
  [[nodiscard]] instant reset_by_watchdog_at(const node_name& lost) const;
  [[nodiscard]] bool is_in_boot_grace(const node_name& node) const; // it has never joined, and owes a probe
  // So many machines really had a fault when this node became suspected that the mass-loss brake applies.
  [[nodiscard]] bool is_in_mass_loss(const node_name& node) const { return mass_loss_.contains(node); }
  // `added` has the agent type of `removed` and is newer than its removal, and `removed` had no unique parameter value.
  [[nodiscard]] bool may_be_renamed(const resource_name& removed, const config::resource& added) const;
  // An order that has been removed still applies to the stop of `first`, until that resource has started again.
  [[nodiscard]] bool was_ordered(const std::string& first, const std::string& then) const;

private:
  struct removal {
    std::string agent_type;
    std::set<resource_name> older; // the resources of that type before the removal
  };

  void note_removals(const config::cluster& next);
  void disturb_member(instant at);
  [[nodiscard]] instant counts_until(const operation_event& op, call_kind kind);
  void note_fencing(const node_name& target);
  void note_maintenance();
  void see_machine(const truth_event& event);
  void read(const command::body& what);
  [[nodiscard]] bool had_fault(const node_name& node, instant since) const;

  instant now_{}, member_disturbed_at_{}, detected_by_{}, daemon_stopped_at_{};
  duration longest_lease_{};
  log_view log_;
  const database_map* databases_ = nullptr;
  world_health health_;
  lost_majority journals_;
  healthy_quorum quorum_;
  std::map<std::string, dependencies> dependencies_;
  std::map<std::string, resource_names> former_dependents_;
  std::map<std::string, std::map<node_name, instance>> instances_;
  std::map<std::tuple<machine_index, std::string, std::string>, call> open_calls_; // by slice and scope
  std::deque<call> ended_calls_;                                                   // the latest first
  std::map<std::string, instant> failed_at_;
  std::map<node_name, stamp> may_land_until_, reset_at_; // cluster time, which stands still without quorum
  std::map<std::string, std::size_t> repeats_;           // of each call, since the latest fault or request
  std::map<node_name, instant> probe_wanted_at_;
  std::set<node_name> mass_loss_;
  std::map<resource_name, removal> removed_; // only those without a parameter value of their own
};

} // namespace troupe::sim
