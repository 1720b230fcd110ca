// What a node's daemon knows, as metrics for Prometheus. Pure.
//
// Two sets: those under the names of ha_cluster_exporter, with its labels and values, so that what was made for
// Pacemaker reads this cluster too; and our own, troupe_..., for what nobody else can tell.
//
// A metric that cannot be told is left out: no value is better than a wrong one. Of what grows with the cluster, limits
// are those of the daemon's answers (console::max_rows).
#pragma once

#include "messages/console/console.hpp"

#include <map>
#include <string>
#include <vector>

namespace troupe::metrics {

using labels = std::vector<std::pair<std::string, std::string>>; // in the order of ha_cluster_exporter
struct sample {
  labels of{};
  double value = 0;
  bool operator==(const sample&) const = default;
};
struct family {
  std::string name{};
  std::string help{};
  std::vector<sample> samples{};

  [[nodiscard]] bool is_counter() const { return name.ends_with("_total"); } // by the convention of Prometheus
};

// What the daemon has answered; a part that it has not is left out.
struct answers {
  std::optional<console::node_status> status{};
  std::optional<console::config_answer> config{};
  std::optional<console::attribute_list> attributes{};
  std::optional<console::outage_list> outages{};
};

std::vector<family> families(answers of); // by name

} // namespace troupe::metrics
