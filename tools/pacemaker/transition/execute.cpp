// The plan carried out in thought: each action that is required and can run has succeeded, and the nodes report so.
#include "tools/pacemaker/facts/operations.hpp"
#include "tools/pacemaker/transition/schedule.hpp"
#include "tools/pacemaker/transition/transition.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>
#include <utility>

namespace troupe::pacemaker {

// A start or a stop that a live migration stands for is not executed itself.
bool stands_for_migration(const plan& p, const action& a) {
  if (a.what != task::start || !a.migratable) return false;
  auto* arrive = planned(p, a.unit, task::migrate_from, a.node);
  return arrive && !arrive->optional && arrive->runnable;
}

bool carried_out(const plan& p, const action& a) {
  if ((a.optional && !a.always) || !a.runnable) return false;
  if ((a.what == task::migrate_to || a.what == task::migrate_from) && a.unit.valid()) {
    for (auto id : p.of_unit[a.unit.at()])
      if (p.actions[id].what == task::start && p.actions[id].migratable) return true;
    return false;
  }
  return !stands_for_migration(p, a);
}

bool expected_to_go_on(const input& in, const outcome& o, const action& a) {
  if (a.what != task::start || !a.unit.valid()) return false;
  return in.resources[o.state.units[a.unit].what].on_multiple == multiple_active::stop_unexpected &&
         o.state.now[a.unit].running_on.size() > 1 && a.node == o.placement.units[a.unit].node;
}

namespace {

class executor {
public:
  executor(input in, const outcome& o)
    : out_(std::move(in))
    , o_(o) {
    for (auto& h : out_.histories)
      for (auto& op : h.operations) next_call_ = std::max(next_call_, op.call_id + 1);
    find_listed_twice();
  }

