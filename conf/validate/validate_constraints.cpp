#include "conf/validate/validation.hpp"
#include "messages/actions.hpp"
#include "messages/config/condition.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace troupe::conf::validation {

static void check_reference(subject& s, const key_path& key, const std::string& name) {
  if (!s.find(name)) s.unknown_resource(key, name);
}

// A role or an action that only promotable resources have.
static void check_can_promote(subject& s, const key_path& key, const std::string& name, bool asked) {
  auto e = s.find(name);
  if (!asked || !e) return;
  auto can = [&](const resource_name& each) {
    auto found = s.find(each.text);
    const auto* r = found ? s.resource_of(*found) : nullptr;
    return r != nullptr && r->promotable.has_value();
  };
  const auto* group = s.group_of(*e);
  if (group != nullptr ? std::ranges::none_of(group->members, can) : !can(resource_name{name}))
    s.error(key, "'" + name + "' is not promotable", "write only the name, or add promotable = {} to the resource");
}

static void check_named_nodes(subject& s, const key_path& at, const config::condition& c) {
  for (const auto& part : c.parts) check_named_nodes(s, at, part);
  bool named = c.kind == config::condition::what::compared && c.name == config::node_itself;
  if (named && !s.has_node(node_name{c.value}))
    s.warning(at, "unknown node '" + c.value + "'", "name a configured node, or remove that comparison");
}

static void check_where(subject& s, const key_path& at, const config::location& l) {
  if (l.where.empty()) return s.error(at / "node", "missing", "add node = \"NAME\" or where = \"CONDITION\"");
  auto where = config::read_condition(l.where);
  if (!where)
    s.error(at / "where", "invalid condition", where.error().text);
  else
    check_named_nodes(s, at / "where", *where);
}

static void check_locations(subject& s) {
  std::set<std::pair<std::string, node_name>> seen;
  for (std::size_t i = 0; i < s.c.locations.size(); ++i) {
    const auto& l = s.c.locations[i];
    auto at = key_path{"location"}[i];
    check_reference(s, at / "resource", l.what);
    check_can_promote(s, at / "resource", l.what, l.promoted);
    if (!l.look && (!l.weight.must_not() || l.promoted))
      s.error(at / "look", "probes can be disabled only where the resource is banned",
              "remove it, or write score = \"-infinity\"");
    else if (!l.look && !config::goes_by_names(l))
      s.error(at / "look", "probes cannot be disabled by a condition that may change",
              "remove it, or name nodes only: node == n1");
    if (!l.score_of.empty() && l.where.empty())
      s.error(at / "score", "a score from an attribute needs `where`",
              "replace `node` with where = "
              "\"anywhere\" or another condition");
    if (l.node.empty()) {
      check_where(s, at, l);
      continue;
    }
    if (!s.has_node(l.node)) s.unknown_node(at / "node", l.node);
    if (!l.promoted && !seen.emplace(l.what, l.node).second)
      s.error(at, "duplicate location for '" + l.what + "' on '" + l.node.text + "'", "keep one of them");
  }
}

static void check_tickets(subject& s) {
  for (std::size_t i = 0; i < s.c.tickets.size(); ++i) {
    const auto& t = s.c.tickets[i];
    auto at = key_path{"ticket"}[i];
    check_reference(s, at / "resource", t.what);
    check_can_promote(s, at / "resource", t.what, t.promoted);
    if (t.on_loss == config::ticket_loss::fence && s.c.devices.empty())
      s.warning(at / "on-loss", "there is no fence device", "add [fence.NAME], or write \"stop\"");
  }
}

static bool of_promotables(std::optional<config::role> r) {
  return r == config::role::promoted || r == config::role::unpromoted;
}

static void check_colocations(subject& s) {
  std::set<std::tuple<std::string, std::optional<config::role>, std::string, std::optional<config::role>>> seen;
  for (std::size_t i = 0; i < s.c.colocations.size(); ++i) {
    const auto& c = s.c.colocations[i];
    auto at = key_path{"colocation"}[i];
    check_reference(s, at / "resource", c.what);
    check_reference(s, at / "with", c.with);
    check_can_promote(s, at / "resource", c.what, of_promotables(c.what_role));
    check_can_promote(s, at / "with", c.with, of_promotables(c.with_role));
    if (c.what == c.with)
      s.error(at / "with", "'" + c.what + "' cannot be colocated with itself", "name a different resource");
    else if (!seen.emplace(c.what, c.what_role, c.with, c.with_role).second)
      s.error(at, "duplicate colocation of '" + c.what + "' with '" + c.with + "'", "keep one of them");
  }
}

static bool for_promotables(config::action a) {
  return a == config::action::promote || a == config::action::demote;
}

// `or` and `at-least`: what is counted is what is up.
static void check_choice(subject& s, const key_path& at, const config::order& o) {
  std::set<std::string> named{o.first, o.then};
  for (const auto& other : o.or_first) {
    check_reference(s, at / "or", other);
    check_can_promote(s, at / "or", other, for_promotables(o.first_action));
    if (!named.insert(other).second) s.error(at / "or", "'" + other + "' is named twice", "name each once");
  }
  if (o.or_first.empty() && o.at_least == 0) return;
  auto key = at / (o.or_first.empty() ? "at-least" : "or");
  if (!brings_up(o.first_action) || o.kind != config::order_kind::mandatory)
    s.error(key, "only allowed in a mandatory order after a start or a promotion", "remove it");
  named.erase(o.then);
  bool clones = std::ranges::any_of(named, [&](auto& name) { return !s.find(name) || s.many(*s.find(name)); });
  if (!clones && o.at_least > named.size())
    s.error(at / "at-least", "exceeds the number of listed resources", "use at most " + std::to_string(named.size()));
}

static void check_orders(subject& s) {
  std::set<std::tuple<std::string, config::action, std::string, config::action>> seen;
  for (std::size_t i = 0; i < s.c.orders.size(); ++i) {
    const auto& o = s.c.orders[i];
    auto at = key_path{"order"}[i];
    check_reference(s, at / "first", o.first);
    check_reference(s, at / "then", o.then);
    check_can_promote(s, at / "first", o.first, for_promotables(o.first_action));
    check_can_promote(s, at / "then", o.then, for_promotables(o.then_action));
    check_choice(s, at, o);
    if (o.first == o.then)
      s.error(at / "then", "'" + o.first + "' cannot be ordered after itself", "name a different resource");
    else if (o.or_first.empty() && !seen.emplace(o.first, o.first_action, o.then, o.then_action).second)
      s.error(at, "duplicate order of '" + o.first + "' before '" + o.then + "'", "keep one of them");
  }
}

void check_constraints(subject& s) {
  check_locations(s);
  check_tickets(s);
  check_colocations(s);
  check_orders(s);
}

} // namespace troupe::conf::validation
