#include "actors/scheduler/repair/rules.hpp"

#include "messages/types/assert.hpp"

namespace troupe::scheduler::repair {

namespace rule_detail {

bool has(const grid& g, const term& t, std::size_t node) {
  return (g[{t.resource, node}] & t.roles) != 0;
}

// Calls visit(term, node) for each cell that the relation reads on behalf of a subject on `node`, until it is false.
template <class Visit>
void for_each_other(const relation& r, std::size_t node, std::size_t nodes, Visit visit) {
  const bool local = r.within == reach::node;
  for (const auto& other : r.others)
    for (auto n = local ? node : 0; n < (local ? node + 1 : nodes); ++n)
      if ((r.within != reach::attribute || (*r.values)[n] == (*r.values)[node]) && !visit(other, n)) return;
}

bool is_broken(const relation& r, std::size_t node, const grid& g) {
  if (!has(g, r.subject, node) || std::ranges::binary_search(r.exempt, node)) return false;
  std::size_t found = 0;
  for_each_other(r, node, g.nodes(), [&](const term& other, std::size_t n) {
    found += has(g, other, n) ? 1 : 0;
    return found < r.at_least;
  });
  return (found >= r.at_least) == r.apart;
}

std::int64_t usage(const limit& l, std::size_t node, const grid& g) {
  std::int64_t sum = 0;
  for (const auto& t : l.terms) {
    const auto instances = l.on_node.empty() ? count_of(g, t.resource, t.roles) : has(g, t, node) ? 1 : 0;
    sum += t.weight * static_cast<std::int64_t>(instances);
  }
  return sum;
}

bool is_broken(const limit& l, std::size_t node, const grid& g) {
  return usage(l, node, g) > (l.on_node.empty() ? l.in_cluster : l.on_node[node]);
}

literal removal(const term& t, std::size_t node) {
  return {{t.resource, node}, without(any_role, t.roles)};
}

} // namespace rule_detail

bool is_broken(const rule_set& rules, check c, const grid& g) {
  const auto* r = rules.relation_at(c.rule);
  return r != nullptr ? rule_detail::is_broken(*r, c.node, g)
                      : rule_detail::is_broken(rules.limit_at(c.rule), c.node, g);
}

std::vector<literal> remedies(const rule_set& rules, check c, const grid& g) {
  using namespace rule_detail;
  std::vector<literal> out;
  if (const auto* r = rules.relation_at(c.rule)) {
    out.push_back(removal(r->subject, c.node));
    for_each_other(*r, c.node, g.nodes(), [&](const term& other, std::size_t n) {
      if (has(g, other, n) != r->apart) return true;
      out.push_back(r->apart ? removal(other, n) : literal{{other.resource, n}, other.roles});
      return !r->apart;
    });
    return out;
  }
  const auto& l = rules.limit_at(c.rule);
  for (const auto& t : l.terms)
    for (auto n = c.node; n < (l.on_node.empty() ? g.nodes() : c.node + 1); ++n)
      if (has(g, t, n)) out.push_back(removal(t, n));
  return out;
}

std::vector<check> violations(const rule_set& rules, const grid& g) {
  std::vector<check> out;
  std::size_t rule = 0;
  for (const auto& r : rules.relations) {
    const auto subject = g.row(r.subject.resource);
    for (std::size_t n = 0; n < subject.size(); ++n)
      if ((subject[n] & r.subject.roles) != 0 && rule_detail::is_broken(r, n, g)) out.push_back({rule, n});
    ++rule;
  }
  for (const auto& l : rules.limits) {
    for (std::size_t n = 0; n < std::max<std::size_t>(l.on_node.size(), 1); ++n)
      if (rule_detail::is_broken(l, n, g)) out.push_back({rule, n});
    ++rule;
  }
  return out;
}

void waive(rule_set& rules, check c, const grid& g) {
  TROUPE_ASSERT(is_broken(rules, c, g), "only a broken rule is waived");
  if (c.rule < rules.relations.size()) {
    auto& exempt = rules.relations[c.rule].exempt;
    exempt.insert(std::ranges::lower_bound(exempt, c.node), c.node);
    return;
  }
  auto& l = rules.limits[c.rule - rules.relations.size()];
  (l.on_node.empty() ? l.in_cluster : l.on_node[c.node]) = rule_detail::usage(l, c.node, g);
}

void for_each_resource(const rule_set& rules, std::size_t rule, const std::function<void(std::size_t)>& visit) {
  const auto* r = rules.relation_at(rule);
  if (r != nullptr) visit(r->subject.resource);
  for (const auto& t : r != nullptr ? r->others : rules.limit_at(rule).terms) visit(t.resource);
}

rule_index::rule_index(const rule_set& rules, std::size_t resources, std::size_t nodes)
  : nodes_(nodes)
  , rules_of_(resources) {
  for (const auto& r : rules.relations)
    extents_.push_back(r.within == reach::node ? extent::same_node : extent::all_nodes);
  for (const auto& l : rules.limits) extents_.push_back(l.on_node.empty() ? extent::once : extent::same_node);
  for (std::size_t rule = 0; rule < rules.size(); ++rule)
    for_each_resource(rules, rule, [&](std::size_t resource) {
      auto& own = rules_of_[resource];
      if (own.empty() || own.back() != rule) own.push_back(rule);
    });
}

void rule_index::add_checks(position changed, std::vector<check>& to) const {
  for (const auto rule : rules_of_[changed.resource]) {
    if (extents_[rule] != extent::all_nodes) {
      to.push_back({rule, extents_[rule] == extent::once ? 0 : changed.node});
      continue;
    }
    for (std::size_t n = 0; n < nodes_; ++n) to.push_back({rule, n});
  }
}

} // namespace troupe::scheduler::repair
