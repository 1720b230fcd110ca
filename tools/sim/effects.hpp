// What faults really did, counted where it happened: a loss counts when a datagram was dropped by it, a fence that
// lands late when the power went. A fault that never has an effect tests nothing; a sweep with a zero here fails.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace troupe::sim {

enum class effect : std::uint8_t {
  power_lost,
  booted,
  daemon_restarted,
  daemon_left,
  machine_paused,
  machine_and_clock_paused,
  clock_drifted,
  calendar_jumped,
  partitioned,
  partitioned_one_way,
  packet_lost,
  packet_duplicated,
  packet_delayed,
  packet_reordered,
  packet_too_big,
  network_failed,
  renumbered,
  write_lost,
  write_torn,
  name_change_lost,
  sync_failed,
  disk_was_full,
  disk_was_slow,
  bit_flipped,
  disk_replaced,
  agent_was_slow,
  agent_failed,
  agent_hung,
  agent_stuck,
  agent_was_missing,
  stop_left_processes,
  system_started,
  service_died,
  role_lost,
  fence_failed,
  fence_lied,
  fence_hung,
  fence_landed_late,
  disk_hung,
  tcp_dropped,
  machine_shut_down,
  port_was_closed,
  launch_failed,
  check_broken,
  check_waited,
  storage_returned,
  wrong_plug_used,
  on_failed,
  disk_restored,
  recovered,
  reloaded,
  gate_closed,
  carrier_lost,
  track_failed,
  neighbour_silent,
  address_removed,
  address_duplicated,
  count_,
};
inline constexpr std::size_t effect_count = static_cast<std::size_t>(effect::count_);

std::string_view name_of(effect e);

class tally {
public:
  void add(effect e) { ++counts_[static_cast<std::size_t>(e)]; }
  [[nodiscard]] std::uint64_t of(effect e) const { return counts_[static_cast<std::size_t>(e)]; }
  void add(const tally& other) {
    for (std::size_t i = 0; i < effect_count; ++i) counts_[i] += other.counts_[i];
  }

private:
  std::array<std::uint64_t, effect_count> counts_{};
};

} // namespace troupe::sim
