// Lines as a tree of statements. The meaning of keywords is not known here.
#pragma once

#include "tools/keepalived/preprocess.hpp"

namespace troupe::keepalived {

inline constexpr std::size_t max_block_depth = 16;

// The words up to the end of a line or a brace, and the block that follows them.
struct statement {
  place at{};
  std::string keyword{};
  std::vector<std::string> arguments{};
  std::vector<statement> block{};
  bool has_block = false;
  bool unmatched_quote = false;
};

// Unbalanced braces are an error, although Keepalived tolerates them: the copy of a file may be truncated.
[[nodiscard]] std::vector<statement> parse(const std::vector<line>& lines, notes& found);

} // namespace troupe::keepalived
