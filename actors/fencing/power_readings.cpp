#include "actors/fencing/power_readings.hpp"

#include "messages/config/storage_fencing.hpp"

#include <algorithm>

namespace troupe::fencing {

orders::outputs power_readings::await(const std::vector<node_name>& peers) {
  orders::outputs out;
  std::erase_if(peers_, [&](const auto& peer) {
    if (std::ranges::count(peers, peer.first) > 0) return false;
    for (const auto& [device, r] : peer.second)
      if (r.running) out.emplace_back(orders::withdraw{device, *r.running});
    return true;
  });
  for (const auto& peer : peers) peers_.try_emplace(peer);
  return out;
}

orders::outputs power_readings::read(const config::cluster& c) {
  orders::outputs out;
  for (auto& [peer, readings] : peers_)
    for (const auto& d : c.devices) {
      if (config::shuts_out(d) || std::ranges::count(d.targets, peer) == 0) continue;
      auto& r = readings[d.name];
      if (r.running) continue;
      r.level = d.level;
      r.running = log_index{first_job + ++jobs_};
      out.emplace_back(orders::order{d.name, {*r.running, aim::confirm_off, peer}});
    }
  return out;
}

bool power_readings::over(const device_name& device, const job_over& how) {
  auto peer = peers_.find(how.what.target);
  if (peer == peers_.end()) return false;
  auto found = peer->second.find(device);
  if (found == peer->second.end() || found->second.running != how.what.attempt) return false;
  auto level = found->second.level;
  found->second = {.level = level, .off = how.reached, .switches_power = how.proves};
  bool any = false;
  for (const auto& [name, r] : peer->second) {
    if (r.level != level || !r.switches_power) continue;
    if (!r.off) return false;
    any = true;
  }
  return any;
}

} // namespace troupe::fencing
