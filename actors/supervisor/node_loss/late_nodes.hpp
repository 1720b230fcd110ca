// Tracks the nodes whose records in the log may date from before a power cut. The log shows such a node as joined and
// its resources as running until it rejoins or is declared lost, which can take `boot-grace`.
//
// When a leadership begins, a node is late if nobody has heard it within `tolerate`. If the leader itself has only just
// started, all nodes are late: a rebooted node answers the leader before its join is in the log. A node stops being
// late when its session ends, or when it has not rejoined within `tolerate` after it was heard. If the cluster
// stayed up, being heard again is enough, so that a failover after the loss of the leader is not delayed.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/consensus/contacts.hpp"

#include <map>
#include <optional>
#include <set>

namespace troupe::supervisor {

class late_nodes { // of one leadership
public:
  explicit late_nodes(bool leader_just_started = false)
    : leader_just_started_(leader_just_started) {}

  void begin(const cluster::state& s);
  // `contacts` lists all members except the leader.
  void heard(const cluster::state& s, const std::vector<consensus::member_contact>& contacts, instant now);
  // The late nodes; nullopt before the first call of heard().
  std::optional<std::set<node_name>> update(const cluster::state& s, instant now);
  [[nodiscard]] std::optional<instant> next_deadline() const;

private:
  struct record {
    session_id session;
    std::optional<instant> trusted_at;
    bool may_have_rebooted = false;
  };
  bool leader_just_started_;
  bool has_contacts_ = false;
  std::map<node_name, record> late_;
};

} // namespace troupe::supervisor
