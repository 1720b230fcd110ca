// For tests in which nothing runs outside the cluster.
#pragma once

#include "actors/cluster/testing/script.hpp"

namespace troupe::cluster::test {

// If the last command has requested probes before a start, the nodes answer that they have found nothing. Probes that
// follow a join, a stop or a request stay open. Calls `noted` after each report.
template <class Noted>
void answer_start_probes(script& c, Noted noted) {
  std::vector<node_name> asked;
  for (const auto& key : c.last.touched) {
    if (std::holds_alternative<member_key>(key) || std::holds_alternative<directive_key>(key)) return;
    if (const auto* inventory = std::get_if<inventory_key>(&key); inventory != nullptr && c.s.find(*inventory))
      asked.push_back(inventory->node);
  }
  for (const auto& node : asked) {
    std::vector<command::report_item> results;
    for (const auto& r : c.s.find(inventory_key{node})->value.pending)
      if (c.s.find(assignment_key{r}) != nullptr && c.held(r.text.c_str(), node.text.c_str()) == nullptr)
        results.emplace_back(command::probed{r, 0, command::finding::not_held, 0});
    if (results.empty() || !acting_session(c.s, node)) continue;
    c.report(node.text.c_str(), std::move(results));
    noted();
  }
}

inline void answer_start_probes(script& c) {
  answer_start_probes(c, [] {});
}

} // namespace troupe::cluster::test
