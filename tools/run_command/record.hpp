// What a node remembers of a started program, in two files. They are the only link between the calls of the agent, so
// the program needs neither the daemon nor its parameters to be monitored and stopped. A program can outlive an
// upgrade: keep the formats readable.
//
//   NAME.process   the boot id, then the PID and start time of the supervisor and of the program
//   NAME.exit      the program's wait status, then its last lines
#pragma once

#include "agents/runner/proc_stat.hpp"

namespace troupe::run_command {

using agents::process_stat;

struct processes {
  process_stat supervisor, program;
};

struct program_exit {
  int wait_status = 0;
  std::string last_lines;
};

class record {
public:
  record(std::string directory, const std::string& resource);

  [[nodiscard]] result<void> create_directory() const;
  [[nodiscard]] result<void> write(const processes& started) const;
  [[nodiscard]] result<void> write(const program_exit& ended) const;
  [[nodiscard]] result<std::optional<processes>> read_processes() const; // none: not started since this boot
  [[nodiscard]] std::optional<program_exit> read_exit() const;
  [[nodiscard]] result<void> remove() const;

private:
  [[nodiscard]] result<void> check_owner() const;

  std::string directory_, process_file_, exit_file_;
};

// False if the PID belongs to another process by now. True if /proc cannot be read.
bool is_running(const process_stat& p);

} // namespace troupe::run_command
