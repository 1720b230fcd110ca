#include "tools/run_command/journal.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <sys/socket.h>
#include <sys/un.h>
#include <syslog.h>

namespace troupe::run_command {

journal::journal(std::string identifier)
  : identifier_(std::move(identifier))
  , socket_(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0)) {
  constexpr timeval longest_wait{1, 0};
  ::setsockopt(socket_.get(), SOL_SOCKET, SO_SNDTIMEO, &longest_wait, sizeof longest_wait);
}

bool journal::admit(instant now) {
  if (now >= interval_end_) {
    interval_end_ = now + journal_interval;
    admitted_ = 0;
  }
  const bool has_room = admitted_ < max_journal_lines;
  ++(has_room ? admitted_ : dropped_);
  return has_room;
}

void journal::write_output(std::string_view line) {
  report_dropped_lines();
  if (!send(LOG_INFO, line)) ++dropped_;
}

void journal::write_warning(std::string_view message) {
  report_dropped_lines();
  send(LOG_WARNING, message);
}

void journal::report_dropped_lines() {
  if (dropped_ > 0 && send(LOG_WARNING, fmt::format("troupe: {} lines of output were dropped", dropped_))) dropped_ = 0;
}

// After one wait in vain, it does not wait again until journald has accepted a line.
bool journal::send(int priority, std::string_view message) {
  static constexpr sockaddr_un address{AF_UNIX, "/run/systemd/journal/socket"};
  const auto entry = fmt::format("PRIORITY={}\nSYSLOG_IDENTIFIER={}\nMESSAGE={}\n", priority, identifier_, message);
  const bool sent = ::sendto(socket_.get(), entry.data(), entry.size(), MSG_NOSIGNAL | (stalled_ ? MSG_DONTWAIT : 0),
                             reinterpret_cast<const sockaddr*>(&address), sizeof address) >= 0;
  stalled_ = !sent && errno == EAGAIN;
  return sent;
}

} // namespace troupe::run_command
