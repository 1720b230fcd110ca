// For all_orders.test.cpp: small graphs of orders, their enumeration and their configuration.
#pragma once

#include "actors/supervisor/testing/planned.hpp"

#include <fmt/format.h>

#include <numeric>
#include <set>

namespace troupe::supervisor::order_check {

// Only `clone` is interleaved. All but `plain` have instances on n1 and n2.
enum class kind : std::uint8_t { plain, clone, loose_clone, promotable, removed };

enum class tie : std::uint8_t {
  mandatory,
  group, // `then` is the next member
  optional,
  one_way,     // symmetrical = false
  stops_only,  // an order of two stops: `then` stops before `first`
  alternative, // all of these with the same `then` are one order with `or`
};

struct rule {
  std::size_t first = 0, then = 0;
  tie is = tie::mandatory;
  bool first_promoted = false, then_promoted = false; // the order names the promotion, and not the start
  auto operator<=>(const rule&) const = default;
};

struct graph {
  std::vector<kind> kinds;
  std::vector<rule> rules;
  bool spread = false; // the plain resources outside the group alternate between n1 and n2; otherwise all prefer n1

  // Names rise along the orders in one layout and fall in the other, because resources are examined by name.
  [[nodiscard]] std::string name(std::size_t r) const { return {"abcd"[spread ? kinds.size() - 1 - r : r]}; }
  [[nodiscard]] std::size_t number_of(const resource_name& resource) const {
    std::size_t r = 0;
    while (name(r) != resource.text) ++r;
    return r;
  }
  [[nodiscard]] std::vector<std::size_t> group() const {
    std::vector<std::size_t> members;
    for (std::size_t round = 0; round < kinds.size(); ++round)
      for (const auto& o : rules) {
        if (o.is != tie::group) continue;
        if (members.empty()) members = {o.first, o.then};
        if (o.first == members.back()) members.push_back(o.then);
        if (o.then == members.front()) members.insert(members.begin(), o.first);
      }
    return members;
  }
  [[nodiscard]] bool is_member(std::size_t r) const { return std::ranges::count(group(), r) > 0; }
  [[nodiscard]] const char* home(std::size_t r) const {
    return spread && kinds[r] == kind::plain && !is_member(r) && r % 2 == 1 ? "n2" : "n1";
  }
  // The dependent needs the instance on its own node.
  [[nodiscard]] bool is_local(const rule& o) const {
    return o.is == tie::group || (o.is != tie::stops_only && o.is != tie::alternative &&
                                  kinds[o.first] != kind::plain && kinds[o.then] == kind::clone);
  }
};

// `from` stops after `to`, directly or through others.
inline bool leads(const std::vector<rule>& rules, std::size_t from, std::size_t to) {
  std::set reached{from};
  for (std::size_t round = 0; round < rules.size(); ++round)
    for (const auto& o : rules)
      if (o.is != tie::one_way && reached.contains(o.first)) reached.insert(o.then);
  return reached.contains(to);
}

inline std::string text_of(const graph& g) {
  static constexpr std::array kinds{"plain", "clone", "loose clone", "promotable", "removed"};
  static constexpr std::array ties{"mandatory", "group", "optional", "one way", "stops only", "alternative"};
  std::string out = g.spread ? "spread:" : "together:";
  for (std::size_t r = 0; r < g.kinds.size(); ++r)
    out += fmt::format(" {} {};", kinds.at(static_cast<std::size_t>(g.kinds[r])), g.name(r));
  for (const auto& o : g.rules)
    out += fmt::format(" {}{} -> {}{} {};", o.first_promoted ? "promoted " : "", g.name(o.first),
                       o.then_promoted ? "promoted " : "", g.name(o.then), ties.at(static_cast<std::size_t>(o.is)));
  return out;
}

inline config::order order_of(const graph& g, const rule& o) {
  if (o.is == tie::stops_only) return {g.name(o.then), config::action::stop, g.name(o.first), config::action::stop};
  const auto action = [](bool promoted) { return promoted ? config::action::promote : config::action::start; };
  return {g.name(o.first),
          action(o.first_promoted),
          g.name(o.then),
          action(o.then_promoted),
          o.is == tie::optional ? config::order_kind::optional : config::order_kind::mandatory,
          o.is != tie::one_way};
}

// n3 runs nothing. It fences the other nodes.
inline config::cluster configuration_of(const graph& g) {
  std::vector<config::resource> resources;
  std::vector<config::location> locations;
  const config::clone_options two{.max = 2};
  for (std::size_t r = 0; r < g.kinds.size(); ++r) {
    if (g.kinds[r] == kind::removed) continue;
    auto& one = resources.emplace_back(ready_test::plain(g.name(r).c_str()));
    locations.push_back({g.name(r), node_name{g.home(r)}, score{100}});
    locations.push_back({g.name(r), node_name{"n3"}, score::minus_infinity()});
    if (g.kinds[r] == kind::plain || g.is_member(r)) continue;
    one.clone = two;
    one.clone->interleave = g.kinds[r] == kind::clone;
    if (g.kinds[r] != kind::promotable) continue;
    one.promotable.emplace().score = 5;
    one.target = config::role::promoted;
  }
  auto c = ready_test::of(std::move(resources));
  c.locations = std::move(locations);
  std::map<std::size_t, config::order> choices; // by dependent
  for (const auto& o : g.rules) {
    if (o.is != tie::group && o.is != tie::alternative) c.orders.push_back(order_of(g, o));
    if (o.is == tie::alternative && !choices.emplace(o.then, order_of(g, o)).second)
      choices.at(o.then).or_first.push_back(g.name(o.first));
  }
  for (const auto& [then, choice] : choices) c.orders.push_back(choice);
  if (const auto members = g.group(); !members.empty()) {
    auto& group = c.groups.emplace_back();
    group.name = config::group_name{"g"};
    for (const auto r : members) group.members.emplace_back(g.name(r));
    if (g.kinds[members.front()] == kind::clone) group.clone.emplace(two).interleave = true;
  }
  return c;
}

// Calls `visit` with each vector of `size` digits below `base`.
template <class Visit>
void for_each_number(std::size_t size, std::size_t base, Visit visit) {
  for (std::vector<std::size_t> digits(size);;) {
    visit(digits);
    auto at = digits.begin();
    for (; at != digits.end() && ++*at == base; ++at) *at = 0;
    if (at == digits.end()) return;
  }
}

// It is connected, only promotable resources are promoted, no alternative is alone, and there is at most one group, of
// one kind of resource.
inline bool is_valid(const graph& g) {
  std::set<std::size_t> connected{0};
  for (std::size_t round = 0; round < g.kinds.size(); ++round)
    for (const auto& o : g.rules)
      if (connected.contains(o.first) || connected.contains(o.then)) connected.insert({o.first, o.then});
  const auto links = static_cast<std::size_t>(std::ranges::count(g.rules, tie::group, &rule::is));
  const auto fits = [&](const rule& o) {
    const auto first = g.kinds[o.first], then = g.kinds[o.then];
    const auto is_other_choice = [&](const rule& x) { return x.is == o.is && x.then == o.then && x.first != o.first; };
    if (o.is == tie::alternative && std::ranges::none_of(g.rules, is_other_choice)) return false;
    return (!o.first_promoted || first == kind::promotable) && (!o.then_promoted || then == kind::promotable) &&
           (o.is != tie::group || (first == then && first <= kind::clone));
  };
  return connected.size() == g.kinds.size() && std::ranges::all_of(g.rules, fits) &&
         (links == 0 || g.group().size() == links + 1);
}

// Equal for graphs that differ only in the numbers of their resources.
inline std::pair<std::vector<kind>, std::vector<rule>> canonical(const graph& g) {
  std::set<std::pair<std::vector<kind>, std::vector<rule>>> all;
  std::vector<std::size_t> number(g.kinds.size());
  std::iota(number.begin(), number.end(), 0);
  do {
    auto kinds = g.kinds;
    auto rules = g.rules;
    for (std::size_t r = 0; r < kinds.size(); ++r) kinds[number[r]] = g.kinds[r];
    for (auto& o : rules) o.first = number[o.first], o.then = number[o.then];
    std::sort(rules.begin(), rules.end());
    all.emplace(std::move(kinds), std::move(rules));
  } while (std::next_permutation(number.begin(), number.end()));
  return *all.begin();
}

// Each pair of resources has none or one of `rules`, whose ends are 0 for the lower number and 1 for the higher one.
inline std::vector<graph> all_graphs(std::size_t size, const std::vector<kind>& kinds, const std::vector<rule>& rules,
                                     bool only_chains) {
  std::vector<std::array<std::size_t, 2>> pairs;
  for (std::size_t then = 1; then < size; ++then)
    for (std::size_t first = only_chains ? then - 1 : 0; first < then; ++first) pairs.push_back({first, then});
  std::vector<graph> out;
  std::set<std::pair<std::vector<kind>, std::vector<rule>>> seen;
  for_each_number(size, kinds.size(), [&](const auto& kind_of) {
    for_each_number(pairs.size(), rules.size() + 1, [&](const auto& rule_of) {
      graph g;
      for (const auto k : kind_of) g.kinds.push_back(kinds[k]);
      for (std::size_t p = 0; p < pairs.size(); ++p) {
        if (rule_of[p] == rules.size()) continue;
        auto& o = g.rules.emplace_back(rules[rule_of[p]]);
        o.first = pairs[p].at(o.first), o.then = pairs[p].at(o.then);
      }
      if (is_valid(g) && seen.insert(canonical(g)).second) out.push_back(std::move(g));
    });
  });
  return out;
}

} // namespace troupe::supervisor::order_check
