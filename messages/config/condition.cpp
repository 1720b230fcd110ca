#include "messages/config/condition.hpp"

#include "messages/types/calendar.hpp"
#include "messages/types/text.hpp"

#include <algorithm>
#include <charconv>

namespace troupe::config {

namespace condition_detail {

std::optional<double> number_in(std::string_view text) {
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  while (!text.empty() && text.back() == ' ') text.remove_suffix(1);
  if (text.starts_with('+')) text.remove_prefix(1);
  if (text.find_first_not_of("0123456789.-") != std::string_view::npos) return std::nullopt; // also "nan" and "inf"
  double value = 0;
  auto [end, wrong] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (text.empty() || wrong != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

template <class T>
int sign(const T& a, const T& b) {
  return a < b ? -1 : b < a ? 1 : 0;
}

// "1.10" is greater than "1.9".
int compare_versions(std::string_view a, std::string_view b) {
  auto take = [](std::string_view& t) {
    auto dot = std::min(t.find('.'), t.size());
    std::uint64_t n = 0;
    std::from_chars(t.data(), t.data() + dot, n);
    t.remove_prefix(std::min(dot + 1, t.size()));
    return n;
  };
  while (!a.empty() || !b.empty())
    if (auto x = take(a), y = take(b); x != y) return x < y ? -1 : 1;
  return 0;
}

int compare(measure as, std::string_view left, std::string_view right) {
  if (as == measure::version) return compare_versions(left, right);
  if (as == measure::number)
    if (auto a = number_in(left), b = number_in(right); a && b) return sign(*a, *b);
  return sign(lower_case(left), lower_case(right));
}

bool fits(relation is, int compared) {
  switch (is) {
  case relation::equal: return compared == 0;
  case relation::unequal: return compared != 0;
  case relation::less: return compared < 0;
  case relation::at_most: return compared <= 0;
  case relation::greater: return compared > 0;
  case relation::at_least: return compared >= 0;
  }
  return false;
}

int field_of(const std::string& name, const calendar_fields& c) {
  if (name == "second") return c.second;
  if (name == "minute") return c.minute;
  if (name == "hour") return c.hour;
  if (name == "monthday") return c.monthday;
  if (name == "weekday") return c.weekday;
  if (name == "yearday") return c.yearday;
  if (name == "month") return c.month;
  if (name == "week") return c.week;
  if (name == "weekyear") return c.weekyear;
  return c.year;
}

bool in_range(const condition& c, stamp now) {
  auto value = field_of(c.name, calendar_of(now));
  return (!c.from || *c.from <= value) && (!c.to || value <= *c.to);
}

// The next time at which that field shows something else.
stamp next_turn(const std::string& field, stamp now) {
  using namespace std::chrono;
  if (field == "second") return floor<seconds>(now) + seconds{1};
  if (field == "minute") return floor<minutes>(now) + minutes{1};
  if (field == "hour") return floor<hours>(now) + hours{1};
  return floor<days>(now) + days{1};
}

} // namespace condition_detail

using namespace condition_detail;

bool holds(const condition& c, const viewpoint& from) {
  using what = condition::what;
  auto part_holds = [&](const condition& part) { return holds(part, from); };
  switch (c.kind) {
  case what::all: return std::ranges::all_of(c.parts, part_holds);
  case what::any: return std::ranges::any_of(c.parts, part_holds);
  case what::set: return from.attribute(c.name) != nullptr;
  case what::unset: return from.attribute(c.name) == nullptr;
  case what::compared: {
    const auto* said = from.attribute(c.name);
    return said == nullptr ? c.is == relation::unequal : fits(c.is, compare(c.as, *said, c.value));
  }
  case what::date: return fits(c.is, sign(from.date, c.date));
  case what::calendar: return in_range(c, from.date);
  }
  return false;
}

std::set<std::string> attributes_in(const condition& c) {
  std::set<std::string> out;
  for (const auto& part : c.parts) out.merge(attributes_in(part));
  using what = condition::what;
  if (c.kind == what::set || c.kind == what::unset || c.kind == what::compared) out.insert(c.name);
  return out;
}

std::optional<stamp> changes_after(const condition& c, stamp now) {
  std::optional<stamp> first;
  auto due = [&](stamp at) {
    if (at > now && (!first || at < *first)) first = at;
  };
  if (c.kind == condition::what::calendar) due(next_turn(c.name, now));
  if (c.kind == condition::what::date) due(c.date), due(c.date + std::chrono::milliseconds{1});
  for (const auto& part : c.parts)
    if (auto at = changes_after(part, now)) due(*at);
  return first;
}

bool may_hang_on_time(std::string_view text) {
  return text.find("date") != std::string_view::npos || text.find(" in ") != std::string_view::npos;
}

} // namespace troupe::config
