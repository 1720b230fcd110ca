#include "actors/supervisor/actions/undone.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/supervisor/survival/known_faults.hpp"
#include "messages/config/even_split.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor {

using cluster::member_key;

std::vector<std::string> overruled_targets(const cluster::state& s, const target_roles& all_before) {
  std::vector<std::string> out;
  for (auto& r : s.config().value.resources) {
    auto before = all_before.find(r.name);
    if (before == all_before.end() || before->second == r.target) continue;
    auto group = cluster::group_of(s, r.name);
    auto wanted = cluster::wanted_role(s, r, group);
    if (wanted == r.target) continue;
    bool own = s.find(cluster::directive_key{command::directive_kind::target_role, r.name.text});
    out.push_back(
        fmt::format("{0} stays {1}: a request overrides its target ({2}). Run `troupe start {3} --as-configured` to "
                    "clear it",
                    r.name.text, name_of(wanted), name_of(r.target), own ? r.name.text : group));
  }
  return out;
}

std::map<resource_name, node_name> served_by_survivor(const cluster::state& s,
                                                      const std::function<bool(const node_name&)>& gone) {
  std::map<resource_name, node_name> out;
  if (!cluster::is_plain_pair(s)) return out;
  for (const auto& n : s.config().value.nodes) {
    if (gone(n.name)) continue;
    for (const auto& r : cluster::servable_alone(s, n.name)) out.emplace(r, n.name);
    const auto forbidden = cluster::prohibitions_on(s, n.name);
    for (const auto& [r, why] : forbidden)
      if (why == cluster::prohibition::maintenance && cluster::may_be_active_on(s, r, n.name).active > 0)
        out.emplace(r, n.name);
  }
  return out;
}

static void find_served_addresses(quorum_loss& out, const cluster::state& s,
                                  const std::function<bool(const node_name&)>& gone) {
  std::set<node_name> remaining;
  for (const auto& [key, m] : s.all<member_key>())
    if (!gone(key.node)) remaining.insert(key.node);
  for (const auto& [key, lease] : s.all<cluster::address_lease_key>()) {
    if (!gone(key.node)) out.served_alone.merge(cluster::served_without_quorum(s.model(), key.node, lease.value));
    if (cluster::can_be_renewed(lease.value, gone(key.node) ? std::set{key.node} : remaining)) continue;
    for (const auto& held : cluster::guarded_addresses(s, key.node)) out.unserved.insert(held.resource);
  }
  out.served_by_survivor = served_by_survivor(s, gone);
  for (const auto& r : cluster::pair_addresses(s)) {
    out.served_alone.erase(r);
    if (cluster::is_held(s, r)) out.unserved.insert(r);
  }
  for (const auto& [r, node] : out.served_by_survivor) {
    out.unserved.erase(r);
    if (cluster::may_be_active_on(s, r, node).active > 0) out.served_alone.insert(r);
  }
}

quorum_loss lose_quorum(const cluster::state& s, const std::function<bool(const node_name&)>& gone) {
  auto& voters = s.constitution().voters;
  auto left = std::count_if(voters.begin(), voters.end(), [&](auto& v) { return !gone(v.node); });
  bool stops = s.config().value.no_quorum == config::no_quorum_policy::stop;
  quorum_loss out{stops && s.config().value.fencing != config::fencing_policy::off && 2 * left == std::ssize(voters)};
  find_served_addresses(out, s, gone);
  auto& said = out.sentences;
  said.push_back(fmt::format("No quorum with {} of {} voters left: nothing would be fenced, started or moved", left,
                             voters.size()));
  const auto stopped_by_half = config::stopped_in_even_split(s.model());
  for (const auto& [r, node] : out.served_by_survivor)
    if (!out.served_alone.contains(r))
      said.push_back(fmt::format("{} would still take over {} as a stand-in (pair-failover)", node.text, r.text));
  for (auto& [key, m] : s.all<member_key>()) {
    std::string held, lapsed, kept;
    const bool keeps = out.is_half && std::ranges::count(voters, key.node, &voter::node) > 0;
    const bool freezes = !stops && !fences_itself_without_quorum(s, key.node);
    cluster::for_each_holder_on(s, key.node, [&](const cluster::holder_key& at, const cluster::holder&) {
      const bool is_kept = out.served_alone.contains(at.resource) || (keeps && !stopped_by_half.contains(at.resource));
      auto& list = out.unserved.contains(at.resource) ? lapsed : is_kept ? kept : held;
      list += (list.empty() ? "" : ", ") + at.resource.text;
      if (&list != &lapsed && (is_kept || freezes)) out.kept.emplace(at.resource, at.node);
    });
    if (gone(key.node)) continue;
    if (!lapsed.empty())
      said.push_back(fmt::format("{} would stop serving {}: {}", key.node.text, lapsed,
                                 cluster::has_only_pair_addresses(s) ? "it is not allowed or not fit to serve alone"
                                                                     : "too few voters renew its lease"));
    if (!kept.empty()) said.push_back(fmt::format("{} would keep serving {}", key.node.text, kept));
    if (held.empty()) continue;
    said.push_back(stops     ? fmt::format("{} would stop {} (no-quorum = stop)", key.node.text, held)
                   : freezes ? fmt::format("{} would keep running {} (no-quorum = freeze)", key.node.text, held)
                             : fmt::format("{} would stop {}, or be reset by its watchdog", key.node.text, held));
  }
  return out;
}

std::vector<std::string> left_to_nodes(const cluster::state& s) {
  std::vector<std::string> out;
  for (auto& [key, m] : s.all<member_key>())
    if (std::holds_alternative<cluster::detached>(m.value.here) && !cluster::holds_only_what_is_left_alone(s, key.node))
      out.push_back(fmt::format("trouped on {0} is restarting, but its resources are managed: {0} will be fenced "
                                "unless it rejoins first",
                                key.node.text));
  return out;
}

} // namespace troupe::supervisor
