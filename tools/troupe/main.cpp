// The `troupe` command. Everything it can do is listed in commands.hpp.
#include "agents/alert/run_as.hpp"
#include "conf/toml/nearest.hpp"
#include "messages/types/assert.hpp"
#include "tools/troupe/command.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/version/build_name.hpp"
#include "transport/enrollment/api_token.hpp"
#include "transport/enrollment/token.hpp"

#include <algorithm>
#include <cstdio>
#include <exception>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::cli {

static bool needs_all_commands(const std::vector<std::string>& words) {
  if (words.empty()) return true;
  for (const auto& group : command_groups())
    for (const auto& entry : group.commands)
      if (words.front() == entry.name) return entry.describes_all;
  return true;
}

// Declaring every command would take half of the time of `troupe status`. Any word counts, because of `troupe node standby`.
static void add_commands(CLI::App& app, work& chosen, const std::vector<std::string>& words) {
  const bool all = needs_all_commands(words);
  for (const auto& group : command_groups()) {
    app.group(group.heading); // a new subcommand inherits the group
    for (const auto& entry : group.commands) {
      if (!all && std::ranges::count(words, entry.name) == 0) continue;
      entry.add(app, chosen);
      TROUPE_ASSERT(app.get_subcommands({}).back()->get_name() == entry.name, "commands.hpp has the command's name");
    }
  }
  // Only the command list gets the narrow first column, so that it fits in 80 characters.
  auto list = std::make_shared<CLI::Formatter>();
  list->column_width(15);
  list->label("SUBCOMMAND", "COMMAND");
  app.formatter(list);
}

// CLI11 would only say that a command is required. Empty: the first argument is an option, or a command.
static std::string unknown_command(const CLI::App& app, const std::vector<std::string>& words) {
  if (words.empty() || words[0].starts_with('-')) return {};
  std::vector<std::string> names;
  for (const auto* sub : app.get_subcommands({})) names.push_back(sub->get_name());
  if (std::find(names.begin(), names.end(), words[0]) != names.end()) return {};
  return "unknown command '" + words[0] + "'; " + conf::suggestion(words[0], names, "commands");
}

// Any user can read a command line, and `troupe join` runs for a while.
static void overwrite_tokens(int argc, char** argv) {
  for (const auto prefix : {transport::enrollment::token_prefix, transport::enrollment::api_token_prefix})
    for (int i = 1; i < argc; ++i)
      if (const std::string_view word = argv[i]; word.starts_with(prefix))
        std::fill(argv[i] + prefix.size(), argv[i] + word.size(), 'x');
}

// Whoever asked for JSON gets it, though what he asked could not be parsed.
static int bad_usage(const std::string& why, int argc, char** argv) {
  bool json = std::any_of(argv, argv + argc, [](std::string_view each) { return each == "--json"; });
  if (json) print(error_json(why, because(refusal_kind::usage)));
  return usage;
}

} // namespace troupe::cli

int main(int argc, char** argv) {
  troupe::agents::alert::run_as_user_if_requested(argc, argv);
  using namespace troupe::cli;
  CLI::App app("Manage a Troupe high-availability cluster", "troupe");
  app.set_version_flag("--version", std::string("troupe ") + troupe::build_name(), "Print the version and exit");
  app.require_subcommand(1);
  app.footer("Run `troupe help COMMAND` for options and examples. `troupe --help` lists only\n"
             "the everyday commands, and `troupe help --all` lists all.\n"
             "To troubleshoot, start with `troupe status`, then `troupe why NAME`.\n\n"
             "Exit status: 0 success, 1 failure or problems found, 2 usage error,\n"
             "3 the daemon cannot be reached.");
  work chosen;
  const std::vector<std::string> typed(argv + std::min(argc, 1), argv + argc);
  overwrite_tokens(argc, argv);
  add_commands(app, chosen, typed);
  auto words = usual_spelling(troupe::manual::read(app), typed);
  if (auto fault = unknown_command(app, words); !fault.empty()) {
    fail(fault);
    return bad_usage(fault, argc, argv);
  }
  try {
    std::ranges::reverse(words); // as CLI11 wants them
    app.parse(words);
  } catch (const CLI::CallForHelp& e) {
    if (!app.get_subcommands().empty() || std::ranges::count(typed, "--all") > 0) return app.exit(e);
    std::fputs(everyday_help(app).c_str(), stdout);
    return good;
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? good : bad_usage(e.what(), argc, argv); // prints the version or the fault
  }
  try {
    auto status = chosen();
    // A script that reads a cut answer must see it: a full disk, a closed pipe.
    if (std::fflush(stdout) != 0 || std::ferror(stdout)) return fail("the result could not be written to standard output");
    return status;
  } catch (const std::exception& e) {
    return fail(std::string("internal error (this is a bug, please report it): ") + e.what());
  }
}
