#include "actors/console/health/site_steps.hpp"

#include "actors/console/health/assessment.hpp"
#include "actors/console/health/quorum.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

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
