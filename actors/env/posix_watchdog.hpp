// The system calls on a watchdog device of Linux.
#pragma once

#include "actors/env/linux_watchdog.hpp"

#include <string>

namespace troupe::env {

class posix_watchdog final : public watchdog_device {
public:
  // `marker` is a file in a directory that a reboot empties.
  posix_watchdog(std::string device, std::string marker)
    : device_(std::move(device))
    , marker_(std::move(marker)) {}
  ~posix_watchdog() override; // leaves it armed
  posix_watchdog(const posix_watchdog&) = delete;
  posix_watchdog& operator=(const posix_watchdog&) = delete;

  result<void> open() override;
  void close() override;
  void write(char byte) override;
  bool has_magic_close() override;
  bool set_timeout(std::chrono::seconds timeout) override;
  std::optional<std::chrono::seconds> timeout() override;
  bool disable() override;
  void mark_running(bool running) override;
  bool marked_running() override;

private:
  std::string device_, marker_;
  int fd_ = -1;
};

} // namespace troupe::env
