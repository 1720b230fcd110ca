// Why a resource has stopped serving, and since when.
#pragma once

#include "actors/cluster/outages/onset.hpp"
#include "actors/cluster/outages/serving.hpp"

namespace troupe::cluster::outage_rules::level12 {

// Reads the state after the command.
class onset_finder {
public:
  onset_finder(const state& s, const command::command& c)
    : s_(s)
    , c_(c) {}

  // `before` served until this command.
  [[nodiscard]] onset of(const outages::availability& before);
  // Of the resources on a node that this command declares lost, fenced or rebooted.
  [[nodiscard]] std::optional<onset> of_node(const node_name& node) const;
  // What this command tells about an earlier end of the instance on this node.
  [[nodiscard]] std::optional<onset> evidence_about(const resource_name& resource, const node_name& node);
  // The same for an instance that counts as serving before and after this command.
  [[nodiscard]] std::optional<onset> past_interruption(const resource_name& resource, const node_name& node);
  // The instance on this node turns out to have ended without quorum, and all others have started since.
  [[nodiscard]] std::optional<onset> before_replacement(const resource_name& resource, const node_name& node);
  [[nodiscard]] const relatives& relatives_of(const resource_name& resource);

private:
  [[nodiscard]] outages::span age_of(stamp cluster_time) const;
  [[nodiscard]] std::optional<outages::span> age_of_absence(const node_name& node) const;
  [[nodiscard]] onset since_quorum_gap(onset first) const;
  [[nodiscard]] std::optional<onset> of_instance(const resource_name& resource, const node_name& node) const;
  [[nodiscard]] onset of_loss(const command::node_lost& c) const;
  [[nodiscard]] std::optional<onset> of_restart(const resource_name& resource, const node_name& node) const;
  [[nodiscard]] const command::report_item* item_about(const command::report& r, const resource_name& resource);
  [[nodiscard]] onset of_report(const command::report& r, const resource_name& resource);
  [[nodiscard]] onset of_probe(const node_name& node, const command::probed& p) const;
  [[nodiscard]] outages::cause of_stop(const resource_name& resource, const node_name& node);

  const state& s_;
  const command::command& c_;
  std::map<resource_name, const command::report_item*> items_;
  std::optional<std::pair<resource_name, relatives>> relatives_; // of the resource that was asked about last
};

} // namespace troupe::cluster::outage_rules::level12
