// The lexical rules of keepalived.conf(5).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::keepalived {

inline constexpr std::string_view blanks = " \t\r\n\f\v";

// Up to the first # or ! outside quotes, trimmed.
[[nodiscard]] std::string_view without_comment(std::string_view line);

struct token {
  std::string text{};
  bool is_brace = false;
};

struct split_line {
  std::vector<token> tokens{};
  bool unmatched_quote = false; // it was kept as an ordinary character
};

enum class braces : std::uint8_t { delimit, are_text };

// Removes quotes and resolves escapes. Keepalived does that to a line, and again to the command line of a script.
[[nodiscard]] split_line split(std::string_view line, braces mode);

} // namespace troupe::keepalived
