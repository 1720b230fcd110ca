// Locations: a node's name where one is meant, else a condition.
#include "conf/toml/units.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/pacemaker/cib/own_rules.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/conditions.hpp"
#include "tools/pacemaker/import/draft.hpp"
#include "tools/pacemaker/import/notation.hpp"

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

bool can_be_said(const cib::scored_rule& rule) {
  auto attribute = rule.score_attribute.substr(rule.score_attribute.starts_with("#health") ? 1 : 0);
  return condition_of(rule.when) && (attribute.empty() || conf::name_fault(attribute).empty());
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
  auto added = add_those_of_all_containers(with_rules);
  for (auto& l : in_.locations)
    if (!with_rules.contains(l.origin) && !added.contains(&l))
      add_as_it_is(l, named(l.what, in_.constraint_names[l.origin.at()]));
  std::map<cib::text, const cib::constraint*> by_id;
  for (auto& l : from_.locations) by_id.emplace(l.id, &l);
  for (auto& s : in_.location_subjects) {
    auto& id = in_.constraint_names[s.origin.at()];
    auto what = named(s.what, id);
    auto from = by_id.find(id);
    if (what.empty() || from == by_id.end()) continue;
    if (from->second->lifetime)
      differs("lifetime", fmt::format("{}: the lifetime is ignored; the constraint is "
                                      "permanent",
                                      id));
    cib::own_rules rules{from_, *from->second, in_.resources[s.what].name, in_.now};
    if (std::ranges::all_of(rules.all(), can_be_said)) {
      for (auto& rule : rules.all()) add_rule_of(*from->second, what, rule);
      continue;
    }
    differs("attribute rule",
            fmt::format("{}: the rule cannot be converted, and was replaced with its current result", id));
    for (auto& now : in_.locations)
      if (now.origin == s.origin && now.what == s.what) add_as_it_is(now, what);
  }
  tell_leftovers();
  forbid_what_is_not_allowed();
}

// Containers are no nodes here. What is said alike of the promotion in each of a bundle's holds wherever they run.
std::set<const sched::location*> drafter::add_those_of_all_containers(const std::set<sched::constraint_id>& but) {
  std::set<const sched::location*> added;
  for (auto& b : in_.bundles) {
    std::map<sched::node_id, score> sums;
    for (auto& part : b.parts) sums[part.guest];
    std::vector<const sched::location*> said;
    for (auto& l : in_.locations) {
      if (l.what != b.what || l.in_role != sched::role::promoted || !sums.contains(l.where) || but.contains(l.origin))
        continue;
      sums[l.where] += l.weight;
      said.push_back(&l);
    }
    auto name = name_of_.find(in_.resources[b.what].name);
    auto is_as_first = [&](auto& sum) { return sum.second == sums.begin()->second; };
    if (said.empty() || name == name_of_.end() || !std::ranges::all_of(sums, is_as_first)) continue;
    add_location(in_.constraint_names[said.front()->origin.at()],
                 {name->second, {}, sums.begin()->second, text_of(config::condition{}), {}, true}, false);
    added.insert(said.begin(), said.end());
  }
  return added;
}

// `what`: our name; empty: it has none, which was said.
void drafter::add_as_it_is(const sched::location& l, const std::string& what) {
  auto& id = in_.constraint_names[l.origin.at()];
  auto& node = in_.nodes[l.where];
  node_name where{usable_name(node.name)};
  if (std::ranges::find(out_.cluster.nodes, where, &config::node::name) == out_.cluster.nodes.end())
    return differs("missing dependency",
                   fmt::format("{}: refers to {}, which was not imported; left out", id, node.name));
  if (what.empty()) return;
  add_location(id,
               {what, where, l.weight, {}, {}, l.in_role == sched::role::promoted, l.probes != sched::discovery::never},
               l.probes == sched::discovery::exclusive);
}

// Programs have written these, and would take them away again. In our file they look like any other one.
void drafter::tell_leftovers() {
  for (auto& l : from_.locations)
    if (l.id.starts_with("drbd-fence-by-handler"))
      differs("DRBD's fence", fmt::format("{}: no handler will remove this ban of {}: delete it from this file when "
                                          "the disks are up to date",
                                          l.id, l["rsc"]));
    else if (l.id.starts_with("cli-"))
      remark("move",
             fmt::format("{}: left over from a move or ban of {}; imported as a location constraint", l.id, l["rsc"]));
}

