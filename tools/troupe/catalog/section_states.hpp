// The present state of resources, groups, nodes and fence devices, for `list`, `show` and `why`.
#pragma once

#include "tools/client/ask.hpp"
#include "tools/client/views/view.hpp"

#include <map>
#include <set>

namespace troupe::cli::catalog {

struct section_state {
  std::string text{}; // "running", "online, standby"
  health is = health::good;
  std::string runs_on{};              // "n1, n2 (promoted)"
  std::set<std::string> nodes{};      // on which it runs
  std::vector<std::string> details{}; // a sentence each
};

struct section_states {
  std::map<std::string, section_state> by_name{};
  bool no_quorum = false; // so they may be out of date
};

// `kind` is a section of cluster.toml. Kinds without a state give an empty result.
std::expected<section_states, no_answer> states_of(const talk_options& o, const config::cluster& c,
                                                   const std::string& kind);

} // namespace troupe::cli::catalog
