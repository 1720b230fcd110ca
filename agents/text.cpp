#include "agents/text.hpp"

#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "messages/types/utf8.hpp"

#include <algorithm>

namespace troupe::agents {

namespace text_detail {

constexpr std::string_view replacement = "\xef\xbf\xbd";
constexpr std::string_view ellipsis = "...";
constexpr std::string_view blanks = " \t\r\n";

// Bytes of the character that `text` begins with; 0: it begins with none that may stay.
std::size_t character(std::string_view text) {
  auto first = static_cast<unsigned char>(text[0]);
  bool control = (first < 0x20 && first != '\n' && first != '\t') || first == 0x7f;
  if (control) return 0;
  constexpr std::size_t longest = 4;
  for (std::size_t n = 1; n <= std::min(longest, text.size()); ++n) {
    if (!valid_utf8(text.substr(0, n))) continue;
    return n == 1 || printable(text.substr(0, n)) == text.substr(0, n) ? n : 0;
  }
  return 0;
}

} // namespace text_detail

using namespace text_detail;

std::string readable(std::string_view raw) {
  std::string out;
  while (!raw.empty()) {
    auto n = character(raw);
    out += n == 0 ? replacement : raw.substr(0, n);
    raw.remove_prefix(std::max<std::size_t>(n, 1));
  }
  return out;
}

namespace text_detail {

std::string one_line(std::string_view raw) {
  std::string out;
  for (auto line : split_fields(raw, "\n")) {
    line = trimmed(line, blanks);
    if (line.empty()) continue;
    if (!out.empty()) out += "; ";
    out += readable(line);
  }
  return out;
}

bool within_character(const std::string& text, std::size_t at) {
  return at < text.size() && (static_cast<unsigned char>(text[at]) & 0xc0) == 0x80;
}

} // namespace text_detail

std::string sentence(std::string_view raw) {
  auto out = one_line(raw);
  if (out.size() <= max_reason) return out;
  auto from = out.size() - (max_reason - ellipsis.size());
  while (within_character(out, from)) ++from;
  return std::string(ellipsis) + out.substr(from);
}

std::string headline(std::string_view raw) {
  auto out = one_line(raw);
  if (out.size() <= max_reason) return out;
  auto end = max_reason - ellipsis.size();
  while (within_character(out, end)) --end;
  return out.substr(0, end).append(ellipsis);
}

std::string curl_word(std::string_view text) {
  std::string out = "\"";
  for (auto c : text) {
    if (c == '"' || c == '\\') out += '\\';
    if (c == '\n')
      out += "\\n";
    else
      out += c;
  }
  return out + "\"";
}

} // namespace troupe::agents
