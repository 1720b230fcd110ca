#include "actors/scheduler/native/placement_facts.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/attributes/health.hpp"
#include "actors/cluster/failures/crash_loops.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/requests/evacuation.hpp"
#include "actors/scheduler/native/node_facts.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/trust.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::scheduler {

namespace {

role role_of(std::optional<config::role> r) {
  if (!r) return role::unknown;
  switch (*r) {
  case config::role::stopped: return role::stopped;
  case config::role::started: return role::started;
  case config::role::promoted: return role::promoted;
  case config::role::unpromoted: return role::unpromoted;
  }
  return role::unknown;
}

class adapter {
public:
  adapter(const cluster::state& s, const situation& now, const std::vector<down_there>& down,
          const address_facts& addresses)
    : state_(s)
    , now_(now)
    , c_(now.config())
    , down_(down)
    , addresses_(addresses) {}

  placement_facts make() {
    for (std::size_t i = 0; i < c_.nodes.size(); ++i) add_node(i);
    for (auto& r : c_.resources) add_primitive(r);
    for (auto& g : c_.groups) add_group(g);
    for (std::size_t i = 0; i < c_.resources.size(); ++i)
      if (!now_.group_of(i)) add_alone(i);
    outer_.sort();
    f_.how.counts_sticky = true;
    f_.how.strict_colocations = true;
    add_capacity(f_, c_);
    add_units();
    for (std::size_t i = 0; i < c_.resources.size(); ++i)
      if (c_.resources[i].promotable) promotion_scores(c_.resources[i], resource_id{i});
    colocations();
    add_shared_attributes(f_, state_, c_);
    guests();
    limited_nodes();
    failures();
    rests();
    storage();
    unfit_nodes();
    for (auto& d : down_)
      f_.drawbacks.push_back({.origin = origin(c_.resources[d.needed].name.text +
                                               (d.promoted ? " is not promoted there" : " is not running there")),
                              .where = node_id{d.node},
                              .what = resource_id{d.resource},
                              .why = drawback::needed_is_down});
    auto scores = speak();
    return {std::move(f_), std::move(scores)};
  }

private:
  void add_node(std::size_t i) {
    auto use = now_.use_of(i);
    auto n = f_.nodes.add({.name = c_.nodes[i].name.text});
    f_.state_of.add({.online = use <= node_use::maintenance,
                     .standby = use == node_use::standby || use == node_use::emptied,
                     .maintenance = use == node_use::maintenance});
    f_.how.node_order.push_back(n);
  }

  // Primitives first: a resource's position is its primitive's id.
  void add_primitive(const config::resource& from) {
    f_.resources.add({.name = from.name.text,
                      .priority = from.priority,
                      .stickiness = from.stickiness.value_or(c_.stickiness).value(),
                      .critical = from.critical,
                      .promotable = from.promotable.has_value()});
  }

  void add_group(const config::group& g) {
    resource r{.name = g.name.text, .kind = resource_kind::group};
    for (auto& member : g.members) {
      auto m = now_.resource(member);
      TROUPE_ASSERT(m, "a configuration in the log is whole");
      r.children.emplace_back(*m);
      r.priority += f_.resources[resource_id{*m}].priority;
      outer_.add(member.text, *m);
    }
    if (g.numbered) return add_numbered(g.name.text, std::move(r));
    std::optional<config::promotable_options> promotable;
    for (auto m : r.children)
      if (g.clone && !promotable) promotable = c_.resources[m.at()].promotable;
    add_top(g.name.text, f_.resources.add(std::move(r)), g.clone, promotable);
  }

  // A clone each of whose instances is another primitive.
  void add_numbered(const std::string& name, resource all) {
    auto& first = c_.resources[all.children.front().at()];
    all.kind = resource_kind::clone;
    all.priority = first.priority;
    all.unique = true;
    all.clone_max = static_cast<std::uint32_t>(all.children.size());
    all.clone_node_max = first.numbered ? first.numbered->node_max : 1;
    auto id = f_.resources.add(std::move(all));
    outer_.add(name, id.at());
    top_.push_back(id);
  }

