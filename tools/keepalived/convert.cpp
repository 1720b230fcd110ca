#include "tools/keepalived/convert.hpp"

#include "conf/cluster/defaults.hpp"
#include "messages/types/utf8.hpp"
#include "tools/keepalived/hooks.hpp"
#include "tools/keepalived/idle_settings.hpp"
#include "tools/keepalived/pairs.hpp"
#include "tools/keepalived/preferences.hpp"
#include "tools/keepalived/script_effects.hpp"
#include "tools/keepalived/tracks.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::keepalived {

namespace converting {

// Makes valid names that are unique among the resources, groups and nodes.
class names {
public:
  std::string take(std::string wanted) {
    constexpr std::size_t room_for_number = 5;
    const auto is_plain = [](char c) {
      return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    };
    std::ranges::replace_if(wanted, [&](char c) { return !is_plain(c) && c != '.' && c != '_'; }, '-');
    if (wanted.empty() || !is_plain(wanted.front())) wanted.insert(0, "vip");
    wanted.resize(std::min(wanted.size(), config::max_name - room_for_number));
    auto name = wanted;
    for (int number = 2; !taken_.insert(name).second; ++number) name = fmt::format("{}-{}", wanted, number);
    return name;
  }
  void reserve(const std::string& name) { taken_.insert(name); }

private:
  std::set<std::string> taken_;
};

// One address, as all nodes have it.
struct shared_address {
  std::string name;
  const instance* first_in;
  std::vector<const address*> on_nodes;
};

std::vector<shared_address> addresses_of(const service& s, notes& found) {
  std::vector<shared_address> out;
  std::map<std::string, std::size_t> position;
  for (const auto& c : s.candidates)
    for (const auto* each : c.instances)
      for (std::size_t i = 0; i < each->addresses.size(); ++i) {
        const auto& a = each->addresses[i];
        const auto at = position.emplace(a.value.ip, out.size()).first->second;
        if (at == out.size())
          out.push_back({each->addresses.size() == 1 ? each->name : fmt::format("{}-{}", each->name, i + 1), each, {}});
        out[at].on_nodes.push_back(&a);
        if (each->router_id != out[at].first_in->router_id)
          found.add(note_kind::differs, each->at, "virtual_router_id",
                    "the nodes have different ids for the same address. In Troupe the address has one holder");
      }
  return out;
}

config::virtual_ip agreed_value(const shared_address& shared, const service& s, notes& found) {
  const auto& first = *shared.on_nodes.front();
  auto out = first.value;
  if (shared.on_nodes.size() < s.candidates.size())
    found.add(note_kind::differs, first.at, out.ip,
              "some nodes of the service lack this address. Troupe gives it to them");
  for (const auto* a : shared.on_nodes) {
    if (a->value.prefix != out.prefix)
      found.add(note_kind::differs, a->at, out.ip, fmt::format("the prefix lengths differ. /{} is used", out.prefix));
    if (a->value.interface != first.value.interface) out.interface.clear();
    if (a->value.label != out.label)
      found.add(note_kind::differs, a->at, out.ip, "the labels differ. That of " + to_text(first.at) + " is used");
  }
  if (out.interface.empty())
    found.add(note_kind::remark, first.at, out.ip,
              "the nodes use different interfaces. Each node takes its interface in the network of this address");
  else if (!valid_utf8(out.interface) || out.interface.find('\0') != std::string::npos)
    found.add(note_kind::error, first.at, out.ip, "invalid interface name. Write it in ASCII");
  return out;
}

config::resource resource_of(const std::string& name, const config::virtual_ip& ip, const config::cluster& c) {
  config::resource out;
  out.name = resource_name{name};
  out.agent = config::address_agent();
  out.params["ip"] = config::to_text(ip);
  if (!ip.interface.empty()) out.params["interface"] = ip.interface;
  if (!ip.label.empty()) out.params["label"] = ip.label;
  out.start_timeout = out.stop_timeout = out.promote_timeout = out.demote_timeout = conf::operation_timeout(out.agent);
  out.accepts = conf::accepted_proofs(c.fencing);
  return out;
}

// Returns the sync group of the first node, and reports nodes that group the instances differently.
const sync_group* agreed_group(const service& s, notes& found) {
  for (const auto& c : s.candidates)
    for (const auto* each : c.instances) {
      const auto* group = group_of(*c.of, *each);
      if (each != &c.first() && (group == nullptr || group != group_of(*c.of, c.first())))
        found.add(note_kind::differs, each->at, "vrrp_instance",
                  "it moves together with " + c.first().name + ", because another node combines their addresses");
    }
  return group_of(*s.candidates.front().of, s.candidates.front().first());
}

struct site {
  std::size_t files = 0;
  bool is_pair = false;
};

// The scores of a group's members add up. Only the first member has the tracks, the stickiness, the delay and the
// hooks, so they count once.
void add_service(const service& s, const site& whole, names& known, config::cluster& out, notes& found) {
  const auto addresses = addresses_of(s, found);
  const auto& first = s.candidates.front().first();
  if (out.resources.size() + addresses.size() > config::max_virtual_ips)
    return found.add(note_kind::error, first.at, "vrrp_instance",
                     fmt::format("a cluster has at most {} addresses. Remove some", config::max_virtual_ips));
  const auto* synced = agreed_group(s, found);
  const bool grouped = addresses.size() > 1;
  const auto name = known.take(grouped && synced != nullptr ? synced->name : first.name);
  config::group group{config::group_name{name}, {}, {}};
  const bool ignore_arp = ignores_arp(s, whole.is_pair, found);
  for (const auto& shared : addresses) {
    auto r = resource_of(grouped ? known.take(shared.name) : name, agreed_value(shared, s, found), out);
    r.stickiness = score{0};
    r.pair_failover = whole.is_pair;
    r.ignore_arp = ignore_arp;
    if (group.members.empty()) {
      r.hooks = hooks_of(s, whole.files, found);
      r.tracks = tracks_of(s, found);
      const bool weighted = std::ranges::any_of(r.tracks, [](auto& t) { return t.weight != 0; });
      r.stickiness = stickiness_of(s, weighted, found);
      r.failback_delay = failback_delay_of(s, weighted, found);
    }
    group.members.push_back(r.name);
    out.resources.push_back(std::move(r));
  }
  if (grouped) out.groups.push_back(std::move(group));
  for (auto& l : locations_of(s, name, found)) out.locations.push_back(std::move(l));
}

// It is an error if the node has no address at all.
void report_missing_addresses(const node_file& file, const settings& node, bool balances_load, notes& found) {
  if (node.instances.empty() && node.without_address.empty())
    found.add(note_kind::error, {file.path, 0}, "",
              balances_load ? "it has a virtual_server, but no vrrp_instance. Troupe does not balance load, so keep "
                              "Keepalived for IPVS. To add a virtual IP beside it, run `troupe address add`"
                            : "no vrrp_instance with an address. Give the node's keepalived.conf, with the files that "
                              "it includes");
  const auto kind = node.instances.empty() ? note_kind::error : note_kind::differs;
  const bool groups_notify = std::ranges::any_of(node.groups, [](const auto& g) { return !g.notifies.empty(); });
  for (const auto& each : node.without_address)
    found.add(kind, each.at, "vrrp_instance",
              each.notifies.empty() && !groups_notify
                  ? "not converted: it has no address. Add one to virtual_ipaddress"
                  : "not converted: it has notify scripts but no address, and a hook needs an address. If the scripts "
                    "move an IP address, as in a cloud, add it to virtual_ipaddress. To run a service on one node, "
                    "promote a database or mount a disk, use a resource with fencing");
}

} // namespace converting

conversion convert(const std::vector<node_file>& nodes, const file_access& files) {
  conversion out;
  std::set<std::string> ids;
  converting::names known;
  for (const auto& n : nodes) {
    ids.insert(n.config_id);
    known.reserve(n.node);
  }
  std::vector<settings> all;
  for (const auto& n : nodes) {
    const auto lines = preprocess(n, ids, files, out.found);
    if (out.found.failed()) return out;
    auto file = parse(lines, out.found);
    remove_idle_settings(file, out.found);
    all.push_back(read_settings(n.node, file, out.found));
    if (out.found.failed()) return out;
    converting::report_missing_addresses(n, all.back(), has_virtual_servers(file), out.found);
    report_untracked(all.back(), out.found);
    report_script_effects(n, all.back(), files, out.found);
  }
  const converting::site whole{nodes.size(), is_pair(nodes, all, out.found)};
  for (const auto& s : find_services(all)) converting::add_service(s, whole, known, out.additions, out.found);
  std::ranges::sort(out.additions.resources, {}, &config::resource::name);
  std::ranges::sort(out.additions.groups, {}, &config::group::name);
  return out;
}

} // namespace troupe::keepalived
