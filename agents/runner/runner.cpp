#include "agents/runner/runner.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <sys/wait.h>

namespace troupe::agents {

namespace runner_detail {

// Exit code as a shell says it; none: it has not ended.
std::optional<int> reap(const child& process) {
  siginfo_t info{};
  constexpr auto by_pidfd = static_cast<idtype_t>(3); // P_PIDFD, which glibc 2.36 keeps in a header that clashes
  int failed = ::waitid(by_pidfd, static_cast<id_t>(process.pidfd.get()), &info, WEXITED | WNOHANG);
  TROUPE_ASSERT(failed == 0, "somebody else has waited for our child");
  if (info.si_pid == 0) return {};
  return info.si_code == CLD_EXITED ? info.si_status : 128 + info.si_status;
}

captured shortened(const descriptor& file, captured&& kept) {
  return kept.cut ? std::move(kept) : read_captured(file);
}

// True: it has outgrown its cap many times.
bool keep_within(const descriptor& file, captured& kept, bool first_part) {
  auto size = ::lseek(file.get(), 0, SEEK_END);
  if (size <= static_cast<off_t>(max_captured_output)) return false;
  if (!first_part)
    kept = read_last(file, std::move(kept));
  else if (!kept.cut)
    kept = read_captured(file);
  [[maybe_unused]] auto failed = ::ftruncate(file.get(), 0); // it is looked at again soon
  return is_flood(size);
}

} // namespace runner_detail

using namespace runner_detail;

process_runner::process_runner(loop::event_loop& loop, const options& where)
  : process_runner(loop, where.folder, nullptr) {
  launcher_ = std::make_unique<launcher>(loop, where.on_thread_start);
  oom_score_ = where.oom_score;
  open_files_ = where.open_files;
  umask_ = where.umask;
  auto grouped = where.cgroup_base.empty() ? failure(where.why_none) : make_cgroups(loop, where.cgroup_base);
  enclosure_ = grouped ? std::move(*grouped) : make_sessions(loop, files_, grouped.error().text);
  loop_.call([this] { find_leftovers(); });
}

process_runner::process_runner(loop::event_loop& loop, const std::string& folder, std::unique_ptr<enclosure> confines,
                               duration settle_time)
  : loop_(loop)
  , launcher_(std::make_unique<launcher>(loop, nullptr))
  , files_(folder)
  , enclosure_(std::move(confines))
  , settle_(settle_time) {}

process_runner::~process_runner() {
  loop_.call([this] {
    endings_.clear();
    watched_.clear();
    running_.clear();
    unreaped_.clear();
    look_.reset();
    launch_is_slow_.reset();
    queued_.clear();
    launcher_.reset();
  });
}

void process_runner::program_ended(const scope_name& scope) {
  auto found = running_.find(scope);
  if (found == running_.end() || !found->second.process.pidfd) return;
  auto& op = found->second;
  if (!op.status) op.status = reap(op.process);
  if (!op.status) return;
  op.exit.reset();
  if (op.timed_out) return; // then the scope's end is what counts
  op.timeout.reset();
  if (++op.drain_polls > max_drain_polls || !is_draining({scope.slice, scope.scope}))
    return finish(scope, result_of(op));
  op.drain = std::make_unique<loop::timer>(loop_, drain_poll, [this, scope] { program_ended(scope); });
}

// A cgroup can count as populated for a moment after its last process was reaped. The caller would take that for a
// leftover process, and fail the next step of a systemd action or the probe of a service that is not installed.
bool process_runner::is_draining(const place& where) const {
  if (!enclosure_->exact() || !enclosure_->occupied(where).value_or(false)) return false;
  const auto members = enclosure_->members(where);
  return members && members->empty();
}

exited process_runner::result_of(operation& op) {
  auto out = shortened(op.output, std::move(op.kept_output));
  auto err = read_last(op.error_output, std::move(op.kept_error));
  return {*op.status, op.timed_out, std::move(out.text), std::move(err.text), out.cut || err.cut};
}

void process_runner::timed_out(const scope_name& scope) {
  auto& op = running_.at(scope);
  op.timed_out = true;
  op.timeout.reset();
  end({scope.slice, scope.scope}, op.grace, [this, scope](const outcome& how) { late_end(scope, how); });
}

// The scope of an operation that was timed out has come to its end.
void process_runner::late_end(const scope_name& scope, const outcome& how) {
  auto found = running_.find(scope);
  if (found == running_.end()) return;
  auto& late = found->second;
  if (!late.status && late.process.pidfd) late.status = reap(late.process);
  if (!late.status && late.process.pidfd) {
    late.exit.reset(); // a descriptor has one watch
    reap_later(std::move(late.process));
  }
  if (!std::holds_alternative<exited>(how)) return finish(scope, how);
  // The kernel takes a process out of its cgroup before it lets us wait for it. What is empty only then was killed.
  if (!late.status) late.status = 128 + SIGKILL;
  finish(scope, result_of(late));
}

void process_runner::reap_later(child process) {
  auto pid = process.pid;
  auto& [kept, watch] = unreaped_[pid];
  kept = std::move(process);
  watch = std::make_unique<loop::readable_watch>(loop_, kept.pidfd.get(), [this, pid] {
    if (reap(unreaped_.at(pid).first)) unreaped_.erase(pid);
  });
}

void process_runner::finish(const scope_name& scope, const outcome& how) {
  auto op = running_.extract(scope);
  const auto* end = std::get_if<exited>(&how);
  TROUPE_ASSERT(end == nullptr || end->timed_out == op.mapped().timed_out,
                "an operation that was timed out is told as one that ended by itself");
  leave_or_clear(scope);
  for (auto& each : op.mapped().waiting) each(how);
}

bool process_runner::keep_within_cap(operation& op) {
  bool out = keep_within(op.output, op.kept_output, true);
  bool error = keep_within(op.error_output, op.kept_error, false);
  return out || error;
}

// Programs whose end is known, before it is told that their place is empty.
void process_runner::reap_in(const place& where) {
  std::vector<scope_name> names;
  for (const auto& [scope, op] : running_)
    if (where.holds(scope)) names.push_back(scope);
  for (const auto& scope : names) program_ended(scope);
}

} // namespace troupe::agents
