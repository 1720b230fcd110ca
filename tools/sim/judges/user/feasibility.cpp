#include "tools/sim/judges/user/feasibility.hpp"

#include "actors/supervisor/testing/brute_force/search.hpp"

namespace troupe::sim {

namespace feasibility_detail {

namespace model = supervisor::brute_force;
using model::instances, model::only, model::size_of;

constexpr std::size_t max_model_nodes = 7;       // in a larger cluster nothing is moved to make room
constexpr std::size_t max_search_steps = 20'000; // a search that gives up accuses nobody

// The resources that are tied to one resource, and their serving instances.
struct component {
  component(const situation& w, const std::string& resource) {
    const auto& whole = w.config();
    const auto& tied = w.relations(resource).tied;
    const auto has = [&](const std::string& name) { return tied.contains(members_of(whole, name).front()); };
    const auto copy = [](const auto& from, auto& to, auto test) {
      std::ranges::copy_if(from, std::back_inserter(to), test);
    };
    c.nodes = whole.nodes;
    copy(whole.resources, c.resources, [&](const auto& r) { return tied.contains(r.name.text); });
    copy(whole.groups, c.groups, [&](const auto& g) { return has(g.name.text); });
    copy(whole.locations, c.locations, [&](const auto& l) { return has(l.what); });
    copy(whole.colocations, c.colocations, [&](const auto& k) { return has(k.what) && has(k.with); });
    copy(whole.orders, c.orders, [&](const auto& o) { return has(o.first) && has(o.then); });
    for (const auto& r : c.resources)
      serving.push_back({set_of(serving_nodes(w, {r.name.text})), set_of(serving_nodes(w, {r.name.text, true}))});
  }

  [[nodiscard]] model::node_set set_of(const nodes& list) const {
    model::node_set found = 0;
    for (std::size_t n = 0; n < c.nodes.size(); ++n)
      if (std::ranges::count(list, c.nodes[n].name) > 0) found |= only(n);
    return found;
  }

  // The manual's exceptions are per resource. Here one of them keeps the whole component in place.
  [[nodiscard]] bool may_move(const situation& w, const service& gaining) const {
    const auto priority = w.log().resource(gaining.resource)->priority;
    const auto yields = [&](const config::resource& r) {
      return r.critical && r.priority <= priority &&
             (r.priority < priority || !r.stickiness.value_or(w.config().stickiness).must()) &&
             directive_for(w, command::directive_kind::move, r.name.text) == nullptr;
    };
    const auto holds = [](const config::colocation& k) {
      return k.influence == false || (k.weight > score{} && !k.weight.must());
    };
    return std::ranges::all_of(c.resources, yields) && std::ranges::none_of(c.colocations, holds) &&
           std::ranges::none_of(c.locations, [](const auto& l) { return l.weight.must(); });
  }

  // A placement outside of `excluded` in which the service has `more` additional instances, and no other has fewer.
  [[nodiscard]] bool has_placement(const situation& w, const service& s, unsigned more, bool moves,
                                   model::node_set excluded = 0) const {
    model::rules rules(c, {}, serving, model::reading::strict);
    for (std::size_t i = 0; i < c.resources.size(); ++i) {
      const auto* group = model::group_of(c, i);
      const auto& name = c.resources[i].name.text;
      const auto allowed = set_of(allowed_nodes(w, {name})) & ~excluded;
      for (const auto member : model::members_of(c, group != nullptr && group->clone ? group->name.text : name))
        rules.resources[member].allowed &= allowed;
      rules.resources[i].promotable &= set_of(allowed_nodes(w, {name, true}));
    }
    const auto own = model::members_of(c, s.resource).front();
    const auto suffices = [&](std::size_t r, instances where) {
      const auto now = serving[r];
      const auto gain = r == own ? more : 0;
      return (moves || where.includes(now)) && size_of(where.active) >= size_of(now.active) + (s.promoted ? 0 : gain) &&
             size_of(where.promoted) >= size_of(now.promoted) + (s.promoted ? gain : 0);
    };
    return model::find_layout(rules, suffices, own, serving, max_search_steps).has_value();
  }

  config::cluster c;
  model::layout serving;
};

} // namespace feasibility_detail

// Nothing moves only to give a clone one more instance.
bool could_grow(const situation& w, const service& s) {
  using namespace feasibility_detail;
  if (w.config().nodes.size() > max_model_nodes) return hosts_for(w, s).size() > serving_count(w, s);
  const component tied(w, s.resource);
  const bool is_down = serving_count(w, s) == 0 && !w.log().resource(s.resource)->numbered;
  return tied.has_placement(w, s, 1, is_down && tied.may_move(w, s));
}

bool could_do_without(const situation& w, const service& s, const node_name& node) {
  using namespace feasibility_detail;
  if (w.config().nodes.size() > max_model_nodes) return false;
  component tied(w, s.resource);
  const auto leaving = tied.set_of({node});
  for (auto& each : tied.serving)
    if (size_of(each.active) > 1 && (each.promoted & leaving) == 0) each = each.on(~leaving);
  return tied.has_placement(w, s, 0, tied.may_move(w, s), leaving);
}

std::string broken_rule(const situation& w, const std::string& resource) {
  using namespace feasibility_detail;
  if (w.config().nodes.size() > max_model_nodes) return {};
  const component tied(w, resource);
  const model::rules rules(tied.c, {}, tied.serving, model::reading::lenient);
  for (std::size_t r = 0; r < tied.serving.size(); ++r)
    if (!rules.resources[r].permit(tied.serving[r])) return "locations or counts of " + tied.c.resources[r].name.text;
  for (const auto& rule : rules.relations)
    if (!rule.only_to_start && rules.offenders(rule, tied.serving, tied.serving) != 0) return rule.text;
  for (const auto& rule : rules.limits)
    if (rules.exceeds(rule, tied.serving)) return rule.text;
  return {};
}

} // namespace troupe::sim
