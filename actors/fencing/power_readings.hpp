// Reads whether the peers of a booting sole voter are off (consensus/boot_wait.hpp). It never switches power. Pure.
#pragma once

#include "actors/fencing/orders.hpp"

#include <map>

namespace troupe::fencing {

class power_readings {
public:
  // Withdraws the readings of all other nodes.
  orders::outputs await(const std::vector<node_name>& peers);
  // Asks each device of each awaited peer, unless it is still busy with the previous reading.
  orders::outputs read(const config::cluster& c);
  // True: all devices of one fencing level report the job's target as off.
  bool over(const device_name& device, const job_over& how);

  [[nodiscard]] bool awaits(const node_name& peer) const { return peers_.contains(peer); }
  [[nodiscard]] static bool is_ours(const job& j) { return j.attempt.value / first_job == 1; }

private:
  // Above the attempts in the log, and below the jobs of split_duties.
  static constexpr std::uint64_t first_job = std::uint64_t{1} << 60;

  struct reading {
    std::uint32_t level = 0;
    std::optional<log_index> running{};
    bool off = false;
    bool switches_power = true;
  };
  std::map<node_name, std::map<device_name, reading>> peers_;
  std::uint64_t jobs_ = 0;
};

} // namespace troupe::fencing
