#include "tools/troupe/everyday_help.hpp"

#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>

namespace troupe::cli {

// The text is limited to 40 lines, and these fill them. The order and the headings are those of commands.hpp.
constexpr auto everyday_commands = std::to_array<std::string_view>(
    {"status",      "why",     "history",   "start",   "stop",  "restart",  "switchover", "move",    "cleanup",
     "maintenance", "standby", "unstandby", "rolling", "fence", "resource", "constraint", "address", "device",
     "config",      "apply",   "edit",      "set",     "setup", "join",     "backup"});

std::string everyday_help(const CLI::App& troupe) {
  auto out = troupe.get_description() + "\nUsage: troupe COMMAND [OPTIONS], or troupe --version\n";
  const auto all = troupe.get_subcommands({});
  std::string heading;
  std::size_t listed = 0;
  for (const auto* command : all) {
    if (std::ranges::count(everyday_commands, command->get_name()) == 0) continue;
    if (command->get_group() != heading) out += "\n" + command->get_group() + ":\n";
    heading = command->get_group();
    out += fmt::format("  {:<13}{}\n", command->get_name(), command->get_description());
    ++listed;
  }
  TROUPE_ASSERT(listed == everyday_commands.size(), "each everyday command is declared");
  return out + fmt::format("\n`troupe help --all` lists all {} commands. `troupe help COMMAND` shows options.\n"
                           "To troubleshoot, start with `troupe status`, then `troupe why NAME`.\n",
                           all.size());
}

} // namespace troupe::cli
