#include "agents/address/machine.hpp"

#include "transport/loop/event_loop.hpp"

#include <fmt/format.h>

namespace troupe::agents::address {

namespace {

const assigned_address* entry_of(const ip_address& ip, const assigned_addresses& all) {
  const auto found = std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.ip == ip; });
  return found == all.end() ? nullptr : &*found;
}

// The address with the narrowest network that contains `ip`, or else one that lies in the network of `ip`.
const assigned_address* neighbour_of(const ip_address& ip, std::uint32_t prefix, const assigned_addresses& all) {
  if (ip.is_link_local_v6()) return nullptr; // every interface is in that network
  const assigned_address* best = nullptr;
  for (const auto& one : all)
    if (one.network_contains(ip) && (best == nullptr || one.prefix > best->prefix)) best = &one;
  for (const auto& one : all)
    if (best == nullptr && one.ip.network(prefix) == ip.network(prefix)) best = &one;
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

result<void> machine::set_gates(const gates& all, bool swap_timers) {
  if (all.size() > max_gates) return failure(fmt::format("cannot install more than {} gates", max_gates));
  gate_map wanted;
  for (const auto& [text, kind] : all) {
    const auto ip = ip_address::parse(text);
    if (!ip) return tl::unexpected(ip.error());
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
  return interfaces_.set_lifetimes(released)
      .and_then([&] { return firewall_.set_gates(std::move(wanted), swap_timers); })
      .and_then([&] { return limit_lifetimes(before, swap_timers); });
}

result<void> machine::limit_lifetimes(const gate_map& before, bool renewed) {
  const auto end = firewall_.lease_end();
  const bool extend =
      renewed && (!lifetimes_cover_ || std::chrono::abs(end - *lifetimes_cover_) >= duration(lifetime_margin_) / 3);
  std::map<ip_address, lifetime> limited;
  for (const auto& [ip, kind] : firewall_.installed()) {
    const bool newly_leased = kind == gate::leased && before.contains(ip) && before.at(ip) == gate::closed;
    if (!before.contains(ip) || newly_leased || (extend && kind == gate::leased)) limited[ip] = gated_lifetime();
  }
  auto done = interfaces_.set_lifetimes(limited);
  if (done && extend) lifetimes_cover_ = end;
  return done;
}

result<std::optional<link>> machine::link_for(const config::virtual_ip& address, const ip_address& ip,
                                              const assigned_addresses& all) {
  if (const auto* present = entry_of(ip, all)) return interfaces_.find(present->link_index);
  if (!address.interface.empty()) return interfaces_.find(address.interface);
  if (const auto* neighbour = neighbour_of(ip, address.prefix, all)) return interfaces_.find(neighbour->link_index);
  return std::nullopt;
}

result<void> machine::add(const config::virtual_ip& address) {
  const auto ip = ip_address::parse(address.ip);
  if (!ip) return tl::unexpected(ip.error());
  if (auto ready = open_and_repair().and_then([&] { return announcer_.prepare(*ip); }); !ready) return ready;
  const auto all = interfaces_.addresses();
  if (!all) return tl::unexpected(all.error());
  const auto on = link_for(address, *ip, *all);
  if (!on) return tl::unexpected(on.error());
  if (auto usable = check_link(address, *on); !usable) return usable;
  const auto valid = firewall_.installed().contains(*ip) ? lifetime(gated_lifetime()) : std::nullopt;
  if (entry_of(*ip, *all) != nullptr) return interfaces_.set_lifetimes({{*ip, valid}});
  return interfaces_.add(**on, *ip, address.prefix, valid, *all);
}

result<void> machine::remove(const std::string& ip) {
  return ip_address::parse(ip).and_then([&](const ip_address& parsed) { return interfaces_.remove(parsed); });
}

void machine::announce(const config::virtual_ip& address) {
  const auto ip = ip_address::parse(address.ip);
  const auto all = interfaces_.addresses();
  if (!ip || !all || !firewall_.open()) return;
  const auto* present = entry_of(*ip, *all);
  if (present == nullptr) return;
  const auto on = interfaces_.find(present->link_index);
  // ARP from a packet socket does not pass through the gate, so this check comes last.
  if (on && *on && !firewall_.drops(*ip)) announcer_.announce(**on, *ip);
}

result<survey> machine::inspect(const question& what) {
  survey out;
  if (what.with_gates) {
    if (auto ready = open_and_repair(); !ready) return tl::unexpected(ready.error());
    for (const auto& [ip, kind] : firewall_.installed()) out.installed[ip.text()] = kind;
  }
  const auto all = what.addresses.empty() ? assigned_addresses{} : interfaces_.addresses();
  if (!all) return tl::unexpected(all.error());
  for (const auto& address : what.addresses) {
    const auto ip = ip_address::parse(address.ip);
    if (!ip) return tl::unexpected(ip.error());
    const auto on = link_for(address, *ip, *all);
    if (!on) return tl::unexpected(on.error());
    out.addresses.push_back({entry_of(*ip, *all) != nullptr, status_of(*on, address.interface)});
  }
  for (const auto& name : what.interfaces) {
    const auto found = interfaces_.find(name);
    if (!found) return tl::unexpected(found.error());
    out.interfaces.push_back({name, status_of(*found, name).state});
  }
  return out;
}

} // namespace troupe::agents::address
