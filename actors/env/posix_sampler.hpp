// Takes a measurement that may block on a separate thread, and hands out its latest result.
#pragma once

#include "actors/env/posix_thread.hpp"

#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <utility>

namespace troupe::env {

template <class Value>
class sampler {
public:
  void run(const std::function<Value()>& measure, std::chrono::seconds pause) {
    std::unique_lock lock(guard_);
    while (!stopped_) {
      lock.unlock();
      auto value = measure();
      lock.lock();
      latest_ = value;
      changed_.wait_for(lock, pause, [this] { return stopped_; });
      changed_.wait(lock, [this] { return stopped_ || std::exchange(requested_, false); });
    }
  }

  Value read() {
    std::lock_guard lock(guard_);
    requested_ = true;
    changed_.notify_one();
    return latest_;
  }

  void stop() {
    std::lock_guard lock(guard_);
    stopped_ = true;
    changed_.notify_one();
  }

private:
  std::mutex guard_;
  std::condition_variable changed_;
  Value latest_{};
  bool requested_ = false;
  bool stopped_ = false;
};

// Each call of the result also requests the next measurement, which begins at least `pause` after the last one. The
// thread ends with the last copy of the result.
template <class Value>
std::function<Value()> sample_in_background(std::function<Value()> measure, std::chrono::seconds pause = {}) {
  auto shared = std::make_shared<sampler<Value>>();
  start_detached([shared, task = std::move(measure), pause] { shared->run(task, pause); });
  std::shared_ptr<sampler<Value>> handle(shared.get(), [shared](sampler<Value>*) { shared->stop(); });
  return [handle] { return handle->read(); };
}

} // namespace troupe::env
