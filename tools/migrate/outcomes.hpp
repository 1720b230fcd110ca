// The outcomes of old log entries, as the history files list them.
#pragma once

#include "messages/command/command.hpp"

#include <map>

namespace troupe::migrate {

class recorded_outcomes {
public:
  explicit recorded_outcomes(const std::vector<byte_buffer>& files); // oldest first

  // Unset: the entry is not listed, or the line is about another command.
  [[nodiscard]] std::optional<refusal> of(log_index at, const command::provenance& from) const;
  // The history goes on after this entry without a line for it.
  [[nodiscard]] bool has_skipped(log_index at) const;

private:
  struct line {
    refusal refused{};
    reason why{};
    std::string node{};
  };
  std::map<log_index, line> lines_;
};

} // namespace troupe::migrate
