#include "tools/sim/judges/user/dependencies.hpp"

#include "tools/sim/judges/log_observer.hpp"

namespace troupe::sim {

namespace dependency_detail {

constexpr auto promoted = config::role::promoted;
using graph = std::map<std::string, resource_names>;

resource_names reachable(graph& edges, const std::string& from) {
  resource_names found{from};
  for (std::vector<std::string> open{from}; !open.empty();) {
    const auto& next = edges[open.back()];
    open.pop_back();
    for (const auto& r : next)
      if (found.insert(r).second) open.push_back(r);
  }
  return found;
}

struct builder {
  const config::cluster& c;
  std::map<std::string, dependencies> all{};
  graph tied{}, waits{};

  static void link(graph& g, const std::string& a, const std::string& b) { g[a].insert(b), g[b].insert(a); }
  void tie(const std::string& a, const std::string& b) { link(tied, a, b), link(waits, a, b); }
  void add_need(const std::string& of, const dependencies::need& need) {
    all[of].needs.push_back(need);
    tie(of, need.resource);
  }
  void each_pair(const std::string& a, const std::string& b, auto use) {
    for (const auto& x : members_of(c, a))
      for (const auto& y : members_of(c, b)) use(x, y);
  }

  void add(const config::group& g) {
    for (std::size_t i = 0; i < g.members.size(); ++i) {
      all[g.members[i].text].group = g.name.text;
      tie(g.members[i].text, g.members[0].text);
      if (i > 0 && !g.numbered) add_need(g.members[i].text, {g.members[i - 1].text, false, true, true});
    }
  }
  void add(const config::order& o) {
    auto firsts = o.or_first;
    firsts.push_back(o.first);
    for (const auto& first : firsts)
      each_pair(first, o.then, [&](const auto& x, const auto& y) {
        if (o.kind != config::order_kind::mandatory) return link(waits, x, y);
        add_need(y, {x, o.first_action == config::action::promote, is_clone(c, x) && is_clone(c, y), o.or_first.empty(),
                     o.then_action == config::action::promote});
      });
  }
  void add(const config::colocation& k) {
    each_pair(k.what, k.with, [&](const auto& x, const auto& y) {
      if (k.weight.must()) add_need(x, {y, k.with_role == promoted, k.by.empty(), false, k.what_role == promoted});
      if (k.weight < score{}) tie(x, y);
    });
  }
  void add(const config::resource& r) {
    if (r.params.contains("needs")) all[r.name.text].needs.push_back({r.params.at("needs")});
    for (const auto& other : c.resources)
      if (!r.uses.empty() && !other.uses.empty()) tie(r.name.text, other.name.text);
  }
};

} // namespace dependency_detail

std::map<std::string, dependencies> dependencies_in(const config::cluster& c) {
  using namespace dependency_detail;
  builder b{c};
  for (const auto& each : c.groups) b.add(each);
  for (const auto& each : c.orders) b.add(each);
  for (const auto& each : c.colocations) b.add(each);
  for (const auto& each : c.resources) b.add(each);
  for (const auto& r : c.resources) {
    auto& d = b.all[r.name.text];
    d.tied = reachable(b.tied, r.name.text);
    d.waits_for = reachable(b.waits, r.name.text);
  }
  return std::move(b.all);
}

} // namespace troupe::sim
