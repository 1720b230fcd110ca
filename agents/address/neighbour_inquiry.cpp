#include "agents/address/neighbour_inquiry.hpp"

#include <algorithm>
#include <utility>

namespace troupe::agents::address {

neighbour_requests peer_inquiry::next_step(neighbour_memory& memory) {
  const frames::octets unused_mac{0x02, 't', 'r', 'o', 'u', 'p'}; // locally administered
  const auto ended = std::exchange(step_, step::done);
  const bool other_has_replied = std::exchange(other_has_replied_, false);
  const auto ask = [&](step next, const frames::octets& to) {
    step_ = next;
    return neighbour_requests{{ip_, to}};
  };
  if (ended == step::none) return ask(step::peer, mac_);
  if (!answer_.empty()) return {};
  if (ended == step::unused_mac && !other_has_replied) return ask(step::peer_again, mac_);
  if (ended == step::peer_again && other_has_replied) {
    if (memory.bond_ports.size() < max_remembered) memory.bond_ports.insert({mac_, other_sender_});
    answer_ = mac_;
  }
  if (ended != step::peer || !other_has_replied) return {};
  if (!memory.bond_ports.contains({mac_, other_sender_})) return ask(step::unused_mac, unused_mac);
  answer_ = mac_;
  return {};
}

void peer_inquiry::take(const neighbour_reply& reply) {
  if (reply.ip != ip_) return;
  if (reply.sender == mac_) answer_ = mac_;
  if (ip_.is_v6) return; // a bond does not change its advertisements
  if (step_ == step::peer && other_sender_.empty()) other_sender_ = reply.sender;
  if (reply.sender == other_sender_) other_has_replied_ = true;
}

void owner_inquiry::take(const neighbour_reply& reply) {
  if (reply.ip != ip_ && std::ranges::count(controls_, reply.ip) == 0) return;
  auto found = std::ranges::find(claimants_, reply.mac, &claimant::mac);
  if (found == claimants_.end()) {
    if (step_ != step::everybody || reply.ip != ip_ || claimants_.size() == max_claimants) return;
    found = claimants_.insert(found, {reply.mac});
  }
  found->answered.insert(reply.ip);
  if (reply.claims_ownership) found->claimed.insert(reply.ip);
}

neighbour_requests owner_inquiry::ask_controls(const neighbour_memory& memory) {
  neighbour_requests out;
  for (auto& each : claimants_)
    for (const auto& control : controls_) {
      const auto known = memory.proxies.find({each.mac, controls_.front()});
      if (known == memory.proxies.end())
        out.push_back({control, each.mac});
      else
        each.claims_controls = known->second;
    }
  return out;
}

neighbour_requests owner_inquiry::probe_proxies() {
  neighbour_requests out;
  for (const auto& each : claimants_) {
    if (!each.claims_controls && (controls_.empty() || each.answered.size() <= controls_.size())) {
      answer_ = each.mac;
      return {};
    }
    if (!each.claims_controls.value_or(false)) out.push_back({ip_, each.mac, true});
    if (!each.claims_controls)
      for (const auto& control : controls_) out.push_back({control, each.mac, true});
  }
  return out;
}

void owner_inquiry::judge_proxies(neighbour_memory& memory) {
  for (const auto& each : claimants_) {
    const std::pair key{each.mac, controls_.front()};
    const bool claims_controls = each.claims_controls.value_or(each.claimed.size() > each.claimed.count(ip_));
    if (each.claimed.contains(ip_) && !claims_controls) {
      answer_ = each.mac;
      memory.proxies.erase(key); // so that lost replies cause only one wrong answer
    } else if (memory.proxies.size() < max_remembered) {
      memory.proxies[key] = claims_controls;
    }
  }
}

neighbour_requests owner_inquiry::next_step(neighbour_memory& memory) {
  neighbour_requests out;
  while (out.empty() && step_ != step::done) {
    switch (step_) {
    case step::none:
      out = {{ip_}};
      step_ = step::everybody;
      break;
    case step::everybody:
      out = ask_controls(memory);
      step_ = step::controls;
      break;
    case step::controls:
      out = probe_proxies();
      step_ = answer_.empty() ? step::probes : step::done;
      break;
    case step::probes:
      judge_proxies(memory);
      step_ = step::done;
      break;
    case step::done: break;
    }
  }
  return out;
}

// They differ from `ip` only in the last octet, and lie at one third and two thirds of the network. Routers usually
// have an address at one of its ends.
std::vector<ip_address> control_addresses(const ip_address& ip, const assigned_addresses& own) {
  std::uint32_t prefix = ip.bits() - 8;
  for (const auto& one : own)
    if (one.ip != ip && one.prefix < ip.bits() && one.network_contains(ip)) prefix = std::max(prefix, one.prefix);
  const std::uint32_t size = 1U << (ip.bits() - prefix);
  std::vector<ip_address> out;
  for (const auto first : {size / 3, 2 * size / 3})
    for (auto host = std::max(first, 1U); host + 1 < size; ++host) {
      auto control = ip.network(prefix);
      control.octets.at(ip.bits() / 8 - 1) |= static_cast<std::uint8_t>(host);
      if (control == ip ||
          std::ranges::count(out, control) + std::ranges::count(own, control, &assigned_address::ip) > 0)
        continue;
      out.push_back(control);
      break;
    }
  return out;
}

} // namespace troupe::agents::address