// What only a promotable one can be means nothing of others; several of one node are added, as by the peer.
void drafter::add_location(const std::string& id, config::location l, bool exclusive) {
  auto& c = out_.cluster;
  auto where = l.node.empty() ? config::read_condition(l.where) : is_node(l.node.text);
  if (where && !l.weight.must_not() && !l.promoted) { // what cannot be read back is left out by mend()
    if (exclusive) allowed_exclusively_[l.what].push_back(*where);
    allowed_[l.what].push_back(std::move(*where));
  }
  if (!l.look && (!l.weight.must_not() || l.promoted || !config::goes_by_names(l))) {
    remark("resource-discovery", fmt::format("{}: resource-discovery=never is ignored; the resource is still probed "
                                             "on those nodes",
                                             id));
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

bool drafter::is_zero_on_all_nodes(cib::text attribute) const {
  return std::ranges::all_of(from_.nodes,
                             [&](auto& n) { return cib::evaluate_one(n.attributes, attribute, at(in_.now)) == "0"; });
}

void drafter::add_rule_of(const cib::constraint& from, const std::string& what, const cib::scored_rule& rule) {
  auto role = simulate::role_named(rule.role);
  if (!simulate::counts(rule, in_.settings.by)) return;
  config::location l{what, {}, simulate::score_in(rule.score_text), {}, {}, role == sched::role::promoted};
  l.score_of = rule.score_attribute;
  l.look = !cib::same_text(from["resource-discovery"], "never");
  auto read = *condition_of(rule.when);
  // Health is no part of our file. What is unset would forbid the node, where the CIB has a 0 to begin with.
  bool begins_at_zero = l.score_of.starts_with("#health") && in_.settings.symmetric && is_zero_on_all_nodes(l.score_of);
  if (begins_at_zero || (!l.score_of.empty() && in_.settings.by >= sched::rules::v3_0)) // there it forbids nothing
    read = and_is_set(std::move(read), l.score_of);
  auto where = of_known_nodes(read, names_of(out_.cluster.nodes));
  if (!where) return; // it speaks of nodes that are not there
  if (auto node = node_named_by(*where); node && l.score_of.empty())
    l.node = node_name{*node};
  else
    l.where = text_of(*where);
  add_location(std::string{from.id}, std::move(l), cib::same_text(from["resource-discovery"], "exclusive"));
}

// Where nothing may run unless a location says so, one forbids all other nodes, also those that come later.
void drafter::forbid_what_is_not_allowed() {
  auto& c = out_.cluster;
  auto forbid = [&](const std::string& name, const std::vector<config::condition>& allowed, bool exclusive) {
    config::condition all;
    for (auto& each : allowed)
      if (auto not_there = negated(each); std::ranges::find(all.parts, not_there) == all.parts.end())
        all.parts.push_back(std::move(not_there));
    if (all.parts.size() == 1) all = config::condition(all.parts.front());
    c.locations.push_back({name, {}, score::minus_infinity(), text_of(all)});
    c.locations.back().look = !exclusive || !config::goes_by_names(c.locations.back());
  };
  std::map<std::string, bool> limited; // and whether by resource-discovery=exclusive
  for (auto& [id, name] : name_of_)
    if (bool exclusive = known(id).exclusive_discovery; exclusive || !in_.settings.symmetric)
      limited[name] |= exclusive;
  std::map<std::string, const config::group*> groups;
  for (auto& g : c.groups) {
    groups.emplace(g.name.text, &g);
    for (auto& m : g.members) limited.erase(m.text);
  }
  auto has_own = [&](const resource_name& member) { return !allowed_[member.text].empty(); };
  for (auto& [name, exclusive] : limited) {
    auto group = groups.find(name);
    if (exclusive || group == groups.end() || std::ranges::none_of(group->second->members, has_own)) {
      forbid(name, (exclusive ? allowed_exclusively_ : allowed_)[name], exclusive);
      continue;
    }
    for (auto& m : group->second->members) { // each may run where its group may, or it itself
      auto allowed = allowed_[name];
      allowed.insert(allowed.end(), allowed_[m.text].begin(), allowed_[m.text].end());
      forbid(m.text, allowed, false);
    }
  }
}

} // namespace troupe::pacemaker::import_cib
