// One request to the daemon, one answer. Pacemaker's commands for agents ask so too, which have no options and no JSON:
// so this includes neither, and what has them is in daemon_link.hpp.
#pragma once

#include "messages/console/console.hpp"

#include <string>
#include <variant>

namespace troupe::cli {

enum exit_status : int { good = 0, bad = 1, usage = 2, unreachable = 3 };

// Says on stderr why there is no answer.
int fail(const std::string& why);

struct talk_options {
  std::string socket; // from node.toml, `control`
  unsigned wait = 30; // seconds for the answer
  bool json = false;
  bool settle = false; // after a change, wait for its result
  duration settle_timeout = std::chrono::minutes{10};
  bool read_only = false; // see console::call
};

struct no_answer {
  exit_status status;
  std::string why;
};
using told = std::variant<no_answer, console::answer>;
told ask(const talk_options& o, const console::request& r);

} // namespace troupe::cli