  input run() {
    auto all = transition(out_, o_);
    for (auto& h : out_.histories)
      if (probed_anew(h)) h.operations.clear();
    for (auto n : ids_of(out_.nodes)) // probed as soon as it is connected, and so no longer unknown
      if (out_.nodes[n].kind == node_kind::remote && o_.placement.nodes[n].online) report_from(n);
    for (auto& s : all)
      if (s.what == task::fence && !s.pseudo)
        fence(s.node);
      else if (!s.pseudo && s.unit.valid() && s.node.valid()) // what a fencing implies is reported by nobody
        carry_out(s);
    for (auto& x : added_)
      if (!x.gone) out_.histories.push_back(std::move(x.report));
    std::erase_if(out_.histories, [](auto& h) { return h.operations.empty(); });
    std::stable_sort(out_.histories.begin(), out_.histories.end(), [](auto& x, auto& y) { return x.where < y.where; });
    for (auto& e : o_.state.expired)
      std::erase_if(out_.failures,
                    [&](auto& f) { return f.where == e.where && f.what == o_.state.units[e.what].what; });
    return std::move(out_);
  }

private:
  // Of two reports with one name the peer does not know which to continue, and begins another: both stay as they are.
  void find_listed_twice() {
    std::vector<std::size_t> order(out_.histories.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    auto name = [&](std::size_t i) {
      auto& h = out_.histories[i];
      return std::tuple{h.where, h.what, h.number};
    };
    std::sort(order.begin(), order.end(), [&](auto a, auto b) { return name(a) < name(b); });
    listed_twice_.assign(order.size(), false);
    for (std::size_t k = 1; k < order.size(); ++k)
      if (name(order[k - 1]) == name(order[k])) listed_twice_[order[k - 1]] = listed_twice_[order[k]] = true;
  }

  void fence(node_id n) {
    auto& node = out_.nodes[n];
    if (node.kind == node_kind::cluster) {
      node.in_membership = false;
      node.process_online = false;
      node.join = join_state::down;
      node.expected_member = false;
      node.terminate_requested = false;
      node.shutdown_requested = false;
    }
    report_from(n);
    for (auto& h : out_.histories)
      if (h.where == n) h.operations.clear();
    for (auto& x : added_) x.gone = x.gone || x.node == n;
    std::erase_if(place_of_, [&](auto& x) { return x.first.second == n; });
    std::erase_if(out_.failures, [&](auto& f) { return f.where == n; });
    std::erase_if(out_.promotion_scores, [&](auto& f) { return f.where == n; });
  }

  void report_from(node_id n) {
    out_.nodes[n].seen = true;
    if (!contains(out_.reporting_order, n)) out_.reporting_order.push_back(n);
  }

  // A node behind a connection that comes up is probed for what is configured, a guest only if its container is up
  // already; what it reported of that in another life counts no longer.
  bool probed_anew(const history& h) {
    auto n = h.where;
    if (o_.state.nodes[n].history_read || !o_.placement.nodes[n].online || out_.resources[h.what].orphan) return false;
    auto container = out_.nodes[n].container;
    return !container.valid() || !o_.state.now[o_.state.unit_of[container]].running_on.empty();
  }

  // A monitor finds what it expects. So what was promoted and is only started again, for an order, is promoted to the
  // peer: it is watched in the role that it is to have. What a probe finds matters only where something is reported to
  // be under way: elsewhere nothing is taken for running anyway.
  void carry_out(const step& s) {
    auto& st = o_.state.now[s.unit];
    auto here = [&](auto& nodes) { return contains(nodes, s.node); };
    auto& to = o_.placement.units[s.unit];
    switch (s.what) {
    case task::monitor:
      if (s.interval_ms > 0)
        report(s, s.node != to.node           ? exit_code::not_running
                  : to.next == role::promoted ? exit_code::promoted
                                              : exit_code::ok);
      else if (std::any_of(st.reported_in.begin(), st.reported_in.end(), [&](auto& r) { return r.first == s.node; }))
        report(s, here(st.running_on) ? exit_code::ok : exit_code::not_running);
      break;
    case task::start:
    case task::stop:
    case task::promote:
    case task::demote:
    case task::migrate_to:
    case task::migrate_from: report(s, exit_code::ok); break;
    default: break;
    }
  }

  void report(const step& s, std::int32_t rc) {
    auto& h = history_of(s);
    auto op = success(s.what, rc);
    op.interval_ms = s.interval_ms;
    if (s.what == task::migrate_to || s.what == task::migrate_from) {
      op.migration_target = s.what == task::migrate_to ? o_.placement.units[s.unit].node : s.node;
      auto& at = o_.state.now[s.unit];
      op.migration_source = s.what == task::migrate_to    ? s.node
                            : at.migration_source.valid() ? at.migration_source
                                                          : at.running_on.front();
    }
    if (s.what == task::start) {
      for (auto& old : h.operations) old.params = definition::same;
      h.other_agent = false;
    }
    bool recurs = s.interval_ms > 0;
    std::erase_if(h.operations, [&](auto& old) {
      return recurs ? old.what == s.what && old.interval_ms == s.interval_ms : old.newest;
    });
    op.newest = !recurs;
    auto orphaned = s.what == task::stop ? orphaned_monitors(s, h) : std::vector<operation_record>{};
    h.operations.push_back(op);
    h.operations.insert(h.operations.end(), orphaned.begin(), orphaned.end());
  }

  operation_record success(task what, std::int32_t rc) {
    operation_record op;
    op.what = what;
    op.call_id = next_call_++;
    op.rc = op.expected_rc = rc;
    op.expected_known = true;
    op.status = operation_status::done;
    op.coordinator = simulated_coordinator;
    op.last_change = std::chrono::duration_cast<std::chrono::seconds>(out_.now.time_since_epoch()).count();
    return op;
  }

  // Up to 2.1.5 a recurring monitor that is no longer configured is cancelled after the stop, and that is its success:
  // so the peer takes the resource for active there. Whoever compares with it must do the same. It looks for such
  // monitors only where a resource may run, or in maintenance; it cancels none of what goes nowhere, as orphans do, and
  // that of what migrates before it goes.
  std::vector<operation_record> orphaned_monitors(const step& a, const history& h) {
    std::vector<operation_record> list;
    if (out_.settings.by >= rules::v2_1_6 || !out_.settings.cancel_orphan_operations ||
        !(o_.placement.nodes[a.node].usable() || o_.placement.nodes[a.node].maintenance))
      return list;
    auto& resource = out_.resources[o_.state.units[a.unit].what];
    if (!o_.placement.units[a.unit].node.valid() || planned(o_.steps, a.unit, task::migrate_to, a.node)) return list;
    auto& configured = resource.operations;
    for (auto old : h.operations) {
      bool known = std::any_of(configured.begin(), configured.end(), [&](auto& c) {
        return c.enabled && c.what == old.what && c.interval_ms == old.interval_ms;
      });
      if (old.interval_ms <= 0 || known || old.what != task::monitor) continue;
      old.call_id = next_call_++;
      old.rc = old.expected_rc = exit_code::ok;
      old.expected_known = true;
      old.status = operation_status::done;
      list.push_back(old);
    }
    return list;
  }

  // Of an anonymous clone a node keeps one report, whichever of its instances it is that does something.
  history& history_of(const step& a) {
    for (auto& [n, i] : o_.state.now[a.unit].reported_in)
      if (n == a.node && (listed_twice_.empty() || !listed_twice_[i])) return out_.histories[i];
    auto& unit = o_.state.units[a.unit];
    bool shared = o_.state.units[a.unit].exchangeable();
    if (shared)
      if (auto* report = report_on(a.node, unit.what)) return *report;
    auto whose = shared ? o_.state.unit_of[unit.what] : a.unit;
    auto [at, fresh] = place_of_.try_emplace({whose, a.node}, added_.size());
    if (!fresh) return added_[at->second].report;
    report_from(a.node);
    auto number = o_.state.units[a.unit].unique ? unit.number : -1;
    added_.push_back({whose, a.node, history{.where = a.node, .what = unit.what, .number = number, .operations = {}}});
    return added_.back().report;
  }

  history* report_on(node_id n, resource_id what) {
    auto from = std::lower_bound(out_.histories.begin(), out_.histories.end(), n,
                                 [](const history& h, node_id x) { return h.where < x; });
    for (auto h = from; h != out_.histories.end() && h->where == n; ++h)
      if (h->what == what && h->number < 0) return &*h;
    return nullptr;
  }

  struct addition {
    unit_id unit;
    node_id node;
    history report;
    bool gone = false; // with its node, which was fenced afterwards
  };

  input out_;
  const outcome& o_;
  std::int32_t next_call_ = 1;
  std::vector<bool> listed_twice_; // by history
  std::vector<addition> added_;
  std::map<std::pair<unit_id, node_id>, std::size_t> place_of_; // in `added_`
};

} // namespace

std::vector<action_id> in_order(const plan& p) {
  std::vector<std::uint32_t> waiting(p.actions.size(), 0);
  std::vector<std::vector<action_id>> after(p.actions.size());
  for (auto& e : p.edges) {
    after[e.before.at()].push_back(e.after);
    ++waiting[e.after.at()];
  }
  std::vector<action_id> ready, order;
  for (auto id : ids_of(p.actions))
    if (waiting[id.at()] == 0) ready.push_back(id);
  std::vector<bool> taken(p.actions.size(), false);
  std::size_t next = 0;
  auto take = [&](action_id id) {
    taken[id.at()] = true;
    order.push_back(id);
    for (auto n : after[id.at()])
      if (--waiting[n.at()] == 0) ready.push_back(n);
  };
  while (next < ready.size()) take(ready[next++]);
  for (auto id : ids_of(p.actions)) // a loop: in the order of their making
    if (!taken[id.at()]) order.push_back(id);
  return order;
}

std::vector<action_id> executable(const plan& p) {
  auto order = in_order(p);
  std::erase_if(order, [&](auto id) { return !carried_out(p, p.actions[id]); });
  return order;
}

input execute(input in, const outcome& o) {
  return executor{std::move(in), o}.run();
}

} // namespace troupe::pacemaker
