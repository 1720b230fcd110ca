#include "actors/address/saved_gaps.hpp"

#include <fmt/format.h>

#include <sstream>

namespace troupe::address {

static constexpr std::string_view saved_gaps_format = "address-gaps-1";
static constexpr stamp::duration longest_saved_gap = std::chrono::days{365};

std::string write_saved_gaps(const gap_meters& gaps, instant now, stamp date) {
  auto out = fmt::format("{} {}\n", saved_gaps_format, date.time_since_epoch().count());
  for (const auto& [name, gap] : gaps) {
    const auto told = gap.as_of(now);
    out += fmt::format("{} {} {} {:d}\n", name.text, told.since.count(), told.downtime.count(), told.is_estimated);
  }
  return out;
}

gap_meters read_saved_gaps(const std::string& text, instant now, stamp date) {
  const auto is_span = [](std::int64_t ms) { return ms >= 0 && ms <= longest_saved_gap.count(); };
  std::istringstream words(text);
  std::string word;
  std::int64_t written = 0;
  if (!(words >> word >> written) || word != saved_gaps_format || written < 0) return {};
  const auto age = date.time_since_epoch().count() - written;
  if (!is_span(age)) return {};
  const auto saved_at = now - stamp::duration{age};
  gap_meters out;
  bool is_estimated = false;
  for (std::int64_t since = 0, downtime = 0;
       out.size() < config::max_virtual_ips && words >> word >> since >> downtime >> is_estimated;) {
    if (!is_span(since) || downtime < 0 || downtime > since) continue;
    auto& gap = out[resource_name{word}] = {};
    gap.begin(saved_at - stamp::duration{since}, is_estimated);
    gap.end(saved_at - stamp::duration{since - downtime});
    gap.begin(saved_at);
  }
  return out;
}

} // namespace troupe::address
