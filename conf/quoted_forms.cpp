#include "conf/quoted_forms.hpp"

#include <nlohmann/json.hpp>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>

namespace troupe::conf {

namespace quoting {

constexpr std::size_t shortest_form = 4; // bytes; a shorter one would be found in unrelated words
constexpr std::size_t shortest_part = 6; // digits of base64
constexpr std::size_t shortest_line = 12;

bool is_quote(char c) {
  return c == '\\' || c == '\'' || c == '"';
}

struct decoded {
  std::string bytes;
  std::size_t size = 1; // of the quoted form
};

std::optional<std::uint32_t> number_at(std::string_view text, std::size_t at, std::size_t digits, int base) {
  if (digits == 0 || at + digits > text.size()) return std::nullopt;
  std::uint32_t number = 0;
  const auto* end = text.data() + at + digits;
  const auto read = std::from_chars(text.data() + at, end, number, base);
  return read.ec == std::errc{} && read.ptr == end ? std::optional(number) : std::nullopt;
}

std::string byte_of(std::uint32_t number) {
  return {static_cast<char>(number)};
}

std::string utf8_of(std::uint32_t point) {
  if (point < 0x80) return byte_of(point);
  const unsigned trailing = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
  auto out = byte_of((0xff80U >> trailing) | (point >> (6 * trailing)));
  for (auto i = trailing; i-- > 0;) out += byte_of(0x80 | ((point >> (6 * i)) & 0x3fU));
  return out;
}

decoded after_backslash(std::string_view text) {
  constexpr std::string_view letters = "ntr\\", meanings = "\n\t\r\\";
  if (text.size() < 2) return {};
  if (const auto at = letters.find(text[1]); at != std::string_view::npos) return {{meanings[at]}, 2};
  if (const auto octal = number_at(text, 1, 3, 8)) return {byte_of(*octal), 4};
  if (const auto hex = number_at(text, 2, 2, 16); hex && text[1] == 'x') return {byte_of(*hex), 4};
  const auto high = number_at(text, 2, 4, 16);
  if (!high || text[1] != 'u') return {};
  const auto low = text.substr(6).starts_with("\\u") ? number_at(text, 8, 4, 16) : std::nullopt;
  if (low && *high >> 10 == 0x36 && *low >> 10 == 0x37) // a surrogate pair
    return {utf8_of(0x10000 + ((*high & 0x3ffU) << 10) + (*low & 0x3ffU)), 12};
  return {utf8_of(*high), 6};
}

decoded after_ampersand(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, char>, 5> entities{
      {{"&amp;", '&'}, {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}}};
  for (const auto& [name, meaning] : entities)
    if (text.starts_with(name)) return {{meaning}, name.size()};
  const auto end = text.substr(0, sizeof "&#1114111;").find(';');
  if (!text.starts_with("&#") || end == std::string_view::npos) return {"&"};
  const bool is_hex = text[2] == 'x';
  const auto point = is_hex ? number_at(text, 3, end - 3, 16) : number_at(text, 2, end - 2, 10);
  return point ? decoded{utf8_of(*point), end + 1} : decoded{"&"};
}

decoded first_of(std::string_view text) {
  if (text.front() == '\\') return after_backslash(text);
  if (text.starts_with("$'\\")) return {{}, 2}; // coreutils quotes in pieces: 'gr'$'\303\274''n'
  if (text.front() == '&') return after_ampersand(text);
  if (text.front() == '%')
    if (const auto hex = number_at(text, 1, 2, 16)) return {byte_of(*hex), 3};
  return {{text.front()}};
}

std::string without_quotes(std::string text) {
  std::erase_if(text, is_quote);
  return text;
}

std::string base64_of(const std::string& bytes) {
  constexpr int variant = sodium_base64_VARIANT_ORIGINAL;
  std::string out(sodium_base64_encoded_len(bytes.size(), variant), '\0');
  sodium_bin2base64(out.data(), out.size(), reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
                    variant);
  out.pop_back();
  return out;
}

// With and without its padding, and as a part of a longer text, such as "user:password".
void add_base64(const std::string& value, std::vector<std::string>& to) {
  if (value.size() < shortest_form) return;
  const auto whole = base64_of(value);
  to.insert(to.end(), {whole, whole.substr(0, whole.find('='))});
  for (std::size_t offset = 0; offset < 3; ++offset) {
    const auto first = (offset * 8 + 5) / 6, end = (offset + value.size()) * 8 / 6; // digits of no other byte
    if (end - first >= shortest_part)
      to.push_back(base64_of(std::string(offset, ' ') + value).substr(first, end - first));
  }
}

void add_lines(std::string_view value, std::vector<std::string>& to) {
  while (!value.empty()) {
    const auto line = value.substr(0, value.find_first_of("\r\n"));
    if (line.size() >= shortest_line) to.emplace_back(line);
    value.remove_prefix(std::min(value.size(), line.size() + 1));
  }
}

} // namespace quoting

unquoted_text unquote(std::string_view quoted) {
  unquoted_text out;
  for (std::size_t at = 0; at < quoted.size();) {
    const auto next = quoting::first_of(quoted.substr(at));
    for (const char byte : quoting::without_quotes(next.bytes)) {
      out.text += byte;
      out.origins.push_back({at, at + next.size});
    }
    at += next.size;
  }
  return out;
}

bool may_be_quoted(std::string_view text) {
  return text.find_first_of("\\'\"%&") != std::string_view::npos;
}

std::vector<std::string> searched_forms(const std::string& value) {
  using namespace quoting;
  std::vector<std::string> out{without_quotes(value)};
  add_base64(value, out);
  if (value.find(' ') != std::string::npos) { // in the query of a URL
    out.push_back(without_quotes(value));
    std::ranges::replace(out.back(), ' ', '+');
  }
  if (may_be_quoted(value)) { // the value itself may look quoted, or be so, as the password in a URL is
    const auto json = nlohmann::json(value).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    const auto plain = unquote(value).text;
    out.insert(out.end(), {json.substr(1, json.size() - 2), unquote(json).text, plain});
    add_base64(plain, out);
  }
  if (value.find('\n') != std::string::npos) add_lines(value, out);
  std::erase_if(out, [&](const std::string& form) { return form.size() < shortest_form || form == value; });
  out.push_back(value);
  return out;
}

} // namespace troupe::conf
