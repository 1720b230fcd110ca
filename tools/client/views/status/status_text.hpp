// A status for people and for programs. Pure.
#pragma once

#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/view.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace troupe::cli {

// A line that warns of stale data.
std::string unled_text(stamp as_of);

struct text_options {
  selection only{};
  std::size_t lines = 0; // that it should fit into: services that are well are folded for it; 0: as many as it takes
  bool colours = false;
  bool verbose = false;
};
std::string status_text(const console::node_status& s, const text_options& o = {});
nlohmann::ordered_json status_json(const console::node_status& s, const selection& of = {});

} // namespace troupe::cli
