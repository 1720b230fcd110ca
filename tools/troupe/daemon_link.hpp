// How a subcommand talks to the daemon: the options that all such share, one request, one answer, and what becomes of a
// failure. The waiting is the operator's: an order that found no leader waits at the daemon as long as --wait says, and
// is void then. Meanwhile he is told why nothing happens.
#pragma once

#include "messages/causes/kinds.hpp"
#include "tools/client/ask.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/troupe/command.hpp"

#include <nlohmann/json.hpp>

#include <functional>
#include <memory>
#include <optional>

namespace troupe::cli {

// Declares --socket, --wait and --json.
void add_talk_options(CLI::App& sub, talk_options& o);

using console::because, console::refusal_kind;

// These print the error, with --json also as {"error", "kind", "subjects"}, and return the exit status. Without a
// cause, the kind follows from the exit status.
int fail(const talk_options& o, const std::string& why, exit_status status = bad);
int fail(const talk_options& o, const console::refusal_cause& cause, const std::string& why, exit_status status = bad);
int fail(const talk_options& o, const no_answer& error);
int fail_unconfirmed(const talk_options& o);

// Asks, and hands an answer of this type to `show`, which returns the exit status. Anything else is an error,
// and so is the status of an outdated cluster.
template <class Wanted, class Show>
int ask_for(const talk_options& o, const console::request& r, Show show) {
  auto heard = answer_to<Wanted>(o, r);
  if (!heard) return fail(o, heard.error());
  if constexpr (std::is_same_v<Wanted, console::node_status>)
    if (const auto outdated = outdated_cluster(*heard)) return fail(o, *outdated);
  return static_cast<int>(show(*heard));
}

// For the commands that an upgrade needs. An outdated cluster is only a warning.
template <class Show>
int ask_for_status_at_any_level(const talk_options& o, const console::ask_status& question, Show show) {
  const auto heard = answer_to<console::node_status>(o, question);
  if (!heard) return fail(o, heard.error());
  if (const auto outdated = outdated_cluster(*heard)) fail("warning: " + outdated->why);
  return static_cast<int>(show(*heard));
}

// Goes on with what comes for who watches, until the daemon ends it or `show` returns an exit status.
int follow(const talk_options& o, const console::watch& what,
           const std::function<std::optional<exit_status>(const console::answer&)>& show);

// A command for the log, and what became of it. `good`: what to print when it was applied. This and the functions up
// to say_outcome() are in orders.cpp, and follow change_flags.hpp.
int give_order(const talk_options& o, command::body what, const std::string& good);

// The same for several names. If the cluster would refuse one of the commands, none is sent.
struct named_order {
  std::string name; // as it was typed
  console::order request;
  std::string done{}; // what to print when it was applied
};
// Replaces say_outcome(). It gets the request as the daemon has completed it.
using order_reporter = std::function<int(const named_order&, const console::ordered&)>;
// `confirms_warnings`: on a terminal, requests with a warning must be confirmed.
int give_orders(const talk_options& o, std::vector<named_order> orders, const order_reporter& report = {},
                bool confirms_warnings = false);

// The daemon's dry run of these requests. The answer has an outcome for each.
std::expected<console::plan_answer, no_answer>
try_changes(const talk_options& o, const std::vector<console::change_request>& changes, bool with_plan);

// As give_order(), for a request that is answered with `ordered`.
int give_request(const talk_options& o, const console::request& r, const std::string& good);
int say_outcome(const talk_options& o, const console::request& r, const console::ordered& told_of,
                const std::string& good);

// One of the orders that go with another; why it was refused, or there was no answer; empty: it stands.
std::string ordered(const talk_options& o, const console::request& r);

void print(const nlohmann::ordered_json& value); // text that is not UTF-8 is replaced
// While `run` runs, print() stores its value in `held`, so that the caller can add to it.
int with_json_held(nlohmann::ordered_json& held, const work& run);

} // namespace troupe::cli
