#include "agents/address/machine.hpp"

#include "agents/address/neighbours.hpp"
#include "transport/loop/event_loop.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::agents::address {

namespace {

bool is_on(const std::optional<link>& on, const ip_address& ip, const assigned_addresses& all) {
  return on && std::ranges::any_of(all, [&](const auto& one) { return one.ip == ip && one.link_index == on->index; });
}

// An address that stays on the interface. Linux lists the primary IPv4 address of a network first. Of IPv6 addresses,
// only the link-local one is certain to stay.
std::string own_ip_on(const link& on, const ip_address& ip, const assigned_addresses& all) {
  const auto rank = [&](const assigned_address& one) {
    if (one.link_index != on.index || one.ip == ip || one.is_virtual()) return 0;
    if (one.ip.is_v6) return one.ip.is_link_local_v6() ? 2 : 1;
    return one.network_contains(ip) ? 4 : 3;
  };
  const auto best = std::ranges::max_element(all, {}, rank);
  return best != all.end() && rank(*best) > 0 ? best->ip.text() : std::string{};
}

// The address with the narrowest network that contains `ip`, or else one that lies in the network of `ip`.
const assigned_address* neighbour_of(const ip_address& ip, std::uint32_t prefix, const assigned_addresses& all) {
  if (ip.is_link_local_v6()) return nullptr; // every interface is in that network
  const assigned_address* best = nullptr;
  for (const auto& one : all)
    if (one.ip != ip && one.network_contains(ip) && (best == nullptr || one.prefix > best->prefix)) best = &one;
  for (const auto& one : all)
    if (best == nullptr && one.ip != ip && one.ip.network(prefix) == ip.network(prefix)) best = &one;
  return best;
}

link_status status_of(const std::optional<link>& found, const std::string& named) {
  return found ? link_status{found->name, found->state} : link_status{named, link_state::missing};
}

result<void> check_link(const config::virtual_ip& address, const std::optional<link>& on) {
  const auto refuse = [&](const std::string& why) {
    return failure(fmt::format("cannot add {}: {}", address.ip, why));
  };
  if (!on && address.interface.empty())
    return refuse("no interface is in its network. Check the address, or set the parameter `interface`");
  if (!on)
    return refuse(
        fmt::format("interface {} does not exist. Create it, or correct the parameter `interface`", address.interface));
  // The gate looks for the address in the local routing table, and a VRF has its own.
  if (on->in_vrf) return refuse(fmt::format("{} is in a VRF, which is not supported. Use another interface", on->name));
  return {};
}

} // namespace

result<void> machine::open_and_repair() {
  return firewall_.open().and_then([&] { return firewall_.repair(); });
}

result<void> machine::start_timer(duration length) {
  return firewall_.open().and_then([&] { return firewall_.start_timer(length); });
}

std::chrono::seconds machine::gated_lifetime() const {
  const auto remaining = std::max(firewall_.lease_end() - loop::event_loop::now(), duration{});
  return std::chrono::ceil<std::chrono::seconds>(remaining) + lifetime_margin_;
}

result<void> machine::set_gates(const gates& all, const std::vector<config::virtual_ip>& places, bool swap_timers) {
  if (all.size() > max_gates) return failure(fmt::format("cannot install more than {} gates", max_gates));
  gate_map wanted;
  for (const auto& [text, kind] : all) {
    const auto ip = ip_address::parse(text);
    if (!ip) return std::unexpected(ip.error());
    wanted[*ip] = kind;
  }
  if (auto opened = firewall_.open(); !opened) return opened;
  if (swap_timers && !firewall_.has_spare()) return failure("cannot renew the lease: the spare timer was not started");

  const auto before = firewall_.installed();
  std::map<ip_address, lifetime> released;
  for (const auto& [ip, kind] : before)
    if (!wanted.contains(ip)) released[ip] = std::nullopt;
  if (wanted != before) lifetimes_cover_.reset();
  // Permanent first: a daemon that dies in between leaves a gate, from which the next one knows the address.
  return interfaces_.set_lifetimes(released, entries_of(places))
      .and_then([&] { return firewall_.set_gates(std::move(wanted), swap_timers); })
      .and_then([&] { return limit_lifetimes(before, places, swap_timers); });
}

result<void> machine::limit_lifetimes(const gate_map& before, const std::vector<config::virtual_ip>& places,
                                      bool renewed) {
  const auto end = firewall_.lease_end();
  const bool extend =
      renewed && (!lifetimes_cover_ || std::chrono::abs(end - *lifetimes_cover_) >= duration(lifetime_margin_) / 3);
  std::map<ip_address, lifetime> limited;
  for (const auto& [ip, kind] : firewall_.installed()) {
    const bool newly_leased = kind == gate::leased && before.contains(ip) && before.at(ip) == gate::closed;
    if (!before.contains(ip) || newly_leased || (extend && kind == gate::leased)) limited[ip] = gated_lifetime();
  }
  auto done = interfaces_.set_lifetimes(limited, entries_of(places));
  if (done && extend) lifetimes_cover_ = end;
  if (firewall_.installed() != before) keep_own_source(); // an adopted address may be the first
  return done;
}

