// Splits a program's output into lines, masks its secrets, passes the lines to the journal, and keeps the last ones.
#pragma once

#include "agents/output_tail.hpp"
#include "conf/masked_values.hpp"
#include "tools/run_command/journal.hpp"

#include <array>

namespace troupe::run_command {

inline constexpr std::size_t max_line = 16 * 1024; // bytes; the rest of a line is dropped

class output {
public:
  output(journal& to, const std::vector<std::string>& secrets);

  void add(std::string_view bytes, instant now);
  void end_line(instant now); // also one that has no newline
  [[nodiscard]] std::string last_lines() const;

private:
  [[nodiscard]] std::string masked(std::string_view line) const;

  journal& journal_;
  conf::masked_values secrets_;
  std::string line_;
  // A ring of unmasked lines. The exit reason is one more line of the daemon's tail.
  std::array<std::string, agents::max_tail_lines - 1> last_;
  std::size_t oldest_ = 0;
};

} // namespace troupe::run_command
