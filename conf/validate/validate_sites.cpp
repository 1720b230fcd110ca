// Rules for the key `site` of nodes and fence devices.
#include "conf/validate/validation.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::conf::validation {

namespace site_rules {

key_path key_of(const config::cluster& c, const std::string& site) {
  return {"node", config::nodes_in(c, site).front().text, "site"};
}

// An attribute alone has no effect on votes. A witness shows that such an effect is expected.
void suggest_key(subject& s) {
  if (std::ranges::none_of(s.c.nodes, &config::node::witness)) return;
  std::map<std::string, node_name> values;
  for (const auto& n : s.c.nodes)
    if (const auto* value = config::configured_attribute(n, std::string(config::site_attribute)))
      values.emplace(*value, n.name);
  if (values.size() < 2) return;
  s.warning({"node", values.begin()->second.text, "attributes"},
            "the attribute `site` affects only placement, so the cluster may not survive the loss of a site",
            "write site = \"NAME\" directly in each [node] table");
}

void check_node(subject& s, const config::node& n) {
  const key_path at{"node", n.name.text};
  if (n.site.empty()) {
    if (!n.witness && n.runs_in.empty())
      s.warning(at, "other nodes have a `site`, so this node counts as a separate location", "add its `site`");
    return;
  }
  if (!n.runs_in.empty()) s.error(at / "site", "a guest is at the site where its machine runs", "remove `site`");
  auto attribute = n.attributes.find(std::string(config::site_attribute));
  if (attribute != n.attributes.end() && attribute->second != n.site)
    s.error(at / "site", "differs from the attribute `site`", "remove the attribute: the key sets it too");
  if (n.site != n.name.text && s.has_node(node_name{n.site}))
    s.error(at / "site", "'" + n.site + "' is also the name of a node", "choose another name for the site");
}

std::string how_to_balance(const config::cluster& c) {
  if (std::ranges::any_of(c.nodes, [](const config::node& n) { return n.voter.has_value(); }))
    return "remove `voter` from the nodes, and use two sites and a witness at a third location";
  return "use two sites and a witness at a third location";
}

void check_votes(subject& s) {
  const auto voters = config::electors(s.c);
  for (const auto& [domain, votes] : config::votes_by_domain(s.c, voters)) {
    if (domain.site.empty() || 2 * votes < voters.size()) continue;
    const auto* result = 2 * votes == voters.size()
                             ? "if it fails, the other nodes have no quorum until it is fenced or confirmed off"
                             : "if it fails, the other nodes have no quorum and cannot take over";
    s.warning(key_of(s.c, domain.site),
              "site '" + domain.site + "' has " + std::to_string(votes) + " of " + std::to_string(voters.size()) +
                  " votes: " + result,
              how_to_balance(s.c));
  }
}

// A level works only if none of its devices is lost.
bool can_be_fenced_from_outside(const config::cluster& c, const config::node& n) {
  std::map<std::uint32_t, bool> level_lost;
  for (const auto& d : c.devices)
    if (std::ranges::count(d.targets, n.name) > 0) level_lost[d.level] |= config::site_of(c, d, n.name) == n.site;
  return std::ranges::any_of(level_lost, [](const auto& level) { return !level.second; });
}

// An ordinary clone continues at the other site without fencing.
const config::resource* needs_device(const subject& s) {
  for (entity e = 0; e < s.c.resources.size(); ++e) {
    const auto& r = s.c.resources[e];
    if ((r.promotable || !s.many(e)) && !r.accepts.contains(config::proof_kind::watchdog)) return &r;
  }
  return nullptr;
}

void check_failover(subject& s) {
  const auto* waiting = needs_device(s);
  if (s.c.fencing != config::fencing_policy::devices || waiting == nullptr) return;
  std::set<std::string> reported;
  for (const auto& n : s.c.nodes) {
    if (n.site.empty() || n.witness || reported.contains(n.site) || can_be_fenced_from_outside(s.c, n)) continue;
    reported.insert(n.site);
    s.warning({"node", n.name.text, "site"},
              "if site '" + n.site + "' fails with its fence devices, resources such as '" + waiting->name.text +
                  "' wait for `troupe fence " + n.site + " --confirmed-off`",
              "for automatic failover, set up watchdogs and add \"watchdog\" to `accepts`");
  }
}

} // namespace site_rules

void check_sites(subject& s) {
  using namespace site_rules;
  const auto sites = config::sites_of(s.c);
  for (const auto& d : s.c.devices)
    if (!d.site.empty() && !sites.contains(d.site))
      s.warning({"fence", d.name.text, "site"},
                "no node is at site '" + d.site + "', so the device is assumed to survive the loss of any site",
                "check the spelling. If the device is at the location of the witness, give the witness this `site`");
  if (sites.empty()) return suggest_key(s);
  for (const auto& n : s.c.nodes) check_node(s, n);
  check_votes(s);
  if (sites.size() > 1) check_failover(s);
}

} // namespace troupe::conf::validation
