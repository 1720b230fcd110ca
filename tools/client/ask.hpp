// One request to the daemon, one answer. Pacemaker's commands for agents ask so too, which have no options and no JSON:
// so this includes neither, and what has them is in daemon_link.hpp.
#pragma once

#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

#include <string>
#include <variant>

namespace troupe::cli {

enum exit_status : int { good = 0, bad = 1, usage = 2, unreachable = 3 };

bool send_all(int fd, byte_view bytes); // false: errno has the reason

// Says on stderr why there is no answer.
int fail(const std::string& why);

struct talk_options {
  std::string socket; // from node.toml, `control`
  unsigned wait = 30; // seconds for the answer
  bool json = false;
  bool settle = false; // after a change, wait for its result
  duration settle_timeout = std::chrono::minutes{10};
  bool read_only = false;                 // see console::call
  std::optional<std::string> api_token{}; // unset: see api_token.hpp
  // See tools/troupe/change_flags.hpp.
  bool dry_run = false;
  bool yes = false;
  bool if_needed = false;
  bool verbose = false;
  // See tools/troupe/settling.hpp.
  bool may_follow = false;       // the command may wait even without --settle
  bool wait_is_given = false;    // --wait was on the command line
  bool timeout_is_given = false; // likewise --timeout
};

struct no_answer {
  exit_status status;
  std::string why;
  console::refusal_cause cause{}; // empty: it follows from `status`
};
using told = std::variant<no_answer, console::answer>;
told ask(const talk_options& o, const console::request& r);

// Why `heard` is not the answer that was expected.
no_answer error_in(told heard);

// The one typed query. ask_for() and settle::query() only present its error differently.
template <class Wanted>
std::expected<Wanted, no_answer> answer_to(const talk_options& o, const console::request& r) {
  auto heard = ask(o, r);
  if (auto* wanted = std::get_if<Wanted>(std::get_if<console::answer>(&heard))) return std::move(*wanted);
  return std::unexpected(error_in(std::move(heard)));
}

// The daemon's answer lacks what every supported version sends.
no_answer outdated_daemon();
// Set while the cluster is below `oldest_level`: its daemons are not yet upgraded, or are importing their data.
std::optional<no_answer> outdated_cluster(const console::node_status& s);

} // namespace troupe::cli
