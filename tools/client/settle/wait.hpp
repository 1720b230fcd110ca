// Polls the daemon until a goal is reached. This outlasts a leader change and a restart of the daemon.
#pragma once

#include "messages/types/result.hpp"
#include "tools/client/ask.hpp"
#include "tools/client/settle/assess.hpp"

#include <functional>

namespace troupe::cli::settle {

using clock_time = std::chrono::steady_clock::time_point;
clock_time clock_now(); // for commands that wait

using progress_callback = std::function<void(const std::string&)>; // called when the reason for waiting changes

// Neither returns `pending`.
verdict wait_for(const talk_options& o, const goal& wanted, const progress_callback& progress = {});
verdict poll_until(duration timeout, const std::function<verdict()>& check, const progress_callback& progress);

// One question. An error is `unreachable` or `pending`, so that poll_until() asks again.
template <class Wanted>
tl::expected<Wanted, verdict> query(const talk_options& o, const console::request& r) {
  auto heard = ask(o, r);
  if (const auto* none = std::get_if<no_answer>(&heard))
    return tl::unexpected(
        verdict{none->status == unreachable ? result_kind::unreachable : result_kind::pending, none->why});
  auto& answer = std::get<console::answer>(heard);
  if (auto* found = std::get_if<Wanted>(&answer)) return std::move(*found);
  const auto* refused = std::get_if<console::failed>(&answer);
  return tl::unexpected(
      verdict{result_kind::pending, refused != nullptr ? refused->why : "unexpected response from the daemon"});
}

// The nodes that do not answer a query now. The status shows a crashed node as online until `tolerate` has passed.
std::vector<node_name> silent_nodes(const talk_options& o);

// The status of a node with quorum, so it has a cluster.
tl::expected<console::node_status, verdict> quorate_status(const talk_options& o, bool up_to_date = false);

} // namespace troupe::cli::settle
