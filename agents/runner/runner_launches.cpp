// From a request to a running child. While a launch is open, its scope counts as occupied: the child may be created at
// any moment, so no end of the scope or its slice may be reported.
#include "agents/runner/runner.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <sys/mman.h>

namespace troupe::agents {

// All that the launching thread uses. It outlives the operation if the launch gets stuck.
struct process_runner::launch {
  command call;
  descriptor input, cgroup;
  scope_files::opened files;
  std::string oom_score;
  std::uint64_t open_files = 0;
  std::uint32_t umask = 0;
  std::expected<child, not_started> result{};

  void run() {
    const auto& output = call.merges_output ? files.error_output : files.output;
    result = spawn({call.arguments, call.environment, input.get(), output.get(), files.error_output.get(),
                    files.record.get(), cgroup.get(), oom_score.empty() ? nullptr : oom_score.c_str(), open_files,
                    umask, call.may_be_plain_script});
  }
};

namespace launching {

// From memory, because it may hold passwords; and not through a pipe, which would have to be fed.
std::expected<descriptor, not_started> input_of(const std::string& text) {
  descriptor file{text.empty() ? ::open("/dev/null", O_RDONLY | O_CLOEXEC) : ::memfd_create("input", MFD_CLOEXEC)};
  std::size_t sent = 0;
  while (file && sent < text.size()) {
    const auto n = ::write(file.get(), text.data() + sent, text.size() - sent);
    if (n <= 0) break;
    sent += static_cast<std::size_t>(n);
  }
  if (!file || sent < text.size() || (!text.empty() && ::lseek(file.get(), 0, SEEK_SET) != 0))
    return std::unexpected(not_started{errno, std::string("cannot buffer standard input: ") + std::strerror(errno)});
  return file;
}

descriptor duplicate(const descriptor& file) {
  return descriptor{::fcntl(file.get(), F_DUPFD_CLOEXEC, 0)};
}

} // namespace launching

void process_runner::run(const scope_name& scope, command call, done on_end) {
  loop_.post([this, wanted = queued_launch{scope, std::move(call), std::move(on_end)}]() mutable {
    TROUPE_ASSERT(queued_.size() < max_running, "a node starts operations without bound");
    queued_.push_back(std::move(wanted));
    if (!launch_is_slow_) launch_next();
  });
}

void process_runner::launch_next() {
  launch_is_slow_.reset();
  while (!queued_.empty()) {
    auto first = std::move(queued_.front());
    queued_.pop_front();
    if (!start(first)) continue;
    launch_is_slow_ = std::make_unique<loop::timer>(loop_, slow_launch, [this] { launch_next(); });
    return;
  }
}

// A request for an end also applies to the operations that were requested before it.
void process_runner::launch_all_in(const place& where) {
  const auto rest =
      std::stable_partition(queued_.begin(), queued_.end(), [&](const auto& q) { return !where.holds(q.scope); });
  std::vector<queued_launch> now{std::make_move_iterator(rest), std::make_move_iterator(queued_.end())};
  queued_.erase(rest, queued_.end());
  for (auto& each : now) start(each);
}

bool process_runner::start(queued_launch& wanted) {
  const auto& scope = wanted.scope;
  if (auto there = running_.find(scope); there != running_.end()) {
    there->second.waiting.push_back(std::move(wanted.on_end));
    return false;
  }
  TROUPE_ASSERT(running_.size() < max_running, "a node starts operations without bound");
  const auto timeout = wanted.call.timeout;
  auto begun = begin_launch(scope, std::move(wanted.call));
  if (!begun) {
    if (begun.error().error_number != EBUSY) leave_or_clear(scope);
    wanted.on_end(begun.error());
    return false;
  }
  launching_.insert(scope);
  auto& op = running_[scope] = std::move(*begun);
  op.waiting.push_back(std::move(wanted.on_end));
  if (timeout > duration{})
    op.timeout = std::make_unique<loop::timer>(loop_, timeout, [this, scope] { timed_out(scope); });
  leftovers_.erase(scope);
  arm_look();
  return true;
}

std::expected<process_runner::operation, not_started> process_runner::begin_launch(const scope_name& scope,
                                                                                   command call) {
  const auto refuse = [](int error_number, std::string why) {
    return std::unexpected(not_started{error_number, std::move(why)});
  };
  if (call.arguments.empty()) return refuse(EINVAL, "no program was specified");
  const place where{scope.slice, scope.scope};
  const auto lives = occupied(where);
  if (!lives) return refuse(EAGAIN, not_known(where, lives.error()).what);
  if (*lives) return refuse(EBUSY, survivors(where).what + ", left over from an earlier operation");
  auto input = launching::input_of(call.input);
  if (!input) return std::unexpected(std::move(input.error()));
  auto files = files_.make(scope);
  if (!files) return refuse(EIO, std::move(files.error().text));
  auto cgroup = enclosure_->enter(scope);
  if (!cgroup) return refuse(EIO, std::move(cgroup.error().text));

  operation op;
  op.grace = call.grace;
  op.output = launching::duplicate(files->output);
  op.error_output = launching::duplicate(files->error_output);
  if (!op.output || !op.error_output) return refuse(EMFILE, call.arguments[0] + ": out of file descriptors");
  call.environment.try_emplace("XDG_SESSION_CLASS", "none");
  const auto job = std::make_shared<launch>(launch{std::move(call), std::move(*input), std::move(*cgroup),
                                                   std::move(*files), oom_score_, open_files_, umask_});
  if (!launcher_->submit([job] { job->run(); }, [this, scope, job] { launched(scope, std::move(job->result)); }))
    return refuse(EAGAIN, "cannot create a process: no thread is available to launch it");
  return op;
}

void process_runner::launched(const scope_name& scope, std::expected<child, not_started> result) {
  launching_.erase(scope);
  const auto found = running_.find(scope);
  if (found == running_.end()) { // it was reported as stuck
    if (result) {
      send({scope.slice, scope.scope}, SIGKILL);
      reap_later(std::move(*result));
    }
    leave_or_clear(scope);
  } else if (auto& op = found->second; result) {
    op.process = std::move(*result);
    op.exit =
        std::make_unique<loop::readable_watch>(loop_, op.process.pidfd.get(), [this, scope] { program_ended(scope); });
  } else if (!op.timed_out) {
    finish(scope, result.error());
  }
  // The signals of an ending may have been sent before the child existed.
  for (const place& where : {place{scope.slice, scope.scope}, place{scope.slice, std::nullopt}}) {
    const auto under = endings_.find(where);
    if (under == endings_.end()) continue;
    if (!send({scope.slice, scope.scope}, under->second.signal)) under->second.unsent = under->second.signal;
    go_on(where);
  }
  launch_next();
}

std::vector<scope_name> process_runner::launches_in(const place& where) const {
  std::vector<scope_name> out;
  for (const auto& scope : launching_)
    if (where.holds(scope)) out.push_back(scope);
  return out;
}

result<bool> process_runner::occupied(const place& where) const {
  return launches_in(where).empty() ? enclosure_->occupied(where) : result<bool>{true};
}

} // namespace troupe::agents
