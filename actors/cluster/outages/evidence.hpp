// What one command tells about the end of an instance: its cause, and two observations between which it lies.
#pragma once

#include "actors/cluster/outages/onset.hpp"

namespace troupe::cluster::outage_rules {

// Reads the state after the command.
class evidence {
public:
  evidence(const state& s, const command::command& c)
    : s_(s)
    , c_(c) {}

  // The instance on this node served until this command.
  [[nodiscard]] onset of_end(const outages::availability& a, const node_name& node);
  // It does not serve, and the command may show that it ended earlier than the record says.
  [[nodiscard]] std::optional<onset> about(const resource_name& resource, const node_name& node);
  // It serves, but did not for a while.
  [[nodiscard]] std::optional<onset> of_interruption(const resource_name& resource, const node_name& node);
  // The failures of the conditions of an address among these results, oldest first.
  [[nodiscard]] std::vector<onset> of_conditions(const outages::availability& a, const node_name& node,
                                                 const address::tracking_results& results) const;
  // This command declares the node lost, fenced or rebooted.
  [[nodiscard]] std::optional<onset> of_node(const node_name& node) const;
  // This command shows that the instance has failed to come up or to go down, or that its node is lost.
  [[nodiscard]] std::optional<onset> of_setback(const outages::availability& a, const holder_key& key) const;

private:
  [[nodiscard]] outages::span age_of(stamp cluster_time) const;
  [[nodiscard]] const command::report_item* item_about(const resource_name& resource, const node_name& node);
  [[nodiscard]] std::optional<onset> of_item(const command::report_item& item, const node_name& node) const;
  [[nodiscard]] outages::span lapsed_for(const node_name& node) const;
  [[nodiscard]] std::optional<onset> of_lease(const resource_name& resource, const node_name& node) const;
  [[nodiscard]] std::optional<onset> of_migration(const resource_name& resource, const node_name& source);
  [[nodiscard]] std::optional<onset> of_restart(const resource_name& resource, const command::node_joined& joins) const;
  [[nodiscard]] onset of_stop(const command::act& stop) const;
  [[nodiscard]] outages::cause fault(outages::cause_kind kind, const resource_name& resource, const node_name& node,
                                     const std::string& note = {}) const;

  const state& s_;
  const command::command& c_;
  std::map<resource_name, const command::report_item*> items_;
};

} // namespace troupe::cluster::outage_rules
