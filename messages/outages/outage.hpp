// The records of outages. actors/cluster/outages derives them, and docs/reference/outages.md has the
// rules. They contain no sentences of ours: text.hpp renders them.
//
// Times are dates, because cluster time stands still while all nodes are off.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <optional>
#include <vector>

namespace troupe::outages {

inline constexpr std::size_t max_listed_resources = 16; // of one outage; the others are only counted
inline constexpr std::size_t max_listed_nodes = 8;
inline constexpr std::size_t max_steps = 40;       // of one outage: the first 20 and the newest
inline constexpr std::size_t max_error = 200;      // bytes
inline constexpr std::size_t max_kept = 200;       // unplanned outages, and as many planned ones
inline constexpr std::size_t max_ongoing = 64;     // likewise; further resources are added to the newest one
inline constexpr std::size_t max_quorum_gaps = 16; // the oldest is dropped

using span = stamp::duration;

enum class cause_kind : std::uint8_t {
  node_lost,
  daemon_lost, // the machine still answered
  node_rebooted,
  node_fenced, // while it was online
  lease_expired,
  no_quorum,
  resource_failed,
  found_stopped,
  unit_restarted,
  address_unfit,
  // Planned:
  standby,
  node_shutdown,
  cluster_shutdown,
  move,
  restart,
  switchover,
  configuration,
  maintenance,
  placement,
  first_start,
};
constexpr bool is_planned(cause_kind kind) {
  return kind >= cause_kind::standby;
}
constexpr bool is_of_node(cause_kind kind) {
  return kind <= cause_kind::no_quorum;
}

struct cause {
  cause_kind kind{};
  node_name node{};
  resource_name resource{}; // that failed, or that the request names; it need not be down itself
  std::string error{};
  std::string user{};
  log_index request{}; // of a planned outage: the entry that asked for it
  bool operator==(const cause&) const = default;
};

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
  deferred, // an address lease has expired, and the loss of its node is about to follow
};

struct record {
  std::uint64_t id = 0; // 1, 2, 3 ...
  log_index entry{};    // that began it
  cause why{};
  std::vector<node_name> other_nodes{}; // that failed together with `why.node`
  bool has_other_causes = false;        // see max_ongoing
  uncertainty doubt{};
  stamp began{};
  stamp changed{}; // the begin of the current interruption, or the end of the last one
  span downtime{}; // of the interruptions that have ended
  std::uint32_t relapses = 0;
  span longest_uptime{}; // before a relapse
  std::vector<affected_resource> resources{};
  std::uint32_t affected = 0, down = 0, given_up = 0; // resources; given up: no longer wanted
  bool moved = false;                                 // a resource was started or promoted on another node
  bool has_failures = false;                          // a step has failed
  std::vector<step> steps{};
  std::uint32_t omitted_steps = 0;
  alert_state alert{};
  stamp opened{}; // the date of `opened_at`
  // Cluster time:
  stamp opened_at{};
  stamp active_at{}; // of the latest step
  stamp due_at{};    // of the next decision about an alert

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
  bool operator==(const account&) const = default;
};

struct totals {
  std::uint64_t count = 0;
  span downtime{};
  bool operator==(const totals&) const = default;
};

// Exists from the first time that a resource serves or fails to start, until the resource is removed.
struct availability {
  resource_name resource{};
  service_state is{};
  node_name node{};        // where it serves, or served last
  bool as_primary = false; // only a promoted instance counts
  stamp since{};
  std::uint64_t outage = 0; // the latest one
  totals unplanned{}, planned{};
  bool operator==(const availability&) const = default;
};

// Before its current session, a node had no contact with a quorum.
struct absence {
  node_name node{};
  stamp from{}, to{};
  bool operator==(const absence&) const = default;
};

// A time in which the cluster had no leader. See command::quorum_regained.
struct quorum_gap {
  log_index entry{}; // that ended it
  stamp ended_at{};  // cluster time
  span length{};
  span uncounted{};
  bool is_estimated = false;
  bool operator==(const quorum_gap&) const = default;
};

// --- for alerts ---

enum class notice_kind : std::uint8_t { began, overdue, ended };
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
struct absence_key {
  node_name node{};
  auto operator<=>(const absence_key&) const = default;
};
struct quorum_gap_key {
  log_index entry{};
  auto operator<=>(const quorum_gap_key&) const = default;
};

} // namespace troupe::cluster
