// Threads that create child processes. Creating one blocks its thread until Linux has executed the program (spawn.hpp).
// That takes seconds on a starved machine, and has no limit if the program is on a mount that hangs.
//
// A new thread starts only if all others are busy. Threads are kept, because the end of a thread would send the
// parent-death signal to an agent that has asked for one (PR_SET_PDEATHSIG).
#pragma once

#include "transport/loop/event_loop.hpp"

#include <functional>
#include <memory>

namespace troupe::agents {

inline constexpr std::size_t max_launch_threads = 256;

class launcher {
public:
  // Each thread first calls `on_thread_start`, if it is set.
  launcher(loop::event_loop& loop, std::function<void()> on_thread_start);
  // Call this on the loop's thread. It does not wait for a blocked thread, and no `then` is called afterwards.
  ~launcher();
  launcher(const launcher&) = delete;
  launcher& operator=(const launcher&) = delete;

  // Runs `work` at once on another thread, and afterwards `then` on the loop. False: there is no thread for it.
  [[nodiscard]] bool submit(std::function<void()> work, std::function<void()> then);

private:
  struct shared;
  static void serve(const std::shared_ptr<shared>& with);

  std::shared_ptr<shared> shared_;
  std::function<void()> on_thread_start_;
  std::size_t threads_ = 0;
};

} // namespace troupe::agents
