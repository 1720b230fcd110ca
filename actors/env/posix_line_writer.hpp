// Writes lines to a file descriptor on a separate thread, so that a stopped reader or a hung disk blocks no caller.
//
// Rejected: O_NONBLOCK. It has no effect on files, and it changes the descriptor for all processes that share it.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace troupe::env {

class posix_line_writer {
public:
  // When the queue is full, the oldest lines are dropped.
  static constexpr std::size_t max_queued_bytes = std::size_t{1} << 20;
  static constexpr std::chrono::seconds flush_limit{2};

  // Makes the line that replaces `count` dropped ones. Runs on the thread, possibly after the writer is destroyed.
  using gap_notice = std::function<std::string(std::uint64_t count)>;

  explicit posix_line_writer(int fd, gap_notice notice = {});
  // Waits at most flush_limit for the queued lines.
  ~posix_line_writer();
  posix_line_writer(const posix_line_writer&) = delete;
  posix_line_writer& operator=(const posix_line_writer&) = delete;

  // Thread-safe. A line that cannot be written because of an error is lost.
  void write(std::string line);

private:
  struct queue;
  std::shared_ptr<queue> queue_;
};

} // namespace troupe::env
