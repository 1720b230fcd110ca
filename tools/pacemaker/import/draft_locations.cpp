// Locations: a node's name where one is meant, else a condition.
#include "messages/node_kinds.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/conditions.hpp"
#include "tools/pacemaker/import/draft.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::pacemaker::import_cib {

namespace {

// A rule as its author may have meant it: "#uname eq n1" names a node.
std::optional<std::string> node_named_by(const config::condition& c) {
  bool named =
      c.kind == config::condition::what::compared && c.name == config::node_itself && c.is == config::relation::equal;
  return named ? std::optional(c.value) : std::nullopt;
}

std::set<std::string> names_of(const std::vector<config::node>& nodes) {
  std::set<std::string> out;
  for (auto& n : nodes) out.insert(n.name.text);
  return out;
}

} // namespace

void drafter::locations() {
  std::set<sched::constraint_id> with_rules;
  for (auto& s : in_.location_subjects) with_rules.insert(s.origin);
  for (auto& l : in_.locations) {
    if (with_rules.contains(l.origin)) continue;
    auto& id = in_.constraint_names[l.origin.at()];
    auto what = named(l.what, id);
    auto& node = in_.nodes[l.where];
    node_name where{usable_name(node.name)};
    bool there = std::ranges::find(out_.cluster.nodes, where, &config::node::name) != out_.cluster.nodes.end();
    if (!there)
      differs("of what is left out", fmt::format("{}: on {}, which is left out; left out too", id, node.name));
    if (what.empty() || !there) continue;
    add_location(
        id, {what, where, l.weight, {}, {}, l.in_role == sched::role::promoted, l.probes != sched::discovery::never});
  }
  std::map<cib::text, const cib::constraint*> by_id;
  for (auto& l : from_.locations) by_id.emplace(l.id, &l);
  for (auto& s : in_.location_subjects) {
    auto& id = in_.constraint_names[s.origin.at()];
    auto what = named(s.what, id);
    auto from = by_id.find(id);
    if (what.empty() || from == by_id.end()) continue;
    bool look = !cib::same_text((*from->second)["resource-discovery"], "never");
    if (from->second->lifetime) differs("lifetime", fmt::format("{}: it is there for a time: here it stays", id));
    for (auto& rule : from->second->rules) add_rule_of(id, what, rule, s.origin, look);
  }
  forbid_what_is_not_allowed();
}

// What only a promotable one can be means nothing of others; several of one node are added, as by the peer.
void drafter::add_location(const std::string& id, config::location l) {
  auto& c = out_.cluster;
  if (!l.look && (!l.weight.must_not() || l.promoted || !config::goes_by_names(l))) {
    remark("resource-discovery", fmt::format("{}: resource-discovery=never: it is looked for there as well", id));
    l.look = true;
  }
  if (l.promoted && !is_promotable(l.what))
    return remark("location by role", fmt::format("{}: {} is never promoted; left out", id, l.what));
  auto same = std::ranges::find_if(c.locations, [&](auto& other) {
    return !l.node.empty() && other.what == l.what && other.node == l.node && other.promoted == l.promoted;
  });
  if (same == c.locations.end())
    c.locations.push_back(std::move(l));
  else
    same->weight += l.weight, same->look = same->look && l.look;
}

void drafter::add_rule_of(const std::string& id, const std::string& what, const cib::scored_rule& rule,
                          sched::constraint_id origin, bool look) {
  auto role = simulate::role_named(rule.role);
  if (!rule.role.empty() && role != sched::role::promoted && role != sched::role::unpromoted) return; // as by the peer
  config::location l{what, {}, simulate::score_in(rule.score_text), {}, {}, role == sched::role::promoted};
  l.score_of = rule.score_attribute;
  l.look = look;
  auto read = condition_of(rule.when);
  if (!read) {
    differs("attribute rule", fmt::format("{}: a rule that looks at what nodes do not say here; as it is now", id));
    for (auto& now : in_.locations) // the same ones for each of its rules: `named` has said the rest
      if (now.origin == origin && name_of_[in_.resources[now.what].name] == what)
        add_location(id, {what, node_name{usable_name(in_.nodes[now.where].name)}, now.weight, {}, {}, l.promoted});
    return;
  }
  auto nodes = names_of(out_.cluster.nodes);
  auto where = of_known_nodes(*read, nodes);
  if (!where) return; // it speaks of nodes that are not there
  if (auto node = node_named_by(*where); node && l.score_of.empty())
    l.node = node_name{*node};
  else
    l.where = text_of(*where);
  add_location(id, std::move(l));
}

// Where nothing may run unless a location says so, one forbids all other nodes, also those that come later.
void drafter::forbid_what_is_not_allowed() {
  std::map<std::string, std::vector<config::condition>> not_there; // what holds where none of its locations allows it
  auto& c = out_.cluster;
  std::set<std::string> limited, exclusive;
  for (auto& [id, name] : name_of_) {
    if (in_.resources[ids_.find(id)->second].exclusive_discovery) exclusive.insert(name);
    if (!in_.settings.symmetric || exclusive.contains(name)) limited.insert(name);
  }
  for (auto& l : c.locations) {
    if (!limited.contains(l.what) || l.weight.must_not() || l.promoted) continue;
    auto where = l.node.empty() ? *config::read_condition(l.where) : is_node(l.node.text);
    not_there[l.what].push_back(negated(std::move(where)));
  }
  std::set<std::string> members;
  for (auto& g : c.groups)
    for (auto& m : g.members) members.insert(m.text);
  for (auto& name : limited) {
    if (members.contains(name)) continue; // its group's say
    config::condition all;
    all.parts = not_there[name];
    if (all.parts.size() == 1) all = config::condition(all.parts.front());
    c.locations.push_back({name, {}, score::minus_infinity(), text_of(all)});
    c.locations.back().look = !exclusive.contains(name) || !config::goes_by_names(c.locations.back());
  }
}

} // namespace troupe::pacemaker::import_cib
