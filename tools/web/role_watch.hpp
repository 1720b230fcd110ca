// Keeps the role table current over one connection to the daemon, so a request costs the daemon nothing.
#pragma once

#include "tools/web/roles.hpp"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace troupe::web {

// The watch begins with the first request, which waits at most this long for the daemon.
inline constexpr duration max_first_role_wait = std::chrono::milliseconds{500};
// If the watching thread has not run for this long, the whole process may have been paused.
inline constexpr duration max_role_table_age = std::chrono::seconds{2};

class role_watch {
public:
  explicit role_watch(std::string socket);
  ~role_watch();
  role_watch(const role_watch&) = delete;
  role_watch& operator=(const role_watch&) = delete;

  int http_status(const role_question& q); // from any thread

private:
  void run();
  // Keeps the table if there is no new one. False: the watch ends.
  bool publish(std::optional<role_table> fresh);

  std::string socket_;

  std::mutex mutex_; // of what follows, up to the empty line
  std::condition_variable changed_;
  std::optional<role_table> table_;
  std::optional<instant> first_asked_;
  instant confirmed_{};
  bool ends_ = false;

  std::thread thread_;
};

} // namespace troupe::web
