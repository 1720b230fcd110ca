#include "tools/client/views/status/services_text.hpp"

#include "tools/client/views/colours.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

namespace troupe::cli {

std::string_view word_of(console::service_state s) {
  using console::service_state;
  switch (s) {
  case service_state::good: return "good";
  case service_state::stopped: return "stopped";
  case service_state::under_way: return "under-way";
  case service_state::due: return "due";
  case service_state::waits: return "waits";
  case service_state::left_alone: return "left-alone";
  case service_state::nowhere: return "nowhere";
  case service_state::not_placed: return "not-placed";
  case service_state::removed: return "removed";
  case service_state::not_promoted: return "not-promoted";
  }
  return "unknown";
}

std::string services_text(const std::vector<service_row>& all, bool colours) {
  std::vector<table_row> rows{{"RESOURCE", "RUNS ON", "STATE"}};
  std::vector<health> states{health::good};
  std::string group;
  for (auto& s : all) {
    if (!s.group.empty() && s.group != group) {
      rows.push_back({s.heading()});
      states.push_back(health::good);
    }
    group = s.group;
    rows.push_back({(group.empty() ? "" : "  ") + s.name, s.runs_on, s.state});
    states.push_back(s.is);
  }
  return rows.size() == 1 ? "" : "\nResources\n" + table_of(rows, "  ", colours ? states : std::vector<health>{});
}

} // namespace troupe::cli
