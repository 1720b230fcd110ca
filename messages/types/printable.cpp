#include "messages/types/printable.hpp"

#include "messages/types/utf8.hpp"

#include <algorithm>
#include <cstdint>

namespace troupe {

namespace printable_detail {

// Bytes of the first character; 0 if it is not valid UTF-8.
std::size_t character_size(std::string_view text) {
  for (std::size_t size = 1; size <= std::min<std::size_t>(4, text.size()); ++size)
    if (valid_utf8(text.substr(0, size))) return size;
  return 0;
}

std::uint32_t code_point(std::string_view character) {
  std::uint32_t point = static_cast<unsigned char>(character.front());
  if (character.size() > 1) point &= 0x7fU >> character.size();
  for (const char byte : character.substr(1)) point = point << 6 | (static_cast<unsigned char>(byte) & 0x3fU);
  return point;
}

bool is_unsafe(std::uint32_t point) {
  const bool control = point < 0x20 || (point >= 0x7f && point < 0xa0);
  const bool changes_layout = (point >= 0x2028 && point <= 0x202e) || (point >= 0x2066 && point <= 0x2069);
  const bool not_in_xml = point == 0xfffe || point == 0xffff;
  return control || changes_layout || not_in_xml;
}

std::string escape(std::uint32_t point, bool as_byte) {
  std::string out = as_byte ? "\\x" : "\\u";
  for (int shift = as_byte ? 4 : 12; shift >= 0; shift -= 4) out += "0123456789abcdef"[(point >> shift) & 0xfU];
  return out;
}

std::string escape_all(std::string_view text, std::string_view keep, std::size_t max, bool json) {
  if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; })) return std::string(text.substr(0, max));
  std::string out;
  while (!text.empty()) {
    const auto size = character_size(text);
    const auto character = text.substr(0, std::max<std::size_t>(size, 1));
    const auto point = code_point(character);
    const bool stays = size != 0 && (!is_unsafe(point) || keep.find(character) != std::string_view::npos);
    const auto shown = stays ? std::string(character) : escape(point, size <= 1 && !json);
    if (out.size() + shown.size() > max) break;
    out += shown;
    text.remove_prefix(character.size());
  }
  return out;
}

} // namespace printable_detail

std::string printable(std::string_view text, std::string_view keep, std::size_t max) {
  return printable_detail::escape_all(text, keep, max, false);
}

std::string printable_json(std::string_view document) {
  return printable_detail::escape_all(document, "\n", std::string::npos, true);
}

} // namespace troupe
