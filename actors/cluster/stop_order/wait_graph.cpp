#include "actors/cluster/stop_order/wait_graph.hpp"

#include "messages/types/assert.hpp"

namespace troupe::cluster {

namespace wait_graph_detail {

using vertex = wait_graph::vertex;
using adjacency = std::vector<std::vector<vertex>>;

// Depth-first, with an explicit stack: a chain may be as long as max_resources.
std::vector<vertex> postorder(const adjacency& next) {
  std::vector<vertex> out;
  std::vector<bool> seen(next.size());
  std::vector<std::size_t> followed(next.size());
  for (vertex root = 0; root < next.size(); ++root) {
    if (seen[root]) continue;
    seen[root] = true;
    for (std::vector path{root}; !path.empty();) {
      const auto at = path.back();
      if (followed[at] == next[at].size()) {
        out.push_back(at);
        path.pop_back();
      } else if (const auto to = next[at][followed[at]++]; !seen[to]) {
        seen[to] = true;
        path.push_back(to);
      }
    }
  }
  return out;
}

// Names each vertex's strongly connected component, by Kosaraju's algorithm.
std::vector<vertex> components(const adjacency& next) {
  adjacency previous(next.size());
  for (vertex from = 0; from < next.size(); ++from)
    for (const auto to : next[from]) previous[to].push_back(from);
  const vertex none = next.size();
  std::vector<vertex> component(next.size(), none);
  const auto finished = postorder(next);
  TROUPE_ASSERT(finished.size() == next.size(), "the search visits each vertex once");
  for (auto root = finished.rbegin(); root != finished.rend(); ++root)
    for (std::vector open{*root}; !open.empty();) {
      const auto at = open.back();
      open.pop_back();
      if (component[at] != none) continue;
      component[at] = *root;
      open.insert(open.end(), previous[at].begin(), previous[at].end());
    }
  return component;
}

} // namespace wait_graph_detail

wait_graph::vertex wait_graph::of(const resource_name& r, config::action what) {
  const auto [at, is_new] = named_.try_emplace({r, what});
  if (is_new) at->second = add_vertex();
  return at->second;
}

wait_graph::vertex wait_graph::add_vertex() {
  next_.emplace_back();
  return next_.size() - 1;
}

std::vector<bool> wait_graph::add_acyclic(const std::vector<arc>& arcs) {
  auto with_all = next_;
  for (const auto& one : arcs) with_all.at(one.from).push_back(one.to);
  const auto component = wait_graph_detail::components(with_all);
  std::vector<bool> added;
  for (const auto& one : arcs) {
    added.push_back(component[one.from] != component[one.to]);
    if (added.back()) add(one);
  }
  return added;
}

} // namespace troupe::cluster
