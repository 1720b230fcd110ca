// The records of outages. actors/cluster/outages derives them, and docs/reference/outages.md has the
// rules. They contain no sentences of ours: text.hpp renders them.
//
// Cluster time stands still while all nodes are off, and clocks can be set back. So lengths are measured in *steady
// time* (see `steady_clock`), and readers get dates.
#pragma once

#include "messages/address/tracking.hpp"
#include "messages/config/config.hpp"
#include "messages/outages/cause.hpp"
#include "messages/outages/periods.hpp"

#include <optional>
#include <vector>

namespace troupe::outages {

inline constexpr std::size_t max_listed_resources = 16; // of one outage; the others are only counted
inline constexpr std::size_t max_listed_nodes = 8;
inline constexpr std::size_t max_steps = 40;       // of one outage: the first 20 and the newest
inline constexpr std::size_t max_error = 200;      // bytes
inline constexpr std::size_t max_kept = 200;       // unplanned outages, and as many planned ones
inline constexpr std::size_t max_ongoing = 64;     // likewise; further resources are added to the newest one
inline constexpr std::size_t max_periods = 16;     // of one outage; older ones only count
inline constexpr std::size_t max_ended_terms = 16; // of one resource
inline constexpr std::size_t max_quorum_gaps = 16; // level 12; the oldest is dropped

enum class uncertainty : std::uint8_t {
  none,
  not_fenced,          // the node may have kept serving
  served_until_fenced, // only the daemon was gone
  estimated_begin,
};

enum class step_kind : std::uint8_t { silence, fencing, lease_expiry, reboot, failure, action };
enum class step_result : std::uint8_t {
  in_progress,
  done,
  failed,
  rejoined,    // of fencing: the node returned without a reboot
  interrupted, // the action was withdrawn, or its node was lost
};

struct step {
  step_kind kind{};
  node_name node{};
  resource_name resource{};
  config::action action{};
  stamp from{}, to{};
  step_result result{};
  config::proof_kind proof{}; // of a fencing that is done
  std::uint32_t failures = 0; // of fence attempts
  std::string error{};
  bool operator==(const step&) const = default;
};

enum class service_state : std::uint8_t {
  unwanted, // or it has not served since it became wanted
  serving,
  down,
};

struct affected_resource {
  resource_name resource{};
  node_name from{}, to{};
  service_state is = service_state::down;
  bool operator==(const affected_resource&) const = default;
};

enum class alert_state : std::uint8_t {
  none,      // nothing was sent, or the end was sent too
  node_loss, // the message about the lost node has announced it
  raised,
  deferred, // it may still turn out to be brief, or to have another cause
};

struct record {
  std::uint64_t id = 0; // 1, 2, 3 ...
  log_index entry{};    // that began it
  cause why{};
  std::vector<node_name> other_nodes{}; // that failed together with `why.node`
  bool has_other_causes = false;        // see max_ongoing
  uncertainty doubt{};
  stamp began{};
  stamp changed{}; // the end of the last interruption; during one, the moment up to which `downtime` counts
  span downtime{}; // the longest that is possible
  std::uint32_t relapses = 0;
  span longest_uptime{}; // before a relapse
  std::vector<affected_resource> resources{};
  std::uint32_t affected = 0, down = 0, given_up = 0; // resources; given up: no longer wanted
  bool moved = false;                                 // a resource was started or promoted on another node
  bool has_failures = false;                          // a step has failed
  std::vector<step> steps{};
  std::uint32_t omitted_steps = 0;
  alert_state alert{};
  stamp opened{};                 // the date of `opened_at`
  stamp opened_at{};              // steady time
  stamp active_at{};              // cluster time of the latest step
  stamp due_at{};                 // cluster time of the next decision about an alert
  span uncertain{};               // the part of `downtime` in which the resources may have served
  span begin_range{};             // it began at most so long after `began`
  outages::downtime counted{};    // in steady time
  std::uint64_t continued_in = 0; // of a planned one: the unplanned outage that began with a failure

  [[nodiscard]] bool is_over() const { return down == 0; }
  [[nodiscard]] bool is_planned() const { return outages::is_planned(why.kind); }
  [[nodiscard]] bool is_failover() const { return !is_planned() && (moved || is_of_node(why.kind)); }
  bool operator==(const record&) const = default;
};

// A record as of some moment, for readers.
struct account {
  record what{};
  stamp as_of{};

