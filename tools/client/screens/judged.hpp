// How well what nodes say of themselves is: fence devices, links, actors, what agents answered. Whatever shows them
// asks here, so that no two screens disagree. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "tools/client/views/view.hpp"

#include <string>
#include <vector>

namespace troupe::screens {

std::string age_text(duration d); // "0.3ms", "3s", "12min"

// Of a node that none can fence.
inline constexpr const char* no_device_text = "No fence device is configured for this node";

struct device_row { // a fence device, as all nodes find it
  std::string name;
  std::string targets;
  std::string rehearsed; // "n1 12min ago, n2 not yet"
  cli::health is = cli::health::good;
  struct note {
    std::string text;
    cli::health is;
  };
  std::vector<note> notes{}; // of nodes that are at it, or cannot use it
};
std::vector<device_row> device_rows(const std::vector<console::device_line>& seen,
                                    const std::vector<cli::problem>& problems);

cli::health health_of(const console::device_line& d, const cli::labels& label); // as one node finds it
cli::health health_of(const console::path_line& p);
std::string cell_of(const console::path_line& p); // "0.3ms", "4% lost", "silent"
cli::health health_of(const console::actor_line& a);

bool is_about_fencing(const console::event& e);
bool is_about_fencing(const cli::problem& p);
bool involves(const cli::problem& p, const std::string& node_or_resource);

// Identifies a problem while its text changes.
std::string key_of(const cli::problem& p);

} // namespace troupe::screens
