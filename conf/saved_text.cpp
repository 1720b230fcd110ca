#include "conf/saved_text.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <iconv.h>
#include <sys/ioctl.h>
#include <unistd.h>

namespace troupe::conf {

namespace saved_text_detail {

using namespace std::string_view_literals;

constexpr std::string_view utf8_mark = "\xEF\xBB\xBF", little_endian_mark = "\xFF\xFE", big_endian_mark = "\xFE\xFF";

bool is_utf16(std::string_view text) {
  return text.starts_with(little_endian_mark) || text.starts_with(big_endian_mark);
}

// glibc takes the byte order from the mark, and removes it.
result<std::string> from_utf16(std::string utf16) {
  auto* converter = ::iconv_open("UTF-8", "UTF-16");
  if (reinterpret_cast<std::intptr_t>(converter) == -1)
    return failure("the text is UTF-16, and the C library has no module to convert it. Save it as UTF-8");
  std::string out(utf16.size() / 2 * 3, '\0');
  char *from = utf16.data(), *to = out.data();
  std::size_t unread = utf16.size(), room = out.size();
  ::iconv(converter, &from, &unread, &to, &room);
  ::iconv_close(converter);
  if (unread > 0) return failure("the text is UTF-16, and is truncated or damaged. Save it as UTF-8");
  out.resize(out.size() - room);
  return out;
}

result<std::string> decoded(std::string text) {
  if (is_utf16(text)) {
    auto converted = from_utf16(std::move(text));
    if (!converted) return converted;
    text = std::move(*converted);
  }
  if (has_utf8_mark(text)) text.erase(0, utf8_mark.size());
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
  return line.size() % 2 == 0 && line.ends_with(line.starts_with(big_endian_mark) ? "\0\n"sv : "\n\0"sv);
}

} // namespace saved_text_detail

bool has_utf8_mark(std::string_view saved) {
  return saved.starts_with(saved_text_detail::utf8_mark);
}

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
