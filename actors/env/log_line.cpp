#include "actors/env/log_line.hpp"

#include "messages/types/printable.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace troupe::env {

std::string log_line(stamp when, log_level level, std::string_view where, std::string_view text) {
  static constexpr std::array<std::string_view, 4> names{"debug", "info", "warning", "error"};
  auto seconds = std::chrono::floor<std::chrono::seconds>(when);
  auto line = fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03}Z {} ", fmt::gmtime(seconds.time_since_epoch().count()),
                          (when - seconds).count(), names.at(static_cast<std::size_t>(level)));
  line += printable(where);
  line += ": ";
  line += printable(text.substr(0, max_log_text));
  if (text.size() > max_log_text) line += fmt::format("... ({} bytes)", text.size());
  return line + "\n";
}

std::string_view journal_prefix(log_level level) {
  static constexpr std::array<std::string_view, 4> prefixes{"<7>", "<6>", "<4>", "<3>"};
  return prefixes.at(static_cast<std::size_t>(level));
}

bool names_stream(std::string_view stream, std::uint64_t device, std::uint64_t inode) {
  return stream == fmt::format("{}:{}", device, inode);
}

std::optional<std::uint64_t> log_limiter::admit(std::string_view where, instant now) {
  auto it = places_.find(where);
  if (it == places_.end()) {
    std::string key = places_.size() < max_log_places ? std::string(where) : std::string();
    it = places_.try_emplace(std::move(key), place{log_burst, now, 0}).first;
  }
  auto& p = it->second;
  auto gained = (now - p.refilled) / log_refill;
  p.tokens = static_cast<std::uint32_t>(std::min<std::int64_t>(log_burst, p.tokens + gained));
  p.refilled += gained * log_refill;
  if (p.tokens == 0) {
    ++p.dropped;
    return std::nullopt;
  }
  --p.tokens;
  return std::exchange(p.dropped, 0);
}

} // namespace troupe::env
