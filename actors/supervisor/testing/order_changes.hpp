// For all_orders.test.cpp: the states in which a graph begins, and the changes and failures that strike it.
#pragma once

#include "actors/supervisor/testing/order_graphs.hpp"

namespace troupe::supervisor::order_check {

using cluster::test::script;

// Of the instance on the resource's own node. The second instance of a clone runs, except that it is stopped with the
// first one if the graph is not spread.
enum class phase : std::uint8_t { stopped, running, starting, stopping, failed, promoted };

inline void enter(script& c, const char* r, const char* n, phase wanted) {
  if (wanted == phase::stopped) return;
  REQUIRE(c.start(r, n) == refusal::none);
  if (wanted == phase::starting) return;
  c.done(r, n);
  if (wanted == phase::stopping) c.stop(r, n);
  if (wanted == phase::failed) c.report(n, {command::monitored{resource_name{r}, 0, false, 7, "gone"}});
  if (wanted == phase::promoted && c.act(config::action::promote, r, n) == refusal::none) c.done(r, n);
  REQUIRE(c.last.answer.refused == refusal::none);
}

inline void enter(script& c, const graph& g, const std::vector<phase>& phases) {
  for (std::size_t r = 0; r < phases.size(); ++r) {
    const auto name = g.name(r);
    enter(c, name.c_str(), g.home(r), phases[r]);
    if (g.kinds[r] != kind::plain && (g.spread || phases[r] != phase::stopped))
      enter(c, name.c_str(), "n2", phase::running);
  }
}

struct change {
  enum class event : std::uint8_t { none, failure, stop, ban, parameters, standby, node_loss };
  std::string text;
  graph after;
  event what = event::none;
  std::size_t resource = 0;
  std::optional<std::size_t> unmanaged{}; // this resource is put in maintenance first
  bool without_quorum = false;            // n1 then loses quorum, before any action
};

// The members of a group close ranks.
inline graph without_resource(graph g, std::size_t r) {
  auto members = g.group();
  std::erase(members, r);
  std::erase_if(g.rules, [&](const rule& o) { return o.first == r || o.then == r || o.is == tie::group; });
  for (std::size_t i = 1; i < members.size(); ++i) g.rules.push_back({members[i - 1], members[i], tie::group});
  g.kinds[r] = kind::removed;
  return g;
}

// A changed order stops nothing by itself, so n1 goes into standby after each of these changes.
inline void add_order_changes(std::vector<change>& to, const graph& g) {
  auto add = [&](const std::string& text, graph after) {
    auto starts = after.rules; // `troupe check` refuses a cycle of starts
    std::erase_if(starts, [](const rule& o) { return o.is == tie::stops_only; });
    for (auto& o : starts) o.is = tie::mandatory;
    if (std::ranges::none_of(starts, [&](const rule& o) { return leads(starts, o.then, o.first); }))
      to.push_back({text + ", and standby", std::move(after), change::event::standby});
  };
  for (std::size_t i = 0; i < g.rules.size(); ++i) {
    if (g.rules[i].is == tie::group || g.rules[i].is == tie::alternative) continue;
    auto removed = g, reversed = g;
    removed.rules.erase(removed.rules.begin() + static_cast<std::ptrdiff_t>(i));
    add(fmt::format("order {} is removed", i), removed);
    auto& o = reversed.rules[i];
    o = {o.then, o.first, o.is, o.then_promoted, o.first_promoted};
    if (o.is != tie::stops_only) add(fmt::format("order {} is reversed", i), reversed);
  }
  if (g.group().empty()) return;
  auto dissolved = g, reversed = g;
  std::erase_if(dissolved.rules, [](const rule& o) { return o.is == tie::group; });
  add("the group is dissolved", dissolved);
  for (auto& o : reversed.rules)
    if (o.is == tie::group) std::swap(o.first, o.then);
  add("the group is reversed", reversed);
}

// Each resource in maintenance, with each change that stops another one.
inline std::vector<change> maintenance_changes_for(const graph& g) {
  using enum change::event;
  std::vector<change> out;
  for (std::size_t kept = 0; kept < g.kinds.size(); ++kept) {
    const auto text = "maintenance of " + g.name(kept) + ", and ";
    out.push_back({text + "standby of n1", g, standby, 0, kept});
    out.push_back({text + "no quorum", g, none, 0, kept, true});
    for (std::size_t r = 0; r < g.kinds.size(); ++r)
      for (const auto& [name, what] : {std::pair{"failure", failure}, {"stop", stop}, {"ban", ban}})
        if (r != kept) out.push_back({text + name + " of " + g.name(r), g, what, r, kept});
  }
  return out;
}

inline std::vector<change> changes_for(const graph& g) {
  using enum change::event;
  std::vector<change> out{{"nothing", g}, {"standby of n1", g, standby}, {"loss of n1", g, node_loss}};
  auto empty = g;
  for (std::size_t r = 0; r < g.kinds.size(); ++r) {
    out.push_back({"failure of " + g.name(r), g, failure, r});
    out.push_back({"stop of " + g.name(r), g, stop, r});
    out.push_back({"ban of " + g.name(r), g, ban, r});
    out.push_back({"new parameters of " + g.name(r), g, parameters, r});
    out.push_back({"removal of " + g.name(r), without_resource(g, r)});
    empty = without_resource(empty, r);
  }
  out.push_back({"removal of all", empty});
  add_order_changes(out, g);
  for (auto one : std::vector(out)) {
    if (one.what != none && one.after.rules == g.rules) continue;
    one.text += ", and no quorum";
    one.without_quorum = true;
    out.push_back(std::move(one));
  }
  return out;
}

// Its open action fails, or else its monitor. False: there is nothing that could fail.
inline bool fail(script& c, const char* r, const char* n) {
  const auto* h = c.held(r, n);
  if (h == nullptr) return false;
  if (h->open) return c.done(r, n, command::act_end::failed, 1) == refusal::none;
  return std::get<cluster::running>(h->now).healthy &&
         c.report(n, {command::monitored{resource_name{r}, 0, false, 7, "gone"}}) == refusal::none;
}

// Calls `noted` after each command. False: the change is impossible in this state.
template <class Noted>
bool strike(script& c, const graph& g, const change& one, Noted noted) {
  using enum change::event;
  using command::directive_kind;
  const auto name = g.name(one.resource);
  const auto request = [&](command::body what) {
    REQUIRE(c.operator_says(std::move(what)) == refusal::none);
    noted();
  };
  if (one.what == parameters || one.after.rules != g.rules) {
    auto next = configuration_of(one.after);
    for (auto& r : next.resources)
      if (one.what == parameters && r.name.text == name) r.params["size"] = "2";
    request(command::config_set{c.s.version_of(cluster::configuration_key{}), std::move(next)});
  }
  if (one.unmanaged)
    request(command::directive{.kind = directive_kind::maintenance, .subject = g.name(*one.unmanaged)});
  if (one.what == standby) request(command::directive{.kind = directive_kind::standby, .subject = "n1"});
  if (one.what == stop)
    request(command::directive{.kind = directive_kind::target_role, .subject = name, .role = config::role::stopped});
  if (one.what == ban)
    request(command::directive{.kind = directive_kind::ban, .subject = name, .node = node_name{g.home(one.resource)}});
  if (one.what == node_loss) REQUIRE(c.lose("n1") == refusal::none);
  if (one.what == failure && !fail(c, name.c_str(), g.home(one.resource))) return false;
  if (one.what == node_loss || one.what == failure) noted();
  return true;
}

} // namespace troupe::supervisor::order_check
