#include "tools/client/views/status/replicas.hpp"

#include "messages/types/text.hpp"
#include "tools/client/views/colours.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace troupe::cli {

namespace replica_rows {

using nlohmann::ordered_json;

// Null while there is no primary, because the last report is out of date then.
const replication::lag* lag_on(const replication::sync_set& set, const node_name& node) {
  const auto found = std::ranges::find(set.lags, node, &replication::lag::node);
  return found == set.lags.end() || set.primary.empty() ? nullptr : &*found;
}

bool is_synchronous(const replication::sync_set& set, const node_name& node) {
  return set.promotion != log_index{} && std::ranges::binary_search(set.members, node);
}

std::string lag_text(const replication::lag* lag) {
  if (lag == nullptr) return "not replicating";
  return lag->behind == 0 ? "none" : fmt::format("{} {}", lag->behind, lag->unit);
}

ordered_json instance_json(const replication::sync_set& set, const node_name& node) {
  const auto* lag = lag_on(set, node);
  const auto found = std::ranges::find(set.positions, node, &replication::position::node);
  const auto result = found == set.positions.end() ? replication::position{} : *found;
  return {{"node", node.text},
          {"synchronous", is_synchronous(set, node)},
          {"lag", lag != nullptr ? ordered_json(lag->behind) : ordered_json()},
          {"lag_unit", text_or_null(lag != nullptr ? lag->unit : "")},
          {"position", result.value ? ordered_json(result.value.value()) : ordered_json()},
          {"position_error", text_or_null(result.error)}};
}

} // namespace replica_rows

std::string replicas_text(const console::cluster_status& c, const std::vector<service_row>& shown) {
  using namespace replica_rows;
  std::vector<table_row> rows{{"RESOURCE", "NODE", "SYNCHRONOUS", "LAG"}};
  for (const auto& set : c.sync_sets) {
    const bool is_online = std::ranges::any_of(c.members, [&](const console::member_line& m) {
      return m.node == set.primary && m.here == console::presence::joined;
    });
    if (!is_online || std::ranges::count(shown, set.resource.text, &service_row::name) == 0) continue;
    for (const auto& node : set.instances)
      if (node != set.primary)
        rows.push_back(
            {set.resource.text, node.text, is_synchronous(set, node) ? "yes" : "no", lag_text(lag_on(set, node))});
  }
  return rows.size() == 1 ? "" : "\nReplicas\n" + table_of(rows, "  ", {});
}

nlohmann::ordered_json replication_json(const console::cluster_status& c) {
  using namespace replica_rows;
  auto out = ordered_json::array();
  for (const auto& set : c.sync_sets) {
    std::set nodes(set.instances.begin(), set.instances.end());
    nodes.insert(set.members.begin(), set.members.end());
    auto instances = ordered_json::array();
    for (const auto& node : nodes) instances.push_back(instance_json(set, node));
    out.push_back({{"resource", set.resource.text},
                   {"primary", text_or_null(set.primary.text)},
                   {"last_primary", text_or_null(set.last_primary.text)},
                   {"invalid", set.is_invalid},
                   {"instances", instances}});
  }
  return out;
}

} // namespace troupe::cli
