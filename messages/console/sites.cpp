#include "messages/console/sites.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>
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

namespace site_rules {

bool has_leader(const node_status& s) {
  return !s.replica.leader.empty();
}

bool counts_as_online(const member_line& m) {
  return m.here == presence::joined || m.here == presence::detached;
}

failed refuse(refusal_kind kind, const std::string& site, const node_name& node, std::string why) {
  return {std::move(why), because(kind, {{"site", site}, {"node", node.text}})};
}

// Before the operator is asked.
std::optional<failed> objection(const node_status& s, const std::string& site) {
  const auto& members = s.cluster->members;
  for (const auto& m : members)
    if (m.site == site && (has_leader(s) ? counts_as_online(m) : is_reachable(s, m.node)))
      return refuse(refusal_kind::node_online, site, m.node,
                    fmt::format("{} is online, so site {} cannot be confirmed off. Power it off, wait until `troupe "
                                "status` no longer shows it online, then confirm again.",
                                m.node.text, site));
  if (has_leader(s)) return std::nullopt;
  if (s.unproved.empty())
    return refuse(refusal_kind::no_quorum, site, {},
                  fmt::format("no quorum, and a confirmation on {} cannot restore it now. That needs exactly half of "
                              "the votes, and must run on a voter. Run `troupe status` for the next step.",
                              s.node.text));
  for (const auto& m : members)
    if (m.site != site && std::ranges::count(s.unproved, m.node) > 0)
      return refuse(refusal_kind::no_quorum, site, m.node,
                    fmt::format("no quorum, and {0} is also unreachable. Bring {0} online or confirm that it is off, "
                                "then confirm site {1} again.",
                                m.node.text, site));
  return std::nullopt;
}

// One node that is alive, or that the operator was not shown, disproves the confirmation for the whole site.
std::optional<failed> disproof(const node_status& s, const member_line& m, const site_confirmation& given) {
  const auto shown = std::ranges::find(given.nodes, m.node, &confirmed_node::node);
  if (shown == given.nodes.end())
    return refuse(refusal_kind::conflict, m.site, m.node,
                  m.node.text + " has joined the site in the meantime. Verify that it is off, then confirm again.");
  if (m.session == shown->session && m.boot == shown->boot && !(counts_as_online(m) && is_reachable(s, m.node)))
    return std::nullopt;
  return refuse(refusal_kind::node_online, m.site, m.node, m.node.text + " is running again. Check `troupe status`.");
}

} // namespace site_rules

std::vector<confirmed_node> nodes_of_site(const cluster_status& c, const std::string& site) {
  std::vector<confirmed_node> out;
  for (const auto& m : c.members)
    if (!site.empty() && m.site == site) out.push_back({m.node, m.boot, m.session});
  return out;
}

answer answer_without_confirmation(const node_status& s, const site_step& step) {
  if (step.refusal) return *step.refusal;
  if (step.remaining.empty()) return ordered{{s.cluster->index, refusal::nothing_changes}};
  return noted{};
}

site_step next_site_step(const node_status& s, const fence& asked) {
  TROUPE_ASSERT(asked.site.has_value(), "the request confirms a site");
  const auto& site = asked.target.text;
  if (!s.cluster) return {failed{why_no_cluster(s), because(refusal_kind::no_cluster)}};
  if (nodes_of_site(*s.cluster, site).empty())
    return {site_rules::refuse(refusal_kind::unknown_name, site, {},
                               "there is no site " + site + ". Run `troupe status` to list the sites.")};
  site_step out;
  if (asked.site->dry_run) out.refusal = site_rules::objection(s, site);
  const bool led = site_rules::has_leader(s);
  std::vector<fence> ready;
  for (const auto& m : s.cluster->members) {
    if (m.site != site) continue;
    if (!out.refusal) out.refusal = site_rules::disproof(s, m, *asked.site);
    if (led && (m.boot_is_dead || m.here == presence::left)) continue;
    out.remaining.push_back(m.node);
    if (led ? !site_rules::counts_as_online(m) : std::ranges::count(s.unproved, m.node) > 0)
      ready.push_back({m.node, m.boot, asked.note});
  }
  if (!out.refusal && !asked.site->dry_run && !ready.empty()) out.confirm = ready[asked.site->round % ready.size()];
  return out;
}

} // namespace troupe::console
