// Conditions as text, and back.
//
//   any   = all { "or" all }
//   all   = one { "and" one }
//   one   = "(" any ")" | "anywhere" | "not" NAME | NAME | NAME relation VALUE | FIELD "in" RANGE | "date" relation
//   DATE VALUE = a number, a word, 'text' or "text", "version" VALUE
//
// `name` in backquotes is the name of an attribute whatever it looks like. A quote that is written twice means itself.
#include "messages/config/condition.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <iterator>

namespace troupe::config {

namespace condition_text_detail {

constexpr std::string_view fields[] = {"second",  "minute", "hour", "monthday", "weekday",
                                       "yearday", "month",  "week", "weekyear", "year"};
constexpr std::string_view keywords[] = {"and", "or", "not", "in", "anywhere", "date", "version"};
constexpr std::pair<std::string_view, relation> relations[] = {{"==", relation::equal},   {"!=", relation::unequal},
                                                               {"<=", relation::at_most}, {">=", relation::at_least},
                                                               {"<", relation::less},     {">", relation::greater}};

template <class Words>
bool is_among(const Words& words, std::string_view word) {
  return std::ranges::find(words, word) != std::end(words);
}

bool is_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         std::string_view{"_-.#:/+"}.find(c) != std::string_view::npos;
}

bool is_number(std::string_view text) {
  auto digits = text.starts_with('-') ? text.substr(1) : text;
  bool plain = !digits.empty() && digits.find_first_not_of("0123456789.") == std::string_view::npos;
  return plain && digits.front() != '.' && digits.back() != '.' && std::ranges::count(digits, '.') <= 1;
}

struct token {
  enum class what : std::uint8_t { end, word, text, name, symbol } kind = what::end;
  std::string text;
};

struct wrong { // thrown and caught in this file
  std::string sentence;
};

class reader {
public:
  explicit reader(std::string_view text)
    : rest_(text) {
    next();
  }

  condition read() {
    auto c = any(0);
    if (now_.kind != token::what::end)
      throw wrong{"'" + now_.text +
                  "' is unexpected here; join conditions with "
                  "`and` or `or`"};
    return c;
  }

private:
  void next() {
    while (!rest_.empty() && std::string_view{" \t\n"}.find(rest_.front()) != std::string_view::npos)
      rest_.remove_prefix(1);
    if (rest_.empty()) return void(now_ = {});
    char c = rest_.front();
    if (c == '\'' || c == '"' || c == '`') return quoted(c);
    if (is_word(c)) return take(token::what::word, std::ranges::find_if_not(rest_, is_word) - rest_.begin());
    for (const auto& [sign, is] : relations)
      if (rest_.starts_with(sign)) return take(token::what::symbol, static_cast<std::ptrdiff_t>(sign.size()));
    if (c != '(' && c != ')') throw wrong{fmt::format("'{}' is not allowed here; put text in quotes", c)};
    take(token::what::symbol, 1);
  }

  void take(token::what kind, std::ptrdiff_t size) {
    now_ = {kind, std::string(rest_.substr(0, static_cast<std::size_t>(size)))};
    rest_.remove_prefix(static_cast<std::size_t>(size));
  }

  void quoted(char quote) {
    std::string text;
    for (std::size_t i = 1; i < rest_.size(); ++i) {
      if (rest_[i] == quote) {
        if (i + 1 == rest_.size() || rest_[i + 1] != quote) {
          rest_.remove_prefix(i + 1);
          now_ = {quote == '`' ? token::what::name : token::what::text, std::move(text)};
          return;
        }
        ++i;
      }
      text += rest_[i];
    }
    throw wrong{fmt::format("a quote ({}) is not closed; add the closing quote", quote)};
  }

  [[nodiscard]] bool is(std::string_view word) const {
    return (now_.kind == token::what::word || now_.kind == token::what::symbol) && now_.text == word;
  }
  bool take_if(std::string_view word) {
    if (!is(word)) return false;
    next();
    return true;
  }

  condition joined(condition::what how, std::string_view word, condition (reader::*part)(unsigned), unsigned depth) {
    auto first = (this->*part)(depth);
    if (!is(word)) return first;
    condition all;
    all.kind = how;
    all.parts.push_back(std::move(first));
    while (take_if(word)) all.parts.push_back((this->*part)(depth));
    return all;
  }
  condition any(unsigned depth) { return joined(condition::what::any, "or", &reader::all, depth); }
  condition all(unsigned depth) { return joined(condition::what::all, "and", &reader::one, depth); }

  condition one(unsigned depth) {
    if (take_if("(")) {
      if (depth + 1 >= max_condition_depth) throw wrong{"parentheses are nested too deeply; simplify the condition"};
      auto inner = any(depth + 1);
      if (!take_if(")")) throw wrong{"a '(' is not closed; add ')'"};
      return inner;
    }
    if (take_if("anywhere")) return {};
    if (take_if("date")) return date();
    condition c;
    c.kind = take_if("not") ? condition::what::unset : condition::what::set;
    if (now_.kind == token::what::word && is_among(fields, now_.text)) return range(std::move(c));
    c.name = name();
    if (c.kind == condition::what::unset) return c;
    if (auto how = relation_here()) {
      c.kind = condition::what::compared;
      c.is = *how;
      value(c);
    }
    return c;
  }

  std::string name() {
    bool good = now_.kind == token::what::name || (now_.kind == token::what::word && !is_among(keywords, now_.text));
    if (!good || now_.text.empty())
      throw wrong{(now_.kind == token::what::end ? std::string("the condition ends") : "'" + now_.text + "' appears") +
                  " where an attribute name is expected, as in `pingd > 0`"};
    auto out = now_.text;
    next();
    return out;
  }

