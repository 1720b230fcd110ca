// Tells the service manager when `troupe status` works, and when a shutdown needs more time (sd_notify(3)).
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <string_view>

namespace troupe::daemon {

class readiness {
public:
  // Takes NOTIFY_SOCKET out of the environment, so call it before any thread starts.
  readiness();

  void report() const;
  // Moves the end of the current timeout to `from_now`, unless it is later already. Never blocks.
  void extend_timeout(std::chrono::microseconds from_now) const;

  // Blocks until the control socket answers. A cluster member also gets a few seconds to come online. It must not
  // wait for quorum, because the other nodes may be started after it.
  void report_when_serving(const std::string& control, bool is_member, const std::function<bool()>& has_ended) const;

private:
  void send(std::string_view message, int flags) const;

  std::string socket_; // empty: no service manager is waiting
};

} // namespace troupe::daemon
