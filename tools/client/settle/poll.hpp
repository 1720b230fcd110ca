// The loop in which all commands wait.
#pragma once

#include "messages/console/settling.hpp"

#include <functional>

namespace troupe::cli::settle {

using result_kind = console::settle_result;
using verdict = console::settle_verdict;
using console::usual_patience;
std::string_view result_name(result_kind kind);

using clock_time = std::chrono::steady_clock::time_point;
clock_time clock_now(); // for commands that wait

using progress_callback = std::function<void(const std::string&)>; // called when the reason for waiting changes

// Calls check() at least once, and never returns `pending`. The timeout begins again whenever postpones() is true.
verdict poll_until(duration timeout, const std::function<verdict()>& check, const progress_callback& progress,
                   const std::function<bool()>& postpones = {});
// False if the time ran out.
bool holds_within(duration timeout, const std::function<bool()>& condition);

} // namespace troupe::cli::settle
