// Which operations compete for the processors. Linux shows a thread that runs, or waits for a processor, in state R.
// CPU time would not do: on an overloaded host, a runnable operation gets none and would look asleep.
#include "agents/runner/runner.hpp"
#include "agents/runner/small_files.hpp"

#include <algorithm>

namespace troupe::agents {

static constexpr std::size_t max_threads_sampled = 64; // of one process

static bool is_runnable(const process_stat& process) {
  if (process.state == 'R') return true;
  const auto tasks = "/proc/" + std::to_string(process.pid) + "/task/";
  auto threads = folders_in(tasks);
  if (!threads || !*threads || (*threads)->size() == 1) return false;
  (*threads)->resize(std::min((*threads)->size(), max_threads_sampled));
  return std::ranges::any_of(**threads, [&](const std::string& thread) {
    const auto text = read_small_file(tasks + thread + "/stat");
    const auto stat = text && *text ? parse_stat(**text) : std::nullopt;
    return stat && stat->state == 'R';
  });
}

// An operation whose processes cannot be read counts as asleep, so that the error blocks no other operation.
std::vector<std::string> process_runner::busy_among(std::vector<std::string> slices) const {
  const std::vector<process_stat> none;
  const auto everything = exact() ? none : all_processes().value_or(none); // one scan serves all sessions
  auto is_busy = [&](const scope_name& scope, const operation& op) {
    if (launching_.contains(scope)) { // a launch that hangs must not keep other operations waiting
      const auto created = enclosure_->members({scope.slice, scope.scope}).value_or(none);
      return created.empty() || std::ranges::any_of(created, is_runnable);
    }
    if (!op.process.pidfd) return false;
    if (exact())
      return std::ranges::any_of(enclosure_->members({scope.slice, scope.scope}).value_or(none), is_runnable);
    return std::ranges::any_of(everything,
                               [&](const auto& p) { return p.session == op.process.pid && is_runnable(p); });
  };
  std::erase_if(slices, [&](const std::string& slice) {
    for (auto at = running_.lower_bound({slice, {}}); at != running_.end() && at->first.slice == slice; ++at)
      if (is_busy(at->first, at->second)) return false;
    return std::ranges::none_of(queued_, [&](const queued_launch& q) { return q.scope.slice == slice; });
  });
  return slices;
}

void process_runner::find_busy(std::vector<std::string> slices,
                               std::function<void(std::vector<std::string>)> on_found) {
  loop_.post([this, slices = std::move(slices), on_found = std::move(on_found)] { on_found(busy_among(slices)); });
}

} // namespace troupe::agents