  void add_alone(std::size_t i) {
    auto& from = c_.resources[i];
    auto clone = from.clone;
    if (from.promotable && !clone) clone.emplace();
    add_top(from.name.text, resource_id{i}, clone, from.promotable);
  }

  // What a constraint means by the name is the outermost: of a clone, the clone.
  void add_top(const std::string& name, resource_id inner, const std::optional<config::clone_options>& clone,
               const std::optional<config::promotable_options>& promotable) {
    auto id = inner;
    if (clone) {
      auto every_node = static_cast<std::uint32_t>(std::ranges::count(c_.nodes, false, &config::node::witness));
      id = f_.resources.add({.name = name,
                             .kind = resource_kind::clone,
                             .children = {inner},
                             .priority = f_.resources[inner].priority,
                             .interleave = clone->interleave,
                             .promotable = promotable.has_value(),
                             .clone_max = std::min(clone->max.value_or(every_node), every_node),
                             .promoted_max = promotable ? promotable->max : 1});
    }
    outer_.add(name, id.at());
    top_.push_back(id);
  }

  // Who is placed first: higher priority, then by name.
  void add_units() {
    std::sort(top_.begin(), top_.end(), [&](resource_id a, resource_id b) {
      auto &x = f_.resources[a], &y = f_.resources[b];
      return x.priority != y.priority ? x.priority > y.priority : x.name < y.name;
    });
    f_.unit_of.resize(f_.resources.size());
    for (auto r : top_) f_.top.push_back(add_unit(r, {}, -1));
    struct place {
      std::size_t node, resource;
      bool promoted;
    };
    std::vector<place> present; // by node: so instances are numbered
    for (std::size_t r = 0; r < c_.resources.size(); ++r)
      for (auto& p : now_.present(r))
        if (f_.state_of[node_id{p.node}].online) present.push_back({p.node, r, p.role == config::role::promoted});
    std::ranges::stable_sort(present, {}, &place::node);
    for (auto& p : present) runs(resource_id{p.resource}, node_id{p.node}, p.promoted);
    f_.known.resize(f_.units.size() * f_.nodes.size());
    for (auto u : ids_of(f_.units))
      for (auto n : f_.now[u].running_on) f_.known[u.at() * f_.nodes.size() + n.at()] = 1;
  }

  unit_id add_unit(resource_id what, unit_id parent, std::int32_t number) {
    auto u = add_unit_of(f_, f_.resources[what], what, parent, number);
    f_.now.add({});
    auto& r = f_.resources[what];
    if (r.kind == resource_kind::primitive) limit(u);
    if (r.kind == resource_kind::group)
      for (auto m : r.children) add_unit(m, u, number);
    for (std::int32_t i = 0; r.kind == resource_kind::clone && i < std::max(static_cast<std::int32_t>(*r.clone_max), 1);
         ++i)
      add_unit(r.children[r.unique ? static_cast<std::size_t>(i) : 0], u, i);
    return u;
  }

  // What it may become at most, and whether anything is done to it.
  void limit(unit_id u) {
    auto& st = f_.now[u];
    auto r = f_.units[u].what.at();
    st.managed = !now_.unmanaged(r);
    auto target = now_.target(r);
    if (target == config::role::stopped)
      st.next = role::stopped;
    else if (c_.resources[r].promotable && target == config::role::started)
      st.next = role::unpromoted;
  }

  // Of a clone any instance that is nowhere yet is the one; one more than it has is an orphan.
  unit_id instance_for(resource_id r, node_id n) {
    auto first = f_.unit_of[r];
    auto clone = f_.units[first].clone;
    if (!clone.valid() || f_.units[first].unique) return first;
    unit_id idle;
    for (auto i : f_.units[clone].children) {
      auto members = f_.units[i].children;
      auto it = members.empty() ? i : *std::ranges::find(members, r, [&](auto m) { return f_.units[m].what; });
      auto& at = f_.now[i].running_on;
      if (std::ranges::find(at, n) != at.end()) return it;
      if (!idle.valid() && at.empty()) idle = it;
    }
    if (idle.valid()) return idle;
    auto number = f_.units[f_.units[clone].children.back()].number + 1;
    auto surplus = add_unit(f_.resources[f_.units[clone].what].children.front(), clone, number);
    for (auto u = surplus; u.at() < f_.units.size(); u = unit_id{u.at() + 1}) f_.now[u].orphan = true;
    return instance_for(r, n);
  }

