#include "actors/console/health/sites.hpp"

#include "actors/console/health/finders.hpp"
#include "actors/console/health/quorum.hpp"
#include "messages/findings/kinds.hpp"

#include <map>
#include <set>

namespace troupe::console {

std::string_view name_of(site_state state) {
  switch (state) {
  case site_state::online: return "online";
  case site_state::degraded: return "degraded";
  case site_state::unclean: return "unclean";
  case site_state::offline: break;
  }
  return "offline";
}

bool names_site(const cluster_status& c, const std::string& name) {
  auto is_that_node = [&](const member_line& m) { return m.configured && m.node.text == name; };
  return !name.empty() && std::ranges::count(c.members, name, &member_line::site) > 0 &&
         std::ranges::none_of(c.members, is_that_node);
}

std::vector<site_view> site_views(const node_status& s) {
  if (!s.cluster) return {};
  const auto& c = *s.cluster;
  const bool stale = quorum_of(s).state == quorum_state::no;
  std::map<std::string, site_view> by_name;
  for (const auto& m : c.members) {
    if (m.site.empty()) continue;
    auto& site = by_name.try_emplace(m.site, site_view{m.site}).first->second;
    site.nodes.push_back(m.node);
    if (stale ? is_reachable(s, m.node)
              : m.here == presence::joined || m.here == presence::detached || is_joining(s, m))
      site.online.push_back(m.node);
    if (std::ranges::count(c.voters, m.node, &voter_line::node) > 0) ++site.votes;
  }
  std::set<node_name> unfenced(s.unproved.begin(), s.unproved.end());
  for (const auto& p : c.proofs)
    if (!p.left_over) unfenced.insert(p.node);
  std::vector<site_view> sites;
  for (auto& [name, site] : by_name) {
    if (!site.online.empty())
      site.state = site.online == site.nodes ? site_state::online : site_state::degraded;
    else if (std::ranges::any_of(site.nodes, [&](const node_name& n) { return unfenced.contains(n); }))
      site.state = site_state::unclean;
    else
      site.state = site_state::offline;
    sites.push_back(std::move(site));
  }
  return sites;
}

// A site of one node needs no finding beside that of the node.
void add_site_findings(const node_status& s, finding_list& out) {
  using enum finding_kind;
  const bool led = !s.replica.leader.empty();
  for (const auto& site : site_views(s)) {
    if (!site.online.empty() || site.nodes.size() < 2) continue;
    auto report = [&](finding_kind kind) { out.push_back({.kind = kind, .name = site.name, .nodes = site.nodes}); };
    if (led)
      report(site.state == site_state::unclean ? site_unclean : site_offline);
    else if (!s.unproved.empty() && 2 * site.votes == s.cluster->voters.size())
      report(quorum_needs_site);
  }
}

} // namespace troupe::console
