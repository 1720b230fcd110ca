// Drives a watchdog by the rules of Linux's drivers/watchdog/watchdog_dev.c. trouped and the simulator share this code
// and differ only in the system calls below it.
//
// - Opening the device starts it. With `nowayout`, nothing stops it again.
// - Closing it stops it if the last write contained 'V', or if the driver lacks WDIOF_MAGICCLOSE.
// - A close that does not stop it feeds it. This includes the close at the death of the process.
#pragma once

#include "actors/env/watchdog.hpp"

#include <optional>

namespace troupe::env {

class watchdog_device {
public:
  virtual ~watchdog_device() = default;

  virtual result<void> open() = 0;
  virtual void close() = 0;
  virtual void write(char byte) = 0;
  virtual bool has_magic_close() = 0;                         // WDIOC_GETSUPPORT
  virtual bool set_timeout(std::chrono::seconds timeout) = 0; // WDIOC_SETTIMEOUT; the driver may round
  virtual std::optional<std::chrono::seconds> timeout() = 0;  // WDIOC_GETTIMEOUT
  virtual bool disable() = 0;                                 // WDIOS_DISABLECARD

  // A flag that survives a daemon restart but not a reboot. The device cannot be asked without starting it.
  virtual void mark_running(bool running) = 0;
  virtual bool marked_running() = 0;
};

class linux_watchdog final : public watchdog {
public:
  // `skips_driver_check` is a planted bug for the simulator.
  explicit linux_watchdog(watchdog_device& device, bool skips_driver_check = false)
    : device_(device)
    , skips_driver_check_(skips_driver_check) {}

  // After a failure the device may be running: call disarm().
  result<std::chrono::seconds> arm(std::chrono::seconds timeout) override;
  void feed() override;
  // After a failure the device stays open with a long timeout: keep calling feed().
  result<void> disarm() override;

private:
  result<void> open();

  watchdog_device& device_;
  bool skips_driver_check_;
  bool open_ = false;
  std::optional<std::chrono::seconds> armed_timeout_; // of the last arm()
};

} // namespace troupe::env
