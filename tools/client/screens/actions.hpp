// The commands that the console and the web page offer for a resource, a node, a request or a problem. Pure.
#pragma once

#include "tools/client/views/view.hpp"

#include <optional>
#include <string>
#include <vector>

namespace troupe::screens {

struct action {
  std::vector<std::string> words; // the arguments of `troupe`, such as {"stop", "db"}
  std::string effect;             // one or two sentences
  std::string key{};              // in the console, where the first action with a key gets it; empty: none
  std::optional<std::vector<std::string>> nodes{}; // if set, one of these must follow `words`; the likeliest is first

  [[nodiscard]] std::string command() const; // "troupe stop db"
  [[nodiscard]] std::string subject() const; // "db"; empty: the whole cluster
};

// For a resource, a group or a node. Empty if the cluster has no such name.
std::vector<action> actions_for(const console::cluster_status& c, const std::string& name);
// The action that undoes an operator's request.
std::optional<action> undo_action(const console::directive_line& request);
// The next step of a problem, if that is one of the actions above.
std::optional<action> suggested_action(const console::cluster_status& c, const cli::problem& p);

} // namespace troupe::screens
