#include "messages/config/virtual_ip.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <charconv>
#include <utility>

namespace troupe::config {

agent_ref address_agent() {
  return {std::string(builtin_standard), {}, "address"};
}

bool is_address(const resource& r) {
  return r.agent.standard == builtin_standard && r.agent == address_agent();
}

// Then the address can move only after the instances on all nodes have stopped, a lost one included.
static bool has_service_after_address(const cluster& c) {
  std::set<std::string> addresses;
  for (const auto& r : c.resources)
    if (is_address(r)) addresses.insert(r.name.text);
  for (const auto& g : c.groups)
    if (!g.members.empty() && addresses.contains(g.members.front().text)) addresses.insert(g.name.text);
  return std::ranges::any_of(c.orders, [&](const order& o) {
    return o.kind == order_kind::mandatory && o.symmetrical && addresses.contains(o.first) &&
           !addresses.contains(o.then);
  });
}

bool needs_only_leases(const cluster& c) {
  if (std::ranges::none_of(c.resources, is_address) || has_service_after_address(c)) return false;
  const auto hosts = std::ranges::count(c.nodes, false, &node::witness);
  // With `notify` or `ordered`, the other instances depend on the lost one.
  const auto is_everywhere = [&](const std::optional<clone_options>& clone) {
    return clone && !clone->notify && !clone->ordered && clone->node_max == 1 &&
           (!clone->max || std::int64_t{*clone->max} >= hosts);
  };
  std::set<resource_name> in_full_clone;
  for (const auto& g : c.groups)
    if (is_everywhere(g.clone)) in_full_clone.insert(g.members.begin(), g.members.end());
  return std::ranges::all_of(c.resources, [&](const resource& r) {
    return is_address(r) ||
           (!r.promotable && !r.numbered && (is_everywhere(r.clone) || in_full_clone.contains(r.name)));
  });
}

std::set<resource_name> independent_addresses(const cluster& c) {
  std::set<resource_name> out;
  if (c.fencing == fencing_policy::off) return out;
  for (const auto& r : c.resources)
    if (is_address(r) && !r.accepts.contains(proof_kind::watchdog)) out.insert(r.name);
  const auto members_of = [&](const std::string& name) {
    const auto found = std::ranges::find(c.groups, group_name{name}, &group::name);
    return found != c.groups.end() ? found->members : std::vector{resource_name{name}};
  };
  const auto needs = [&](const std::string& dependent, const std::string& needed) {
    if (std::ranges::all_of(members_of(needed), [&](const resource_name& r) { return out.contains(r); })) return;
    for (const auto& r : members_of(dependent)) out.erase(r);
  };
  for (std::size_t before = 0; !out.empty() && std::exchange(before, out.size()) != out.size();) {
    for (const auto& g : c.groups) needs(g.name.text, g.name.text);
    for (const auto& o : c.orders)
      if (o.kind == order_kind::mandatory) needs(o.then, o.first);
    for (const auto& l : c.colocations)
      if (l.weight.must()) needs(l.what, l.with);
  }
  return out;
}

result<virtual_ip> parse_virtual_ip(std::string_view text) {
  const auto slash = text.find('/');
  const std::string literal(text.substr(0, slash));
  const int family = literal.find(':') == std::string::npos ? AF_INET : AF_INET6;
  in6_addr raw{};
  std::array<char, INET6_ADDRSTRLEN> canonical{};
  if (literal.find('\0') != std::string::npos || ::inet_pton(family, literal.c_str(), &raw) != 1 ||
      ::inet_ntop(family, &raw, canonical.data(), canonical.size()) == nullptr)
    return failure("not an IP address. Write it like 10.0.0.200/24 or fd00::200/64");

  const std::uint32_t longest = family == AF_INET ? 32 : 128;
  virtual_ip out{canonical.data(), longest};
  if (slash == std::string_view::npos) return out;
  const auto digits = text.substr(slash + 1);
  const auto* end = digits.data() + digits.size();
  const auto read = std::from_chars(digits.data(), end, out.prefix);
  if (read.ec != std::errc{} || read.ptr != end || out.prefix == 0 || out.prefix > longest)
    return failure(fmt::format("the prefix length must be a number from 1 to {}", longest));
  return out;
}

std::string comparable_value(const std::string& value) {
  const auto address = parse_virtual_ip(value);
  return address ? address->ip : value;
}

result<virtual_ip> virtual_ip_of(const resource& r) {
  const auto ip = r.params.find("ip");
  if (ip == r.params.end()) return failure("the parameter `ip` is missing. Set it like ip = \"10.0.0.200/24\"");
  auto out = parse_virtual_ip(ip->second);
  const auto interface = r.params.find("interface");
  if (!out || interface == r.params.end()) return out;
  if (interface->second.size() > max_interface_name)
    return failure(fmt::format("the name of an interface has at most {} characters", max_interface_name));
  out->interface = interface->second;
  return out;
}

std::string to_text(const virtual_ip& address) {
  return fmt::format("{}/{}", address.ip, address.prefix);
}

} // namespace troupe::config
