// The options --settle, --no-settle and --timeout of commands that change something.
//
// On a terminal, such a command also waits without --settle. Its exit status then remains that of the request.
#pragma once

#include "tools/client/settle/wait.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/time_options.hpp"

namespace troupe::cli {

void add_settle_options(CLI::App& sub, talk_options& o);
// --settle for a command that waits without it too.
CLI::Option* add_default_settle_flag(CLI::App& sub);

bool waits_for_result(const talk_options& o);

// Runs `change`, which prints its own result. After a success, waits for the goal as the options say. The result of the
// wait is added to the change's JSON object. Returns the exit status.
int with_settle(const talk_options& o, settle::goal wanted, const work& change);
// The same with another way to wait.
int with_wait(const talk_options& o, const work& change, const std::function<settle::verdict()>& wait);

settle::verdict wait_for_daemon_exit(const talk_options& o);

// Writes to standard error, and nothing with --json.
settle::progress_callback progress_printer(const talk_options& o);

// The resources that `next` adds, changes or removes.
settle::goal goal_of_configuration(const talk_options& o, const config::cluster& next);

} // namespace troupe::cli
