// Tells the service manager when `troupe status` works (sd_notify(3)).
#pragma once

#include <functional>
#include <string>

namespace troupe::daemon {

class readiness {
public:
  // Takes NOTIFY_SOCKET out of the environment, so call it before any thread starts.
  readiness();

  void report() const;

  // Blocks until the control socket answers. A cluster member also gets a few seconds to come online. It must not
  // wait for quorum, because the other nodes may be started after it.
  void report_when_serving(const std::string& control, bool is_member, const std::function<bool()>& has_ended) const;

private:
  std::string socket_; // empty: no service manager is waiting
};

} // namespace troupe::daemon
