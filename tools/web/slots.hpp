// Limits how many threads do something at once, and how many wait for their turn.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>

namespace troupe::web {

class slots {
public:
  struct release {
    void operator()(slots* of) const {
      const std::lock_guard lock(of->mutex_);
      ++of->free_;
      of->freed_.notify_one();
    }
  };
  using held = std::unique_ptr<slots, release>;

  slots(std::size_t count, std::size_t max_waiting)
    : free_(count)
    , max_waiting_(max_waiting) {}

  // Null if the queue is full, or no slot became free in time.
  held take(std::chrono::milliseconds patience) {
    std::unique_lock lock(mutex_);
    if (free_ == 0 && waiting_ >= max_waiting_) return {};
    ++waiting_;
    const bool is_free = freed_.wait_for(lock, patience, [this] { return free_ > 0; });
    --waiting_;
    if (!is_free) return {};
    --free_;
    return held(this);
  }

private:
  std::mutex mutex_;
  std::condition_variable freed_;
  std::size_t free_;
  std::size_t max_waiting_;
  std::size_t waiting_ = 0;
};

} // namespace troupe::web
