#include "actors/address/saved_gaps.hpp"

#include <fmt/format.h>

#include <sstream>

namespace troupe::address {

static constexpr std::string_view saved_gaps_format = "address-gaps-1";
static constexpr stamp::duration longest_saved_gap = std::chrono::days{365};

std::string write_saved_gaps(const gap_meters& gaps, instant now, stamp date) {
  auto out = fmt::format("{} {}\n", saved_gaps_format, date.time_since_epoch().count());
  for (const auto& [name, gap] : gaps) {
    for (const auto& each : gap.is_empty() ? std::vector<service_gap>(1) : gap.gaps_as_of(now))
      out += fmt::format("{} {} {} {}\n", name.text, each.since.count(), (each.since - each.ended_ago).count(),
                         std::to_underlying(each.why));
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
  for (std::int64_t since = 0, length = 0, why = 0; words >> word >> since >> length >> why;) {
    if (!is_span(since) || length < 0 || length > since || why < 0 || why > std::to_underlying(gap_cause::shutdown) ||
        (out.size() == config::max_virtual_ips && !out.contains(resource_name{word})))
      continue;
    auto& gap = out[resource_name{word}];
    if (length == 0) continue;
    gap.begin(saved_at - stamp::duration{since}, static_cast<gap_cause>(why));
    gap.end(saved_at - stamp::duration{since - length});
  }
  for (auto& [name, gap] : out) gap.begin(saved_at, gap_cause::restart);
  return out;
}

} // namespace troupe::address
