// Options that take a time. All of them read "500ms", "30s", "5m", "2h" and "1d".
#pragma once

#include "conf/toml/units.hpp"
#include "tools/troupe/command.hpp"

namespace troupe::cli {

struct time_limits {
  duration least{};
  duration most = conf::longest;
  bool bare_seconds = true; // "30" means 30s. Off where a reader could take the number for minutes or hours
};
result<duration> parse_time_option(const std::string& text, const time_limits& limits = {});

CLI::Option* add_duration_option(CLI::App& sub, const std::string& name, duration& value, const std::string& what,
                                 const time_limits& limits = {});
CLI::Option* add_duration_option(CLI::App& sub, const std::string& name, std::optional<duration>& value,
                                 const std::string& what);
// --wait, from 1s to 1h. The time is rounded up to whole seconds.
CLI::Option* add_wait_option(CLI::App& sub, unsigned& seconds, const std::string& what);

} // namespace troupe::cli
