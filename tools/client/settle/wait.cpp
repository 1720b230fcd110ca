#include "tools/client/settle/wait.hpp"

#include "conf/toml/units.hpp"

#include <algorithm>
#include <thread>

namespace troupe::cli::settle {

constexpr duration shortest_poll = std::chrono::milliseconds{50}, longest_poll = std::chrono::milliseconds{500};
constexpr duration detection_margin = std::chrono::seconds{10};

clock_time clock_now() {
  return std::chrono::steady_clock::now();
}

verdict poll_until(duration timeout, const std::function<verdict()>& check, const progress_callback& progress) {
  const auto began = clock_now();
  auto last_hope = began;
  std::string shown;
  for (;;) {
    const auto asked = clock_now();
    auto v = check();
    const auto now = clock_now();
    if (v.kind != result_kind::blocked) last_hope = now;
    if (v.reached() || (v.kind == result_kind::blocked && std::max<duration>(asked - last_hope, {}) >= v.patience))
      return v;
    if (now - began >= timeout) {
      if (v.kind == result_kind::pending)
        v = {result_kind::timeout, "timed out after " + conf::text_of(timeout) + ": " + v.reason};
      return v;
    }
    const bool about_to_fail = v.kind == result_kind::blocked && v.patience <= usual_patience;
    if (progress && !about_to_fail && std::exchange(shown, v.reason) != v.reason) progress(v.reason);
    // The plan of a large cluster is expensive, so the daemon gets as much time for other queries.
    const auto pause =
        std::max<duration>(std::clamp<duration>((now - began) / 10, shortest_poll, longest_poll), now - asked);
    std::this_thread::sleep_for(std::min<duration>(pause, began + timeout - now));
  }
}

tl::expected<console::node_status, verdict> quorate_status(const talk_options& o, bool up_to_date) {
  if (up_to_date) // without quorum, that request would expire and leave an entry in the history
    if (auto first = quorate_status(o); !first) return first;
  auto s = query<console::node_status>(o, console::ask_status{.up_to_date = up_to_date});
  if (auto v = s ? assess_quorum(*s) : verdict{}; !v.reached()) return tl::unexpected(v);
  return s;
}

std::vector<node_name> silent_nodes(const talk_options& o) {
  auto facts = query<console::node_facts>(o, console::ask_node{.what = console::about::links});
  return facts ? std::move(facts->silent) : std::vector<node_name>{};
}

verdict wait_for(const talk_options& o, const goal& wanted, const progress_callback& progress) {
  const auto deadline = clock_now() + o.settle_timeout;
  std::optional<std::vector<console::failure_line>> known;
  bool current = false; // this node has what was committed through other nodes
  const auto observe = [&]() -> tl::expected<observation, verdict> {
    auto link = o;
    const auto left = std::chrono::ceil<std::chrono::seconds>(deadline - clock_now()).count();
    link.wait = static_cast<unsigned>(std::min<std::int64_t>(std::max<std::int64_t>(left, 2), o.wait));
    if (!current)
      if (auto s = quorate_status(link, true); !s) return tl::unexpected(s.error());
    auto plan = query<console::plan_answer>(link, console::ask_plan{});
    if (!plan) return tl::unexpected(plan.error());
    auto status = quorate_status(link);
    if (!status) return tl::unexpected(status.error());
    return observation{std::move(*plan), std::move(*status)};
  };
  std::optional<clock_time> first_silence;
  const auto check = [&] {
    auto seen = observe();
    current = seen.has_value();
    if (!seen) return seen.error();
    if (!known) known = seen->status.cluster->failures;
    if (auto v = assess(wanted, *seen, *known); !v.reached()) return v;
    // By now the cluster would have noticed a failure. A daemon of the first release never answers.
    if (first_silence && clock_now() - *first_silence > 2 * seen->status.cluster->limits.tolerate + detection_margin)
      return verdict{};
    seen->silent = silent_nodes(o);
    if (!first_silence) first_silence = clock_now();
    return assess(wanted, *seen, *known);
  };
  return poll_until(o.settle_timeout, check, progress);
}

} // namespace troupe::cli::settle
