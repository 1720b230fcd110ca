#include "actors/supervisor/actions/former_orders.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/wait_graph.hpp"
#include "actors/supervisor/actions/replacements.hpp"
#include "messages/actions.hpp"

#include <tuple>

namespace troupe::supervisor {

namespace former_order_detail {

using cluster::wait_graph;
using config::action;

// The stops and demotions that a stop of the resource waits for.
std::vector<former_edge> stop_edges(const ordering& in, const resource_name& r) {
  std::vector<former_edge> out;
  for (const auto& e : in.successors(r)) {
    if (!e.symmetrical || !brings_up(e.first_action) || !brings_up(e.then_action)) continue;
    const bool holds_demotion = e.first_action == action::promote || !in.precedes_promotion(e.other, r);
    out.push_back(
        {{e.other, e.first_action, e.then_action, e.mandatory && e.choice == 0, true, e.same_node}, holds_demotion});
  }
  for (const auto& e : in.before_going(r))
    if (!brings_up(e.first_action))
      out.push_back({{e.other, undoing(e.then_action), undoing(e.first_action), false}, true});
  return out;
}

// All waits between stops and demotions.
class waits {
public:
  void add_active(const ordering& active) {
    for (const auto& [r, e] : unknown_edges(active)) graph_.add(arc_of(r, e));
  }

  // Returns the edges that are new and close no cycle.
  std::vector<std::pair<resource_name, former_edge>> add_former(const ordering& earlier) {
    auto edges = unknown_edges(earlier);
    std::vector<wait_graph::arc> arcs;
    for (const auto& [r, e] : edges) arcs.push_back(arc_of(r, e));
    const auto added = graph_.add_acyclic(arcs);
    std::vector<std::pair<resource_name, former_edge>> out;
    for (std::size_t i = 0; i < edges.size(); ++i)
      if (added[i]) out.push_back(std::move(edges[i]));
    return out;
  }

  // A removed resource waits for the dependents of its replacement (handover_waits.cpp).
  void add_handover(const cluster::state& s, const replacements::handover& one) {
    const auto between = graph_.add_vertex();
    for (const auto& old : one.from)
      if (cluster::standing_of(s, old.resource) == nullptr) graph_.add({vertex(old.resource, action::demote), between});
    for (const auto& r : one.to) graph_.add({between, vertex(r, action::stop)});
  }

  // A virtual machine waits for the resources on its guest node, and any resource may be there (side_waits.cpp).
  void add_machine(const resource_name& machine) { graph_.add({vertex(machine, action::demote), any_resource_}); }

private:
  wait_graph::vertex vertex(const resource_name& r, action what) {
    if (resources_.insert(r).second) {
      graph_.add({graph_.of(r, action::stop), graph_.of(r, action::demote)});
      graph_.add({any_resource_, graph_.of(r, action::stop)});
    }
    return graph_.of(r, what);
  }

  wait_graph::arc arc_of(const resource_name& r, const former_edge& e) {
    return {vertex(r, e.holds_demotion ? action::demote : action::stop),
            vertex(e.link.other, undoing(e.link.then_action))};
  }

  std::vector<std::pair<resource_name, former_edge>> unknown_edges(const ordering& in) {
    std::vector<std::pair<resource_name, former_edge>> out;
    for (const auto& r : in.names())
      for (auto& e : stop_edges(in, r)) {
        const auto& link = e.link;
        if (known_.emplace(r, link.other, link.first_action, link.then_action, link.mandatory, link.same_node).second)
          out.emplace_back(r, std::move(e));
      }
    return out;
  }

  wait_graph graph_;
  wait_graph::vertex any_resource_ = graph_.add_vertex();
  std::set<resource_name> resources_;
  std::set<std::tuple<resource_name, resource_name, action, action, bool, bool>> known_;
};

} // namespace former_order_detail

former_orders::former_orders(const cluster::state& s, const ordering& active, const replacements& replaced) {
  const auto earlier = cluster::with_ended_orders(s.all<cluster::kept_version_key>(), s.config().value);
  if (earlier.empty()) return;
  former_order_detail::waits all;
  all.add_active(active);
  for (const auto& handover : replaced.all()) all.add_handover(s, handover);
  for (const auto& n : s.config().value.nodes)
    if (!n.runs_in.empty()) all.add_machine(n.runs_in);
  for (const auto& version : earlier)
    for (auto& [r, e] : all.add_former(ordering(*version.what))) {
      e.until = cluster::standing_of(s, e.link.other) != nullptr ? version.until : cluster::not_ended;
      ends_.insert(e.until);
      successors_[r].push_back(std::move(e));
    }
}

const std::vector<former_edge>& former_orders::successors(const resource_name& of) const {
  static const std::vector<former_edge> none;
  const auto found = successors_.find(of);
  return found == successors_.end() ? none : found->second;
}

log_index former_orders::next_end(log_index from) const {
  const auto found = ends_.lower_bound(from);
  return found == ends_.end() ? cluster::not_ended : *found;
}

} // namespace troupe::supervisor
