// Sends lines to systemd's journal, with its native protocol. Each line is a datagram, so a restart of journald needs
// no new connection. A journal that is missing or hangs costs lines, and never stops the program.
#pragma once

#include "agents/runner/descriptor.hpp"
#include "messages/types/time.hpp"

#include <string>

namespace troupe::run_command {

// journald's default limit. It applies it only to units, and a resource's cgroup is not one.
inline constexpr std::size_t max_journal_lines = 10'000;
inline constexpr duration journal_interval = std::chrono::seconds{30};

class journal {
public:
  explicit journal(std::string identifier);

  // Counts one line against the limit. False: do not write it.
  bool admit(instant now);
  void write_output(std::string_view line);
  // A message about the program. It follows the number of lines that were dropped since the last report.
  void write_warning(std::string_view message);

private:
  bool send(int priority, std::string_view message);
  void report_dropped_lines();

  std::string identifier_;
  agents::descriptor socket_;
  instant interval_end_{};
  std::size_t admitted_ = 0, dropped_ = 0;
  bool stalled_ = false;
};

} // namespace troupe::run_command
