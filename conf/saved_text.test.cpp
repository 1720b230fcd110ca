#include "conf/saved_text.hpp"

#include <doctest/doctest.h>

#include <array>
#include <unistd.h>

namespace troupe::conf::saved_text_test {

constexpr std::string_view utf8_mark = "\xEF\xBB\xBF";

std::string utf16(std::u16string_view text, bool big_endian = false) {
  std::string out;
  for (const char16_t unit : text) {
    const auto high = static_cast<char>(unit >> 8), low = static_cast<char>(unit & 0xFF);
    out += big_endian ? std::string{high, low} : std::string{low, high};
  }
  return out;
}

input_line line_of(const std::string& input) {
  std::array<int, 2> ends{};
  REQUIRE(::pipe(ends.data()) == 0);
  REQUIRE(::write(ends[1], input.data(), input.size()) == static_cast<ssize_t>(input.size()));
  ::close(ends[1]);
  auto out = read_line(ends[0]);
  ::close(ends[0]);
  return out;
}

TEST_CASE("saved text: every encoding and line end gives the same text") {
  const std::string clean = "a\n\n\u00e9\u4e0a\U0001F511\n";
  const std::u16string wide = u"\uFEFFa\r\n\r\n\u00e9\u4e0a\U0001F511\r\n";
  for (const auto& saved : {clean, std::string(utf8_mark) + clean, utf16(wide), utf16(wide, true)})
    CHECK(normalized_text(saved).value() == clean);
  for (const auto* saved : {"a\r\nb", "a\rb", "a\r\r\nb", "a\r\nb\r"}) CHECK(normalized_text(saved).value() == "a\nb");
  CHECK(normalized_text("a\rb\n").value() == "a\rb\n");
  CHECK(normalized_text("").value().empty());
  CHECK(normalized_text(utf16(u"\uFEFF")).value().empty());
  CHECK(normalized_text(utf16(u"\uFEFF\u4e0a\uFFFE\uFEFF")).value() == "\u4e0a\uFFFE\uFEFF");
  CHECK(normalized_text("Latin-1: \xE9").value() == "Latin-1: \xE9");
}

TEST_CASE("saved text: what cannot be decoded is refused") {
  const std::u16string mark = u"\uFEFF";
  for (const auto& saved :
       {utf16(u"abc"), utf16(mark + u"a") + "b", utf16(mark + char16_t{0xD800}), utf16(mark + char16_t{0xDC00} + u"a")})
    CHECK_FALSE(normalized_text(saved));
}

TEST_CASE("saved text: a line of input has no mark and no line end") {
  const std::string word = "p\u4e0a w"; // in UTF-16, one byte of U+4E0A is a line feed
  const std::u16string wide = u"\uFEFFp\u4e0a w\r\n\r\n";
  for (const auto& input : {word, word + "\n", word + "\r", word + "\r\n\r\n", std::string(utf8_mark) + word + "\r\n",
                            utf16(wide), utf16(wide, true)}) {
    const auto line = line_of(input);
    CHECK(line.text == word);
    CHECK_FALSE(line.has_more);
  }
  CHECK(line_of("a\rb\n").text == "a\rb");
  CHECK(line_of("first\nsecond\n").has_more);
  CHECK(line_of("").text.empty());
}

} // namespace troupe::conf::saved_text_test
