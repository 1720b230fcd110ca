// Polls the daemon until a goal is reached. This outlasts a leader change and a restart of the daemon.
#pragma once

#include "messages/causes/kinds.hpp"
#include "messages/types/result.hpp"
#include "tools/client/ask.hpp"
#include "tools/client/settle/goal.hpp"

#include <functional>

namespace troupe::cli::settle {

// None of these returns `pending`. `is_current`: the node has just committed a request, so it need not catch up first.
verdict wait_for(const talk_options& o, const goal& wanted, const progress_callback& progress = {});
verdict wait_for_answer(const talk_options& o, console::settle_question question, const progress_callback& progress,
                        bool is_current = false);
// See ending.hpp. Unless --timeout was given, the wait outlasts every action that is within its own timeout.
verdict wait_for_ending(const talk_options& o, const std::vector<command::directive>& requests,
                        const progress_callback& progress, bool is_current = false);

// One question. An error is `unreachable` or `pending`, so that poll_until() asks again. Only an invalid
// token is final.
template <class Wanted>
std::expected<Wanted, verdict> query(const talk_options& o, const console::request& r) {
  return answer_to<Wanted>(o, r).transform_error([](const no_answer& none) {
    if (none.cause.is(cause_kind::invalid_token)) return verdict{result_kind::blocked, none.why, usual_patience};
    return verdict{none.status == unreachable ? result_kind::unreachable : result_kind::pending, none.why};
  });
}

// A status in which `settling` is set.
std::expected<console::node_status, verdict> judged_status(const talk_options& o,
                                                           const console::settle_question& question,
                                                           const std::optional<console::failure_tally>& tally = {});

// The status of a node with quorum, so it has a cluster.
std::expected<console::node_status, verdict> quorate_status(const talk_options& o, bool up_to_date = false);

} // namespace troupe::cli::settle
