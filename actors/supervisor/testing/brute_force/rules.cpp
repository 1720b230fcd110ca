#include "actors/supervisor/testing/brute_force/rules.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor::brute_force {

using config::role;

bool resource_rules::permit(instances where) const {
  return where.on(frozen) == kept && is_subset(where.active, allowed | frozen) &&
         is_subset(where.promoted, promotable | frozen) && size_of(where.active) <= max &&
         size_of(where.promoted) <= max_promoted;
}

node_set term::nodes_in(const layout& l) const {
  const auto where = l[resource];
  return role == role::promoted     ? where.promoted
         : role == role::unpromoted ? where.active & ~where.promoted
                                    : where.active;
}

// Derives the allowed nodes and the counts of each resource.
class node_rule_reader {
public:
  node_rule_reader(const config::cluster& c, const std::vector<event>& in_effect, reading how)
    : c_(c)
    , strict_(how == reading::strict) {
    for (std::size_t r = 0; r < c.resources.size(); ++r) add_resource(r);
    for (const auto& l : c.locations) add_location(l);
    for (const auto& e : in_effect) add_event(e);
  }

  std::vector<resource_rules> result;

private:
  void add_resource(std::size_t r) {
    auto& added = result.emplace_back();
    added.allowed = added.promotable = all_nodes(c_);
    if (const auto clone = clone_of(c_, r)) added.max = clone->max.value_or(size_of(all_nodes(c_)));
    if (const auto& promotable = c_.resources[r].promotable) added.max_promoted = promotable->max;
  }

  void rule_out(const std::string& name, node_set nodes, bool only_promotion = false) {
    for (const auto r : members_of(c_, name)) (only_promotion ? result[r].promotable : result[r].allowed) &= ~nodes;
  }

  // A ban of a member applies to the whole cloned group.
  void ban(const std::string& name, node_set nodes, bool only_promotion = false) {
    const auto* group = group_of(c_, members_of(c_, name).front());
    rule_out(group && group->clone ? group->name.text : name, nodes, only_promotion);
  }

  // The manual does not say whether a location or a failure counts as such a ban.
  void exclude(const std::string& name, node_set nodes, bool only_promotion = false) {
    strict_ ? ban(name, nodes, only_promotion) : rule_out(name, nodes, only_promotion);
  }

  void freeze(const std::string& name) {
    for (const auto r : members_of(c_, name)) result[r].frozen = all_nodes(c_);
  }

  // Other scores can outweigh a finite negative one, and the manual does not say which of them count.
  void add_location(const config::location& l) {
    if (!l.weight.must_not() && !(strict_ && l.weight.value() < 0)) return;
    for (std::size_t n = 0; n < c_.nodes.size(); ++n)
      if (c_.nodes[n].name == l.node) exclude(l.what, only(n), l.promoted);
  }

  void revoke(const std::string& ticket) {
    for (const auto& t : c_.tickets) {
      if (t.name != ticket) continue;
      rule_out(t.what, all_nodes(c_), t.promoted);
      if (t.on_loss == config::ticket_loss::freeze) freeze(t.what);
    }
  }

  void count_failure(const event& e) {
    const auto threshold = c_.resources[members_of(c_, e.subject).front()].failure_threshold;
    if (++fail_counts_[{e.subject, e.nodes}] == threshold) exclude(e.subject, e.nodes);
  }

  // The constraints of the promoted role add to a finite score, but no better placement may rely on that.
  void add_negative_score(const event& e) {
    const auto r = members_of(c_, e.subject).front();
    const auto* group = group_of(c_, r);
    const auto adds = [&](const auto& rule) {
      return rule.weight > score{} && std::ranges::count(members_of(c_, group ? group->name.text : e.subject),
                                                         members_of(c_, rule.what).front()) > 0;
    };
    const auto& node = c_.nodes[static_cast<std::size_t>(std::countr_zero(e.nodes))].name;
    const bool is_outweighed =
        std::ranges::any_of(c_.locations, [&](const auto& l) { return l.promoted && l.node == node && adds(l); }) ||
        std::ranges::any_of(c_.colocations, [&](const auto& k) { return k.what_role == role::promoted && adds(k); });
    if (strict_ || e.reported.must_not() || !is_outweighed) rule_out(e.subject, e.nodes, true);
  }

  void add_event(const event& e) {
    switch (e.kind) {
    case event_kind::standby:
    case event_kind::node_loss:
      for (auto& r : result) r.allowed &= ~e.nodes;
      return;
    case event_kind::node_maintenance:
      for (auto& r : result) r.frozen |= e.nodes;
      return;
    case event_kind::stop: return rule_out(e.subject, all_nodes(c_));
    case event_kind::maintenance: return freeze(e.subject);
    case event_kind::ban: return ban(e.subject, e.nodes);
    case event_kind::move: return;
    case event_kind::revoked_ticket: return revoke(e.subject);
    case event_kind::negative_promotion_score: return add_negative_score(e);
    case event_kind::monitor_failure: return count_failure(e);
    case event_kind::failing_start: return exclude(e.subject, e.nodes);
    }
  }