  void runs(resource_id r, node_id n, bool promoted) {
    auto u = instance_for(r, n);
    auto& st = f_.now[u];
    st.now = promoted ? role::promoted : f_.units[u].promotable ? role::unpromoted : role::started;
    if (f_.state_of[n].maintenance) st.managed = false;
    if (!st.managed) pinned_.emplace_back(u, n);
    for (auto p = u; p.valid(); p = f_.units[p].parent) {
      auto& there = f_.now[p];
      if (std::ranges::find(there.running_on, n) == there.running_on.end()) there.running_on.push_back(n);
      there.here = there.running_on.front();
    }
  }

  [[nodiscard]] std::optional<score> promotion_score(const config::resource& of, node_id n) const {
    // No constraint and no move outweighs this score.
    if (cluster::is_lagging(state_, of.name, c_.nodes[n.at()].name)) return score::minus_infinity();
    auto said = cluster::promotion_score(state_, of.name, c_.nodes[n.at()].name);
    if (of.promotable->by_position) return said.value_or(score::minus_infinity()); // no constraint outweighs a position
    return said || !of.promotable->score ? said : score{*of.promotable->score};
  }

  // All of a group that can be are promoted together, so one that has no word from its agent speaks for all of them.
  void promotion_scores(const config::resource& from, resource_id id) {
    std::vector<const config::resource*> together{&from};
    if (auto* group = now_.group_of(id.at()))
      for (auto& m : group->members)
        if (auto& other = c_.resources[*now_.resource(m)]; other.promotable && &other != &from)
          together.push_back(&other);
    bool waits =
        std::ranges::any_of(together, [&](auto* r) { return cluster::first_promotion_waits(state_, r->name); });
    for (auto n : ids_of(f_.nodes)) {
      if (waits && from.promotable->by_position) f_.promotion_scores.push_back({n, id, -1, -score::limit});
      if (waits) continue;
      if (!std::ranges::all_of(together, [&](auto* r) { return promotion_score(*r, n).has_value(); })) continue;
      // The engine adds the scores of the members. One member's score must not outweigh the negative one of another.
      bool is_refused = std::ranges::any_of(together, [&](auto* r) { return *promotion_score(*r, n) < score{}; });
      auto own = promotion_score(from, n)->value();
      f_.promotion_scores.push_back({n, id, -1, is_refused ? std::min(own, 0) : own});
    }
  }

  resource_id outer(const std::string& name) const {
    auto found = outer_.find(name);
    TROUPE_ASSERT(found, "a configuration in the log is whole");
    return resource_id{*found};
  }

  constraint_id origin(std::string text) {
    f_.constraint_names.push_back(std::move(text));
    return constraint_id{f_.constraint_names.size() - 1};
  }

  // The clone, for a member of a cloned group. Otherwise the resource itself.
  [[nodiscard]] resource_id clone_or_self(resource_id r) const {
    auto& unit = f_.units[f_.unit_of[r]];
    return unit.clone.valid() && !unit.unique ? f_.units[unit.clone].what : r;
  }

  // A member of a cloned group has one unit in each instance.
  [[nodiscard]] std::vector<unit_id> units_of(resource_id r) const {
    auto clone = clone_or_self(r);
    if (clone == r) return {f_.unit_of[r]};
    std::vector<unit_id> out;
    for (auto instance : f_.units[f_.unit_of[clone]].children)
      for_each_of(f_, instance, [&](unit_id u, bool) {
        if (f_.units[u].what == r) out.push_back(u);
      });
    return out;
  }

  void add_location(score_sheet& s, resource_id what, node_id n, std::int32_t weight, constraint_id why,
                    bool promoted = false) const {
    if (promoted) return s.promoted.push_back({f_.unit_of[clone_or_self(what)], n, weight});
    // A group's first member takes the others along, unless one of them is unmanaged. A ban then names them too.
    for (auto whole : units_of(what)) {
      bool follows_unmanaged = false;
      for_each_of(f_, whole, [&](unit_id u, bool counts) {
        s.add(u, n, counts || (follows_unmanaged && weight <= -score::limit) ? weight : 0, "location", why);
        follows_unmanaged = f_.units[u].kind == resource_kind::primitive && !f_.now[u].managed;
      });
    }
  }

