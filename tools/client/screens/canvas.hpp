// Lines for a terminal: texts and how they look, as wide as they may be. Pure; whoever paints them decides what a look
// is.
//
// Texts of users, agents and other nodes stay texts: a character that would steer a terminal, or turn the direction of
// writing, becomes a question mark (clean).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::screens {

enum class look : std::uint8_t {
  plain,
  faint,
  strong,
  title,
  good,
  busy,
  bad,
  danger,
  bar,    // the line of keys
  chosen, // over all others
};

struct piece {
  std::string text;
  look how = look::plain;
  bool operator==(const piece&) const = default;
};
using line = std::vector<piece>;

struct extent {
  std::size_t columns = 80;
  std::size_t lines = 24;
  bool has_aside = false; // of a body: something stands beside it
};

std::string clean(std::string_view text);      // valid UTF-8 of one line
std::size_t columns_of(std::string_view text); // of clean text
std::size_t columns_of(const line& l);
std::string text_of(const line& l);
// Exactly so many columns: padded, or cut with an ellipsis.
std::string fit(std::string_view text, std::size_t columns);
line fit(const line& l, std::size_t columns);
std::string right(std::string_view text, std::size_t columns); // padded in front
// In lines of at most so many columns, broken between words where that is possible; what is beyond `most` is cut.
std::vector<std::string> wrap(std::string_view text, std::size_t columns, std::size_t most = SIZE_MAX);
// For a terminal that knows no UTF-8: our own signs have a letter each, other characters become question marks.
std::string ascii(std::string_view text);

} // namespace troupe::screens
