// When this node reads the power of the nodes that its detector suspects, ahead of their loss. Pure.
//
// Only one node reads, because a device may allow only one session. That is the leader, which is also the usual
// executor. If the leader is suspected, unknown or may not fence, the first executor by name reads the proven plugs.
#pragma once

#include "actors/fencing/duties.hpp"

#include <deque>

namespace troupe::fencing {

// A flapping network must not exhaust a device. A round reads each of the node's plugs once.
inline constexpr std::size_t max_rounds_per_silence = 3; // a device may report a loss of power with a delay
inline constexpr std::size_t max_rounds_per_node = 10;   // within `rounds_window`
inline constexpr duration rounds_window = std::chrono::minutes{5};
inline constexpr std::size_t max_rounds_at_once = 4; // of all nodes, within `burst_window`; 1 without proven plugs
inline constexpr duration burst_window = std::chrono::seconds{5};

class suspect_readings {
public:
  explicit suspect_readings(node_name self = {})
    : self_(std::move(self)) {}

  void leader_is(node_name leader, bool ours) { leader_ = std::move(leader), leads_ = ours; }
  void suspect(const node_name& node) { suspects_.try_emplace(node); }
  bool clear(const node_name& node) { return suspects_.erase(node) > 0; } // false: it was not suspected

  // A command about this node would reach the log now.
  [[nodiscard]] bool has_leader_besides(const node_name& node) const {
    return !leader_.empty() && leader_ != node && (leader_ != self_ || leads_);
  }

  // Call it after each input, and at next_look().
  duties::outputs look(instant now, duties& core, duration tolerate);
  [[nodiscard]] std::optional<instant> next_look() const { return next_look_; }

private:
  struct silence {
    std::size_t rounds = 0;
    instant not_before{};
  };
  struct round {
    instant at;
    node_name node;
  };

  [[nodiscard]] bool may_declare(const duties& core) const;
  [[nodiscard]] bool is_within_limits(instant now, const node_name& node, bool proven) const;

  node_name self_, leader_;
  bool leads_ = false;
  std::map<node_name, silence> suspects_;
  std::deque<round> rounds_; // of the last `rounds_window`
  std::optional<instant> next_look_;
};

} // namespace troupe::fencing
