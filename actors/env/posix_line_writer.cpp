#include "actors/env/posix_line_writer.hpp"

#include "actors/env/posix_thread.hpp"

#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <poll.h>
#include <unistd.h>

namespace troupe::env {

static void write_whole_line(int fd, std::string_view line) {
  while (!line.empty()) {
    auto written = ::write(fd, line.data(), line.size());
    if (written > 0) {
      line.remove_prefix(static_cast<std::size_t>(written));
      continue;
    }
    pollfd writable{fd, POLLOUT, 0}; // the descriptor may have been inherited with O_NONBLOCK
    if (written == 0 || errno != EAGAIN || ::poll(&writable, 1, -1) < 0) return;
  }
}

struct posix_line_writer::queue {
  std::mutex guard;
  std::condition_variable changed;
  std::deque<std::string> lines;
  std::size_t bytes = 0;
  std::uint64_t dropped = 0;
  bool closing = false;
  bool finished = false;

  std::string pop() {
    auto line = std::move(lines.front());
    lines.pop_front();
    bytes -= line.size();
    return line;
  }

  void drain(int fd, const gap_notice& notice) {
    std::unique_lock lock(guard);
    for (;;) {
      changed.wait(lock, [this] { return closing || !lines.empty(); });
      if (lines.empty()) break;
      auto line = pop();
      auto gap = std::exchange(dropped, 0);
      lock.unlock();
      if (gap != 0 && notice) write_whole_line(fd, notice(gap));
      write_whole_line(fd, line);
      lock.lock();
    }
    finished = true;
    changed.notify_all();
  }
};

posix_line_writer::posix_line_writer(int fd, gap_notice notice)
  : queue_(std::make_shared<queue>()) {
  start_detached([shared = queue_, fd, on_gap = std::move(notice)] { shared->drain(fd, on_gap); });
}

posix_line_writer::~posix_line_writer() {
  std::unique_lock lock(queue_->guard);
  queue_->closing = true;
  queue_->changed.notify_all();
  queue_->changed.wait_for(lock, flush_limit, [this] { return queue_->finished; });
  queue_->lines.clear(); // the caller may close the descriptor now
}

void posix_line_writer::write(std::string line) {
  {
    std::lock_guard lock(queue_->guard);
    queue_->bytes += line.size();
    queue_->lines.push_back(std::move(line));
    for (; queue_->bytes > max_queued_bytes; ++queue_->dropped) queue_->pop();
  }
  queue_->changed.notify_all();
}

} // namespace troupe::env
