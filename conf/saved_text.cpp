#include "conf/saved_text.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <sys/ioctl.h>
#include <unistd.h>

namespace troupe::conf {

namespace saved_text_detail {

constexpr std::string_view little_endian_mark = "\xFF\xFE", big_endian_mark = "\xFE\xFF";

bool is_utf16(std::string_view text) {
  return text.starts_with(little_endian_mark) || text.starts_with(big_endian_mark);
}

std::uint32_t code_unit(std::string_view utf16, std::size_t at) {
  const std::uint32_t first = static_cast<unsigned char>(utf16[at]), second = static_cast<unsigned char>(utf16[at + 1]);
  return utf16.starts_with(big_endian_mark) ? first << 8 | second : second << 8 | first;
}

void append_utf8(std::string& to, std::uint32_t code) {
  const unsigned trailing = code < 0x80 ? 0U : code < 0x800 ? 1U : code < 0x10000 ? 2U : 3U;
  constexpr std::uint32_t lead[] = {0x00, 0xC0, 0xE0, 0xF0};
  to += static_cast<char>(lead[trailing] | code >> (6 * trailing));
  for (auto left = trailing; left > 0; --left) to += static_cast<char>(0x80U | (code >> (6 * (left - 1)) & 0x3FU));
}

result<std::string> from_utf16(std::string_view utf16) {
  const auto damaged = failure("the text is UTF-16, and is truncated or damaged. Save it as UTF-8");
  const auto is_half = [](std::uint32_t unit, std::uint32_t base) { return (unit & 0xFC00U) == base; };
  constexpr std::uint32_t high = 0xD800, low = 0xDC00;
  if (utf16.size() % 2 != 0) return damaged;
  std::string out;
  for (std::size_t at = 2; at < utf16.size(); at += 2) {
    auto code = code_unit(utf16, at);
    if (is_half(code, low)) return damaged;
    if (is_half(code, high)) {
      at += 2;
      if (at == utf16.size() || !is_half(code_unit(utf16, at), low)) return damaged;
      code = 0x10000U + ((code - high) << 10) + (code_unit(utf16, at) - low);
    }
    append_utf8(out, code);
  }
  return out;
}

result<std::string> decoded(std::string text) {
  if (is_utf16(text)) {
    auto converted = from_utf16(text);
    if (!converted) return converted;
    text = std::move(*converted);
  }
  if (text.starts_with(utf8_mark)) text.erase(0, utf8_mark.size());
  if (text.find('\0') != std::string::npos)
    return failure("the text contains NUL bytes, so it is binary, UTF-32, or UTF-16 without a byte order mark. Save it "
                   "as UTF-8");
  return text;
}

// In place, so that no copy of a private key is left in freed memory. Two conversions to CR LF give CR CR LF, and
// `$(cat FILE)` leaves a CR at the end.
void use_line_feeds(std::string& text) {
  if (text.find('\n') == std::string::npos) return std::replace(text.begin(), text.end(), '\r', '\n');
  std::size_t kept = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    while (text[at] == '\n' && kept > 0 && text[kept - 1] == '\r') --kept;
    text[kept++] = text[at];
  }
  while (kept > 0 && text[kept - 1] == '\r') --kept;
  text.resize(kept);
}

bool has_line_end(std::string_view line) {
  if (!is_utf16(line)) return line.ends_with('\n');
  return line.size() % 2 == 0 && code_unit(line, line.size() - 2) == std::uint32_t{'\n'};
}

} // namespace saved_text_detail

result<std::string> normalized_text(std::string saved) {
  auto text = saved_text_detail::decoded(std::move(saved));
  if (text) saved_text_detail::use_line_feeds(*text);
  return text;
}

result<file_content> read_text_file(const std::string& path, std::size_t max) {
  auto file = read_file(path, max);
  if (!file) return file;
  auto text = normalized_text(std::move(file->text));
  if (!text) return failure(path + ": " + text.error().text);
  file->text = std::move(*text);
  return file;
}

input_line read_line(int descriptor) {
  using namespace saved_text_detail;
  std::string line;
  while (line.size() < max_input_line && !has_line_end(line)) {
    char next = 0;
    const auto got = ::read(descriptor, &next, 1);
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) break;
    line += next;
  }
  const int empty_line = is_utf16(line) ? 4 : 2; // bytes of CR LF
  int waiting = 0;
  const bool has_more = has_line_end(line) && ::ioctl(descriptor, FIONREAD, &waiting) == 0 && waiting > empty_line;
  input_line out{decoded(line).value_or(line), has_more};
  out.text.erase(out.text.find_last_not_of("\r\n") + 1);
  return out;
}

} // namespace troupe::conf
