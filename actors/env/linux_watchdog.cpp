#include "actors/env/linux_watchdog.hpp"

#include <fmt/format.h>

#include <array>

namespace troupe::env {

// In seconds. No ioctl reports a driver's limit, so these are tried in turn.
static constexpr std::array long_timeouts{65'535, 3'600, 1'800, 600, 255, 120, 60};

result<void> linux_watchdog::open() {
  if (open_) return {};
  if (auto opened = device_.open(); !opened) return opened;
  open_ = true;
  device_.mark_running(true);
  return {};
}

result<std::chrono::seconds> linux_watchdog::arm(std::chrono::seconds timeout) {
  if (auto opened = open(); !opened) return std::unexpected(opened.error());
  if (!skips_driver_check_ && !device_.has_magic_close())
    return failure("the driver lacks WDIOF_MAGICCLOSE, so the watchdog would stop if trouped crashed. "
                   "Use another device, such as softdog.");
  if (!device_.set_timeout(timeout) && armed_timeout_) device_.set_timeout(*armed_timeout_); // undo a long timeout
  armed_timeout_ = device_.timeout();
  if (!armed_timeout_) return failure("the driver does not report its timeout. Use another device, such as softdog.");
  feed();
  return *armed_timeout_;
}

// Unlike WDIOC_KEEPALIVE, a write works with every driver, and cancels a 'V' that the kernel still remembers.
void linux_watchdog::feed() {
  if (open_) device_.write('\0');
}

result<void> linux_watchdog::disarm() {
  if (!open_ && !device_.marked_running()) return {};
  if (auto opened = open(); !opened) return opened;
  if (device_.disable()) { // close() alone would not report a failure
    device_.write('V');
    device_.close();
    open_ = false;
    device_.mark_running(false);
    return {};
  }
  for (int seconds : long_timeouts)
    if (device_.set_timeout(std::chrono::seconds{seconds})) break;
  feed();
  auto left = device_.timeout();
  return failure(fmt::format("the device cannot be stopped (nowayout), so trouped keeps feeding it. "
                             "This machine is reset if trouped is stopped{}.",
                             left ? fmt::format(" for more than {} s", left->count()) : ""));
}

} // namespace troupe::env
