#include "tools/trouped/readiness.hpp"

#include "actors/env/posix_basics.hpp"
#include "agents/runner/descriptor.hpp"
#include "tools/client/ask.hpp"

#include <cstdlib>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>

namespace troupe::daemon {

readiness::readiness() {
  if (const char* named = std::getenv("NOTIFY_SOCKET")) socket_ = named;
  ::unsetenv("NOTIFY_SOCKET");
}

void readiness::report() const {
  send("READY=1", 0);
}

void readiness::extend_timeout(std::chrono::microseconds from_now) const {
  send("EXTEND_TIMEOUT_USEC=" + std::to_string(from_now.count()), MSG_DONTWAIT);
}

void readiness::send(std::string_view message, int flags) const {
  sockaddr_un address{};
  if (socket_.empty() || socket_.size() > sizeof address.sun_path) return;
  address.sun_family = AF_UNIX;
  socket_.copy(address.sun_path, socket_.size());
  if (socket_.front() == '@') address.sun_path[0] = '\0'; // the abstract namespace
  agents::descriptor fd(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  ::sendto(fd.get(), message.data(), message.size(), MSG_NOSIGNAL | flags, reinterpret_cast<const sockaddr*>(&address),
           static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + socket_.size()));
}

void readiness::report_when_serving(const std::string& control, bool is_member,
                                    const std::function<bool()>& has_ended) const {
  constexpr std::chrono::seconds max_wait_for_quorum{3};
  constexpr std::chrono::seconds max_wait{60}; // systemd would stop a slow daemon after 90 s
  constexpr int poll_interval_ms = 100;
  if (socket_.empty()) return;
  auto began = env::posix_now();
  for (; !has_ended(); ::poll(nullptr, 0, poll_interval_ms)) {
    auto heard = cli::ask({control, 5}, console::ask_status{});
    const auto* status = std::get_if<console::node_status>(std::get_if<console::answer>(&heard));
    auto waited = env::posix_now() - began;
    bool serving = status != nullptr && (!is_member || status->session || waited > max_wait_for_quorum);
    if ((serving || waited > max_wait) && !has_ended()) return report();
  }
}

} // namespace troupe::daemon
