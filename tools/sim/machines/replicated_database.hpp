// A database with one primary, its servers' disks, and a client that remembers the last confirmed commit.
//
// It is as weak as promotion by position allows. Any connected replica acknowledges a commit before it has applied it,
// and loses the unapplied commits when it stops. An old primary keeps commits that nobody has received.
// replicating_agent.hpp controls the servers.
#pragma once

#include "tools/sim/kernel.hpp"

#include <map>
#include <optional>

namespace troupe::sim {

// Ids rise with time. Two copies that have the same commit at a position are equal up to there.
struct commit {
  std::size_t position = 0; // from 1
  std::uint64_t id = 0;
};
using commit_log = std::vector<std::uint64_t>; // the ids

[[nodiscard]] bool contains(const commit_log& log, const commit& wanted);

struct database_server {
  // On its disk
  commit_log log; // with the commits that are received and not yet applied
  std::size_t applied = 0;
  std::uint64_t led = 0;      // the last promotion in which it was the primary
  std::uint64_t followed = 0; // the last promotion in which it was a connected replica
  bool is_intact = true;      // false from a restart or a rewind until it has all of its primary's commits
  commit_log acknowledged;    // its log when it was last intact; only judges read it

  // In its memory
  bool runs = false;
  bool is_primary = false;
  bool waits = false;        // the primary confirms a commit only after a replica has acknowledged it
  std::size_t confirmed = 0; // the primary's last position that a client may rely on
  std::optional<machine_index> source;
  std::uint64_t source_promotion = 0;
  bool is_connected = false;

  // Set by aimed faults
  instant receives_from{}, applies_from{};

  // It has all that it has acknowledged, and its position is comparable.
  [[nodiscard]] bool can_answer(std::uint64_t promotion) const {
    return promotion == 0 || led == promotion || (followed == promotion && is_intact);
  }
};

class replicated_database {
public:
  replicated_database(kernel& k, const std::string& resource);
  replicated_database(const replicated_database&) = delete;
  replicated_database& operator=(const replicated_database&) = delete;

  void see(const truth_event& event); // of this resource's instances

  [[nodiscard]] database_server& on(machine_index m) { return servers_[m.value]; }
  [[nodiscard]] const database_server& on(machine_index m) const { return servers_[m.value]; }
  [[nodiscard]] std::vector<machine_index> primaries() const;
  [[nodiscard]] std::vector<machine_index> connected_to(machine_index primary) const;

  [[nodiscard]] const commit& last_confirmed() const { return last_confirmed_; } // id 0: none
  [[nodiscard]] instant confirmed_at() const { return confirmed_at_; }
  [[nodiscard]] std::uint64_t newest_id() const { return newest_id_; }

  feed<machine_index>& set_requests() { return set_requests_; } // a primary's monitor asks for other members

private:
  void tick();
  void write(machine_index primary);
  void replicate(machine_index replica);
  void confirm(database_server& primary, std::size_t position);
  [[nodiscard]] bool reaches_source(machine_index replica) const;

  kernel& kernel_;
  random_source random_;
  std::vector<database_server> servers_;
  commit last_confirmed_;
  instant confirmed_at_{};
  std::uint64_t newest_id_ = 0;
  feed<machine_index> set_requests_;
};

using database_map = std::map<std::string, replicated_database>; // by resource

} // namespace troupe::sim
