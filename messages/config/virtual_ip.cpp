#include "messages/config/virtual_ip.hpp"

#include "messages/config/model.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <charconv>

namespace troupe::config {

agent_ref address_agent() {
  return {std::string(builtin_standard), {}, "address"};
}

bool is_address(const resource& r) {
  return r.agent.standard == builtin_standard && r.agent == address_agent();
}

bool has_label(const resource& r) {
  return is_address(r) && r.params.contains("label");
}

// Then the address can move only after the instances on all nodes have stopped, a lost one included.
static bool has_service_after_address(const model& m) {
  const auto begins_with_address = [](const subject& s) {
    return !s.members.empty() && is_address(*s.members.front()->as_resource);
  };
  return std::ranges::any_of(m.orders(), [&](const resolved_order& o) {
    return o.is_mandatory() && o.rule.symmetrical && begins_with_address(o.first()) && !begins_with_address(o.then);
  });
}

bool needs_only_leases(const model& m) {
  const auto& c = m.config();
  if (std::ranges::none_of(c.resources, is_address) || has_service_after_address(m)) return false;
  const auto hosts = std::ranges::count(c.nodes, false, &node::witness);
  // With `notify` or `ordered`, the other instances depend on the lost one.
  const auto is_everywhere = [&](const std::optional<clone_options>& clone) {
    return clone && !clone->notify && !clone->ordered && clone->node_max == 1 &&
           (!clone->max || std::int64_t{*clone->max} >= hosts);
  };
  return std::ranges::all_of(m.resources(), [&](const subject& s) {
    const auto& r = *s.as_resource;
    const bool in_full_clone = s.parent != nullptr && is_everywhere(s.parent->as_group->clone);
    return is_address(r) || (!r.promotable && !r.numbered && (is_everywhere(r.clone) || in_full_clone));
  });
}

std::set<resource_name> independent_addresses(const model& m) {
  std::set<resource_name> out;
  if (m.config().fencing == fencing_policy::off) return out;
  dependency_walk dependent(dependency_walk::to_dependents,
                            {.order = &resolved_order::is_mandatory,
                             .colocation = [](const colocation& k) { return k.weight.must(); },
                             .alternatives = false,
                             .whole_groups = true});
  for (const auto& r : m.resources())
    if (!is_address(*r.as_resource) || r.as_resource->accepts.contains(proof_kind::watchdog)) dependent.add(r);
  for (const auto& r : m.resources())
    if (!dependent.has(r)) out.insert(r.as_resource->name);
  return out;
}

std::vector<std::vector<resource_name>> address_sets(const model& m) {
  std::vector<std::vector<resource_name>> out;
  std::set<const subject*> seen;
  for (const auto& first : m.resources()) {
    if (!is_address(*first.as_resource) || !seen.insert(&first).second) continue;
    std::vector<const subject*> found{&first};
    const auto add = [&](const subject& named) {
      for (const auto* member : named.members)
        if (is_address(*member->as_resource) && seen.insert(member).second) found.push_back(member);
    };
    const auto add_colocated = [&](const subject& named) {
      for (const auto* all : {&named.as_what, &named.as_with})
        for (const auto* k : *all)
          if (k->rule.weight.must() && k->rule.by.empty()) add(k->what), add(k->with);
    };
    for (std::size_t i = 0; i < found.size(); ++i) { // it grows
      add_colocated(*found[i]);
      if (const auto* group = found[i]->parent) add(*group), add_colocated(*group);
    }
    auto& names = out.emplace_back();
    for (const auto* each : found) names.push_back(each->as_resource->name);
    std::ranges::sort(names);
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
  if (!out) return out;
  if (const auto interface = r.params.find("interface"); interface != r.params.end())
    out->interface = interface->second;
  if (const auto label = r.params.find("label"); label != r.params.end()) out->label = label->second;
  if (std::max(out->interface.size(), out->label.size()) > max_interface_name)
    return failure(fmt::format("the name of an interface or a label has at most {} characters", max_interface_name));
  return out;
}

std::string to_text(const virtual_ip& address) {
  return fmt::format("{}/{}", address.ip, address.prefix);
}

} // namespace troupe::config
