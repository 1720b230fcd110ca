// Threads for system calls that may never return. Nobody joins such a thread, so it must own all that it uses.
#pragma once

#include <csignal>
#include <thread>
#include <utility>

namespace troupe::env {

// The thread receives no signals: they belong to the event loop.
template <class Work>
void start_detached(Work work) {
  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  std::thread(std::move(work)).detach();
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

} // namespace troupe::env
