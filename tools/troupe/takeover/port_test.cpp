#include "tools/troupe/takeover/port_test.hpp"

#include "agents/runner/descriptor.hpp"
#include "conf/toml/units.hpp"
#include "tools/client/settle/poll.hpp"
#include "tools/troupe/takeover/failure.hpp"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <deque>
#include <memory>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

namespace troupe::cli::takeover {

namespace port_test_detail {

constexpr int round_milliseconds = 100;
constexpr int final_rounds = 10;               // a peer that has started last still needs this node's datagrams
constexpr std::size_t max_reads = 1024;        // from one socket in one round
constexpr std::size_t max_connections = 512;   // that are accepted and have sent nothing yet
constexpr std::size_t max_message_bytes = 600; // two node names and an address

using socket_address = std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)>;

socket_address resolved(const config::address& address) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  addrinfo* found = nullptr;
  if (const int code = ::getaddrinfo(address.host.c_str(), std::to_string(address.port).c_str(), &hints, &found))
    throw step_failure(fmt::format("cannot use the address {}: {}", address.host, ::gai_strerror(code)));
  return {found, &::freeaddrinfo};
}

agents::descriptor socket_for(const socket_address& address, int type) {
  return agents::descriptor(::socket(address->ai_family, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
}

agents::descriptor listener(const config::address& address, int type) {
  const auto where = resolved(address);
  auto out = socket_for(where, type);
  const int on = 1;
  if (type == SOCK_STREAM) ::setsockopt(out.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (where->ai_family == AF_INET6) ::setsockopt(out.get(), IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof on);
  if (::bind(out.get(), where->ai_addr, where->ai_addrlen) != 0 ||
      (type == SOCK_STREAM && ::listen(out.get(), SOMAXCONN) != 0))
    throw step_failure(
        fmt::format("cannot listen on {}: {}. Check the address, and what else uses the port (`ss -tulpn`)",
                    conf::text_of(address), std::strerror(errno)));
  return out;
}

std::string message_for(const std::string& sender, const std::string& receiver, const config::address& address) {
  return fmt::format("troupe port test from {} to {} at {}", sender, receiver, conf::text_of(address));
}

struct route {
  socket_address to;
  std::string message;
  bool tcp_pending = false;
  agents::descriptor connection{};

  // The datagram comes from another port. Otherwise a stateful firewall would take the peer's for a reply.
  void send() {
    ::sendto(socket_for(to, SOCK_DGRAM).get(), message.data(), message.size(), 0, to->ai_addr, to->ai_addrlen);
    if (!tcp_pending) return;
    if (!connection) {
      connection = socket_for(to, SOCK_STREAM);
      if (::connect(connection.get(), to->ai_addr, to->ai_addrlen) != 0 && errno != EINPROGRESS) connection = {};
    }
    tcp_pending = ::send(connection.get(), message.data(), message.size(), MSG_NOSIGNAL) < 0;
    if (!tcp_pending || errno != EAGAIN) connection = {};
  }
};

class receiver {
public:
  receiver(const std::string& self, const port_test& test) {
    for (const auto& address : test.listen) {
      datagrams_.push_back(listener(address, SOCK_DGRAM));
      if (test.tcp) doors_.push_back(listener(address, SOCK_STREAM));
    }
    for (const auto& peer : test.addresses)
      for (const auto& address : test.addresses.at(self))
        if (peer.first != self)
          expected_[message_for(peer.first, self, address)] = {self, peer.first, address, false, !test.tcp};
  }

  void receive() {
    for (const auto& socket : datagrams_)
      for (std::size_t i = 0; i < max_reads && read(socket, &port_result::udp); ++i) {
      }
    for (const auto& door : doors_)
      for (std::size_t i = 0; i < max_reads; ++i) {
        agents::descriptor accepted(::accept4(door.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
        if (!accepted) break;
        connections_.push_back(std::move(accepted));
        if (connections_.size() > max_connections) connections_.pop_front();
      }
    std::erase_if(connections_, [this](const auto& connection) { return read(connection, &port_result::tcp); });
  }

  [[nodiscard]] bool complete() const {
    return std::ranges::all_of(expected_, [](const auto& each) { return each.second.udp && each.second.tcp; });
  }

  [[nodiscard]] std::vector<port_result> results() const {
    std::vector<port_result> out;
    for (const auto& each : expected_) out.push_back(each.second);
    return out;
  }

private:
  // False if there is nothing to read.
  bool read(const agents::descriptor& socket, bool port_result::* arrived) {
    std::array<char, max_message_bytes> buffer{};
    const auto size = ::recv(socket.get(), buffer.data(), buffer.size(), 0);
    if (size < 0) return false;
    const auto found = expected_.find(std::string(buffer.data(), static_cast<std::size_t>(size)));
    if (found != expected_.end()) found->second.*arrived = true;
    return true;
  }

  std::vector<agents::descriptor> datagrams_, doors_;
  std::deque<agents::descriptor> connections_;
  std::map<std::string, port_result> expected_; // by message
};

} // namespace port_test_detail

std::vector<port_result> run_port_test(const std::string& self, const port_test& test, duration timeout) {
  using namespace port_test_detail;
  receiver incoming(self, test);
  std::vector<route> routes;
  for (const auto& [peer, addresses] : test.addresses)
    for (const auto& address : addresses)
      if (peer != self) routes.push_back({resolved(address), message_for(self, peer, address), test.tcp});
  const auto deadline = settle::clock_now() + timeout;
  for (int left = final_rounds; left > 0 && settle::clock_now() < deadline;) {
    for (auto& each : routes) each.send();
    ::poll(nullptr, 0, round_milliseconds);
    incoming.receive();
    if (incoming.complete() && std::ranges::none_of(routes, &route::tcp_pending)) --left;
  }
  return incoming.results();
}

} // namespace troupe::cli::takeover
