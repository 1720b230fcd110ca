#include "tools/troupe/compat/level_9/rolling_record.hpp"

#include "actors/console/health/status_rows.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/troupe/settling.hpp"

#include <unistd.h>

namespace troupe::cli::rolling {

constexpr auto record_kind = command::directive_kind::rolling;

static verdict taken_over() {
  return stop_because("another `troupe rolling` has started, resumed or cancelled an update. Check `troupe status`.");
}

static verdict try_directive(const options& o, const command::directive& d) {
  const console::request order = console::order{d};
  const auto answer = settle::query<console::ordered>(o, order);
  if (!answer) // with quorum, the cause is not temporary: a missing right, for example
    return settle::quorate_status(o)
               ? verdict{result_kind::blocked, answer.error().reason, std::chrono::milliseconds{50}}
               : answer.error();
  const auto refused = answer->what.refused;
  if (refused == refusal::none || refused == refusal::no_directive) return {};
  return refused == refusal::stale_if ? taken_over() : stop_because(refusal_text(order, refused));
}

verdict submit_directive(const options& o, const command::directive& d) {
  return settle::poll_until(o.settle_timeout, [&] { return try_directive(o, d); }, progress_printer(o));
}

// The kernel ends a run whose own node has rebooted. A process that uses a forwarded socket outlives that.
bool run_record::finished_by_cluster(const console::cluster_status& c) const {
  if (!stored_ || stored_progress(c) || stored_->remaining != std::vector{stored_->runner}) return false;
  const auto* m = find_member(c, stored_->runner);
  return m != nullptr && m->boot != stored_->runner_boot && stored_->step >= command::rolling_step::command;
}

verdict run_record::try_save(bool running) {
  const auto s = settle::quorate_status(o_);
  if (!s) return s.error();
  if (finished_by_cluster(*s->cluster)) return {};
  const auto now = stored_progress(*s->cluster);
  if (now && now == unconfirmed_) stored_ = now;
  if (now && stored_ && now->keep_standby) { // the kernel sets this, see note_standby_during_update()
    stored_->keep_standby = true;
    if (progress.remaining == now->remaining) progress.keep_standby = true;
  }
  const auto* self = find_member(*s->cluster, s->node);
  if (now != stored_ || self == nullptr) return taken_over();
  progress.sequence = now ? now->sequence + 1 : 1;
  progress.runner = running ? s->node : node_name{};
  progress.runner_boot = self->boot;
  progress.runner_pid = static_cast<std::uint32_t>(::getpid());
  unconfirmed_ = progress;
  auto v = try_directive(o_, {.kind = record_kind, .note = o_.reason, .rolling = progress});
  if (v.reached()) stored_ = progress;
  return v;
}

verdict run_record::save() {
  return settle::poll_until(o_.settle_timeout, [&] { return try_save(true); }, progress_printer(o_));
}

verdict run_record::finish() {
  const auto check = [&]() -> verdict {
    const auto s = settle::quorate_status(o_);
    if (!s) return s.error();
    if (stored_progress(*s->cluster) != stored_) return {};
    return try_directive(o_, {.kind = record_kind, .lifted = true, .note = "completed"});
  };
  return settle::poll_until(o_.settle_timeout, check, progress_printer(o_));
}

bool run_record::release() {
  return stored_ && try_save(false).kind != result_kind::blocked;
}

} // namespace troupe::cli::rolling