  [[nodiscard]] span downtime() const { return what.downtime + (what.is_over() ? span{} : as_of - what.changed); }
  [[nodiscard]] span least_downtime() const {
    return (what.doubt == uncertainty::served_until_fenced ? what.downtime : downtime()) - what.uncertain;
  }
  bool operator==(const account&) const = default;
};

struct totals { // they never decrease
  std::uint64_t count = 0;
  span downtime{};
  bool operator==(const totals&) const = default;
};

// A time in which one instance served, in steady time. It ended between `until` and `latest_until`.
struct term {
  static constexpr stamp open = stamp::max();
  node_name node{};
  stamp from{}, until{}, latest_until{};
  bool operator==(const term&) const = default;
};

// Exists from the first time that a resource serves or fails to start, until the resource is removed.
struct availability {
  resource_name resource{};
  service_state is{};
  node_name node{};         // where it serves, or served last
  bool as_primary = false;  // only a promoted instance counts
  stamp since{};            // while it is down: the steady time up to which the totals count
  std::uint64_t outage = 0; // the latest one
  totals unplanned{}, planned{};
  std::vector<term> terms{};
  std::vector<address::condition_id> passed{}; // sorted: the conditions of an address that have held on some node
  std::string subject{};                       // of its availability log
  span correction{};                           // the longest possible downtime is the sum of the totals and this
  span uncertain{};                            // the part of that sum in which it may have served
  bool operator==(const availability&) const = default;
};

// Steady time is cluster time plus `skipped`. It counts the time in which all nodes were off, and never goes back.
struct steady_clock {
  span skipped{};
  span ahead{};     // of the dates, when this was written
  span credit{};    // of `skipped`: the dates have not caught up with it yet
  span last_step{}; // what the dates have added to `skipped`, if that was the last change
  bool operator==(const steady_clock&) const = default;
};

// A node could not report from `from` on, and has not yet confirmed that it has reported all that happened since.
// Times are steady. At level 12 they are dates, only the first three members count, and a join makes the record.
struct absence {
  node_name node{};
  stamp from{}, to{};
  log_index entry{};         // that made or renewed the record; a confirmation names it
  stamp alone_from{};        // from then on the node certainly had no quorum, for long enough to stop; 0: unknown
  bool of_cluster = false;   // there was no leader
  bool is_estimated = false; // the leader has restarted since, and does not know who was silent before
  bool is_guess = false;     // the leader was away, so `from` may be much too early
  bool operator==(const absence&) const = default;
};

// Level 12: a time in which the cluster had no leader. See command::quorum_regained.
struct quorum_gap {
  log_index entry{}; // that ended it
  stamp ended_at{};  // cluster time
  span length{};
  span uncounted{};
  bool is_estimated = false;
  bool operator==(const quorum_gap&) const = default;
};

// --- for alerts ---

enum class notice_kind : std::uint8_t {
  began,
  overdue,
  ended,
  passed, // it was over before its begin was announced
};
struct notice {
  notice_kind kind{};
  account about{};
  bool operator==(const notice&) const = default;
};

struct recovery {
  resource_name resource{};
  bool from_failed_stop = false;
  bool in_outage = false; // the end of that outage is announced too
  bool operator==(const recovery&) const = default;
};

// What a command has begun or ended, which cannot be read from the command itself.
struct news {
  std::vector<notice> notices{};
  std::vector<recovery> recoveries{};
  bool node_returned = false; // it was lost or fenced
  bool lease_expired = false; // the failed monitors of the command stand for that
  bool operator==(const news&) const = default;
};

} // namespace troupe::outages

namespace troupe::cluster {

struct outage_key {
  std::uint64_t id = 0;
  auto operator<=>(const outage_key&) const = default;
};
struct availability_key {
  resource_name resource{};
  auto operator<=>(const availability_key&) const = default;
};
struct steady_clock_key {
  auto operator<=>(const steady_clock_key&) const = default;
};
struct absence_key {
  node_name node{};
  auto operator<=>(const absence_key&) const = default;
};
struct quorum_gap_key {
  log_index entry{};
  auto operator<=>(const quorum_gap_key&) const = default;
};

} // namespace troupe::cluster