  void colocations() {
    for (auto& l : c_.colocations)
      f_.colocations.push_back({.origin = origin("colocation of " + l.what + " with " + l.with),
                                .dependent = outer(l.what),
                                .primary = outer(l.with),
                                .dependent_role = role_of(l.what_role),
                                .primary_role = role_of(l.with_role),
                                .weight = l.weight,
                                .influence = l.influence});
    for (auto& each : f_.colocations) {
      auto dependent = clone_or_self(each.dependent), primary = clone_or_self(each.primary);
      if (dependent == primary) continue; // within one cloned group
      if (primary != each.primary) each.primary_member = each.primary;
      // The first member places the whole instance, and all members are promoted together.
      auto unit = f_.unit_of[each.dependent];
      if (dependent != each.dependent &&
          (each.dependent_role >= role::unpromoted || f_.units[f_.units[unit].parent].children.front() == unit))
        each.dependent = dependent;
      each.primary = primary;
    }
  }

  // No machine runs in a guest, nor anything in the guest that cannot boot without it.
  void guests() {
    for (std::size_t n = 0; n < c_.nodes.size(); ++n) {
      auto& guest = c_.nodes[n];
      if (guest.runs_in.empty()) continue;
      auto why = origin(guest.name.text + " is a guest node hosted by " + guest.runs_in.text);
      auto names = needed_by_machine(state_.model(), guest.runs_in);
      for (auto& other : c_.nodes) names.insert(other.runs_in.text);
      for (auto& name : names)
        if (auto what = outer_.find(name)) refused_.push_back({resource_id{*what}, node_id{n}, why});
    }
  }

  void refuse_on(std::size_t n, std::set<resource_name> resources, const char* reason) {
    if (resources.empty()) return;
    auto why = origin(reason + c_.nodes[n].name.text);
    auto refuse = [&](const std::string& name) {
      if (auto what = outer_.find(name)) refused_.push_back({resource_id{*what}, node_id{n}, why});
    };
    for (auto& g : c_.groups) {
      if (std::ranges::none_of(g.members, [&](auto& member) { return resources.contains(member); })) continue;
      refuse(g.name.text);
      if (!g.numbered)
        for (auto& member : g.members) resources.erase(member);
    }
    for (auto& name : resources) refuse(name.text);
  }

  void limited_nodes() {
    for (std::size_t n = 0; n < c_.nodes.size(); ++n) {
      refuse_on(n, config::unassigned_on(c_, c_.nodes[n]), "no location assigns it to opt-in node ");
      refuse_on(n, config::withheld_from(c_, c_.nodes[n]), "its secrets are withheld from restricted node ");
    }
  }

  void ban_evacuating_nodes(score_sheet& s) {
    for (auto n : ids_of(f_.nodes)) {
      if (!cluster::awaits_evacuation(state_, c_.nodes[n.at()].name)) continue;
      auto why = origin("evacuation of " + f_.nodes[n].name);
      for (auto top : f_.top) s.give(f_, top, n, -score::limit, "location", why);
    }
  }

  // What heeds no health stays where all else must go: it may be what finds out that the node is well again.
  void health(score_sheet& s) {
    auto heeds = [&](unit_id top) {
      bool any = false;
      for_each_of(f_, top, [&](unit_id u, bool) {
        any = any || (f_.units[u].kind == resource_kind::primitive && !c_.resources[f_.units[u].what.at()].any_health);
      });
      return any;
    };
    for (auto n : ids_of(f_.nodes)) {
      auto worth = cluster::health_of(state_, c_.nodes[n.at()].name);
      if (worth == score{}) continue;
      auto why = origin("health of " + f_.nodes[n].name);
      for (auto top : f_.top)
        if (worth > score{} || heeds(top)) s.give(f_, top, n, worth.value(), "health", why);
    }
  }

