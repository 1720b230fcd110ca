// What a node reports with addresses_served: the gaps in the service of an address, which began, and usually ended,
// outside the log. The node has served between them. Its account is better than any range that the kernel can derive.
#pragma once

#include "actors/cluster/outages/bookkeeper.hpp"

namespace troupe::cluster::outage_rules {

class reported_gaps {
public:
  reported_gaps(const state& s, const command::command& c, bookkeeper& keeper);

  [[nodiscard]] bool has(const resource_name& resource) const { return find(resource) != nullptr; }
  [[nodiscard]] bool is_within_report(const resource_name& resource, const onset& first) const;
  // In this order. The first counts the gaps after the first one as served too, so that each gets its own cause.
  void add_service(transaction& t);
  void cut_gaps(outages::availability& a, const std::set<node_name>& serving);

private:
  void cut_absent_peer(outages::availability& a, const std::set<node_name>& serving);
  [[nodiscard]] const address::served_address* find(const resource_name& resource) const;
  [[nodiscard]] node_name last_holder(const address::service_gap& gap) const;
  [[nodiscard]] onset onset_of(const resource_name& resource, const address::service_gap& gap) const;
  // Returns the downtime that this takes back.
  outages::periods add_terms(outages::availability& a, const address::served_address& told);

  const state& s_;
  std::optional<address::addresses_served> told_; // without the gaps that the log has
  bookkeeper& keeper_;
};

} // namespace troupe::cluster::outage_rules
