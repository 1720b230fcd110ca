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
int with_settle(const talk_options& o, settle::goal wanted, const work& change);
// The same with another way to wait.
int with_wait(const talk_options& o, const work& change, const std::function<settle::verdict()>& wait);
// The same for a command whose whole result is that something ends.
int with_wait_until_ended(const talk_options& o, const work& change, const std::function<settle::verdict()>& wait);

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