  // On the node that it names, or on those where its condition holds.
  void locate(score_sheet& s, const config::location& l) {
    auto what = outer(l.what);
    auto why = origin("location of " + l.what + (l.node.empty() ? " where " + l.where : " on " + l.node.text));
    auto say = [&](node_id n) {
      auto weight = l.score_of.empty() ? l.weight.value() : attributed(l.score_of, c_.nodes[n.at()].name);
      add_location(s, what, n, weight, why, l.promoted);
    };
    if (auto named = l.node.empty() ? std::nullopt : now_.node(l.node)) say(node_id{*named});
    if (!l.node.empty()) return;
    auto where = config::read_condition(l.where);
    TROUPE_ASSERT(where, "a configuration in the log is whole");
    for (auto n : ids_of(f_.nodes))
      if (cluster::holds_on(state_, *where, c_.nodes[n.at()].name)) say(n);
  }

  void ban(score_sheet& s, const cluster::directive_key& key, const cluster::directive& d) {
    auto what = outer_.find(key.subject);
    auto n = now_.node(key.node);
    if (!what || !n) return;
    add_location(s, clone_or_self(resource_id{*what}), node_id{*n}, -score::limit,
                 origin("ban of " + key.subject + " from " + key.node.text), d.role == config::role::promoted);
  }

  void require_ticket(score_sheet& s, const config::ticket& t) {
    if (cluster::is_granted(state_, t.name)) return;
    auto why = origin("ticket " + t.name + " is not granted");
    for (auto n : ids_of(f_.nodes)) add_location(s, outer(t.what), n, -score::limit, why, t.promoted);
  }

  // A node that has no such attribute has nothing to offer.
  [[nodiscard]] std::int32_t attributed(const std::string& name, const node_name& node) const {
    auto* said = cluster::known_of(state_, node, name);
    return said ? cluster::score_of(*said).value_or(score{}).value() : -score::limit;
  }

  // All that speaks for and against each node.
  score_sheet speak() {
    score_sheet s{f_};
    auto give = [&](resource_id what, node_id where, score weight, std::string why) {
      add_location(s, what, where, weight.value(), origin(std::move(why)));
    };
    for (auto& l : c_.locations) locate(s, l);
    for (auto& t : c_.tickets) require_ticket(s, t);
    health(s);
    ban_evacuating_nodes(s);
    for (auto& [key, d] : state_.all<cluster::directive_key>()) {
      if (key.kind == command::directive_kind::ban) ban(s, key, d.value);
      if (key.kind != command::directive_kind::move) continue;
      auto what = outer_.find(key.subject);
      auto n = now_.node(d.value.to);
      if (!what || !n) continue; // it outlived what it speaks of
      give(resource_id{*what}, node_id{*n}, score::infinity(), "move of " + key.subject + " to " + d.value.to.text);
    }
    for (auto& [what, where, why] : refused_) add_location(s, what, where, -score::limit, why);
    for (auto& [u, n] : pinned_) s.give(f_, u, n, score::limit, "not_managed_default");
    address_bonuses(s);
    s.stick(f_);
    exhaust(s);
    exhaust_promoted(s);
    for (auto n : f_.how.node_order)
      if (auto use = now_.use_of(n.at());
          use == node_use::keeps_only || use == node_use::gated || use == node_use::faulty)
        nothing_new(s, n);
    return s;
  }

  void exhaust(score_sheet& s) {
    for (auto u : ids_of(f_.units)) {
      auto& unit = f_.units[u];
      auto threshold = unit.kind == resource_kind::primitive ? c_.resources[unit.what.at()].failure_threshold : 0;
      for (auto n : f_.how.node_order) {
        if (threshold == 0) break;
        cluster::failure_key key{c_.resources[unit.what.at()].name, c_.nodes[n.at()].name};
        if (cluster::threshold_count(state_, key, config::role::started) < threshold) continue;
        if (unit.clone.valid() && unit.parent != unit.clone) // earlier members may stay
          s.add(u, n, -score::limit, "migration-threshold");
        else
          s.exhaust(f_, u, n);
      }
    }
  }

