#include "actors/supervisor/testing/brute_force/shrink.hpp"

#include "actors/supervisor/testing/brute_force/generator.hpp"
#include "actors/supervisor/testing/brute_force/trial.hpp"

#include <algorithm>
#include <functional>

namespace troupe::supervisor::brute_force {

static void remove_references(scenario& s, const std::string& name) {
  auto& c = s.configuration;
  for (auto& g : c.groups) std::erase(g.members, resource_name{name});
  for (auto& o : c.orders) std::erase(o.or_first, name);
  std::erase_if(c.locations, [&](const auto& l) { return l.what == name; });
  std::erase_if(c.tickets, [&](const auto& t) { return t.what == name; });
  std::erase_if(c.colocations, [&](const auto& k) { return k.what == name || k.with == name; });
  std::erase_if(c.orders, [&](const auto& o) { return o.first == name || o.then == name; });
  std::erase_if(s.events, [&](const event& e) { return e.subject == name; });
}

static void remove_with_members(scenario& s, const std::string& name) {
  auto& c = s.configuration;
  const auto* group = group_named(c, name);
  for (const auto& member : group ? group->members : std::vector{resource_name{name}}) {
    remove_references(s, member.text);
    std::erase_if(c.resources, [&](const auto& r) { return r.name == member; });
  }
  remove_references(s, name);
  std::erase_if(c.groups, [&](const auto& g) { return g.name.text == name; });
}

// All scenarios that are simpler by one step.
class simplifications {
public:
  explicit simplifications(const scenario& s)
    : s_(s) {
    const auto& c = s.configuration;
    for (std::size_t i = s.events.size(); i-- > 0;) add([&](scenario& less) { erase_at(less.events, i); });
    for (const auto& g : c.groups) add([&](scenario& less) { remove_with_members(less, g.name.text); });
    for (const auto& r : c.resources)
      if (!r.numbered) add([&](scenario& less) { remove_with_members(less, r.name.text); });
    without_each(&config::cluster::locations);
    without_each(&config::cluster::colocations);
    without_each(&config::cluster::orders);
    without_each(&config::cluster::tickets);
    add([](scenario& less) { less.cold = false; });
    add([](scenario& less) { less.staggered = false; });
    add([](scenario& less) { less.configuration.stickiness = score{1}; });
    add([](scenario& less) { less.configuration.nodes.pop_back(); });
    without_keys();
  }

  std::vector<scenario> result;

private:
  template <class T>
  static void erase_at(std::vector<T>& items, std::size_t i) {
    items.erase(items.begin() + static_cast<std::ptrdiff_t>(i));
  }

  void add(const std::function<void(scenario&)>& change) {
    auto less = s_;
    change(less);
    const auto& c = less.configuration;
    for (auto& e : less.events)
      if (e.nodes == all_nodes(s_.configuration)) e.nodes = all_nodes(c);
    std::erase_if(less.events, [&](const event& e) {
      return !is_subset(e.nodes, all_nodes(c)) || (e.kind == event_kind::revoked_ticket && c.tickets.empty());
    });
    const bool differs = c != s_.configuration || less.events.size() != s_.events.size() || less.cold != s_.cold ||
                         less.staggered != s_.staggered;
    if (differs && c.nodes.size() > 1 && !c.resources.empty()) result.push_back(std::move(less));
  }

  template <class T>
  void without_each(std::vector<T> config::cluster::* list) {
    for (std::size_t i = 0; i < (s_.configuration.*list).size(); ++i)
      add([&](scenario& less) { erase_at(less.configuration.*list, i); });
  }

  // Resets the key in all items at once, which keeps the instances of a numbered clone alike.
  template <class T, class Value>
  void without_key(std::vector<T> config::cluster::* list, Value T::* key) {
    add([&](scenario& less) {
      for (auto& item : less.configuration.*list) item.*key = T{}.*key;
    });
  }

  void without_keys() {
    using config::cluster;
    without_key(&cluster::resources, &config::resource::uses);
    without_key(&cluster::resources, &config::resource::priority);
    without_key(&cluster::resources, &config::resource::stickiness);
    without_key(&cluster::resources, &config::resource::failure_threshold);
    without_key(&cluster::resources, &config::resource::critical);
    without_key(&cluster::colocations, &config::colocation::by);
    without_key(&cluster::colocations, &config::colocation::influence);
    without_key(&cluster::orders, &config::order::or_first);
    without_key(&cluster::orders, &config::order::at_least);
    without_key(&cluster::orders, &config::order::symmetrical);
    without_key(&cluster::nodes, &config::node::attributes);
    if (std::ranges::all_of(s_.configuration.resources, [](const auto& r) { return r.uses.empty(); }))
      without_key(&cluster::nodes, &config::node::capacity);
  }

  const scenario& s_;
};

scenario shrink(scenario failing, defect_kind kind) {
  const auto still_fails = [&](const scenario& less) {
    const auto found = is_valid(less.configuration) ? play(less).found : std::nullopt;
    return found && found->kind == kind;
  };
  for (;;) {
    const auto candidates = simplifications(failing).result;
    const auto next = std::ranges::find_if(candidates, still_fails);
    if (next == candidates.end()) return failing;
    failing = *next;
  }
}

} // namespace troupe::supervisor::brute_force
