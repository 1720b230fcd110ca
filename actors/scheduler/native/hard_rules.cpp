#include "actors/scheduler/native/hard_rules.hpp"

#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/actions.hpp"
#include "messages/config/model.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace troupe::scheduler {

namespace hard_rule_detail {

using repair::active;
using repair::relation;
using repair::role_set;
using repair::source;
using repair::term;
using positions = std::vector<std::size_t>;

std::vector<std::string> capacity_names(const config::cluster& c) {
  std::set<std::string> names;
  for (const auto& r : c.resources)
    for (const auto& [name, amount] : r.uses) names.insert(name);
  return {names.begin(), names.end()};
}

const config::clone_options* clone_of(const situation& now, std::size_t resource) {
  return now.model().resources()[resource].clone;
}

role_set roles_of(std::optional<config::role> role) {
  return role == config::role::promoted     ? repair::promoted
         : role == config::role::unpromoted ? repair::unpromoted
                                            : active;
}

role_set roles_after(config::action action) {
  return action == config::action::promote ? repair::promoted : active;
}

class translator {
public:
  translator(const cluster::state& s, const situation& now)
    : state_(s)
    , now_(now)
    , c_(now.config())
    , m_(now.model()) {}

  repair::rule_set run() {
    out_.relations.reserve(c_.resources.size() + m_.colocations().size() + m_.orders().size());
    out_.limits.reserve(c_.resources.size());
    for (std::size_t g = 0; g < c_.groups.size(); ++g) c_.groups[g].numbered ? add_numbered(g) : add_group(g);
    for (std::size_t i = 0; i < m_.colocations().size(); ++i) add_colocation(i);
    for (std::size_t i = 0; i < m_.orders().size(); ++i) add_order(i);
    for (std::size_t r = 0; r < c_.resources.size(); ++r) add_counts(r);
    add_capacities();
    return std::move(out_);
  }

private:
  // --- what a name in a constraint stands for ---

  [[nodiscard]] static positions members_of(const config::subject& named, role_set roles = active) {
    positions out;
    for (const auto* r : named.members_in(roles != active)) out.push_back(r->position);
    return out;
  }

  [[nodiscard]] bool is_numbered(const positions& members) const {
    return !members.empty() && c_.resources[members.front()].numbered;
  }

  // A member follows the one before it, unless one of the two is unmanaged.
  [[nodiscard]] std::vector<term> leaders_of(const config::subject& named, role_set roles) const {
    const auto members = members_of(named, roles);
    std::vector<term> out;
    for (std::size_t i = 0; i < members.size(); ++i)
      if (i == 0 || is_numbered(members) || now_.unmanaged(members[i]) || now_.unmanaged(members[i - 1]))
        out.push_back({members[i], roles});
    return out;
  }

  // The instances that count as the whole of it in these roles.
  [[nodiscard]] std::vector<term> complete(const config::subject& named, role_set roles) const {
    const auto members = members_of(named, roles);
    std::vector<term> out;
    for (const auto r : members)
      if (is_numbered(members) || r == members.back()) out.push_back({r, roles});
    return out;
  }

  [[nodiscard]] std::vector<term> complete_for_colocation(const config::subject& named) const {
    auto members = members_of(named);
    if (clone_of(now_, members.front()) == nullptr) return complete(named, active);
    const auto is_stopped = [&](std::size_t r) { return now_.target(r) == config::role::stopped; };
    return {{*(std::find_if(members.begin() + 1, members.end(), is_stopped) - 1), active}};
  }

  // --- relations ---

  void add_group(std::size_t g) {
    const auto members = members_of(m_.groups()[g]);
    for (std::size_t i = 1; i < members.size(); ++i)
      out_.relations.push_back({.from = {source::kind::group, members[i]},
                                .subject = {members[i]},
                                .others = {{members[i - 1]}},
                                .influence = c_.resources[members[i]].critical});
    if (!c_.groups[g].clone) return;
    const auto primaries = members_of(m_.groups()[g], repair::promoted);
    for (std::size_t i = 0; primaries.size() > 1 && i < primaries.size(); ++i)
      out_.relations.push_back({.from = {source::kind::promoted_together, g},
                                .subject = {primaries[i], repair::promoted},
                                .others = {{primaries[(i + 1) % primaries.size()], repair::promoted}}});
  }

