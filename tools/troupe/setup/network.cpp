#include "tools/troupe/setup/network.hpp"

#include "actors/env/posix_basics.hpp"
#include "agents/runner/descriptor.hpp"
#include "conf/system_hosts.hpp"
#include "conf/toml/units.hpp"
#include "transport/endpoint.hpp"
#include "transport/loop/addresses.hpp"

#include <cerrno>
#include <cstring>
#include <poll.h>

namespace troupe::cli::setup {

static agents::descriptor open_socket(int family, int type) {
  return agents::descriptor(::socket(family, type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
}

static sockaddr* generic(sockaddr_storage& address) {
  return reinterpret_cast<sockaddr*>(&address);
}

transport::endpoint endpoint_of(const config::address& a) {
  return transport::make_endpoint(a.host, a.port).value();
}

result<std::string> default_ip(const std::vector<transport::enrollment::contact>& contacts) {
  for (const auto& each : contacts) {
    auto address = loop::to_sockaddr(each.address);
    socklen_t size = sizeof address;
    auto fd = open_socket(address.ss_family, SOCK_DGRAM); // connect() selects a route and sends nothing
    if (::connect(fd.get(), generic(address), size) == 0 && ::getsockname(fd.get(), generic(address), &size) == 0)
      return conf::parse_address(to_text(loop::to_endpoint(generic(address)))).value().host;
  }
  if (!contacts.empty())
    return failure("this machine has no route to the cluster at " + to_text(contacts.front().address) +
                   ". Check the network.");
  auto own = conf::own_addresses();
  if (own.empty()) return failure("this machine has no network address. Configure the network, or use --address.");
  auto only = conf::choose_address(conf::own_host_name(), {}, own);
  if (only) return only;
  if (auto named = conf::resolve_host(conf::own_host_name()); named && std::ranges::count(own, *named) > 0)
    return named;
  return failure("cannot choose an address: " + only.error().text + " with --address.");
}

result<void> check_can_listen(const config::address& a) {
  auto address = loop::to_sockaddr(endpoint_of(a));
  for (int type : {SOCK_DGRAM, SOCK_STREAM}) {
    auto fd = open_socket(address.ss_family, type);
    int reuse = type == SOCK_STREAM ? 1 : 0; // connections of an earlier daemon may be in TIME_WAIT
    if (fd && ::setsockopt(fd.get(), SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof reuse) == 0 &&
        ::bind(fd.get(), generic(address), sizeof address) == 0)
      continue;
    std::string cause = errno == EADDRNOTAVAIL ? "it is not an address of this machine" : std::strerror(errno);
    return failure("cannot listen on " + conf::text_of(a) + ": " + cause +
                   ". Choose another address or port with --address.");
  }
  return {};
}

// The sockets are not connected, because a sponsor with several addresses may answer from another one.
void run_exchange(transport::enrollment::client& client, duration limit) {
  auto v4 = open_socket(AF_INET, SOCK_DGRAM), v6 = open_socket(AF_INET6, SOCK_DGRAM);
  auto send = [&](const transport::send_datagram& d) {
    auto to = loop::to_sockaddr(d.to);
    ::sendto((is_v4(d.to) ? v4 : v6).get(), d.data.data(), d.data.size(), 0, generic(to), sizeof to);
  };
  auto due = env::posix_now();
  for (auto now = due, deadline = due + limit; !client.finished() && now < deadline; now = env::posix_now()) {
    if (now >= due) {
      send(client.next_request());
      due = now + transport::enrollment::client::retry_interval;
    }
    std::array<pollfd, 2> sockets{{{v4.get(), POLLIN, 0}, {v6.get(), POLLIN, 0}}};
    ::poll(sockets.data(), sockets.size(),
           static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(due - now).count()));
    for (const auto& each : sockets) {
      std::array<std::byte, transport::max_datagram> buffer{};
      auto size = each.revents == 0 ? 0 : ::recv(each.fd, buffer.data(), buffer.size(), 0);
      if (size <= 0) continue;
      if (auto next = client.on_datagram(byte_view(buffer).first(static_cast<std::size_t>(size)))) send(*next);
    }
  }
}

} // namespace troupe::cli::setup
