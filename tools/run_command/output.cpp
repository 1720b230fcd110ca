#include "tools/run_command/output.hpp"

#include "conf/password_patterns.hpp"
#include "messages/types/text.hpp"

#include <sstream>

namespace troupe::run_command {

// More than is shown, so that a secret across the cut is still recognized.
static constexpr std::size_t max_kept_line = 2 * max_line;

output::output(journal& to, const std::vector<std::string>& secrets)
  : journal_(to) {
  constexpr std::size_t shortest_part = 4; // a line such as "}" tells nothing
  for (const auto& secret : secrets) {
    secrets_.add(secret, std::string(conf::mask));
    std::istringstream lines(secret);
    for (std::string line; std::getline(lines, line);)
      if (const auto part = trimmed(line, ascii_whitespace); part.size() >= shortest_part)
        secrets_.add(std::string(part), std::string(conf::mask));
  }
}

void output::add(std::string_view bytes, instant now) {
  while (!bytes.empty()) {
    const auto end = bytes.find('\n');
    line_ += bytes.substr(0, std::min(end, max_kept_line - line_.size()));
    if (end == std::string_view::npos) return;
    end_line(now);
    bytes.remove_prefix(end + 1);
  }
}

void output::end_line(instant now) {
  line_.resize(trimmed_end(line_, ascii_whitespace).size());
  if (line_.empty()) return;
  if (journal_.admit(now)) journal_.write_output(masked(line_));
  last_.at(oldest_).swap(line_);
  oldest_ = (oldest_ + 1) % last_.size();
  line_.clear();
}

// Each line is shortened, because the daemon reads only the beginning of a long answer.
std::string output::last_lines() const {
  std::string out;
  for (std::size_t i = 0; i < last_.size(); ++i)
    if (const auto& line = last_.at((oldest_ + i) % last_.size()); !line.empty())
      out += masked(line).substr(0, agents::max_tail_bytes / 4) + "\n";
  return out;
}

std::string output::masked(std::string_view line) const {
  std::vector<conf::masked_values::occurrence> found;
  secrets_.find(line, found);
  std::erase_if(found, [](const auto& each) { return each.begin >= max_line; });
  auto end = max_line;
  for (const auto& each : found) end = std::max(end, each.end);
  return conf::replace_occurrences(line.substr(0, end), std::move(found));
}

} // namespace troupe::run_command
