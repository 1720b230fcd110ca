#include "actors/cluster/stop_order/former_orders.hpp"

#include "actors/cluster/stop_order/wait_graph.hpp"
#include "messages/config/model.hpp"

#include <tuple>
#include <utility>

namespace troupe::cluster {

namespace former_order_detail {

using config::action;
using config::ordering;

// All waits between stops and demotions.
class waits {
public:
  void add_active(const ordering& active) {
    for (const auto& [r, e] : unknown_edges(active)) graph_.add(arc_of(r, e));
  }

  // Returns the edges that are new and close no cycle.
  std::vector<std::pair<resource_name, former_order>> add_former(const ordering& earlier) {
    auto edges = unknown_edges(earlier);
    std::vector<wait_graph::arc> arcs;
    for (const auto& [r, e] : edges) arcs.push_back(arc_of(r, e));
    const auto added = graph_.add_acyclic(arcs);
    std::vector<std::pair<resource_name, former_order>> out;
    for (std::size_t i = 0; i < edges.size(); ++i)
      if (added[i]) out.push_back(std::move(edges[i]));
    return out;
  }

  void add_handover(const former_orders::handover& one) {
    const auto between = graph_.add_vertex();
    for (const auto& old : one.from) graph_.add({vertex(old, action::demote), between});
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

  wait_graph::arc arc_of(const resource_name& r, const former_order& e) {
    return {vertex(r, e.holds_demotion ? action::demote : action::stop),
            vertex(e.link.other, undoing(e.link.then_action))};
  }

  std::vector<std::pair<resource_name, former_order>> unknown_edges(const ordering& in) {
    std::vector<std::pair<resource_name, former_order>> out;
    for (const auto& r : in.names())
      for (const auto& order : in.stop_orders(r)) {
        former_order e{order};
        auto& link = e.link;
        if (std::exchange(link.choice, 0) != 0) link.mandatory = false; // its alternatives have ended too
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

former_orders::former_orders(const config::model& active, const std::vector<earlier_configuration>& earlier,
                             const std::vector<handover>& handovers) {
  if (earlier.empty()) return;
  former_order_detail::waits all;
  all.add_active(active.action_order());
  for (const auto& one : handovers) all.add_handover(one);
  for (const auto& n : active.config().nodes)
    if (!n.runs_in.empty()) all.add_machine(n.runs_in);
  for (const auto& version : earlier)
    for (auto& [r, e] : all.add_former(config::ordering(config::model(version.what)))) {
      e.until = active.named(e.link.other.text).as_resource != nullptr ? version.until : not_ended;
      ends_.insert(e.until);
      orders_[r].push_back(std::move(e));
    }
}

const std::vector<former_order>& former_orders::stop_orders(const resource_name& of) const {
  static const std::vector<former_order> none;
  const auto found = orders_.find(of);
  return found == orders_.end() ? none : found->second;
}

log_index former_orders::next_end(log_index from) const {
  const auto found = ends_.lower_bound(from);
  return found == ends_.end() ? not_ended : *found;
}

} // namespace troupe::cluster