  std::optional<relation> relation_here() {
    for (const auto& [sign, how] : relations)
      if (now_.kind == token::what::symbol && take_if(sign)) return how;
    return std::nullopt;
  }

  void value(condition& c) {
    bool version = take_if("version");
    bool text = now_.kind == token::what::text;
    if (!text && now_.kind != token::what::word) throw wrong{"nothing to compare '" + c.name + "' with; write a value"};
    c.as = version ? measure::version : !text && is_number(now_.text) ? measure::number : measure::text;
    c.value = now_.text;
    next();
  }

  condition range(condition c) {
    if (c.kind == condition::what::unset) throw wrong{"`not` applies only to attributes; write the opposite range"};
    c.kind = condition::what::calendar;
    c.name = now_.text;
    next();
    if (!take_if("in"))
      throw wrong{fmt::format("write `{} in 1-5`, or for an attribute with that name `` `{}` ``", c.name, c.name)};
    auto text = now_.text;
    auto dash = text.find('-');
    c.from = number(text.substr(0, dash));
    c.to = dash == std::string::npos ? c.from : number(text.substr(dash + 1));
    if ((!c.from && !c.to) || now_.kind != token::what::word)
      throw wrong{"'" + text + "' is not a valid range; write 9-17, 5 or 3-"};
    next();
    return c;
  }

  static std::optional<int> number(const std::string& text) {
    if (text.empty()) return std::nullopt;
    int value = 0;
    auto [end, bad] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (bad != std::errc{} || end != text.data() + text.size()) throw wrong{"'" + text + "' is not an integer"};
    return value;
  }

  condition date() {
    condition c;
    c.kind = condition::what::date;
    auto how = relation_here();
    if (!how) throw wrong{"`date` needs a comparison, such as date < '2030-12-24 18:00'"};
    c.is = *how;
    c.date = date_in(now_.text);
    next();
    return c;
  }

  // "2030-12-24", "2030-12-24 18:00", "2030-12-24T18:00:30Z"
  static stamp date_in(const std::string& text) {
    using namespace std::chrono;
    int part[6] = {};
    std::string_view rest = text;
    std::size_t read = 0;
    for (std::string_view before : {"", "-", "-", "T ", ":", ":"}) {
      if (rest.empty() || rest == "Z") break;
      if (!before.empty() && before.find(rest.front()) == std::string_view::npos) break;
      if (!before.empty()) rest.remove_prefix(1);
      auto [end, bad] = std::from_chars(rest.data(), rest.data() + rest.size(), part[read]);
      if (bad != std::errc{} || part[read] < 0) break;
      rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
      ++read;
    }
    year_month_day day{year{part[0]}, month{static_cast<unsigned>(part[1])},
                       std::chrono::day{static_cast<unsigned>(part[2])}};
    bool good = part[0] < 10'000 && (rest.empty() || rest == "Z") && (read == 3 || read >= 5) && day.ok() &&
                part[3] < 24 && part[4] < 60 && part[5] < 60;
    if (!good) throw wrong{"'" + text + "' is not a valid date; write '2030-12-24 18:00' (UTC)"};
    return stamp{sys_days{day} + hours{part[3]} + minutes{part[4]} + seconds{part[5]}};
  }

  std::string_view rest_;
  token now_;
};

std::string in_quotes(std::string_view text, char quote) {
  std::string out{quote};
  for (char c : text) out += c == quote ? std::string(2, c) : std::string(1, c);
  return out + quote;
}

std::string name_text(const std::string& name) {
  bool plain =
      !name.empty() && std::ranges::all_of(name, is_word) && !is_among(keywords, name) && !is_among(fields, name);
  return plain ? name : in_quotes(name, '`');
}

std::string_view sign_of(relation is) {
  for (const auto& [sign, how] : relations)
    if (how == is) return sign;
  return "==";
}

std::string value_text(const condition& c) {
  if (c.as == measure::number && is_number(c.value)) return c.value;
  return (c.as == measure::version ? "version " : "") + in_quotes(c.value, '\'');
}

std::string joined_text(const condition& c) {
  bool any = c.kind == condition::what::any;
  if (c.parts.empty()) return any ? "not node" : "anywhere"; // every node has a name
  std::string out;
  for (const auto& part : c.parts) {
    bool whole = part.parts.size() > 1 && part.kind != c.kind;
    out += (out.empty() ? "" : any ? " or " : " and ") + (whole ? "(" + text_of(part) + ")" : text_of(part));
  }
  return out;
}

std::string range_text(const condition& c) {
  auto end = [](const std::optional<int>& n) { return n ? std::to_string(*n) : std::string(); };
  return c.from == c.to ? end(c.from) : end(c.from) + "-" + end(c.to);
}

} // namespace condition_text_detail

using namespace condition_text_detail;

result<condition> read_condition(std::string_view text) {
  if (text.size() > max_condition)
    return failure(fmt::format("longer than {} bytes; simplify the condition", max_condition));
  try {
    return reader{text}.read();
  } catch (const wrong& w) {
    return failure(w.sentence);
  }
}

std::string text_of(const condition& c) {
  using what = condition::what;
  switch (c.kind) {
  case what::all:
  case what::any: return joined_text(c);
  case what::set: return name_text(c.name);
  case what::unset: return "not " + name_text(c.name);
  case what::compared: return fmt::format("{} {} {}", name_text(c.name), sign_of(c.is), value_text(c));
  case what::date:
    return fmt::format("date {} '{:%Y-%m-%d %H:%M:%S}'", sign_of(c.is),
                       fmt::gmtime(std::chrono::floor<std::chrono::seconds>(c.date).time_since_epoch().count()));
  case what::calendar: return fmt::format("{} in {}", c.name, range_text(c));
  }
  return {};
}

} // namespace troupe::config
