// Keeps the downtime of each group and single resource for 13 months, and makes the report of it.
//
// A log has its newest spells exactly, and the sums of each day before them. A group is down while one of its members
// is. The log of a removed resource stays until it has expired.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

// The resource's group, or else the resource. The instances of a numbered clone stand alone.
[[nodiscard]] std::string subject_of(const state& s, const resource_name& resource);

// Lasts for one command. Periods are in steady time.
class availability_logs {
public:
  explicit availability_logs(transaction& t)
    : t_(t) {}

  void count(const std::string& subject, const outages::downtime& more, const outages::record& of);
  void uncount(const std::string& subject, const outages::periods& served);
  // The subject may have become wanted or unwanted.
  void check(const std::string& subject);
  void commit(); // when all resources are stored

private:
  outages::availability_log* edit(const std::string& subject); // null: there is none

  transaction& t_;
  std::map<std::string, outages::availability_log> edited_;
  std::set<std::string> to_check_;
};

// The lines of `subjects`, or else of all that are configured or have counted in the period. `since` and `until` are
// dates, and `now` is cluster time.
[[nodiscard]] std::vector<outages::availability_line>
availability_report(const state& s, const std::vector<std::string>& subjects, stamp since, stamp until, stamp now);

} // namespace troupe::cluster::outage_rules
