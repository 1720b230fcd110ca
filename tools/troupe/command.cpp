#include "tools/troupe/command.hpp"

#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>

namespace troupe::cli {

CLI::App& declare(CLI::App& troupe, const std::string& name, const std::string& what, const std::string& examples) {
  auto& sub = *troupe.add_subcommand(name, what);
  sub.footer("Examples:\n" + examples);
  return sub;
}

namespace command_spelling {

const manual::command* find_command(const manual::program& known, const std::string& name) {
  const auto found = std::ranges::find(known.commands, name, &manual::command::name);
  return found == known.commands.end() ? nullptr : &*found;
}

// As in manual::option::named.
std::string_view kind_of_noun(const std::string& noun) {
  if (noun == "node") return "nodes";
  return noun == "resource" || noun == "group" ? "resources" : "";
}

bool is_noun_and_command(const manual::program& known, const std::string& noun, const std::string& verb) {
  const auto* own = find_command(known, noun);
  const auto* other = find_command(known, verb);
  if (kind_of_noun(noun).empty() || other == nullptr || other->places.empty()) return false;
  if (own != nullptr && !own->places.empty() && std::ranges::count(own->places.front().choices, verb) > 0) return false;
  const auto& first = other->places.front();
  return first.value == manual::kind::name && (first.named.empty() || first.named == kind_of_noun(noun));
}

} // namespace command_spelling

std::vector<std::string> usual_spelling(const manual::program& known, std::vector<std::string> words) {
  const bool wants_help = !words.empty() && words.front() == "help";
  while (!words.empty() && words.front() == "help") words.erase(words.begin());
  if (words.size() > 1 && command_spelling::is_noun_and_command(known, words[0], words[1])) words.erase(words.begin());
  if (!wants_help) return words;
  if (words.empty()) return {"--help"};
  return {words.front(), "--help"};
}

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
