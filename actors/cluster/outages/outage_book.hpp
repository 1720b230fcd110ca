// The outages during one command. Each record is copied once, however many resources the command concerns.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

// See outages::steady_clock. At level 12 this is cluster time.
[[nodiscard]] stamp steady_time(const state& s, stamp cluster_time);
// After the effect of each command.
void follow_clock(transaction& t, const command::command& c);

// The date by the record's own clock, which goes on in steady time from the date at which the record was made.
[[nodiscard]] stamp date_for(const state& s, const outages::record& o, stamp cluster_time);
[[nodiscard]] inline stamp date_in(const outages::record& o, stamp steady) {
  return o.opened + span(o.opened_at, steady);
}

// Adds the downtime of one resource, or takes back what turns out to have been served.
void count(outages::record& o, const outages::downtime& more);
void uncount(outages::record& o, const outages::periods& served);
// Counts the present interruption, if there is one, up to the steady time `now`.
void catch_up(outages::record& o, stamp now, bool is_certain);

class outage_book {
public:
  explicit outage_book(transaction& t)
    : t_(t) {}

  [[nodiscard]] const outages::record* find(std::uint64_t id) const;
  [[nodiscard]] std::vector<const outages::record*> all() const; // these two: newest first
  [[nodiscard]] std::vector<const outages::record*> ongoing() const;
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
