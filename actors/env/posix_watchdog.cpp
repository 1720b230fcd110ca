#include "actors/env/posix_watchdog.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <linux/watchdog.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <utility>

namespace troupe::env {

posix_watchdog::~posix_watchdog() {
  if (fd_ >= 0) ::close(fd_);
}

result<void> posix_watchdog::open() {
  if (fd_ >= 0) return {};
  fd_ = ::open(device_.c_str(), O_WRONLY | O_CLOEXEC);
  if (fd_ >= 0) return {};
  if (errno == EBUSY)
    return failure(device_ + " is in use: systemd (RuntimeWatchdogSec=), sbd or another program feeds it");
  return failure(fmt::format("{}: {}", device_, std::strerror(errno)));
}

void posix_watchdog::close() {
  ::close(std::exchange(fd_, -1));
}

// After any other error the watchdog expires, which is safe.
void posix_watchdog::write(char byte) {
  while (::write(fd_, &byte, 1) < 0 && errno == EINTR) continue;
}

bool posix_watchdog::has_magic_close() {
  watchdog_info info{};
  return ::ioctl(fd_, WDIOC_GETSUPPORT, &info) == 0 && (info.options & WDIOF_MAGICCLOSE) != 0;
}

bool posix_watchdog::set_timeout(std::chrono::seconds timeout) {
  int value = static_cast<int>(timeout.count());
  return ::ioctl(fd_, WDIOC_SETTIMEOUT, &value) == 0;
}

std::optional<std::chrono::seconds> posix_watchdog::timeout() {
  int value = 0;
  if (::ioctl(fd_, WDIOC_GETTIMEOUT, &value) != 0 || value <= 0) return std::nullopt;
  return std::chrono::seconds{value};
}

// Some old drivers lack this ioctl. The close that follows is the only way to stop those.
bool posix_watchdog::disable() {
  int option = WDIOS_DISABLECARD;
  return ::ioctl(fd_, WDIOC_SETOPTIONS, &option) == 0 || errno == ENOTTY;
}

// A missing marker can cost a needless reset after a crash, but never a false proof.
void posix_watchdog::mark_running(bool running) {
  if (!running)
    ::unlink(marker_.c_str());
  else if (int fd = ::open(marker_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600); fd >= 0)
    ::close(fd);
}

bool posix_watchdog::marked_running() {
  return ::access(marker_.c_str(), F_OK) == 0;
}

} // namespace troupe::env