  std::shared_ptr<const positions> values_of(const std::string& attribute) {
    auto& known = attributes_[attribute];
    if (known) return known;
    std::map<std::optional<std::string>, std::size_t> numbers;
    positions by_node;
    for (const auto& n : c_.nodes) {
      const auto* value = cluster::known_of(state_, n.name, attribute);
      by_node.push_back(
          numbers.emplace(value != nullptr ? std::optional(*value) : std::nullopt, numbers.size()).first->second);
    }
    return known = std::make_shared<const positions>(std::move(by_node));
  }

  void add_colocation(std::size_t index) {
    const auto& [k, what, with] = m_.colocations()[index];
    if (!k.weight.must() && !k.weight.must_not()) return;
    const auto subjects = leaders_of(what, roles_of(k.what_role));
    const auto with_roles = roles_of(k.with_role);
    std::vector<std::vector<term>> targets;
    if (k.weight.must_not() || with_roles != active)
      targets.push_back(k.weight.must() ? complete(with, with_roles) : leaders_of(with, with_roles));
    if (k.weight.must())
      if (auto whole = complete_for_colocation(with);
          targets.empty() || targets.front().empty() || whole.front().resource != targets.front().front().resource)
        targets.push_back(std::move(whole));
    for (const auto& subject : subjects)
      for (const auto& others : targets)
        out_.relations.push_back({.from = {source::kind::colocation, index},
                                  .subject = subject,
                                  .others = others,
                                  .apart = k.weight.must_not(),
                                  .within = k.by.empty() ? repair::reach::node : repair::reach::attribute,
                                  .values = k.by.empty() ? nullptr : values_of(k.by),
                                  .influence = k.influence.value_or(c_.resources[subject.resource].critical)});
  }

  // Where it has that role, or is taking it.
  [[nodiscard]] positions nodes_in_role(const term& t) const {
    std::set<std::size_t> found;
    const auto look = [&](const cluster::holder_key& key, const cluster::holder& h) {
      const auto* up = std::get_if<cluster::running>(&h.now);
      const bool runs = (up != nullptr && up->healthy) || std::holds_alternative<cluster::starting>(h.now);
      if (const auto n = now_.node(key.node); n && runs && (role_set_of(h.role) & t.roles) != 0) found.insert(*n);
    };
    cluster::for_each_holder_of(state_, c_.resources[t.resource].name, look);
    return {found.begin(), found.end()};
  }

  void add_order(std::size_t index) {
    const auto& [o, firsts, then] = m_.orders()[index];
    if (!binds_placement(o)) return;
    const auto first_roles = roles_after(o.first_action);
    const auto first = members_of(*firsts.front());
    const bool counts = firsts.size() > 1 || o.at_least > 0 || is_numbered(first);
    std::vector<std::vector<term>> needs(1);
    for (const auto* named : firsts) std::ranges::copy(complete(*named, first_roles), std::back_inserter(needs[0]));
    if (!counts && first_roles != active && !c_.resources[first.back()].promotable)
      needs.push_back(complete(*firsts.front(), active));
    for (const auto& subject : leaders_of(then, roles_after(o.then_action))) {
      const auto* clone = clone_of(now_, subject.resource);
      const bool local = !counts && clone != nullptr && clone->interleave && clone_of(now_, first.front()) != nullptr;
      for (const auto& others : needs)
        out_.relations.push_back({.from = {source::kind::order, index},
                                  .subject = subject,
                                  .others = others,
                                  .at_least = std::max(o.at_least, 1U),
                                  .within = local ? repair::reach::node : repair::reach::cluster,
                                  .exempt = o.symmetrical ? positions{} : nodes_in_role(subject)});
    }
  }

  // --- limits ---

  void add_counts(std::size_t r) {
    const auto kind = clone_of(now_, r) != nullptr ? source::kind::clone_max : source::kind::single;
    out_.limits.push_back({{kind, r}, {{r}}, {}, static_cast<std::int64_t>(max_instances_of(now_, r))});
    if (!c_.resources[r].promotable) return;
    out_.limits.push_back({{source::kind::promoted_max, r},
                           {{r, repair::promoted}},
                           {},
                           static_cast<std::int64_t>(max_primaries_of(now_, r))});
  }

