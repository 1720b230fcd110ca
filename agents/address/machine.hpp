// The calls of host.hpp, carried out at once on the calling thread.
//
// An address with a gate also has a finite lifetime, which renewals extend. It therefore leaves the interface of a
// daemon that is dead or frozen, even if a firewall reload has removed the gate.
#pragma once

#include "agents/address/announcer.hpp"
#include "agents/address/firewall.hpp"
#include "agents/address/interfaces.hpp"

namespace troupe::agents::address {

// The configured addresses, and as many again that have been replaced but not yet removed.
inline constexpr std::size_t max_gates = 2 * config::max_virtual_ips;

class machine {
public:
  // The lifetime of an address ends `lifetime_margin` after the lease, and is extended after a third of that. Both
  // count from the end of the lease, so the lifetime outlasts a running lease whatever its length and rate of renewal.
  machine(std::string table, std::chrono::seconds lifetime_margin)
    : firewall_(std::move(table))
    , lifetime_margin_(lifetime_margin) {}

  result<void> start_timer(duration length);
  result<void> set_gates(const gates& all, const std::vector<config::virtual_ip>& places, bool swap_timers);
  result<void> add(const config::virtual_ip& address);
  result<void> remove(const config::virtual_ip& address);
  void announce(const config::virtual_ip& address);
  result<survey> inspect(const question& what);
  // Call it after each change of the interfaces: the machine's own address may have come after a virtual IP.
  void keep_own_source();

  firewall& filter() { return firewall_; }
  interfaces& links() { return interfaces_; }

private:
  result<void> open_and_repair();
  result<void> limit_lifetimes(const gate_map& before, const std::vector<config::virtual_ip>& places, bool renewed);
  interfaces::selector entries_of(const std::vector<config::virtual_ip>& places);
  [[nodiscard]] std::chrono::seconds gated_lifetime() const;
  result<std::optional<link>> link_for(const config::virtual_ip& address, const ip_address& ip,
                                       const assigned_addresses& all);

  firewall firewall_;
  interfaces interfaces_;
  announcer announcer_;
  std::chrono::seconds lifetime_margin_;
  std::optional<instant> lifetimes_cover_; // the end of the lease when all lifetimes were last extended
};

} // namespace troupe::agents::address
