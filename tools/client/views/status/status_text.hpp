// A status for people and for programs. Pure.
#pragma once

#include "messages/console/sites.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/view.hpp"

#include <nlohmann/json.hpp>

#include <map>
#include <string>
#include <vector>

namespace troupe::cli {

// A line that warns of stale data.
std::string unled_text(stamp as_of);

struct request_row { // under "Operator requests"
  std::string subject, what, by, more;
};
std::vector<console::directive_line> listed_claims(const console::cluster_status& c); // all that have an effect
request_row request_row_of(const console::cluster_status& c, const console::directive_line& d); // one claim

using node_builds = std::map<std::string, std::string>; // by node name; a node that did not tell is missing

struct text_options {
  selection only{};
  std::size_t lines = 0; // that it should fit into: services that are well are folded for it; 0: as many as it takes
  bool colours = false;
  bool verbose = false;
  node_builds builds{};
};
std::string status_text(const console::node_status& s, const text_options& o = {});
nlohmann::ordered_json status_json(const console::node_status& s, const selection& of = {},
                                   const node_builds& builds = {});

// The sites of a cluster, as its status shows them.
using console::names_site;

nlohmann::ordered_json sites_json(const console::node_status& s);

} // namespace troupe::cli
