// The condition of each resource, and why it does not serve. `status`, `why`, waits, warnings and forecasts only word
// this result. Pure.
//
// It asks advise(), judge_successor() and the scheduler, and has no rules of placement. Results are computed on demand
// and kept, so one thread uses an object, and the states outlive it.
#pragma once

#include "actors/cluster/instance_state.hpp"
#include "actors/diagnosis/blocker.hpp"
#include "actors/diagnosis/pair_sightings.hpp"
#include "actors/supervisor/actions/plan.hpp"

namespace troupe::diagnosis {

using cluster::instance_state;

struct instance {
  node_name node{};
  config::role role{};
  instance_state state{};
  std::optional<config::action> action{}; // in progress, or waiting for the health check
  std::int32_t exit_code = 0;
  std::optional<blocker_kind>
      doubt{}; // it works, but its node is unfit, or it would take over late or without all data
};

struct resource_condition {
  console::service_line line{}; // without the cause
  std::vector<instance> instances{};
  std::vector<console::wait_line> waits{};
  std::optional<node_name> failed_on{}; // its newest failure, until it is healthy again or has moved
  std::vector<node_name> left_down{};   // where it is not recovered because it is left alone; an empty name: anywhere
  std::optional<blocker> blocked_by{};
};

// The highest role in which an instance works beyond doubt.
[[nodiscard]] config::role served_role(const std::vector<instance>& instances);

class cluster_diagnosis {
public:
  // `s` is as_known_here(). `now` is cluster time, and only decides when a retry is due.
  explicit cluster_diagnosis(const cluster::state& s, console::own_knowledge known = {}, stamp now = {});
  // Of the end of a plan. A plan assumes that every action succeeds, so its new instances are judged by `before`. Those
  // on `silent` nodes are unknown.
  cluster_diagnosis(const cluster::state& before, const supervisor::plan& made, std::set<node_name> silent = {});

  [[nodiscard]] const cluster::state& state() const { return s_; }
  [[nodiscard]] const console::own_knowledge& knowledge() const { return known_; }
  [[nodiscard]] const console::pair_sightings& sightings() const { return sightings_; }
  // Without quorum, the log cannot say that a node was lost.
  [[nodiscard]] bool is_silent(const node_name& node) const { return silent_.contains(node); }
  // False: every node has the same diagnosis of this state.
  [[nodiscard]] bool is_local() const;

  // Needs no planner, so it is cheap.
  [[nodiscard]] std::vector<instance> instances_of(const resource_name& r) const;
  const resource_condition& of(const resource_name& r);
  // The blocker at the end of its dependencies.
  std::optional<blocker> root_cause(const resource_name& r);
  // A request or an offline node that keeps the resource from having this role there.
  [[nodiscard]] std::optional<blocker> obstacle(const resource_name& r, const node_name& node, config::role role) const;
  // The same for the resources that a request would start, stop or move.
  [[nodiscard]] std::optional<blocker> obstacle(const command::directive& request) const;
  // Why the cluster leaves the resource alone on this node. Without a node: on any of its nodes.
  [[nodiscard]] std::optional<blocker> maintenance_of(const resource_name& r, const node_name& node = {}) const;
  // Another cluster may have the ticket that the resource needs for a higher role than `served`.
  bool lacks_ticket(const resource_name& r, config::role served);

private:
  friend class cause_finder;
  // Each includes the ones before it.
  enum class assumption : std::uint8_t { all_managed, no_standby, no_bans, all_online };
  using placement = std::map<resource_name, std::vector<command::placement>>;

  resource_condition& without_cause(const resource_name& r);
  void read_state(resource_condition& c, const supervisor::advice& advice);
  void read_own_knowledge(resource_condition& c) const;
  void find_missing_instances(resource_condition& c);
  bool is_placed_nowhere(const resource_name& r);
  [[nodiscard]] std::string missing_ticket(const console::service_line& line, bool to_be_promoted) const;
  const std::vector<command::placement>& places_if(assumption assumed, const resource_name& r);

  const cluster::state& s_;
  const cluster::state& origin_; // s_, or the state before the plan
  console::own_knowledge known_{};
  stamp now_{};
  std::set<node_name> silent_{};
  std::vector<node_name> lost_{}; // in the plan
  console::pair_sightings sightings_;
  std::map<std::pair<std::string, bool>, std::string> missed_tickets_;
  std::shared_ptr<supervisor::situation> situation_;
  std::map<resource_name, resource_condition> conditions_;
  std::set<resource_name> diagnosed_;
  std::map<assumption, placement> placements_;
  std::optional<std::set<resource_name>> placed_nowhere_;
};

} // namespace troupe::diagnosis