  void promote_nothing_new(score_sheet& s, std::size_t n) {
    auto is_primary_here = [n](const present_place& p) { return p.node == n && p.role == config::role::promoted; };
    for (std::size_t r = 0; r < c_.resources.size(); ++r)
      if (c_.resources[r].promotable && std::ranges::none_of(now_.present(r), is_primary_here))
        s.promoted.push_back({outermost(f_, f_.unit_of[resource_id{r}]), node_id{n}, -score::limit});
  }

  void exhaust_promoted(score_sheet& s) {
    for (std::size_t n = 0; n < c_.nodes.size(); ++n)
      if (now_.use_of(n) == node_use::faulty) promote_nothing_new(s, n);
    for (auto& [key, past] : state_.all<cluster::failure_key>()) {
      auto r = now_.resource(key.resource);
      auto n = now_.node(key.node);
      if (!r || !n || !c_.resources[*r].promotable) continue;
      auto threshold = c_.resources[*r].promotable->failure_threshold;
      if (threshold > 0 && cluster::threshold_count(state_, key, config::role::promoted) >= threshold)
        s.promoted.push_back({outermost(f_, f_.unit_of[resource_id{*r}]), node_id{*n}, -score::limit});
    }
  }

  // A node that keeps only what it has: what it has is a whole group, or one instance of a clone.
  void nothing_new(score_sheet& s, node_id n) {
    for (auto top : f_.top) {
      auto& unit = f_.units[top];
      for (auto whole : unit.kind == resource_kind::clone ? unit.children : std::vector{top}) {
        auto& at = f_.now[whole].running_on;
        if (std::ranges::find(at, n) == at.end())
          for_each_of(f_, whole, [&](unit_id u, bool) { s.add(u, n, -score::limit, "keeps-only"); });
      }
    }
  }

  bool stuck_on(const cluster::failure_key& at) const {
    return cluster::any_holder_of(state_, at.resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
      bool stuck =
          std::holds_alternative<cluster::failed>(h.now) || std::holds_alternative<cluster::stop_failed>(h.now);
      return key.node == at.node && stuck;
    });
  }

  // An operator wants it there, and knows how often its starts had failed. Those that fail from now on count, and all
  // before with them.
  bool moved_there_since(std::size_t r, const cluster::failure_key& key, log_index failed) const {
    return failed < moved_there(r, key.node);
  }

  bool cloned(std::size_t r) const {
    auto* group = now_.group_of(r);
    return c_.resources[r].clone || c_.resources[r].promotable || (group && group->clone);
  }

  // By the agent's own word it makes no sense to try again there. That it says "nowhere" (not configured) is one node's
  // word as well: what it looks at is on that node. An instance that has no other node stays away; what runs once is
  // tried there when no other node is left, or nobody would see that somebody has mended it.
  void believe_agent(std::size_t r, node_id n, const cluster::failures& f, bool wanted_there) {
    if (agents::ocf::reach_of(f.exit_code) < agents::ocf::reach::node) return;
    auto said = agents::ocf::meaning_of(f.exit_code);
    if (f.failed_starts == 0 && cloned(r))
      refused_.push_back({resource_id{*outer_.find(c_.resources[r].name.text)}, n,
                          origin(fmt::format("failed on {}: {}", f_.nodes[n].name, said))});
    else if (!wanted_there)
      f_.drawbacks.push_back({.origin = origin("agent error: " + said),
                              .where = n,
                              .what = resource_id{r},
                              .why = drawback::agent_refuses});
  }

  // The operator's newest order to have it, or its group, there; 0: none.
  [[nodiscard]] log_index moved_there(std::size_t r, const node_name& to) const {
    log_index newest;
    auto* group = now_.group_of(r);
    for (auto& subject : {c_.resources[r].name.text, group ? group->name.text : std::string{}}) {
      auto* d = state_.find(cluster::directive_key{command::directive_kind::move, subject});
      if (d && d->value.to == to) newest = std::max(newest, d->version);
    }
    return newest;
  }

