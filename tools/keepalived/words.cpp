#include "tools/keepalived/words.hpp"

#include "messages/types/text.hpp"

#include <algorithm>
#include <charconv>

namespace troupe::keepalived {

namespace word_rules {

bool is_quote(char c) {
  return c == '"' || c == '\'';
}

// npos if the quote at `open` is not closed.
std::size_t closing_quote(std::string_view line, std::size_t open) {
  for (auto at = open + 1; at < line.size(); at += line[at] == '\\' ? 2U : 1U)
    if (line[at] == line[open]) return at;
  return std::string_view::npos;
}

// Removes one escape, which follows a backslash, from the front of `rest`.
char take_escape(std::string_view& rest) {
  constexpr std::string_view letters = "abEfnrtv", meanings = "\a\b\x1b\f\n\r\t\v";
  const char first = rest.front();
  const bool hex = first == 'x';
  const auto digits = hex ? rest.substr(1, 2) : rest.substr(0, 3);
  unsigned code = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), code, hex ? 16 : 8);
  if (read.ec == std::errc{}) {
    rest.remove_prefix(static_cast<std::size_t>(read.ptr - rest.data()));
    return static_cast<char>(code);
  }
  rest.remove_prefix(1);
  if (first == 'c' && !rest.empty()) {
    const char control = static_cast<char>(rest.front() & 0x1f);
    rest.remove_prefix(1);
    return control;
  }
  const auto known = letters.find(first);
  return known == std::string_view::npos ? first : meanings[known];
}

void move_character(std::string_view& rest, std::string& word) {
  const char c = rest.front();
  rest.remove_prefix(1);
  word += c == '\\' && !rest.empty() ? take_escape(rest) : c;
}

bool is_delimiter(char c, braces mode) {
  return blanks.find(c) != std::string_view::npos || (mode == braces::delimit && (c == '{' || c == '}'));
}

std::string take_word(std::string_view& rest, braces mode, bool& unmatched_quote) {
  std::string word;
  while (!rest.empty() && !is_delimiter(rest.front(), mode)) {
    const auto close = is_quote(rest.front()) ? closing_quote(rest, 0) : std::string_view::npos;
    const auto reference_end = rest.starts_with("${") ? rest.find('}') : std::string_view::npos;
    if (close != std::string_view::npos) {
      for (auto inside = rest.substr(1, close - 1); !inside.empty();) move_character(inside, word);
      rest.remove_prefix(close + 1);
    } else if (reference_end != std::string_view::npos) { // an undefined ${NAME} opens no block
      word += rest.substr(0, reference_end + 1);
      rest.remove_prefix(reference_end + 1);
    } else {
      unmatched_quote = unmatched_quote || is_quote(rest.front());
      move_character(rest, word);
    }
  }
  return word;
}

} // namespace word_rules

std::string_view without_comment(std::string_view line) {
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (line[at] == '#' || line[at] == '!') return trimmed(line.substr(0, at), blanks);
    if (!word_rules::is_quote(line[at])) continue;
    if (const auto close = word_rules::closing_quote(line, at); close != std::string_view::npos) at = close;
  }
  return trimmed(line, blanks);
}

split_line split(std::string_view line, braces mode) {
  split_line out;
  for (line = trimmed(line, blanks); !line.empty(); line = trimmed(line, blanks)) {
    if (word_rules::is_delimiter(line.front(), mode)) {
      out.tokens.push_back({std::string(1, line.front()), true});
      line.remove_prefix(1);
    } else {
      out.tokens.push_back({word_rules::take_word(line, mode, out.unmatched_quote), false});
    }
  }
  return out;
}

} // namespace troupe::keepalived
