// Keeps systemd from killing the daemon while it waits for its resources to stop.
#pragma once

#include "tools/trouped/readiness.hpp"
#include "transport/loop/watch.hpp"

#include <memory>

namespace troupe::daemon {

// The node limits each phase of its shutdown, so the extension needs no limit of its own. It is sent from the event
// loop: if the daemon hangs, the extensions end and systemd kills it.
class stop_extension {
public:
  stop_extension(loop::event_loop& on, const readiness& manager)
    : loop_(on)
    , manager_(manager) {}
  ~stop_extension() {
    loop_.call([this] { timer_.reset(); });
  }
  stop_extension(const stop_extension&) = delete;
  stop_extension& operator=(const stop_extension&) = delete;

  // Call it on the event loop. It repeats until this object is destroyed.
  void extend() {
    manager_.extend_timeout(extension);
    timer_ = std::make_unique<loop::timer>(loop_, interval, [this] { extend(); });
  }

private:
  static constexpr std::chrono::seconds interval{5};
  static constexpr std::chrono::seconds extension{60};

  loop::event_loop& loop_;
  const readiness& manager_;
  std::unique_ptr<loop::timer> timer_;
};

} // namespace troupe::daemon
