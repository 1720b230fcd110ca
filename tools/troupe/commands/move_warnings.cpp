#include "tools/troupe/commands/move_warnings.hpp"

#include "actors/env/posix_basics.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/request_warnings.hpp"

#include <algorithm>

namespace troupe::cli {

namespace move_warnings {

constexpr duration max_check_wait = std::chrono::seconds{5};
constexpr unsigned max_answer_wait = 3; // seconds

bool is_danger(const operations::cause& c) {
  constexpr std::array kinds{cause_kind::check_failed, cause_kind::replica_behind, cause_kind::no_score};
  return std::ranges::any_of(kinds, [&](cause_kind kind) { return c.kind == kind; });
}

// The latest answer, even if some checks are pending.
std::optional<operations::verdict> dry_run(talk_options o, const command::directive& move) {
  o.wait = std::min(o.wait, max_answer_wait);
  const console::ask_preview question{operations::switchover{.subject = move.subject, .to = move.to},
                                      env::posix_entropy{}.number()};
  std::optional<operations::verdict> latest;
  settle::poll_until(max_check_wait,
                     [&]() -> settle::verdict {
                       auto answer = settle::query<console::operation_preview>(o, question);
                       if (answer) latest = std::move(answer->judged);
                       const bool again = answer && latest->checks_pending;
                       return {again ? settle::result_kind::pending : settle::result_kind::blocked, {}};
                     },
                     {});
  return latest;
}

void warn_of_dangers(const talk_options& o, const command::directive& move) {
  auto judged = dry_run(o, move);
  if (!judged) return;
  if (judged->refusal) judged->warnings.insert(judged->warnings.begin(), *judged->refusal);
  for (const auto& each : judged->warnings)
    if (is_danger(each.what)) report_warnings({each});
  if (judged->checks_pending) fail("warning: the checks on " + move.to.text + " have not finished.");
}

} // namespace move_warnings

int with_move_warnings(const talk_options& o, const console::node_status& s,
                       const std::vector<command::directive>& moves, const work& request) {
  for (const auto& move : moves)
    if (s.cluster && !move.to.empty()) move_warnings::warn_of_dangers(o, move);
  const auto status = request();
  for (const auto& move : moves)
    if (status == good && !o.json && !o.dry_run && !move.expires)
      fail("note: " + move.subject + " is pinned to " + move.to.text + " until you run `troupe unmove " + move.subject +
           "`. `troupe switchover` moves it without a pin.");
  return status;
}

} // namespace troupe::cli
