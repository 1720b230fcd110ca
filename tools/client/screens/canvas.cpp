#include "tools/client/screens/canvas.hpp"

#include "messages/types/text.hpp"
#include "messages/types/utf8.hpp"

#include <algorithm>
#include <array>
#include <clocale>
#include <cwchar>

namespace troupe::screens {

namespace canvas_detail {

// Bytes of the character that a text begins with; 0: it begins with none.
std::size_t size_of(std::string_view text) {
  constexpr std::size_t longest = 4;
  for (std::size_t n = 1; n <= std::min(longest, text.size()); ++n)
    if (valid_utf8(text.substr(0, n))) return n;
  return 0;
}

char32_t code_of(std::string_view c) {
  auto byte = [&](std::size_t i) { return static_cast<char32_t>(static_cast<unsigned char>(c[i])); };
  auto rest = [&](std::size_t i) { return byte(i) & 0x3f; };
  switch (c.size()) {
  case 1: return byte(0);
  case 2: return (byte(0) & 0x1f) << 6 | rest(1);
  case 3: return (byte(0) & 0x0f) << 12 | rest(1) << 6 | rest(2);
  default: return (byte(0) & 0x07) << 18 | rest(1) << 12 | rest(2) << 6 | rest(3);
  }
}

// Marks that turn the direction of what follows (Unicode TR 36, 3.3.5): a name could pretend to be another one.
bool turns_writing(char32_t c) {
  return (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069) || c == 0x200e || c == 0x200f || c == 0x061c;
}

// As the C library knows it, which curses asks as well; whatever the locale of this process is.
int width_of(char32_t c) {
  if (c < 0x20 || c == 0x7f) return -1;
  if (c < 0x7f) return 1;
  static const locale_t utf8 = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  if (utf8 == nullptr) return 1;
  auto before = ::uselocale(utf8);
  auto width = ::wcwidth(static_cast<wchar_t>(c));
  ::uselocale(before);
  return width;
}

template <class Visit>
void each_character(std::string_view text, Visit visit) {
  while (!text.empty()) {
    auto n = std::max<std::size_t>(size_of(text), 1);
    visit(text.substr(0, n));
    text.remove_prefix(n);
  }
}

} // namespace canvas_detail

using namespace canvas_detail;

std::string clean(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    auto n = size_of(text);
    auto code = n == 0 ? U'\0' : code_of(text.substr(0, n));
    if (code == U'\n' || code == U'\t')
      out += ' ';
    else if (n == 0 || width_of(code) < 0 || turns_writing(code))
      out += '?';
    else
      out += text.substr(0, n);
    text.remove_prefix(std::max<std::size_t>(n, 1));
  }
  return out;
}

std::size_t columns_of(std::string_view text) {
  std::size_t out = 0;
  each_character(text, [&](std::string_view c) { out += static_cast<std::size_t>(std::max(width_of(code_of(c)), 0)); });
  return out;
}

std::size_t columns_of(const line& l) {
  std::size_t out = 0;
  for (const auto& p : l) out += columns_of(p.text);
  return out;
}

std::string text_of(const line& l) {
  std::string out;
  for (const auto& p : l) out += p.text;
  return out;
}

std::string fit(std::string_view text, std::size_t columns) {
  auto width = columns_of(text);
  if (width <= columns) return std::string(text) + std::string(columns - width, ' ');
  if (columns == 0) return {};
  std::string out;
  std::size_t taken = 0;
  bool full = false;
  each_character(text, [&](std::string_view c) {
    auto more = static_cast<std::size_t>(std::max(width_of(code_of(c)), 0));
    full = full || taken + more > columns - 1;
    if (full) return;
    out += c;
    taken += more;
  });
  return out + "…" + std::string(columns - 1 - taken, ' ');
}

line fit(const line& l, std::size_t columns) {
  line out;
  std::size_t taken = 0;
  for (const auto& p : l) {
    auto width = columns_of(p.text);
    if (taken + width > columns) {
      out.push_back({fit(p.text, columns - taken), p.how});
      return out;
    }
    out.push_back(p);
    taken += width;
  }
  if (taken < columns) out.push_back({std::string(columns - taken, ' '), look::plain});
  return out;
}

std::string right(std::string_view text, std::size_t columns) {
  auto width = columns_of(text);
  return width >= columns ? fit(text, columns) : std::string(columns - width, ' ') + std::string(text);
}

std::vector<std::string> wrap(std::string_view text, std::size_t columns, std::size_t most) {
  std::vector<std::string> out;
  std::string now;
  auto put = [&](std::string_view word) {
    auto space = now.empty() ? 0U : 1U;
    if (!now.empty() && columns_of(now) + space + columns_of(word) > columns) {
      out.push_back(std::move(now));
      now.clear();
    }
    if (!now.empty()) now += ' ';
    each_character(word, [&](std::string_view c) { // a word that is longer than a line
      if (columns_of(now) + columns_of(c) > columns) {
        out.push_back(std::move(now));
        now.clear();
      }
      now += c;
    });
  };
  for (const auto field : split_fields(text, " "))
    if (!field.empty()) put(field);
  if (!now.empty() || out.empty()) out.push_back(std::move(now));
  if (out.size() <= most) return out;
  out.resize(most);
  auto& last = out.back();
  last = columns_of(last) < columns ? last + "…" : fit(last + ".", columns);
  return out;
}

std::string ascii(std::string_view text) {
  struct sign {
    std::string_view ours, letter;
  };
  static constexpr std::array<sign, 8> signs{
      {{"●", "*"}, {"○", "o"}, {"…", "."}, {"─", "-"}, {"│", "|"}, {"›", ">"}, {"→", ">"}, {"·", "."}}};
  std::string out;
  each_character(text, [&](std::string_view c) {
    const auto* found = std::ranges::find(signs, c, &sign::ours);
    if (c.size() == 1)
      out += c;
    else if (found != signs.end())
      out += found->letter;
    else
      out += std::string(static_cast<std::size_t>(std::max(width_of(code_of(c)), 0)), '?');
  });
  return out;
}

} // namespace troupe::screens
