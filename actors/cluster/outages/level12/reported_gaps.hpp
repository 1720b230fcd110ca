// The interruptions that a node reports with addresses_served. They began, and usually ended, outside the log. The
// node's account is better than any that the kernel can derive.
#pragma once

#include "actors/cluster/outages/level12/onset.hpp"
#include "actors/cluster/outages/outage_book.hpp"

namespace troupe::cluster::outage_rules::level12 {

class reported_gaps {
public:
  reported_gaps(const state& s, const command::command& c);

  [[nodiscard]] bool has(const resource_name& resource) const { return find(resource) != nullptr; }
  // The next two are for an address that counted as serving until this command. Returns whether its latest outage
  // covers the gap. If the kernel had to guess the times of that outage, it is in progress again.
  bool reopen_guessed(outages::availability& a, outage_book& book);
  [[nodiscard]] std::optional<onset> missed_onset(const outages::availability& before) const;
  // Corrects the begin of the outage of an address that is down.
  void correct_begin(outages::availability& a, outage_book& book);
  // How long before this command the address has served again.
  [[nodiscard]] outages::span served_for(const resource_name& resource) const;

private:
  [[nodiscard]] outages::span margin() const;
  [[nodiscard]] bool has_all_of(const outages::record& o) const;
  [[nodiscard]] const address::interruption* find(const resource_name& resource) const;

  const state& s_;
  const address::addresses_served* told_;
  bool is_observation_ = false;       // of the peer: it says nothing about downtime
  std::set<std::uint64_t> corrected_; // outages
};

} // namespace troupe::cluster::outage_rules::level12
