// A directed graph of "waits for" that takes further arcs only if they close no cycle.
#pragma once

#include "messages/config/config.hpp"

#include <map>
#include <vector>

namespace troupe::cluster {

class wait_graph {
public:
  using vertex = std::size_t;
  struct arc {
    vertex from = 0, to = 0;
  };

  // The vertex of an action of a resource. It is created on first use.
  [[nodiscard]] vertex of(const resource_name& r, config::action what = config::action::stop);
  [[nodiscard]] vertex add_vertex();
  void add(arc one) { next_.at(one.from).push_back(one.to); }

  // Adds each arc that lies on no cycle of the graph with all of `arcs`, and returns which ones those are. The result
  // does not depend on their sequence. Linear in the size of the graph.
  std::vector<bool> add_acyclic(const std::vector<arc>& arcs);

private:
  std::map<std::pair<resource_name, config::action>, vertex> named_;
  std::vector<std::vector<vertex>> next_;
};

} // namespace troupe::cluster
