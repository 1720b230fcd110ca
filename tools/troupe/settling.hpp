// The options --settle, --no-settle and --timeout of commands that change something.
//
// A command that ends something waits for that by default, and its exit status says whether it has ended. --settle also
// waits for the rest of the result, such as starts on other nodes. So does a terminal, without effect on the exit
// status.
#pragma once

#include "tools/client/settle/wait.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/time_options.hpp"

namespace troupe::cli {

void add_settle_options(CLI::App& sub, talk_options& o);
// --settle for a command that waits without it too.
CLI::Option* add_default_settle_flag(CLI::App& sub);

bool waits_for_result(const talk_options& o);
// Whether a command that ends something waits for that, and fails otherwise.
bool waits_until_ended(const talk_options& o);

// Runs `change`, which prints its own result. After a success, waits for the goal as the options say. The result of the
// wait is added to the change's JSON object. Returns the exit status.
int with_settle(const talk_options& o, const settle::goal& wanted, const work& change);
// The same with another way to wait.
int with_wait(const talk_options& o, const work& change, const std::function<settle::verdict()>& wait);
// The same for a command whose whole result is that something ends.
int with_wait_until_ended(const talk_options& o, const work& change, const std::function<settle::verdict()>& wait);

// Directives that the daemon has reviewed, as it has completed them.
struct accepted_requests {
  std::vector<command::directive> requests{};
  std::vector<console::earlier_resource> before{};
  log_index first_entry{};
  void add(const command::directive& request, const console::ordered& answer);
};
// As with_settle(), for a change that fills `made`. It needs no request before the change.
int with_wait_for(const talk_options& o, const accepted_requests& made, bool ends_something, const work& change);

// Call this before a change, and its result after it. That also awaits the side effects on other resources, but not
// their older problems.
using settle_wait = std::function<settle::verdict(const talk_options&)>;
settle_wait wait_from_now(const talk_options& o, const settle::goal& wanted);

// `request` is the standby of this node, or a shutdown. `before` counts if the daemon does not answer again.
settle::verdict wait_for_daemon_exit(const talk_options& o, const command::directive& request,
                                     const console::cluster_status& before);
// A daemon that is killed leaves its socket behind.
settle::verdict confirm_graceful_exit(const talk_options& o);
// For poll_until(): without --timeout, a wait outlasts every action of the request that is within its own timeout.
std::function<bool()> while_ending(const talk_options& o, const command::directive& request);

// Writes to standard error, and nothing with --json.
settle::progress_callback progress_printer(const talk_options& o);

// The resources that `next` adds, changes or removes.
settle::goal goal_of_configuration(const talk_options& o, const config::cluster& next);

} // namespace troupe::cli
