// The interruptions that a node reports with addresses_served. They began, and usually ended, outside the log. The
// node's account is better than any that the kernel can derive.
#pragma once

#include "actors/cluster/outages/onset.hpp"
#include "actors/cluster/outages/outage_book.hpp"

namespace troupe::cluster::outage_rules {

class reported_gaps {
public:
  reported_gaps(const state& s, const command::command& c);

  [[nodiscard]] bool has(const resource_name& resource) const { return find(resource) != nullptr; }
  // For an address that counted as serving until this command.
  [[nodiscard]] std::optional<onset> missed_onset(const outages::availability& before) const;
  // Corrects the begin of the outage of an address that is down.
  void correct_begin(outages::availability& a, outage_book& book);
  // How long before this command the address has served again.
  [[nodiscard]] outages::span served_for(const resource_name& resource) const;

private:
  [[nodiscard]] const address::interruption* find(const resource_name& resource) const;

  const state& s_;
  const address::addresses_served* told_;
  std::set<std::uint64_t> corrected_; // outages
};

} // namespace troupe::cluster::outage_rules
