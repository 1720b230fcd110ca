// What the engine gets: the part of a cluster's state that placing needs, and what speaks for and against each node
// before any other resource is looked at.
#include "tools/pacemaker/facts/peer_order.hpp"
#include "tools/pacemaker/facts/state.hpp"

#include <algorithm>

namespace troupe::pacemaker {

facts facts_of(const input& in, const cluster_state& s) {
  facts f;
  static_cast<population&>(f) = s;
  auto& o = in.settings;
  bool newer = o.by >= rules::v2_1_6;
  auto listed = in_list_order(in);
  f.how = {.strategy = o.strategy,
           .node_order = in_table_order(in, listed),
           .node_list = listed,
           .wish_steps = 20'000, // who compares with the peer can wait
           .wishes_may_forbid = true,
           .musts_first = false,
           .musts_before_wishes = newer,
           .makes_room = newer,
           .instances_stay = newer,
           .members_speak_up = newer,
           .full_roles = newer,
           .instances_by_node = false,
           .hands_off = o.fencing && !s.has_fence_device,
           .stop_all = o.stop_all,
           .frozen = !o.quorate && o.without_quorum == no_quorum::freeze,
           .no_new_roles = !o.quorate && o.without_quorum == no_quorum::demote};
  for (auto n : ids_of(in.nodes)) {
    f.nodes.add(in.nodes[n]);
    f.state_of.add(s.nodes[n]);
  }
  for (auto r : ids_of(in.resources)) {
    f.resources.add(in.resources[r]);
    auto& to = f.resources[r];
    if (!to.stickiness) to.stickiness = o.stickiness;
    if (o.strategy != placement::standard && !in.bundles.empty()) to.node_order = in_table_order(in, listed, r);
    if (confined_to(in, r).valid()) to.container = {}; // it has no other place anyway
  }
  for (auto& b : in.bundles) {
    f.resources[b.what].clone_max = b.replicas;
    f.resources[b.what].clone_node_max = b.per_host;
  }
  for (auto& st : s.now) f.now.add(st);
  f.colocations = in.colocations;
  f.promotion_scores = in.promotion_scores;
  return f;
}

namespace {

constexpr std::int32_t infinity = score::limit;

class candidate_finder {
public:
  candidate_finder(const input& in, cluster_state& s, const facts& f)
    : in_(in)
    , s_(s)
    , f_(f)
    , out_(f, in.settings.symmetric) {
    s.probes.resize(s.units.size());
    for (auto& l : in.locations)
      if (l.probes == discovery::exclusive) s.exclusive.push_back(s.unit_of[l.what]);
    for (auto r : ids_of(in.resources)) {
      if (in.resources[r].exclusive_discovery) s.exclusive.push_back(s.unit_of[r]);
      containers_ = containers_ || in.resources[r].container.valid();
    }
  }

  score_sheet find() {
    pass_over_removed_nodes();
    keep_off_guests();
    if (!in_.settings.symmetric) let_guests_connect();
    if (in_.settings.shutdown_lock)
      for (auto u : ids_of(s_.units)) lock(u);
    health();
    for (auto& l : in_.locations)
      if (s_.unit_of[l.what].valid()) locate(s_.unit_of[l.what], l);
    for (auto& b : s_.bans)
      for (auto n : ids_of(in_.nodes))
        if (!b.where.valid() || n == b.where) out_.give(f_, b.what, n, b.weight.value(), b.why);
    for (auto u : s_.top)
      if (in_.settings.stop_orphans && in_.resources[s_.units[u].what].orphan) forbid_everywhere(u, "orphan");
    out_.stick(f_);
    for (auto u : ids_of(s_.units)) threshold(u);
    for (auto u : ids_of(s_.units)) exclusive_discovery(u);
    for (auto u : s_.no_promotion)
      for (auto n : ids_of(in_.nodes)) out_.promoted.push_back({u, n, -infinity});
    return std::move(out_);
  }

private:
  std::int32_t& cell(unit_id u, node_id n) { return out_.scores[u.at()][n.at()]; }

  discovery& probes(unit_id u, node_id n) {
    auto& modes = s_.probes[u.at()];
    if (modes.empty()) modes.assign(in_.nodes.size(), discovery::always);
    return modes[n.at()];
  }

  void forbid_everywhere(unit_id u, const char* why) {
    for (auto n : ids_of(in_.nodes)) out_.give(f_, u, n, -infinity, why);
  }

  void locate(unit_id u, const location& l) {
    if (l.in_role == role::promoted) return out_.promoted.push_back({u, l.where, l.weight.value()});
    out_.give(f_, u, l.where, l.weight.value(), "location", l.origin);
    if (l.probes == discovery::always) return;
    for_each_of(f_, u, [&](unit_id v, bool) { probes(v, l.where) = std::max(probes(v, l.where), l.probes); });
  }

  // A remote node that only the status knows is no candidate, unless a rule makes it one.
  void pass_over_removed_nodes() {
    for (auto n : ids_of(in_.nodes))
      if (is_removed(in_, n))
        for (auto u : ids_of(s_.units)) cell(u, n) = not_a_candidate;
  }

