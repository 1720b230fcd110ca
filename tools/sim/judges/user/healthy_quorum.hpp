// Which nodes could run the cluster now, judged by the simulated machines and links alone.
#pragma once

#include "tools/sim/judges/availability/lost_majority.hpp"
#include "tools/sim/judges/user/health.hpp"
#include "tools/sim/log_view.hpp"

namespace troupe::sim {

// How long the cluster may take to notice the loss of a node or of its leader.
[[nodiscard]] duration detection_time(const config::cluster& c);

class healthy_quorum {
public:
  void update(instant now, const log_view& log, const world_health& health, const std::vector<voter>& with_journals);
  void joined(const node_name& node) { joined_since_boot_.insert(node); }
  void applied(const node_name& node, log_index index) { applied_[node] = index; }
  void voters_changed(log_index index) { voters_since_ = index; }
  void left(const node_name& node) { joined_since_boot_.erase(node); }

  // A majority of the voters, or a half that can fence the other half.
  [[nodiscard]] bool exists() const { return !members_.empty(); }
  [[nodiscard]] bool is_half() const { return half_since_.has_value(); }
  [[nodiscard]] bool may_wait() const { return may_wait_; } // for its turn to fence, or for boot-grace
  [[nodiscard]] bool contains(const node_name& node) const { return members_.contains(node); }
  [[nodiscard]] bool can_fence(const node_name& node) const { return fenceable_.contains(node); }
  [[nodiscard]] bool depends_on(const node_name& node) const { return !has_spare_vote_ && voters_.contains(node); }
  // A member is neither healthy nor plainly gone: it is degraded, or has just restarted.
  [[nodiscard]] bool has_grey_node() const { return grey_; }
  // A member is slow, stalled, or reachable in part.
  [[nodiscard]] bool has_degraded_node() const { return degraded_; }

private:
  [[nodiscard]] bool rebooted_beside_stall(const node_name& node, instant now, const log_view& log,
                                           const world_health& health) const;

  std::map<node_name, log_index> applied_;
  log_index voters_since_{};
  std::map<node_name, instant> joined_until_; // when it was last in joined_since_boot_
  std::set<node_name> members_, voters_, fenceable_, joined_since_boot_;
  std::optional<instant> half_since_;
  instant seen_at_{}, boot_grace_ends_{}; // a quorum was last seen; after a cold start
  bool may_wait_ = false, has_spare_vote_ = false, grey_ = false, degraded_ = false;
};

} // namespace troupe::sim
