#include "actors/env/posix_log.hpp"

#include <fmt/format.h>

#include <chrono>
#include <cstdlib>
#include <sys/stat.h>
#include <unistd.h>

namespace troupe::env {

// JOURNAL_STREAM may be inherited by who writes elsewhere: only the stream that it names is the journal.
static bool goes_to_journal(int fd) {
  const char* stream = std::getenv("JOURNAL_STREAM"); // NOLINT(concurrency-mt-unsafe): nobody sets it
  struct stat now {};
  return stream && ::fstat(fd, &now) == 0 && names_stream(stream, now.st_dev, now.st_ino);
}

posix_log::posix_log(int fd, log_level least)
  : fd_(fd)
  , journal_(goes_to_journal(fd))
  , least_(least) {}

static std::string prefixed_line(bool journal, stamp when, log_level level, std::string_view where, std::string_view text) {
  return (journal ? std::string(journal_prefix(level)) : std::string()) + log_line(when, level, where, text);
}

void posix_log::start_writer() {
  std::lock_guard lock(guard_);
  writer_.emplace(fd_, [journal = journal_](std::uint64_t count) {
    auto when = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
    return prefixed_line(journal, when, log_level::warning, "log",
                         fmt::format("{} lines were dropped because standard error was blocked", count));
  });
}

void posix_log::put(stamp when, log_level level, std::string_view where, std::string_view text) {
  auto line = prefixed_line(journal_, when, level, where, text);
  if (writer_) return writer_->write(std::move(line));
  [[maybe_unused]] auto n = ::write(fd_, line.data(), line.size());
}

void posix_log::write(log_level level, std::string_view where, std::string_view text) {
  if (level < least_) return;
  instant now{std::chrono::steady_clock::now().time_since_epoch()};
  auto when = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
  std::lock_guard lock(guard_);
  auto kept_back = limiter_.admit(where, now);
  if (!kept_back) return;
  if (*kept_back != 0) put(when, log_level::warning, where, fmt::format("{} lines were suppressed by the rate limit", *kept_back));
  put(when, level, where, text);
}

} // namespace troupe::env
