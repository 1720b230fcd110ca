#include "tools/client/views/colours.hpp"

namespace troupe::cli {

std::string in_colour(health of, const std::string& text) {
  auto begin = [of] { // ECMA-48, select graphic rendition
    switch (of) {
    case health::danger: return "\x1b[1;31m";
    case health::bad: return "\x1b[31m";
    case health::busy: return "\x1b[33m";
    case health::off: return "\x1b[2m";
    case health::good: break;
    }
    return "";
  }();
  return *begin == 0 || text.empty() ? text : begin + text + "\x1b[0m";
}

std::string table_of(const std::vector<table_row>& rows, const std::string& indent, const std::vector<health>& states) {
  auto plain = table_of(rows, indent);
  if (states.empty()) return plain;
  std::string out;
  std::size_t from = 0;
  for (auto state : states) {
    auto end = plain.find('\n', from);
    out += in_colour(state, plain.substr(from, end - from)) + "\n";
    from = end + 1;
  }
  return out;
}

} // namespace troupe::cli
