// Repeats a power-on after fencing until it succeeds. Pure.
//
// The log records each pending power-on (cluster::pending_power_on), and every node derives from that record whose turn
// it is. So the retries need no leader, outlive their executor, and move to another node after each failure. Until its
// failure is in the log, a node retries by itself, also without quorum.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/fencing/orders.hpp"

#include <map>

namespace troupe::fencing {

inline constexpr duration first_power_on_pause = std::chrono::seconds{5}; // doubles
inline constexpr duration longest_power_on_pause = std::chrono::seconds{20};
// Then any node tries. Without quorum, the log does not show that the node whose turn it is has gone.
inline constexpr duration power_on_turn = std::chrono::seconds{15};
inline constexpr std::uint32_t max_quick_power_ons = 30;
inline constexpr duration rare_power_on_pause = std::chrono::minutes{10}; // after those
inline constexpr std::uint32_t max_power_ons_of_online_node = 10;         // it may lack a redundant supply

class power_on_retries {
public:
  explicit power_on_retries(node_name self)
    : self_(std::move(self)) {}

  // Call these for every `on` that this node runs, also one that is not a retry.
  void started(const cluster::plug_key& plug) { paces_[plug].calling = true; }
  // `at`: the newest entry that this node has applied.
  orders::outputs over(instant now, log_index at, const device_name& device, const job_over& how);
  void failure_is_recorded(const cluster::plug_key& plug);
  void record_changed(instant now, const cluster::plug_key& plug, const cluster::plug_record* record);
  // At next_look(). `session`: that of this daemon; 0 if it has not joined, or is catching up.
  orders::outputs look(instant now, const cluster::state& s, session_id session);

  [[nodiscard]] std::optional<instant> next_look() const;
  [[nodiscard]] static bool is_ours(const job& j) { return j.attempt == job_id; }

private:
  static constexpr log_index job_id{std::uint64_t{1} << 61}; // between those of power_readings and split_duties

  struct pace {
    instant due{};
    bool calling = false;
    std::optional<instant> waits_since{}; // for the node whose turn it is
    std::optional<cluster::pending_power_on> unrecorded{};
    log_index attempt{}; // ended with the failed `on`; without quorum, the log still shows it as open
  };

  void call(const cluster::plug_key& plug, aim what, orders::outputs& out);

  node_name self_;
  std::map<cluster::plug_key, pace> paces_;
};

} // namespace troupe::fencing