  const config::cluster& c_;
  bool strict_;
  std::map<std::pair<std::string, node_set>, std::uint32_t> fail_counts_;
};

// Derives the relations between resources from groups, colocations and orders.
class relation_reader {
public:
  relation_reader(const config::cluster& c, const std::vector<event>& in_effect, reading how)
    : c_(c)
    , strict_(how == reading::strict) {
    for (const auto& e : in_effect)
      if (e.kind == event_kind::stop)
        for (const auto r : members_of(c, e.subject)) stopped_.insert(r);
    has_maintenance_ = std::ranges::count(in_effect, event_kind::maintenance, &event::kind) > 0;
    for (const auto& g : c.groups)
      if (!g.numbered) add_group(g.name.text);
    for (const auto& k : c.colocations) add_colocation(k);
    for (const auto& o : c.orders)
      if (o.kind == config::order_kind::mandatory) add_order(o);
  }

  std::vector<relation> result;

private:
  using enum relation_kind;

  bool is_numbered(const std::string& name) const { return c_.resources[members_of(c_, name)[0]].numbered.has_value(); }
  bool is_cloned(const std::string& name) const { return clone_of(c_, members_of(c_, name)[0]).has_value(); }

  // The members that can have the role.
  std::vector<term> each(const std::string& name, role in) const {
    std::vector<term> terms;
    for (const auto r : members_of(c_, name))
      if (in == role::started || c_.resources[r].promotable) terms.push_back({r, in});
    return terms;
  }
  std::vector<term> as_dependent(const std::string& name, role in) const {
    return is_numbered(name) ? each(name, in) : std::vector{each(name, in).front()};
  }
  std::vector<term> as_base(const std::string& name, role in) const {
    return is_numbered(name) ? each(name, in) : std::vector{each(name, in).back()};
  }

  // A colocation with a cloned group ignores members that are stopped on request. The manual does not say whether it
  // also ignores the later members, which are down as a result.
  std::vector<term> as_colocation_base(const std::string& name, role in) const {
    if (!is_cloned(name)) return as_base(name, in);
    const auto terms = each(name, in);
    auto last = terms.front();
    for (const auto r : members_of(c_, name)) {
      if (stopped_.contains(r) && !strict_) break;
      if (!stopped_.contains(r) && std::ranges::count(terms, r, &term::resource) > 0) last = {r, in};
    }
    return {last};
  }

  void add(relation rule, const std::vector<term>& dependents) {
    for (const auto dependent : dependents) {
      rule.dependent = dependent;
      result.push_back(rule);
    }
  }

  void add_group(const std::string& name) {
    const auto members = each(name, role::started), primaries = each(name, role::promoted);
    for (std::size_t i = 1; i < members.size(); ++i)
      result.push_back({after_on_node, members[i], {members[i - 1]}, "sequence of group " + name});
    for (std::size_t i = 1; i < primaries.size(); ++i) {
      const auto text = "joint promotion of group " + name;
      result.push_back({after_on_node, primaries[i], {primaries[i - 1]}, text});
      if (strict_ || !has_maintenance_) // a member in maintenance stays promoted when the others are demoted
        result.push_back({apart, {primaries[i].resource, role::unpromoted}, {primaries[i - 1]}, text});
      // The manual does not say whether a member is promoted while a later one is down.
      if (strict_) result.push_back({with, primaries[i - 1], {primaries[i]}, text});
    }
  }

  std::vector<node_set> places_by(const std::string& attribute) const {
    std::map<std::string, node_set> by_value;
    for (std::size_t n = 0; n < c_.nodes.size() && !attribute.empty(); ++n) {
      const auto& attributes = c_.nodes[n].attributes;
      by_value[attributes.contains(attribute) ? attributes.at(attribute) : ""] |= only(n);
    }
    std::vector<node_set> places;
    for (const auto& [value, nodes] : by_value) places.push_back(nodes);
    return places;
  }

  // A primary starts in the unpromoted role, so a better placement must allow that role on its node too.
  role passing(role in) const { return strict_ && in == role::unpromoted ? role::started : in; }

  void add_colocation(const config::colocation& k) {
    const auto own_role = passing(k.what_role.value_or(role::started));
    const auto other_role = k.with_role.value_or(role::started);
    relation rule{.text = fmt::format("colocation of {} with {}", k.what, k.with), .places = places_by(k.by)};
    if (k.weight.must()) {
      rule.kind = with;
      rule.others = as_colocation_base(k.with, other_role);
      add(rule, as_dependent(k.what, own_role));
      if (!strict_ || other_role == role::started) return;
      rule.others = as_colocation_base(k.with, role::started); // the last member, even if it is not promotable
      add(rule, as_dependent(k.what, own_role));
    } else if (k.weight.must_not() || (strict_ && k.weight.value() < 0)) { // a negative total score rules a node out
      rule.kind = apart;
      rule.others = each(k.with, passing(other_role));
      add(rule, each(k.what, own_role));
    }
  }