result<std::optional<link>> machine::link_for(const config::virtual_ip& address, const ip_address& ip,
                                              const assigned_addresses& all) {
  if (!address.interface.empty()) return interfaces_.find(address.interface);
  // For direct routing, every node has the address on the loopback interface or on a dummy.
  for (const auto& one : all) {
    if (one.ip != ip) continue;
    auto on = interfaces_.find(one.link_index);
    if (!on || one.is_leased() || (*on && (*on)->has_neighbours)) return on;
  }
  if (const auto* neighbour = neighbour_of(ip, address.prefix, all)) return interfaces_.find(neighbour->link_index);
  return std::nullopt;
}

// The result refers to `places`.
interfaces::selector machine::entries_of(const std::vector<config::virtual_ip>& places) {
  return [this, &places](const assigned_address& one, const assigned_addresses& all) {
    if (one.is_leased()) return true;
    const auto text = one.ip.text();
    const auto place = std::ranges::find(places, text, &config::virtual_ip::ip);
    const auto on = link_for(place != places.end() ? *place : config::virtual_ip{text, one.ip.bits()}, one.ip, all);
    return !on || (*on && (*on)->index == one.link_index); // in doubt it must not stay without a lease
  };
}

result<void> machine::add(const config::virtual_ip& address) {
  const auto ip = ip_address::parse(address.ip);
  if (!ip) return std::unexpected(ip.error());
  if (auto ready = open_and_repair().and_then([&] { return announcer_.prepare(*ip); }); !ready) return ready;
  const auto all = interfaces_.addresses();
  if (!all) return std::unexpected(all.error());
  const auto on = link_for(address, *ip, *all);
  if (!on) return std::unexpected(on.error());
  if (auto usable = check_link(address, *on); !usable) return usable;
  const auto valid = firewall_.installed().contains(*ip) ? lifetime(gated_lifetime()) : std::nullopt;
  if (is_on(*on, *ip, *all)) return interfaces_.set_lifetimes({{*ip, valid}}, entries_of({address}));
  return interfaces_.add(**on, *ip, address.prefix, address.label, valid, *all);
}

result<void> machine::remove(const config::virtual_ip& address) {
  return ip_address::parse(address.ip).and_then([&](const ip_address& ip) {
    return interfaces_.remove(ip, entries_of({address}));
  });
}

// If the address cannot be added again, the holder finds it missing.
void machine::keep_own_source() {
  if (!firewall_.is_open() || firewall_.installed().empty()) return;
  (void)interfaces_.put_behind_own([this](const assigned_address& one, const assigned_addresses&) {
    return one.is_leased() && firewall_.installed().contains(one.ip);
  });
}

void machine::announce(const config::virtual_ip& address) {
  const auto ip = ip_address::parse(address.ip);
  const auto all = interfaces_.addresses();
  if (!ip || !all || !firewall_.open()) return;
  const auto on = link_for(address, *ip, *all);
  // ARP from a packet socket does not pass through the gate, so this check comes last.
  if (on && is_on(*on, *ip, *all) && !firewall_.drops(*ip)) announcer_.announce(**on, *ip);
}

result<survey> machine::inspect(const question& what) {
  survey out;
  if (what.with_gates) {
    if (auto ready = open_and_repair(); !ready) return std::unexpected(ready.error());
    for (const auto& [ip, kind] : firewall_.installed()) out.installed[ip.text()] = kind;
  }
  const auto all = what.addresses.empty() ? assigned_addresses{} : interfaces_.addresses();
  if (!all) return std::unexpected(all.error());
  for (const auto& address : what.addresses) {
    const auto ip = ip_address::parse(address.ip);
    if (!ip) return std::unexpected(ip.error());
    const auto on = link_for(address, *ip, *all);
    if (!on) return std::unexpected(on.error());
    auto& found = out.addresses.emplace_back(address_status{is_on(*on, *ip, *all), status_of(*on, address.interface)});
    if (what.with_refusals && *on && !found.present) {
      const auto usable =
          check_link(address, *on).and_then([&] { return interfaces::check_add(**on, *ip, address.prefix, *all); });
      if (!usable) found.refusal = usable.error().text;
    }
    if (!*on || !(*on)->has_neighbours) continue;
    found.mac = mac_text((*on)->hardware_address);
    found.own_ip = own_ip_on(**on, *ip, *all);
  }
  for (const auto& name : what.interfaces) {
    const auto found = interfaces_.find(name);
    if (!found) return std::unexpected(found.error());
    out.interfaces.push_back({name, status_of(*found, name).state});
  }
  return out;
}

} // namespace troupe::agents::address
