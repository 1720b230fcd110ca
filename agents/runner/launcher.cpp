#include "agents/runner/launcher.hpp"

#include <deque>
#include <system_error>

namespace troupe::agents {

struct launcher::shared {
  struct job {
    std::function<void()> work, then;
  };
  std::mutex mutex;
  std::condition_variable changed;
  loop::event_loop* loop = nullptr; // null: the launcher has ended
  std::deque<job> jobs;             // each has a thread on its way
  std::size_t idle = 0;             // threads that no job has claimed
};

launcher::launcher(loop::event_loop& loop, std::function<void()> on_thread_start)
  : shared_(std::make_shared<shared>())
  , on_thread_start_(std::move(on_thread_start)) {
  shared_->loop = &loop;
}

launcher::~launcher() {
  const std::scoped_lock held(shared_->mutex);
  shared_->loop = nullptr;
  shared_->changed.notify_all();
}

bool launcher::submit(std::function<void()> work, std::function<void()> then) {
  std::unique_lock held(shared_->mutex);
  if (shared_->idle > 0) {
    --shared_->idle;
  } else {
    if (threads_ == max_launch_threads) return false;
    try {
      std::thread([with = shared_, prepare = on_thread_start_] {
        if (prepare) prepare();
        serve(with);
      }).detach();
    } catch (const std::system_error&) {
      return false;
    }
    ++threads_;
  }
  shared_->jobs.push_back({std::move(work), std::move(then)});
  held.unlock();
  shared_->changed.notify_one();
  return true;
}

void launcher::serve(const std::shared_ptr<shared>& with) {
  std::unique_lock held(with->mutex);
  while (true) {
    with->changed.wait(held, [&] { return with->loop == nullptr || !with->jobs.empty(); });
    if (with->loop == nullptr) return;
    auto next = std::move(with->jobs.front());
    with->jobs.pop_front();
    held.unlock();
    std::exchange(next.work, nullptr)();
    held.lock();
    if (with->loop == nullptr) return;
    ++with->idle;
    with->loop->post([with, then = std::move(next.then)] {
      if (with->loop != nullptr) then(); // only this thread changes it
    });
  }
}

} // namespace troupe::agents