  static role role_after(config::action a) { return a == config::action::promote ? role::promoted : role::started; }

  void add_order(const config::order& o) {
    relation rule{.kind = after,
                  .others = as_base(o.first, role_after(o.first_action)),
                  .text = fmt::format("order of {} before {}", o.first, o.then),
                  .at_least = std::max(1U, o.at_least),
                  .only_to_start = !o.symmetrical && !strict_};
    for (const auto& alternative : o.or_first)
      for (const auto t : as_base(alternative, role_after(o.first_action))) rule.others.push_back(t);
    const auto dependents = as_dependent(o.then, role_after(o.then_action));
    add(rule, dependents);

    // The manual does not say how `interleave` applies to a promotion, to `or` and `at-least`, or to a numbered clone.
    const auto clone = clone_of(c_, dependents.front().resource);
    const bool is_simple = o.or_first.empty() && o.at_least == 0 && o.first_action == config::action::start;
    const bool is_local = strict_ ? is_cloned(o.first) || is_numbered(o.first) : is_cloned(o.first) && is_simple;
    rule.kind = after_on_node;
    if (clone && clone->interleave && is_local) add(rule, dependents);
  }

  const config::cluster& c_;
  bool strict_;
  bool has_maintenance_ = false;
  std::set<std::size_t> stopped_;
};

static std::vector<limit> limits_of(const config::cluster& c) {
  std::map<std::string, limit> by_text;
  const auto named = [&](const std::string& text) -> limit& {
    const limit unused{std::vector<int>(c.resources.size()), std::vector<int>(c.nodes.size()), text};
    return by_text.emplace(text, unused).first->second;
  };
  for (std::size_t n = 0; n < c.nodes.size(); ++n)
    for (const auto& [kind, amount] : c.nodes[n].capacity) named("capacity " + kind).capacity[n] = amount;
  for (std::size_t r = 0; r < c.resources.size(); ++r) {
    for (const auto& [kind, amount] : c.resources[r].uses) named("capacity " + kind).uses[r] = amount;
    if (const auto& numbered = c.resources[r].numbered) {
      auto& node_max = named("node-max of " + group_of(c, r)->name.text);
      node_max.uses[r] = 1;
      node_max.capacity.assign(c.nodes.size(), static_cast<int>(numbered->node_max));
    }
  }
  std::vector<limit> all;
  for (const auto& [text, rule] : by_text) all.push_back(rule);
  return all;
}

rules::rules(const config::cluster& c, const std::vector<event>& in_effect, const layout& before, reading how)
  : taken_as(how)
  , resources(node_rule_reader(c, in_effect, how).result)
  , relations(relation_reader(c, in_effect, how).result)
  , limits(limits_of(c)) {
  for (std::size_t r = 0; r < resources.size(); ++r) resources[r].kept = before[r].on(resources[r].frozen);
  for (const auto& e : in_effect)
    if (e.kind == event_kind::failing_start) failing.insert(members_of(c, e.subject).front());
}

std::set<std::size_t> rules::delayed() const {
  auto found = failing;
  for (std::size_t round = 0; round < resources.size(); ++round)
    for (const auto& rule : relations)
      if (rule.kind != relation_kind::apart &&
          std::ranges::any_of(rule.others, [&](term t) { return found.contains(t.resource); }))
        found.insert(rule.dependent.resource);
  return found;
}

static node_set widened(node_set nodes, const std::vector<node_set>& places) {
  for (const auto place : places)
    if (place & nodes) nodes |= place;
  return nodes;
}

node_set rules::offenders(const relation& rule, const layout& l, const layout& others) const {
  const auto all = rule.dependent.nodes_in(l);
  // An instance in maintenance stays even against a rule. But a better placement must not take its dependencies away.
  const auto bound = taken_as == reading::strict ? all : all & ~resources[rule.dependent.resource].frozen;
  node_set present = 0, movable = 0;
  unsigned count = 0;
  for (const auto& other : rule.others) {
    const auto nodes = other.nodes_in(others);
    present |= nodes;
    movable |= nodes & ~resources[other.resource].frozen;
    count += size_of(nodes);
  }
  if (rule.kind == relation_kind::after) return count >= rule.at_least ? 0 : bound;
  if (rule.kind != relation_kind::apart) return bound & ~widened(present, rule.places);
  return (bound & widened(present, rule.places)) | (all & widened(movable, rule.places));
}

bool rules::exceeds(const limit& rule, const layout& l) const {
  for (std::size_t n = 0; n < rule.capacity.size(); ++n) {
    int used = 0;
    for (std::size_t r = 0; r < l.size(); ++r)
      if (l[r].active & only(n)) used += rule.uses[r];
    if (used > rule.capacity[n]) return true;
  }
  return false;
}

} // namespace troupe::supervisor::brute_force
