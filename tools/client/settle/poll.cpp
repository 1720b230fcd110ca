#include "tools/client/settle/poll.hpp"

#include "conf/toml/units.hpp"

#include <algorithm>
#include <thread>
#include <utility>

namespace troupe::cli::settle {

constexpr duration shortest_poll = std::chrono::milliseconds{50}, longest_poll = std::chrono::milliseconds{500};

std::string_view result_name(result_kind kind) {
  switch (kind) {
  case result_kind::reached: return "reached";
  case result_kind::pending: return "pending";
  case result_kind::blocked: return "blocked";
  case result_kind::timeout: return "timeout";
  case result_kind::unreachable: return "unreachable";
  }
  return "unknown";
}

clock_time clock_now() {
  return std::chrono::steady_clock::now();
}

verdict poll_until(duration timeout, const std::function<verdict()>& check, const progress_callback& progress,
                   const std::function<bool()>& postpones) {
  const auto began = clock_now();
  auto last_hope = began, counts_from = began;
  std::string shown;
  for (;;) {
    const auto asked = clock_now();
    auto v = check();
    const auto now = clock_now();
    if (v.kind != result_kind::blocked) last_hope = now;
    if (v.reached() || (v.kind == result_kind::blocked && std::max<duration>(asked - last_hope, {}) >= v.patience))
      return v;
    if (postpones && postpones()) counts_from = now;
    if (now - counts_from >= timeout) {
      if (v.kind == result_kind::pending)
        v = {result_kind::timeout, "timed out after " + conf::text_of(timeout) + ": " + v.reason};
      return v;
    }
    const bool about_to_fail = v.kind == result_kind::blocked && v.patience <= usual_patience;
    if (progress && !about_to_fail && std::exchange(shown, v.reason) != v.reason) progress(v.reason);
    // The plan of a large cluster is expensive, so the daemon gets as much time for other queries.
    const auto pause =
        std::max<duration>(std::clamp<duration>((now - began) / 10, shortest_poll, longest_poll), now - asked);
    std::this_thread::sleep_for(std::min<duration>(pause, counts_from + timeout - now));
  }
}

bool holds_within(duration timeout, const std::function<bool()>& condition) {
  const auto check = [&] { return condition() ? verdict{} : verdict{result_kind::pending}; };
  return poll_until(timeout, check, {}).reached();
}

} // namespace troupe::cli::settle
