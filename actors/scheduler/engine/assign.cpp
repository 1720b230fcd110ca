// The node of a primitive, and of a group as the node of its members.
#include "actors/scheduler/engine/placer.hpp"

#include <algorithm>
#include <numeric>

namespace troupe::scheduler {

namespace {

// Halves, of which the first is the shorter, are sorted and merged; of equals the first stays first. With
// placement::balanced that node is better which has more of more kinds of capacity, and so three may go round in a
// circle: then the winner is whoever this leaves at the head.
template <class Better>
void sort_as_list(std::vector<node_id>& nodes, Better better) {
  if (nodes.size() < 2) return;
  auto middle = nodes.begin() + static_cast<std::ptrdiff_t>(nodes.size() / 2);
  std::vector<node_id> first{nodes.begin(), middle}, second{middle, nodes.end()};
  sort_as_list(first, better);
  sort_as_list(second, better);
  auto a = first.begin(), b = second.begin();
  for (auto& n : nodes) n = b == second.end() || (a != first.end() && !better(*b, *a)) ? *a++ : *b++;
}

} // namespace

assignment place(const facts& f, score_sheet scores, const std::set<unit_id>& torn) {
  return placer{f, std::move(scores)}.run(torn);
}

placer::placer(const facts& f, score_sheet scores)
  : f_(f)
  , with_others_(f.units.size())
  , others_with_(f.units.size())
  , busy_(f.units.size(), false)
  , merging_(f.units.size(), false)
  , promotion_added_(f.units.size(), false)
  , spoken_up_(f.units.size(), false)
  , turns_(f.units.size())
  , instances_on_(f.units.size()) {
  out_.units.resize(f.units.size());
  for (auto n : ids_of(f.nodes)) out_.nodes.add({f.state_of[n], 0, f.nodes[n].capacity});
  std::vector<node_id> by_name;
  for (auto n : ids_of(f.nodes)) by_name.push_back(n);
  std::sort(by_name.begin(), by_name.end(), [&](auto a, auto b) {
    return std::pair{f.nodes[a].name, a} < std::pair{f.nodes[b].name, b};
  });
  alphabetical_.resize(by_name.size());
  for (std::size_t i = 0; i < by_name.size(); ++i) alphabetical_[by_name[i].at()] = i;
  guest_of_.resize(f.units.size());
  for (auto& r : f.replicas)
    if (r.inner.valid()) guest_of_[r.inner.at()] = r.guest;
  out_.considered = std::move(scores);
  out_.colocations = resolve_colocations(f);
  sort_colocations();
  has_capacity_limits_ = f.how.strategy != placement::standard;
  for (auto u : ids_of(f.units)) {
    auto& p = out_.units[u];
    p.next = f.now[u].next;
    p.next_reason = f.now[u].next_reason;
    p.managed = f.now[u].managed && !f.how.hands_off;
    p.priority = f.resources[f.units[u].what].priority;
  }
}

assignment placer::run(const std::set<unit_id>& torn) {
  find_who_hangs_on(torn);
  reserve_unmanaged();
  auto order = assignment_order();
  if (f_.how.counts_sticky) count_sticky();
  for (auto u : order)
    if (f_.resources[f_.units[u].what].remote_connection) assign(u, f_.now[u].migration_target);
  auto other = f_.elsewhere.begin();
  for (std::size_t i = 0; i < order.size(); ++i) {
    for (; other != f_.elsewhere.end() && other->before <= i; ++other)
      out_.nodes[other->where].assigned += other->count;
    step_ = static_cast<std::uint32_t>(i);
    assign(order[i], {});
  }
  demote_without_quorum();
  find_torn();
  return std::move(out_);
}

// Otherwise a resource with an early turn would see empty nodes, although later ones will stay where they are.
void placer::count_sticky() {
  counts_early_.resize(f_.units.size());
  for (auto u : ids_of(f_.units)) {
    auto& now = f_.now[u];
    if (f_.units[u].kind != resource_kind::primitive || !now.here.valid() || now.next == role::stopped) continue;
    if (f_.resources[f_.units[u].what].stickiness <= 0) continue;
    counts_early_[u.at()] = out_.units[u].counted_early = true;
    ++out_.nodes[now.here].assigned;
  }
}

void placer::end_early_count(unit_id u) {
  for (auto child : f_.units[u].children) end_early_count(child);
  if (counts_early_[u.at()]) --out_.nodes[f_.now[u].here].assigned;
  counts_early_[u.at()] = false;
}

bool placer::usable(unit_id u, node_id n) const {
  return row(u)[n.at()] >= 0 && out_.nodes[n].usable();
}

bool placer::any_usable(const score_row& r) const {
  for (auto n : ids_of(out_.nodes))
    if (r[n.at()] >= 0 && out_.nodes[n].usable()) return true;
  return false;
}

node_id placer::location(unit_id u, bool present) const {
  if (f_.units[u].kind == resource_kind::primitive) {
    if (!present) return out_.units[u].node;
    auto& at = f_.now[u].running_on;
    return at.size() == 1 ? at.front() : node_id{};
  }
  node_id found;
  for (auto c : f_.units[u].children) {
    auto n = location(c, present);
    if (!n.valid()) continue;
    if (found.valid() && found != n) return {};
    found = n;
  }
  return found;
}

role placer::next_role(unit_id u) const {
  if (f_.units[u].kind == resource_kind::primitive) return out_.units[u].next;
  role best = role::unknown;
  for (auto c : f_.units[u].children) best = std::max(best, next_role(c));
  return best;
}

bool placer::blocked_below(unit_id u) const {
  if (f_.now[u].blocked) return true;
  return std::any_of(f_.units[u].children.begin(), f_.units[u].children.end(),
                     [&](auto c) { return blocked_below(c); });
}

// What a unit wants of each node before anything is assigned, whether or not the node can be used now: one in standby,
// where it still is, counts as well.
score_row placer::first_wishes(unit_id u) {
  while (f_.units[u].kind == resource_kind::group) u = f_.units[u].children.back(); // all others are drawn along
  auto wishes = row(u);
  if (!any_usable(wishes)) return wishes;
  merging_[u.at()] = true;
  begin_wishes();
  hand_down(u);
  for (auto& c : std::vector{with_others(u)})
    add_wishes(c.primary, wishes, c, c.weight / double{score::limit}, {.toward_primaries = true});
  merging_[u.at()] = false;
  return wishes;
}

// Priority, then the configuration's order; other strategies also look at how much each wants its best node.
std::vector<unit_id> placer::assignment_order() const {
  std::vector<unit_id> order = f_.top;
  if (!has_capacity_limits_) return order;
  std::vector<score_row> wishes(f_.units.size());
  auto* self = const_cast<placer*>(this);
  for (auto u : order) wishes[u.at()] = self->first_wishes(u);
  std::vector<node_id> nodes(f_.nodes.size());
  for (auto n : ids_of(f_.nodes)) nodes[alphabetical_[n.at()]] = n;
  if (!f_.how.node_list.empty()) nodes = f_.how.node_list;
  sort_as_list(nodes, [&](auto a, auto b) { return better_node({}, a, b, {}); });
  std::stable_sort(order.begin(), order.end(), [&](unit_id a, unit_id b) {
    auto pa = f_.resources[f_.units[a].what].priority, pb = f_.resources[f_.units[b].what].priority;
    if (pa != pb) return pa > pb;
    auto wish = [&](unit_id u, node_id n) {
      return n.valid() ? std::max(wishes[u.at()][n.at()], -score::limit) : -score::limit;
    };
    auto la = f_.now[a].here, lb = f_.now[b].here;
    if (wish(a, la) != wish(b, lb)) return wish(a, la) > wish(b, lb);
    for (auto n : nodes)
      if (wish(a, n) != wish(b, n)) return wish(a, n) > wish(b, n);
    return false;
  });
  return order;
}

node_id placer::assign(unit_id u, node_id preferred) {
  if (!out_.units[u].done) ++begun_;
  auto parent = f_.units[u].parent;
  if (parent.valid() && !busy_[parent.at()] && !out_.units[parent].done && !out_.units[u].done) {
    assign(parent, preferred);
    return out_.units[u].node;
  }
  if (f_.how.counts_sticky && !parent.valid() && !out_.units[u].done) end_early_count(u);
  switch (f_.units[u].kind) {
  case resource_kind::primitive: return assign_primitive(u, preferred);
  case resource_kind::group: return assign_group(u, preferred);
  case resource_kind::clone: assign_clone(u); break;
  case resource_kind::bundle: assign_bundle(u); break;
  }
  return {};
}

node_id placer::assign_group(unit_id u, node_id preferred) {
  auto& p = out_.units[u];
  if (p.done) return p.node;
  if (busy_[u.at()]) return {};
  busy_[u.at()] = true;
  node_id first;
  for (auto m : f_.units[u].children) {
    auto n = assign(m, preferred);
    if (!first.valid()) first = n;
  }
  p.next = out_.units[f_.units[u].children.front()].next;
  p.node = first;
  p.done = true;
  busy_[u.at()] = false;
  return first;
}

node_id placer::assign_primitive(unit_id u, node_id preferred) {
  auto& p = out_.units[u];
  if (p.done) return p.node;
  if (busy_[u.at()]) return {}; // a loop of colocations: nothing is known yet
  busy_[u.at()] = true;
  hand_down(u);
  heed_colocations(u);
  auto now = f_.now[u].now;
  if (p.next == role::stopped) {
    for (auto& cell : row(u)) cell = -score::limit;
  } else if (p.next > now && f_.how.frozen) {
    p.next = now;
  }
  if (!p.managed) {
    p.next = now;
    settle(u, f_.now[u].here, true);
  } else if (f_.how.stop_all) {
    settle(u, {}, true);
  } else {
    assign_best(u, preferred);
  }
  busy_[u.at()] = false;
  connect_remote(u);
  return p.node;
}

// A remote node whose connection will be up can be used in the same run, and need not be fenced.
void placer::connect_remote(unit_id u) {
  auto n = f_.resources[f_.units[u].what].connects;
  if (!n.valid()) return;
  auto& p = out_.units[u];
  auto& node = out_.nodes[n];
  if (p.node.valid() && p.next != role::stopped) {
    node.online = true;
    if (f_.state_of[n].unseen) node.unclean = false;
  } else {
    node.shutting_down = true;
  }
}

bool placer::better_node(unit_id u, node_id a, node_id b, node_id active) const {
  if (u.valid()) {
    auto weight = [&](node_id n) { return out_.nodes[n].usable() ? row(u)[n.at()] : -score::limit; };
    auto x = weight(a), y = weight(b);
    if (x >= 0 && y >= 0 && avoidance(u, a) != avoidance(u, b)) return avoidance(u, a) < avoidance(u, b);
    if (x != y) return x > y;
  } else if (out_.nodes[a].usable() != out_.nodes[b].usable()) {
    return out_.nodes[a].usable();
  }
  return wins_tie(a, b, active);
}

// Inline, because best_node() calls it for most nodes of each unit.
[[gnu::always_inline]] inline bool placer::wins_tie(node_id a, node_id b, node_id active) const {
  auto strategy = f_.how.strategy;
  if (strategy == placement::balanced)
    if (int c = compare_capacity(a, b); c != 0) return c < 0;
  if (strategy != placement::minimal) { // which fills up node by node, wherever something is now
    auto x = out_.nodes[a].assigned, y = out_.nodes[b].assigned;
    if (x != y) return x < y;
    if (a == active || b == active) return a == active && b != active;
  }
  return alphabetical_[a.at()] < alphabetical_[b.at()];
}

const std::vector<node_id>& placer::node_order(unit_id u) const {
  auto& own = f_.resources[f_.units[u].what].node_order;
  return own.empty() ? f_.how.node_order : own;
}

std::vector<node_id> placer::sorted_nodes(unit_id u, node_id active) const {
  auto nodes = node_order(u);
  std::reverse(nodes.begin(), nodes.end());
  std::erase_if(nodes, [&](auto n) { return row(u)[n.at()] == not_a_candidate; });
  sort_as_list(nodes, [&](node_id a, node_id b) { return better_node(u, a, b, active); });
  return nodes;
}

// The first of them. Placing needs no more, and to sort a hundred nodes for each of thousands of units is what would
// take the time.
node_id placer::best_node(unit_id u, node_id active) const {
  node_id best;
  std::int32_t most = 0; // the best one's score
  bool avoids = !out_.considered.avoided[u.at()].empty();
  auto& r = row(u);
  auto only = guest_of_[u.at()]; // else, where no node can be used, the names of others would decide
  bool by_sorting = f_.how.strategy == placement::balanced;
  if (by_sorting && !only.valid()) {
    auto sorted = sorted_nodes(u, active);
    return sorted.empty() ? node_id{} : sorted.front();
  }
  for (auto n : ids_of(f_.nodes)) {
    if (r[n.at()] == not_a_candidate || (only.valid() && n != only)) continue;
    auto score_there = out_.nodes[n].usable() ? r[n.at()] : -score::limit;
    bool is_better = !best.valid()         ? true
                     : avoids              ? better_node(u, n, best, active)
                     : score_there != most ? score_there > most
                                           : wins_tie(n, best, active);
    if (!is_better) continue;
    best = n;
    most = score_there;
  }
  return best;
}

std::uint16_t placer::avoidance(unit_id u, node_id n) const {
  auto& avoided = out_.considered.avoided[u.at()];
  return avoided.empty() ? std::uint16_t{0} : avoided[n.at()];
}

bool placer::assign_best(unit_id u, node_id preferred) {
  if (has_capacity_limits_)
    if (auto able = limit_by_capacity(u); able.valid() && !preferred.valid()) preferred = able;
  node_id active = f_.now[u].here;
  auto best = best_node(u, active);
  if (!best.valid()) {
    settle(u, {}, false);
    return false;
  }
  auto chosen = best;
  // Where there is a choice: at least as good in both, what is avoided and what is wanted.
  auto as_good = [&](node_id n) {
    return row(u)[n.at()] >= row(u)[best.at()] && avoidance(u, n) <= avoidance(u, best);
  };
  if (preferred.valid() && usable(u, preferred) && (as_good(preferred) || !out_.nodes[best].usable())) {
    chosen = preferred;
  } else if (row(u)[best.at()] > 0 && usable(u, best)) {
    // Staying beats an equally good node, but for the instances of a unique clone, which were kept before.
    auto parent = f_.units[u].parent;
    bool unique =
        parent.valid() && f_.units[parent].kind == resource_kind::clone && f_.resources[f_.units[parent].what].unique;
    if (!unique && active.valid() && usable(u, active) && as_good(active)) chosen = active;
  }
  if (chosen == best && !only_best(u, best)) out_.units[u].by_count = true;
  settle(u, chosen, false);
  return out_.units[u].node.valid();
}

// No other node is as good in what is avoided and what is wanted, or none will do at all.
bool placer::only_best(unit_id u, node_id best) const {
  if (!usable(u, best)) return true;
  auto& r = row(u);
  for (auto n : ids_of(f_.nodes)) {
    bool equal = n != best && r[n.at()] == r[best.at()] && avoidance(u, n) == avoidance(u, best);
    if (equal && usable(u, n)) return false;
  }
  return true;
}

void placer::settle(unit_id u, node_id n, bool forced) {
  auto& p = out_.units[u];
  // A guest that is not up yet comes up with its container.
  bool may = n.valid() && (usable(u, n) || (row(u)[n.at()] >= 0 && f_.nodes[n].kind == node_kind::guest));
  if (!forced && !may) n = {};
  p.done = true;
  p.node = n;
  p.step = step_;
  if (!n.valid()) {
    if (!forced || p.managed) {
      if (p.next != role::stopped) p.next_reason = "unable to assign";
      p.next = role::stopped;
    }
    return;
  }
  ++out_.nodes[n].assigned;
  if (has_capacity_limits_ && !is_reserved(u)) consume(u, n, 1);
}

void placer::unassign(unit_id u) {
  for (auto c : f_.units[u].children) unassign(c);
  auto& p = out_.units[u];
  if (p.node.valid() && f_.units[u].kind == resource_kind::primitive) {
    --out_.nodes[p.node].assigned;
    if (has_capacity_limits_ && !is_reserved(u)) consume(u, p.node, -1);
  }
  p.node = {};
  p.done = false;
  p.next = f_.now[u].next;
  p.next_reason = f_.now[u].next_reason;
}

} // namespace troupe::scheduler
