// The options of one call, by their long names. The class records which options a command has read, so that every
// other option is refused instead of ignored.
#pragma once

#include "messages/types/time.hpp"
#include "tools/agent_commands/arguments.hpp"
#include "tools/agent_commands/exit_code.hpp"

#include <set>

namespace troupe::agent_commands {

class options {
public:
  // `known` uses the letters of Pacemaker 2.1.5; the letter 0 means none. Every command accepts --verbose.
  options(std::vector<option> known, const std::vector<std::string>& words, exit_code if_unknown = usage);

  std::optional<std::string> value(std::string_view name);
  bool flag(std::string_view name) { return value(name).has_value(); }
  std::string required(std::string_view name);
  duration time(std::string_view name, duration otherwise);
  // These options, in the order of the command line.
  std::vector<given> all_of(const std::set<std::string_view>& names);
  // Of several command options, Pacemaker runs the last one. The name is empty if there is none.
  given command(const std::set<std::string_view>& names);
  // Options that cannot change the result in Troupe.
  void accept(const std::set<std::string_view>& names) { all_of(names); }
  bool wants_xml(); // --output-as
  void refuse_unread() const;

private:
  std::vector<given> given_;
  std::set<std::string_view> read_{"verbose"};
};

std::optional<bool> flag_of(const std::string& word); // "on", "false", "1" ...
// An ISO 8601 duration such as PT5M, up to ten years. Months and years are refused, because their length varies.
std::optional<std::chrono::seconds> parse_iso_duration(std::string_view text);

} // namespace troupe::agent_commands
