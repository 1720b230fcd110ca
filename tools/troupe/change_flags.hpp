// What all commands that change something have in common (docs/guide/scripting.md). tests/loopback/all_commands.py
// checks each command for it.
//
//   --dry-run    Changes nothing and asks nothing. Shows the plan. Refusals and exit status are those of the real run.
//   --yes        Asks nothing. Without a terminal, nothing is asked anyway.
//   --if-needed  "Nothing to do" is a success: the thing to remove is absent, or the thing to add exists as requested.
//   --verbose    Shows the whole plan, as a dry run does, and then makes the change.
//   names        Several names are all checked before one is acted on.
//   --json       A success has "changed". In a dry run that is false, and "dry_run" and "would_change" are added.
//
// give_order(), give_orders(), change_to(), change_part() and with_settle() follow these rules by themselves. ask()
// refuses to send a request that changes something in a dry run.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// Declares --dry-run, --yes and --if-needed. The next two include them.
void add_change_flags(CLI::App& sub, talk_options& o);
// The options of a request that can affect resources: also --verbose, add_settle_options() and add_talk_options().
void add_request_options(CLI::App& sub, talk_options& o);
// The same for an operation, which waits for its result by default. The command declares --timeout.
void add_operation_options(CLI::App& sub, talk_options& o);

// False: the command prints only what it changes, and the warnings that this causes.
inline bool shows_details(const talk_options& o) {
  return o.verbose || o.dry_run;
}

inline constexpr const char* reason_names = "-m,--reason,--message";
void add_reason_option(CLI::App& sub, std::string& note);

// Calls `run` when this node has applied all that the cluster has committed. Fails without quorum. A result that the
// cluster does not confirm, such as "nothing to do", must come from a state that is read inside `run`.
int after_catch_up(const talk_options& o, const work& run);

// Whether confirmed() would ask.
bool asks_for_confirmation(const talk_options& o);
// Asks on a terminal, unless --yes or --dry-run was given. If it is false, return fail_unconfirmed(o).
bool confirmed(const talk_options& o, const std::string& question = "Type yes to apply the change: ");
// For dangerous steps: `name` must be typed, or come on standard input, unless --yes or --dry-run was given.
bool confirmed_by_name(const talk_options& o, const std::string& question, const std::string& name);

std::vector<std::string> split_at_commas(const std::vector<std::string>& arguments);
// A positional argument for one or more names, which spaces or commas separate. Repeated names count once.
CLI::Option* add_names(CLI::App& sub, const std::string& word, std::vector<std::string>& names,
                       const std::string& what);
// The same if another positional argument follows, so that only commas separate the names.
CLI::Option* add_name_list(CLI::App& sub, const std::string& word, std::vector<std::string>& names,
                           const std::string& what);

// Adds "changed" and "warnings" to a result. `changes`: the command has changed something, or would in a real run.
nlohmann::ordered_json with_changed(const talk_options& o, nlohmann::ordered_json result, bool changes);

// These print the result, with --json as `fields`, and return the exit status.

// Ends a dry run that was not refused. The caller has printed the plan.
int end_dry_run(const talk_options& o, bool changes, nlohmann::ordered_json fields = {});
// The requested state exists already, which is a success. `state` is a sentence such as "n1 is already in standby".
int unchanged(const talk_options& o, const std::string& state, nlohmann::ordered_json fields = {});
// The same with --if-needed. Without it, the command fails with `cause` and `why`.
int nothing_to_do(const talk_options& o, const console::refusal_cause& cause, const std::string& why,
                  const std::string& state, nlohmann::ordered_json fields = {});

// Calls act(i) for each of the checked names, until one fails. With several names, --json prints one object that has
// the result of each in "results".
int for_each_name(const talk_options& o, const std::vector<std::string>& names,
                  const std::function<int(std::size_t)>& act);

} // namespace troupe::cli