  // Connections and fence devices never run on a node that is itself connected; what is in a bundle's container stays
  // there. A bundle's containers may run on any node: where their connections cannot, they only would rather not.
  void keep_off_guests() {
    std::vector<bool> bundle_guest(in_.nodes.size(), false);
    for (auto& r : s_.replicas)
      if (r.guest.valid()) bundle_guest[r.guest.at()] = true;
    std::vector<bool> holds_guest(in_.resources.size(), false);
    for (auto& n : in_.nodes)
      if (n.kind == node_kind::guest && n.container.valid()) holds_guest[n.container.at()] = true;
    for (auto u : ids_of(s_.units)) {
      auto& r = in_.resources[s_.units[u].what];
      auto above = outermost(s_, u, true);
      bool bundled = s_.units[above].kind == resource_kind::bundle;
      bool avoids = !r.isolated_ok || (holds_guest[s_.units[u].what.at()] && !bundled);
      auto only = confined_to(in_, s_.units[u].what);
      for (auto n : ids_of(in_.nodes)) {
        if (only.valid() && n != only) forbid(u, n);
        bool own = false;
        for (auto& rep : s_.replicas)
          if (rep.guest == n && rep.inner.valid() &&
              (rep.inner == u || below(s_, u, rep.inner) || s_.units[rep.inner].parent == u))
            own = true;
        if (bundle_guest[n.at()] && !own) forbid(u, n);
        if (avoids && in_.nodes[n].kind != node_kind::cluster) forbid(u, n);
        if (own) cell(u, n) = 0;
        if (bundled && !own && s_.units[u].clone.valid() && u != above && s_.units[u].kind == resource_kind::primitive)
          forbid(u, n);
      }
    }
  }

  // Where nothing is allowed by default, the connection of a guest still may go wherever its container goes.
  void let_guests_connect() {
    for (auto u : ids_of(s_.units)) {
      auto& r = in_.resources[s_.units[u].what];
      if (!r.remote_connection || !r.container.valid()) continue;
      for (auto n : ids_of(in_.nodes))
        if (cell(u, n) == not_a_candidate) cell(u, n) = 0;
    }
  }

  void forbid(unit_id u, node_id n) {
    cell(u, n) = -infinity;
    probes(u, n) = discovery::never;
  }

  // A resource keeps to the node that shut down with it, until that is back or the lock ends. Of a clone none does.
  void lock(unit_id u) {
    auto& unit = s_.units[u];
    auto& r = in_.resources[unit.what];
    bool bundled = s_.units[outermost(s_, u, true)].kind == resource_kind::bundle;
    if (unit.kind != resource_kind::primitive || unit.clone.valid() || bundled) return;
    if (r.fence_device || r.remote_connection) return;
    auto& st = s_.now[u];
    auto at = st.locked_to;
    if (!at.valid() && st.running_on.size() == 1 && s_.nodes[st.running_on.front()].shutting_down)
      at = st.running_on.front();
    if (!at.valid()) return;
    bool back = s_.nodes[at].online && !s_.nodes[at].shutting_down;
    if (back || s_.nodes[at].unclean) return;
    for (auto n : ids_of(in_.nodes))
      if (n != at) out_.add(u, n, -infinity, "shutdown-lock");
  }

  void health() {
    for (auto n : ids_of(in_.nodes)) {
      auto value = in_.nodes[n].health.value();
      for (auto u : s_.top)
        if (value > 0 || (value < 0 && !in_.resources[s_.units[u].what].allows_unhealthy))
          out_.give(f_, u, n, value, "node-health");
    }
  }

  void threshold(unit_id u) {
    if (s_.units[u].kind != resource_kind::primitive || in_.failures.empty()) return;
    auto limit = in_.resources[s_.units[u].what].migration_threshold.value_or(infinity);
    if (limit == 0 || s_.now[u].failure_ignored) return;
    for (auto n : ids_of(in_.nodes)) {
      auto same = [&](auto& e) { return e.what == u && e.where == n; };
      if (std::any_of(s_.expired.begin(), s_.expired.end(), same)) continue;
      auto count = failures_with_fillers(u, n);
      if (count > 0 && count >= limit) out_.exhaust(f_, u, n);
    }
  }

  // The failures of what runs in a container count for the container.
  std::int32_t failures_with_fillers(unit_id u, node_id n) const {
    auto count = failures_of(in_, s_, u, n, true).count;
    if (!containers_) return count;
    for (auto r : ids_of(in_.resources))
      if (in_.resources[r].container == s_.units[u].what && s_.unit_of[r].valid())
        count = add_scores(count, failures_of(in_, s_, s_.unit_of[r], n, true).count);
    return count;
  }

  void exclusive_discovery(unit_id u) {
    if (s_.exclusive.empty()) return;
    // A member's own constraint limits only where it is probed.
    auto whole = outermost(s_, u);
    if (!contains(s_.exclusive, whole)) return;
    for (auto n : ids_of(in_.nodes))
      if (s_.probes[u.at()].empty() || s_.probes[u.at()][n.at()] != discovery::exclusive)
        out_.add(u, n, -infinity, "resource-discovery");
  }

  const input& in_;
  cluster_state& s_;
  const facts& f_;
  score_sheet out_;
  bool containers_ = false; // some resource is in another
};

} // namespace

score_sheet find_candidates(const input& in, cluster_state& s, const facts& f) {
  return candidate_finder{in, s, f}.find();
}

} // namespace troupe::pacemaker