  void rests() {
    for (std::size_t n = 0; n < c_.nodes.size(); ++n) {
      if (now_.use_of(n) != node_use::resting) continue;
      auto why = origin(c_.nodes[n].name.text + " was lost three times within an hour");
      for (std::size_t r = 0; r < c_.resources.size(); ++r) {
        bool there = std::ranges::any_of(now_.present(r), [&](auto& p) { return p.node == n; });
        if (!there && moved_there(r, c_.nodes[n].name) == log_index{})
          f_.drawbacks.push_back(
              {.origin = why, .where = node_id{n}, .what = resource_id{r}, .why = drawback::node_rests});
      }
    }
  }

  // What runs on a node that cannot be let in stays: a wrong name of one more disk must not stop it everywhere.
  void storage() {
    for (std::size_t n = 0; n < c_.nodes.size(); ++n) {
      auto& node = c_.nodes[n].name;
      auto is = cluster::access_of(state_, node).is;
      if (is != cluster::access::out && is != cluster::access::failed) continue;
      auto why =
          origin(node.text + (is == cluster::access::out ? " is fenced from its storage" : " has no storage access"));
      for (std::size_t r = 0; r < c_.resources.size(); ++r) {
        auto& it = c_.resources[r];
        if (!it.accepts.contains(config::proof_kind::storage)) continue;
        bool there = false;
        cluster::for_each_holder_of(state_, it.name, [&](auto& key, auto&) { there = there || key.node == node; });
        if (is == cluster::access::out || !there)
          refused_.push_back({resource_id{*outer_.find(it.name.text)}, node_id{n}, why});
      }
    }
  }

  void unfit_nodes() {
    for (auto& at : addresses_.banned)
      refused_.push_back({resource_id{at.resource}, node_id{at.node}, origin(at.reason)});
    for (auto& [at, why] : addresses_.drawbacks)
      f_.drawbacks.push_back(
          {.origin = origin(at.reason), .where = node_id{at.node}, .what = resource_id{at.resource}, .why = why});
  }

  void address_bonuses(score_sheet& s) {
    for (auto& [at, value] : addresses_.bonuses) {
      auto u = f_.unit_of[resource_id{at.resource}];
      if (s.scores[u.at()][at.node] >= 0) s.add(u, node_id{at.node}, value, "track", origin(at.reason));
    }
  }

  void failures() {
    for (auto& [key, f] : state_.all<cluster::failure_key>()) {
      auto r = now_.resource(key.resource);
      auto n = now_.node(key.node);
      if (!r || !n) continue;
      bool wanted_there = moved_there_since(*r, key, f.version);
      believe_agent(*r, node_id{*n}, f.value, wanted_there);
      // What a node has died with, and its next boot was found to have as well, may be stuck there: like a failed
      // start.
      auto avoided = f.value.failed_starts + (f.value.died_with_it && stuck_on(key) ? 1 : 0) +
                     cluster::crash_penalty(state_, key, f.value);
      if (avoided > 0 && !wanted_there)
        f_.failed_starts.push_back({.where = node_id{*n}, .what = resource_id{*r}, .count = avoided});
      if (f.value.failed_promotes > 0 && !wanted_there)
        f_.failed_promotes.push_back({.where = node_id{*n}, .what = resource_id{*r}, .count = f.value.failed_promotes});
    }
  }

  const cluster::state& state_;
  const situation& now_;
  const config::cluster& c_;
  const std::vector<down_there>& down_;
  const address_facts& addresses_;
  name_index outer_; // of resources and groups, to ids
  std::vector<resource_id> top_;
  std::vector<std::pair<unit_id, node_id>> pinned_; // unmanaged there
  struct refusal {
    resource_id what;
    node_id where;
    constraint_id why;
  };
  std::vector<refusal> refused_;
  facts f_;
};

} // namespace

placement_facts facts_of(const cluster::state& s, const situation& now, const std::vector<down_there>& down,
                         const address_facts& addresses, const std::vector<placed_elsewhere>& elsewhere) {
  auto made = adapter{s, now, down, addresses}.make();
  made.known.elsewhere = elsewhere;
  return made;
}

placement_facts facts_of(const cluster::state& s) {
  situation now{s};
  return facts_of(s, now, find_down(s, now, outlook::as_it_is), find_address_facts(s, now, outlook::as_it_is));
}

} // namespace troupe::scheduler
