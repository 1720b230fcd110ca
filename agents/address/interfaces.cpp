#include "agents/address/interfaces.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sys/socket.h>

// These depend on glibc's headers above.
#include <linux/if.h>
#include <linux/ip.h>
#include <linux/ipv6.h>
#include <linux/rtnetlink.h>

namespace troupe::agents::address {

using netlink::bytes_of;
using netlink::cannot;
using netlink::or_errno;
using netlink::value_of;

namespace {

constexpr int max_dump_attempts = 16;
constexpr std::uint32_t infinite_lifetime = UINT32_MAX;
// Higher than the metrics of Linux, router advertisements and network managers, so that their routes are preferred.
constexpr std::uint32_t on_link_metric = 5410;

bool is_same_entry(const assigned_address& a, const assigned_address& b) {
  return a.link_index == b.link_index && a.ip == b.ip && a.prefix == b.prefix;
}

// Whether an address of the machine itself, with a prefix of at most `longest` bits, has a route to the network of
// `one`.
bool is_routed(const assigned_address& one, std::uint32_t longest, const assigned_addresses& all) {
  return std::any_of(all.begin(), all.end(), [&](const auto& other) {
    return other.link_index == one.link_index && other.ip != one.ip && !other.is_virtual() && other.prefix <= longest &&
           other.network_contains(one.ip);
  });
}

// The machine's own address on another interface, whose traffic the prefix route of `one` would take.
const assigned_address* displaced_by(const assigned_address& one, const assigned_addresses& all) {
  const bool is_link_local = one.ip.is_v6 && one.ip.octets[0] == 0xfe; // every interface has this network
  if (one.prefix == one.ip.bits() || is_link_local || is_routed(one, one.ip.bits(), all)) return nullptr;
  const auto found = std::find_if(all.begin(), all.end(), [&](const auto& other) {
    return !other.is_virtual() && other.prefix <= one.prefix && other.network_contains(one.ip);
  });
  return found == all.end() ? nullptr : &*found;
}

// `all` is in the order of Linux, which lists secondary addresses last, and never chooses one.
bool precedes_own(const assigned_address& one, const assigned_addresses& all) {
  if (one.ip.is_v6 || (one.flags & IFA_F_SECONDARY) != 0) return false;
  const auto own = std::ranges::find_if(all, [&](const auto& other) {
    return other.link_index == one.link_index && other.ip != one.ip && !other.is_virtual() &&
           other.network_contains(one.ip);
  });
  return own != all.end() && &*own > &one;
}

// Linux has no IPv6 settings for an interface whose MTU is too small, or if it was booted without IPv6.
bool takes_ipv6(const netlink::attributes& of_link) {
  constexpr auto offset = DEVCONF_DISABLE_IPV6 * sizeof(std::int32_t);
  const auto settings = of_link.nested(IFLA_AF_SPEC).nested(AF_INET6)[IFLA_INET6_CONF];
  return settings.size() > offset && value_of<std::int32_t>(settings.subspan(offset)) == 0;
}

netlink::request address_request(int type, int flags, const assigned_address& one) {
  ifaddrmsg header{};
  header.ifa_family = one.ip.family();
  header.ifa_prefixlen = static_cast<std::uint8_t>(one.prefix);
  header.ifa_scope = !one.ip.is_v6 && one.ip.octets[0] == 127 ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  header.ifa_index = one.link_index;
  netlink::request out;
  out.message(type, flags, bytes_of(header)).put(IFA_LOCAL, one.ip.raw()).put(IFA_ADDRESS, one.peer.raw());
  return out;
}

netlink::request on_link_route_request(int type, int flags, const assigned_address& one) {
  rtmsg header{};
  header.rtm_family = one.ip.family();
  header.rtm_dst_len = static_cast<std::uint8_t>(one.prefix);
  header.rtm_table = RT_TABLE_MAIN;
  header.rtm_protocol = RTPROT_STATIC;
  header.rtm_type = RTN_UNICAST;
  netlink::request out;
  out.message(type, flags, bytes_of(header)).put(RTA_DST, one.ip.network(one.prefix).raw());
  out.put(RTA_OIF, bytes_of(one.link_index)).put(RTA_PRIORITY, bytes_of(on_link_metric));
  return out;
}

netlink::request link_request(int type, std::uint32_t index) {
  ifinfomsg header{};
  header.ifi_index = static_cast<int>(index);
  netlink::request out;
  out.message(type, 0, bytes_of(header));
  return out;
}

} // namespace

bool assigned_address::is_permanent() const {
  return (flags & IFA_F_PERMANENT) != 0;
}

bool assigned_address::is_virtual() const {
  return (flags & IFA_F_DEPRECATED) != 0;
}

link link_in(const nlmsghdr& message) {
  const auto header = value_of<ifinfomsg>(netlink::payload_of(message));
  const auto found = netlink::attributes_after<ifinfomsg>(message);
  const auto info = found.nested(IFLA_LINKINFO);
  const bool is_up = (header.ifi_flags & (IFF_UP | IFF_LOWER_UP | IFF_DORMANT)) == (IFF_UP | IFF_LOWER_UP);
  const auto own = found[IFLA_ADDRESS];
  const auto broadcast = found[IFLA_BROADCAST];
  return {.index = static_cast<std::uint32_t>(header.ifi_index),
          .name = std::string(netlink::text_of(found[IFLA_IFNAME])),
          .state = is_up ? link_state::up : link_state::no_carrier,
          .has_neighbours = (header.ifi_flags & (IFF_NOARP | IFF_LOOPBACK)) == 0 && !own.empty(),
          .in_vrf =
              netlink::text_of(info[IFLA_INFO_KIND]) == "vrf" || netlink::text_of(info[IFLA_INFO_SLAVE_KIND]) == "vrf",
          .takes_ipv6 = takes_ipv6(found),
          .hardware_type = header.ifi_type,
          .hardware_address = {own.begin(), own.end()},
          .broadcast = {broadcast.begin(), broadcast.end()}};
}

std::optional<assigned_address> address_in(const nlmsghdr& message) {
  const auto header = value_of<ifaddrmsg>(netlink::payload_of(message));
  const auto found = netlink::attributes_after<ifaddrmsg>(message);
  const auto local = found[IFA_LOCAL].empty() ? found[IFA_ADDRESS] : found[IFA_LOCAL];
  if ((header.ifa_family != AF_INET && header.ifa_family != AF_INET6) || local.empty()) return std::nullopt;
  return assigned_address{.link_index = header.ifa_index,
                          .ip = ip_address::from(local),
                          .prefix = header.ifa_prefixlen,
                          .peer = ip_address::from(found[IFA_ADDRESS].empty() ? local : found[IFA_ADDRESS]),
                          .flags = header.ifa_flags | value_of<std::uint32_t>(found[IFA_FLAGS]),
                          .metric = value_of<std::uint32_t>(found[IFA_RT_PRIORITY]),
                          .created = value_of<ifa_cacheinfo>(found[IFA_CACHEINFO]).cstamp,
                          .valid = value_of<ifa_cacheinfo>(found[IFA_CACHEINFO]).ifa_valid,
                          .label = std::string(netlink::text_of(found[IFA_LABEL]))};
}

or_errno<void> interfaces::ask(netlink::request what, const netlink::socket::reader& on_reply) {
  if (!socket_) {
    auto opened = netlink::socket::open(NETLINK_ROUTE);
    if (!opened) return std::unexpected(opened.error());
    socket_ = std::move(*opened);
  }
  return socket_->ask(std::move(what), on_reply);
}

result<assigned_addresses> interfaces::addresses() {
  for (int attempt = 1;; ++attempt) {
    assigned_addresses out;
    const auto asked =
        ask(netlink::request().message(RTM_GETADDR, NLM_F_DUMP, bytes_of(ifaddrmsg{})), [&](const nlmsghdr& reply) {
          if (auto one = address_in(reply)) out.push_back(*one);
        });
    if (asked) return out;
    if (asked.error() != EINTR || attempt == max_dump_attempts) return cannot("list the IP addresses", asked.error());
  }
}

result<std::vector<link>> interfaces::links() {
  std::vector<link> out;
  const auto asked = ask(netlink::request().message(RTM_GETLINK, NLM_F_DUMP, bytes_of(ifinfomsg{})),
                         [&](const nlmsghdr& reply) { out.push_back(link_in(reply)); });
  if (!asked && asked.error() != EINTR) return cannot("list the interfaces", asked.error());
  return out;
}

result<std::optional<link>> interfaces::find_link(netlink::request what) {
  std::optional<link> out;
  const auto asked = ask(std::move(what), [&](const nlmsghdr& reply) { out = link_in(reply); });
  if (!asked && asked.error() != ENODEV) return cannot("read the state of an interface", asked.error());
  return out;
}

result<std::optional<link>> interfaces::find(const std::string& name) {
  if (name.empty() || name.size() > config::max_interface_name) return std::nullopt;
  return find_link(link_request(RTM_GETLINK, 0).put_text(IFLA_IFNAME, name));
}

result<std::optional<link>> interfaces::find(std::uint32_t index) {
  return find_link(link_request(RTM_GETLINK, index));
}

bool interfaces::accepts(const link& on, const ip_address& from, const ip_address& to) {
  rtmsg header{};
  header.rtm_family = to.family();
  header.rtm_dst_len = header.rtm_src_len = static_cast<std::uint8_t>(to.bits());
  netlink::request what;
  what.message(RTM_GETROUTE, 0, bytes_of(header)).put(RTA_SRC, from.raw()).put(RTA_DST, to.raw());
  what.put(RTA_IIF, bytes_of(on.index));
  return ask(std::move(what)).has_value();
}

// Otherwise Linux removes all IPv4 addresses of a subnet with the first one. The setting stays, because the address may
// also leave at the end of its lifetime.
or_errno<void> interfaces::promote_secondaries(const assigned_address& one) {
  if (one.ip.is_v6 || one.prefix == one.ip.bits() || (one.flags & IFA_F_SECONDARY) != 0) return {};
  auto what = link_request(RTM_SETLINK, one.link_index);
  what.nest(IFLA_AF_SPEC, [&] {
    what.nest(AF_INET, [&] {
      what.nest(IFLA_INET_CONF, [&] { what.put(IPV4_DEVCONF_PROMOTE_SECONDARIES, bytes_of(std::uint32_t{1})); });
    });
  });
  return ask(std::move(what));
}

or_errno<void> interfaces::write(assigned_address one, lifetime valid, int flags, const assigned_addresses& all) {
  if (one.ip.is_v6) {
    // All IPv6 addresses of a network share one prefix route, which would expire with this address.
    one.flags = IFA_F_NODAD | IFA_F_NOPREFIXROUTE;
    if (one.prefix < one.ip.bits() && !is_routed(one, one.prefix, all)) {
      auto routed = ask(on_link_route_request(RTM_NEWROUTE, NLM_F_CREATE, one));
      if (!routed && routed.error() != EEXIST) return routed;
    }
  } else if (valid) {
    if (auto set = promote_secondaries(one); !set) return set;
  }
  ifa_cacheinfo times{}; // a preferred lifetime of 0 deprecates the address
  times.ifa_valid = valid ? static_cast<std::uint32_t>(valid->count()) : infinite_lifetime;
  auto what = address_request(RTM_NEWADDR, flags, one);
  what.put(IFA_CACHEINFO, bytes_of(times)).put(IFA_RT_PRIORITY, bytes_of(one.metric));
  what.put(IFA_FLAGS, bytes_of(std::uint32_t{one.flags & (IFA_F_NODAD | IFA_F_NOPREFIXROUTE)}));
  if (!one.label.empty()) what.put_text(IFA_LABEL, one.label);
  return ask(std::move(what));
}

or_errno<void> interfaces::create(assigned_address one, lifetime valid, const assigned_addresses& all) {
  // Inside a wider network, its own route would make it the source of this machine's connections. Beside an address
  // with the same prefix it becomes a secondary, which is never chosen.
  one.flags = !one.ip.is_v6 && is_routed(one, one.prefix - 1, all) ? IFA_F_NOPREFIXROUTE : 0;
  auto added = write(std::move(one), valid, NLM_F_CREATE | NLM_F_EXCL, all);
  return added || added.error() != EEXIST ? added : or_errno<void>{};
}

or_errno<void> interfaces::erase(const assigned_address& one, const assigned_addresses& all) {
  auto done = promote_secondaries(one);
  if (done) done = ask(address_request(RTM_DELADDR, 0, one));
  if (!done && done.error() != EADDRNOTAVAIL && done.error() != ENODEV && done.error() != ENXIO) return done;
  const bool route_is_needed = std::any_of(all.begin(), all.end(), [&](const auto& other) {
    return other.link_index == one.link_index && other.ip != one.ip && other.prefix == one.prefix &&
           other.network_contains(one.ip) && other.is_virtual();
  });
  // Usually there is no such route, and one that remains is correct.
  if (one.ip.is_v6 && !route_is_needed) (void)ask(on_link_route_request(RTM_DELROUTE, 0, one));
  return {};
}

result<void> interfaces::check_add(const link& on, const ip_address& ip, std::uint32_t prefix,
                                   const assigned_addresses& all) {
  const auto refuse = [&](const std::string& why) {
    return failure(fmt::format("cannot add {}/{} to {}: {}", ip.text(), prefix, on.name, why));
  };
  if (const auto* own = displaced_by({.link_index = on.index, .ip = ip, .prefix = prefix}, all))
    return refuse(fmt::format("its route would take traffic from the interface with {}/{}. Correct the parameter "
                              "`interface`, or use the prefix length {}",
                              own->ip.text(), own->prefix, ip.bits()));
  if (ip.is_v6 && !on.takes_ipv6)
    return refuse(
        fmt::format("IPv6 is disabled. Set net.ipv6.conf.{}.disable_ipv6 = 0, and an MTU of at least 1280", on.name));
  return {};
}

result<void> interfaces::add(const link& on, const ip_address& ip, std::uint32_t prefix, const std::string& label,
                             lifetime valid, const assigned_addresses& all) {
  if (auto usable = check_add(on, ip, prefix, all); !usable) return usable;
  const auto added =
      create({.link_index = on.index, .ip = ip, .prefix = prefix, .peer = ip, .label = label}, valid, all);
  if (!added) return cannot(fmt::format("add {}/{} to {}", ip.text(), prefix, on.name), added.error());
  return {};
}

// The removal of a primary address promotes the next one, which may be another virtual IP. So each step has a new list.
result<void> interfaces::put_behind_own(const selector& is_ours) {
  for (std::size_t step = 0; step <= config::max_virtual_ips; ++step) {
    const auto all = addresses();
    if (!all) return std::unexpected(all.error());
    const auto found =
        std::ranges::find_if(*all, [&](const auto& one) { return precedes_own(one, *all) && is_ours(one, *all); });
    if (found == all->end()) break;
    const auto valid = found->is_permanent() ? lifetime{} : std::chrono::seconds{std::max(found->valid, 1U)};
    const auto done = erase(*found, *all).and_then([&] { return create(*found, valid, *all); });
    if (!done) return cannot("add " + found->ip.text() + " again", done.error());
  }
  return {};
}

result<void> interfaces::remove(const ip_address& ip, const selector& is_ours) {
  const auto all = addresses();
  if (!all) return std::unexpected(all.error());
  for (const auto& one : *all) {
    if (one.ip != ip || !is_ours(one, *all)) continue;
    if (const auto erased = erase(one, *all); !erased) return cannot("remove " + ip.text(), erased.error());
  }
  return {};
}

// Linux has no request that only changes an address: NLM_F_REPLACE creates a missing one, even without NLM_F_CREATE. An
// address that left between the dump and the request comes back with a new creation time, and is removed again.
result<void> interfaces::set_lifetimes(const std::map<ip_address, lifetime>& wanted, const selector& is_ours) {
  if (wanted.empty()) return {};
  const auto before = addresses();
  if (!before) return std::unexpected(before.error());
  result<void> outcome;
  assigned_addresses written;
  for (const auto& one : *before) {
    const auto valid = wanted.find(one.ip);
    if (valid == wanted.end() || (!valid->second && one.is_permanent()) || !is_ours(one, *before)) continue;
    const auto done = write(one, valid->second, NLM_F_REPLACE, *before);
    if (done) written.push_back(one);
    if (!done && done.error() != ENODEV) outcome = cannot("set the lifetime of " + one.ip.text(), done.error());
  }
  if (written.empty()) return outcome;
  const auto after = addresses();
  if (!after) return std::unexpected(after.error());
  for (const auto& one : *after) {
    const auto is_predecessor = [&](const auto& old) { return is_same_entry(old, one) && old.created != one.created; };
    if (std::none_of(written.begin(), written.end(), is_predecessor)) continue;
    if (const auto erased = erase(one, *after); !erased) outcome = cannot("remove " + one.ip.text(), erased.error());
  }
  return outcome;
}

} // namespace troupe::agents::address
