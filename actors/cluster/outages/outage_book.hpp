// The outages during one command. Each record is copied once, however many resources the command concerns.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

// The date by the record's own clock. That clock also counts the time in which all nodes were off, and never falls
// behind cluster time, so a wall clock that is set back shortens no outage.
[[nodiscard]] stamp date_for(const state& s, const outages::record& o, stamp cluster_time);

// Before the clocks are set back: each ongoing outage continues from the date that it has reached.
void keep_present_dates(transaction& t);

class outage_book {
public:
  explicit outage_book(transaction& t)
    : t_(t) {}

  [[nodiscard]] const outages::record* find(std::uint64_t id) const;
  [[nodiscard]] std::vector<const outages::record*> ongoing() const; // newest first
  outages::record& edit(std::uint64_t id);
  outages::record& add(outages::cause why);

  [[nodiscard]] stamp now(const outages::record& o) const { return date_for(t_.now(), o, t_.now().now()); }
  [[nodiscard]] std::map<std::uint64_t, outages::record>& edited() { return edited_; }

  // Writes the records, and drops the oldest beyond the limit. Returns those.
  std::vector<outages::record> commit();

private:
  transaction& t_;
  std::map<std::uint64_t, outages::record> edited_;
};

} // namespace troupe::cluster::outage_rules
