// A new configuration in the place of the one that its author has seen: how `apply`, `edit`, `set` and `rollback` hand
// it over, and what the last three ask before.
#pragma once

#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <functional>

namespace troupe::cli {

struct change_options : file_options {
  std::string note; // why
  // What the change was made from, if it depends only on the keys that it writes. Unset: on the whole version.
  std::optional<config::cluster> basis;
  command::restored_state restored;      // is set together with the configuration
  std::vector<command::directive> stops; // see settle::goal
};
void add_change_options(CLI::App& sub, change_options& o); // with add_request_options()

// Gives it to the cluster and says what became of it.
int give_configuration(const change_options& o, std::uint64_t replaces, config::cluster next, const std::string& note,
                       const conf::diagnostics& found);
// The same after its plan was shown; a person is asked. A dry run ends after the plan.
int change_to(const change_options& o, std::uint64_t replaces, config::cluster next, const conf::diagnostics& found);
// The same for a change of single keys or sections of `read`. It does not conflict with changes of others.
int change_part(change_options o, const console::config_answer& read, config::cluster next,
                const conf::diagnostics& found);
// Prints as much of the plan as the options ask for. See shown_plan.hpp.
void show_plan(const change_options& o, const console::plan_answer& plan);
// See warn_before_confirmation().
bool warn_of_cost(const change_options& o, std::uint64_t replaces, const config::cluster& next);
// The question for the plan of a new configuration.
console::ask_plan plan_question(config::cluster next, const std::optional<config::cluster>& basis = {});
// Calls use(version, configuration) with the one that is in force, or with one that is kept.
int with_configuration(const talk_options& o, std::optional<std::uint64_t> version,
                       const std::function<int(const console::config_answer&)>& use);
// The active configuration as the basis of a change. See after_catch_up().
int with_current_configuration(const talk_options& o, const std::function<int(const console::config_answer&)>& use);

// How much of its plan a command prints before it changes something. --dry-run and --verbose show all of it.

// All changes and actions, without probes and without the problems that the cluster has anyway.
std::string plan_to_confirm(const talk_options& o, const console::plan_answer& plan);
// The same in a few lines, for a change that nobody is asked to confirm.
std::string plan_summary(const talk_options& o, const console::plan_answer& plan);

// For requests that otherwise print no plan. It never fails: the request itself reports why it is refused.
void show_plan_if_verbose(const talk_options& o, const std::vector<console::change_request>& changes);
// For the rest of a command that has shown its plan.
talk_options without_verbose(talk_options o);

} // namespace troupe::cli
