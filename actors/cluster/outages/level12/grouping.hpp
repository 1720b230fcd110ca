// Which outage a resource joins when it stops serving: one cause, one outage.
#pragma once

#include "actors/cluster/outages/level12/onset.hpp"
#include "actors/cluster/outages/outage_book.hpp"

namespace troupe::cluster::outage_rules::level12 {

// Lasts for one command.
class outage_grouping {
public:
  outage_grouping(const state& s, outage_book& book, onset_finder& onsets)
    : s_(s)
    , book_(book)
    , onsets_(onsets) {}

  // An existing outage with the same cause, or else a new one.
  outages::record& outage_for(const outages::availability& a, const onset& first);
  // An address lease often expires just before its node is declared lost, or is found to have rebooted. Returns the
  // outage of that expiry, or null. The other resources of the node then join it.
  outages::record* claim_expiry(const node_name& lost);

  [[nodiscard]] const outages::record* outage_of(const resource_name& resource) const; // null: it is not down
  [[nodiscard]] bool is_recent(const outages::record& o) const;

private:
  [[nodiscard]] const outages::record* with_same_node(const onset& first) const;
  [[nodiscard]] const outages::record* with_same_request(const outages::cause& why) const;
  const outages::record* of_relative(const resource_name& resource, const onset& first);
  [[nodiscard]] const outages::record* relapse_of(const outages::availability& a, const outages::cause& why) const;
  const outages::record* outage_to_join(const outages::availability& a, const onset& first);

  const state& s_;
  outage_book& book_;
  onset_finder& onsets_;
  std::uint64_t expired_ = 0; // see claim_expiry()
};

} // namespace troupe::cluster::outage_rules::level12