  void add_numbered(std::size_t g) {
    const auto& numbered = m_.groups()[g].members.front()->as_resource->numbered;
    out_.limits.push_back({{source::kind::node_max, g},
                           complete(m_.groups()[g], active),
                           std::vector<std::int64_t>(c_.nodes.size(), numbered ? numbered->node_max : 1)});
  }

  void add_capacities() {
    const auto names = capacity_names(c_);
    for (std::size_t i = 0; i < names.size(); ++i) {
      const auto amount_in = [&](const config::amounts& amounts) {
        const auto found = amounts.find(names[i]);
        return found == amounts.end() ? 0 : found->second;
      };
      repair::limit l{{source::kind::capacity, i}};
      for (std::size_t r = 0; r < c_.resources.size(); ++r)
        if (const auto amount = amount_in(c_.resources[r].uses); amount > 0) l.terms.push_back({r, active, amount});
      for (const auto& n : c_.nodes) l.on_node.push_back(amount_in(n.capacity));
      if (!l.terms.empty()) out_.limits.push_back(std::move(l));
    }
  }

  const cluster::state& state_;
  const situation& now_;
  const config::cluster& c_;
  const config::model& m_;
  std::map<std::string, std::shared_ptr<const positions>> attributes_;
  repair::rule_set out_;
};

std::string in_role(const std::string& name, std::optional<config::role> role) {
  return roles_of(role) == active ? name : fmt::format("{} ({})", name, name_of(*role));
}

std::string text_of(const config::colocation& k) {
  return fmt::format("{} must {}run with {}{}", in_role(k.what, k.what_role), k.weight.must() ? "" : "not ",
                     in_role(k.with, k.with_role), k.by.empty() ? "" : " by " + k.by);
}

std::string text_of(const config::order& o) {
  auto firsts = o.first;
  for (const auto& name : o.or_first) firsts += " or " + name;
  return fmt::format("{} must {} after {}{}{}", o.then,
                     o.then_action == config::action::promote ? "be promoted" : "start",
                     o.first_action == config::action::promote ? "the promotion of " : "",
                     o.at_least > 1 ? fmt::format("{} instances of ", o.at_least) : "", firsts);
}

std::string text_of_member(const config::cluster& c, const resource_name& member) {
  for (const auto& g : c.groups)
    if (const auto at = std::ranges::find(g.members, member); at != g.members.end())
      return fmt::format("{} follows {} in group {}", member.text, std::prev(at)->text, g.name.text);
  return member.text;
}

} // namespace hard_rule_detail

repair::rule_set hard_rules(const cluster::state& s, const situation& now) {
  return hard_rule_detail::translator(s, now).run();
}

bool binds_placement(const config::order& o) {
  return o.kind == config::order_kind::mandatory && brings_up(o.first_action) && brings_up(o.then_action);
}

std::size_t max_instances_of(const situation& now, std::size_t resource) {
  const auto* clone = hard_rule_detail::clone_of(now, resource);
  return clone == nullptr ? 1 : clone->max ? *clone->max : now.config().nodes.size();
}

std::size_t max_primaries_of(const situation& now, std::size_t resource) {
  const auto& r = now.model().resources()[resource];
  if (!r.promotable()) return 0;
  const auto& members = r.parent != nullptr ? r.parent->members : r.members; // the first promotable one decides
  return (*std::ranges::find_if(members, &config::subject::promotable))->as_resource->promotable->max;
}

std::string text_of(const repair::source& from, const config::cluster& c) {
  using enum repair::source::kind;
  const auto resource = [&] { return c.resources[from.index].name; };
  switch (from.is) {
  case colocation: return hard_rule_detail::text_of(c.colocations[from.index]);
  case order: return hard_rule_detail::text_of(c.orders[from.index]);
  case group: return hard_rule_detail::text_of_member(c, resource());
  case promoted_together: return "the members of " + c.groups[from.index].name.text + " are promoted together";
  case single: return resource().text + " runs on one node";
  case clone_max: return "clone.max of " + resource().text;
  case promoted_max: return "promotable.max of " + resource().text;
  case node_max: return "clone.node-max of " + c.groups[from.index].name.text;
  case capacity: return "the capacity for " + hard_rule_detail::capacity_names(c)[from.index];
  }
  return {};
}

} // namespace troupe::scheduler
