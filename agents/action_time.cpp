#include "agents/action_time.hpp"

#include "messages/types/text.hpp"

#include <algorithm>
#include <charconv>
#include <span>

namespace troupe::agents {

namespace action_time_detail {

using namespace std::chrono_literals;

struct unit {
  std::string_view name;
  duration length;
};

constexpr unit plain_units[] = {{"us", 1us}, {"usec", 1us}, {"ms", 1ms},    {"msec", 1ms},    {"msecs", 1ms},
                                {"s", 1s},   {"sec", 1s},   {"secs", 1s},   {"second", 1s},   {"seconds", 1s},
                                {"m", 1min}, {"min", 1min}, {"mins", 1min}, {"minute", 1min}, {"minutes", 1min},
                                {"h", 1h},   {"hr", 1h},    {"hrs", 1h},    {"hour", 1h},     {"hours", 1h},
                                {"d", 24h},  {"day", 24h},  {"days", 24h}};
constexpr unit no_unit[] = {{"", 1s}};
constexpr unit iso_date_units[] = {{"w", 7 * 24h}, {"d", 24h}};
constexpr unit iso_time_units[] = {{"h", 1h}, {"m", 1min}, {"s", 1s}};

// Removes the leading characters that are in `set`, and the spaces after them.
std::string_view take(std::string_view& text, std::string_view set) {
  const auto taken = text.substr(0, text.find_first_not_of(set));
  text = trimmed(text.substr(taken.size()));
  return taken;
}

// Each term is a number and a unit. The units must get smaller.
std::optional<duration> sum_of(std::string_view text, std::span<const unit> units) {
  duration sum{}, previous = duration::max();
  while (!text.empty()) {
    const auto digits = take(text, "0123456789.");
    const auto found = std::ranges::find(units, take(text, "abcdefghijklmnopqrstuvwxyz"), &unit::name);
    double count = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), count);
    if (error != std::errc{} || end != digits.data() + digits.size()) return std::nullopt;
    if (found == units.end() || found->length >= previous) return std::nullopt;
    previous = found->length;
    const auto term = count * found->length;
    if (term > max_action_time - sum) return std::nullopt;
    sum += std::chrono::round<std::chrono::microseconds>(term);
  }
  return sum;
}

// The text after the "P".
std::optional<duration> iso_duration(std::string_view text) {
  if (text.empty() || text.ends_with('t')) return std::nullopt;
  const auto separator = std::min(text.find('t'), text.size());
  const auto date = sum_of(text.substr(0, separator), iso_date_units);
  const auto time = sum_of(text.substr(std::min(separator + 1, text.size())), iso_time_units);
  if (!date || !time || *date + *time > max_action_time) return std::nullopt;
  return *date + *time;
}

} // namespace action_time_detail

std::optional<duration> parse_action_time(std::string_view text) {
  using namespace action_time_detail;
  const auto lower = lower_case(trimmed(text));
  if (lower.empty()) return std::nullopt;
  if (lower.starts_with('p')) return iso_duration(std::string_view(lower).substr(1));
  const auto seconds = sum_of(lower, no_unit);
  return seconds ? seconds : sum_of(lower, plain_units);
}

} // namespace troupe::agents
