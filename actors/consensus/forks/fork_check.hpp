// Decides whether a peer's log has forked from this node's log. Pure.
//
// Paxos assumes that a disk never goes back in time. A quorum that is restored from a snapshot decides slots a second
// time. Every rule here is a proof: it never holds when one log is a prefix of the other, however old the summary is.
// Usually only the node with the longer log has the proof. It then refuses the peer, so neither learns from the other.
#pragma once

#include "messages/log_summary.hpp"

#include <deque>
#include <map>

namespace troupe::consensus {

inline constexpr std::size_t max_milestones = 1024;

struct member_history {
  milestone join{};             // the latest
  boot_id boot{};               // of that join
  std::vector<boot_id> dead{};  // earlier boots
  bool dead_is_complete = true; // no earlier boot has been forgotten
};

// What a slot or a snapshot has changed. Nodes that have never joined are left out.
struct history_update {
  struct configured {
    milestone version{};
    std::vector<node_name> nodes{};
    std::vector<node_name> full_nodes{}; // neither light nodes nor witnesses
    duration boot_grace{};
    log_index recovered_at{}; // by `troupe recover`; 0: never
  };
  std::optional<configured> configuration{}; // if set, `members` is complete
  std::map<node_name, member_history> members{};
  bool skips_slots = false;
  std::optional<milestone> last_change{}; // by an operator; always set with a configuration
};

// The replica's own situation.
struct log_position {
  slot_number chosen{};
  std::uint32_t era = 0;
  bool sole_voter = false;
  bool leads = false;
};

class fork_check {
public:
  fork_check(node_name self, boot_id boot);

  void update(const history_update& change);
  // In a provisional state, the hash of the configuration may differ from the peers'. Then only its index is compared.
  void applied(log_index index, bool is_provisional = false) {
    applied_ = index;
    is_provisional_ = is_provisional;
  }

  // A provisional state that has halted is known to be wrong, so it proves nothing.
  void halted() {
    if (is_provisional_) milestones_.clear();
  }

  [[nodiscard]] log_summary summary(const log_position& ours) const;
  [[nodiscard]] bool has_forked(const node_name& peer, const log_summary& theirs, const log_position& ours) const;

  [[nodiscard]] milestone last_change() const { return changes_.empty() ? milestone{} : changes_.back(); }
  // This log has operator changes since the fork, and nothing shows that the forked log has any.
  [[nodiscard]] bool has_only_changes(const milestone& their_last_change) const;

  [[nodiscard]] bool is_full_node() const;
  [[nodiscard]] bool joined_in_this_boot() const;
  // The nodes that may have a newer log than a sole voter.
  [[nodiscard]] std::vector<node_name> peers_to_ask() const;
  [[nodiscard]] duration boot_grace() const { return configuration_.boot_grace; }

private:
  [[nodiscard]] bool differs(const milestone& ours, const milestone& theirs) const;
  [[nodiscard]] bool contradicts_records(const node_name& peer, const log_summary& theirs) const;

  node_name self_;
  boot_id boot_;
  log_index applied_;
  bool is_provisional_ = false;
  history_update::configured configuration_;
  std::map<node_name, member_history> members_;
  std::deque<milestone> milestones_; // the latest one after each slot, without gaps, oldest first
  std::deque<milestone> changes_;    // likewise, the latest operator change
};

} // namespace troupe::consensus
