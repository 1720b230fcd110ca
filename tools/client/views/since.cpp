#include "tools/client/views/since.hpp"

#include <optional>
#include <string_view>

namespace troupe::cli {

namespace since_detail {

using namespace std::chrono;
using std::chrono::seconds; // troupe::cli has a function of this name

struct scanner {
  std::string_view rest;
  bool valid = true;

  bool skip(std::string_view text) {
    if (!rest.starts_with(text)) return false;
    rest.remove_prefix(text.size());
    return true;
  }
  [[nodiscard]] bool at_digit() const { return !rest.empty() && rest.front() >= '0' && rest.front() <= '9'; }
  int number(std::string_view prefix, int max) {
    valid = skip(prefix) && at_digit() && valid;
    int value = 0;
    for (; at_digit() && value <= max; rest.remove_prefix(1)) value = 10 * value + (rest.front() - '0');
    valid = valid && value <= max;
    return value;
  }
  minutes hours_and_minutes() {
    const hours whole{number("", 23)};
    return whole + minutes{number(":", 59)};
  }
};

std::optional<seconds> parse_age(scanner in) {
  const std::int64_t count = in.number("", 999'999);
  constexpr std::pair<std::string_view, seconds> units[] = {{"s", 1s}, {"m", 1min}, {"min", 1min},
                                                            {"h", 1h}, {"d", 24h},  {"w", 168h}};
  for (const auto& [unit, length] : units)
    if (in.valid && in.rest == unit) return count * length;
  return std::nullopt;
}

std::optional<stamp> parse_date(scanner in) {
  const year_month_day date{year{in.number("", 9999)}, month{static_cast<unsigned>(in.number("-", 12))},
                            day{static_cast<unsigned>(in.number("-", 31))}};
  if (!in.valid || !date.ok()) return std::nullopt;
  stamp at = sys_days{date};
  if (in.skip("T") || in.skip(" ")) {
    at += in.hours_and_minutes();
    if (in.skip(":")) at += seconds{in.number("", 59)};
    if (in.skip("."))
      for (int worth = 100; in.at_digit(); worth /= 10, in.rest.remove_prefix(1))
        at += milliseconds{worth * (in.rest.front() - '0')};
    if (in.skip("+"))
      at -= in.hours_and_minutes();
    else if (in.skip("-"))
      at += in.hours_and_minutes();
    else
      in.skip("Z");
  }
  return in.valid && in.rest.empty() ? std::optional(at) : std::nullopt;
}

} // namespace since_detail

result<stamp> parse_since(const std::string& text, stamp now) {
  const stamp today = std::chrono::floor<std::chrono::days>(now);
  if (text == "today") return today;
  if (text == "yesterday") return today - std::chrono::days{1};
  if (auto age = since_detail::parse_age({text})) return std::max<stamp>(now - *age, {});
  if (auto date = since_detail::parse_date({text})) return std::max<stamp>(*date, {});
  return failure("'" + text +
                 "' is not a time. Use a form such as 30m, 2d, yesterday, 2026-01-31 or '2026-01-31 14:00'.");
}

} // namespace troupe::cli
