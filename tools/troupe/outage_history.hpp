// troupe history --outages
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

struct outage_selection {
  std::vector<std::string> subjects; // resources and nodes; empty: all
  std::optional<stamp> since, until;
  std::size_t last = 0;
  bool with_steps = false;
};

int show_outages(const talk_options& o, const outage_selection& wanted);

} // namespace troupe::cli
