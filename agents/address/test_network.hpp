// For tests: three network namespaces in a row, and a host in the middle one.
//
//   client eth0 ---- eth0 holder eth1 ---- eth0 backend
//   10.0.0.2, fd00::2     .1, ::1     10.1.0.1       10.1.0.2
#pragma once

#include "agents/address/ip_address.hpp"
#include "agents/address/linux_host.hpp"
#include "agents/runner/descriptor.hpp"
#include "transport/loop/event_loop.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <arpa/inet.h>
#include <cstring>
#include <future>
#include <poll.h>
#include <sched.h>

namespace troupe::agents::address::testing {

using namespace std::chrono_literals;

inline constexpr auto patience = 20s;
inline constexpr std::uint16_t echo_port = 7000;

inline instant now() {
  return loop::event_loop::now();
}

inline bool is_readable(const descriptor& socket, std::chrono::milliseconds within) {
  pollfd one{socket.get(), POLLIN, 0};
  return ::poll(&one, 1, static_cast<int>(within.count())) == 1;
}

inline bool eventually(const std::function<bool()>& holds) {
  for (const auto end = now() + patience; now() < end; ::poll(nullptr, 0, 2))
    if (holds()) return true;
  return false;
}

struct endpoint {
  sockaddr_storage storage{};

  endpoint(const std::string& text, std::uint16_t port) {
    const auto ip = *ip_address::parse(text);
    auto* v4 = reinterpret_cast<sockaddr_in*>(&storage);
    auto* v6 = reinterpret_cast<sockaddr_in6*>(&storage);
    storage.ss_family = ip.family();
    (ip.is_v6 ? v6->sin6_port : v4->sin_port) = htons(port);
    std::memcpy(ip.is_v6 ? static_cast<void*>(&v6->sin6_addr) : &v4->sin_addr, ip.raw().data(), ip.raw().size());
  }
  [[nodiscard]] const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&storage); }
};

// It ends with this object. The test's own thread never enters it.
class network_namespace {
public:
  network_namespace() {
    std::thread([&] {
      if (::unshare(CLONE_NEWNET) == 0) fd_ = descriptor(::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC));
    }).join();
  }
  explicit operator bool() const { return static_cast<bool>(fd_); }
  [[nodiscard]] std::string path() const { return fmt::format("/proc/{}/fd/{}", ::getpid(), fd_.get()); }

  void enter() const {
    if (::setns(fd_.get(), CLONE_NEWNET) != 0) std::abort(); // going on would change the machine's own network
  }
  template <class F>
  auto inside(F work) const {
    return std::async(std::launch::async, [&] { return enter(), work(); }).get();
  }

  // The exit status and output of a shell command.
  [[nodiscard]] std::pair<int, std::string> attempt(const std::string& command) const {
    return inside([&] {
      auto* pipe = ::popen(("exec 2>&1; set -e; PATH=$PATH:/usr/sbin; " + command).c_str(), "re");
      std::string output;
      for (int c = 0; (c = std::fgetc(pipe)) != EOF;) output += static_cast<char>(c);
      return std::pair{::pclose(pipe), output};
    });
  }
  std::string run(const std::string& command) const {
    const auto done = attempt(command);
    REQUIRE_MESSAGE(done.first == 0, command, ": ", done.second);
    return done.second;
  }
  [[nodiscard]] bool prints(const std::string& command, std::string_view part) const {
    return run(command).find(part) != std::string::npos;
  }

  [[nodiscard]] descriptor socket(int family, int type, int protocol = 0) const {
    return inside([&] { return descriptor(::socket(family, type | SOCK_CLOEXEC, protocol)); });
  }
  // Also for an address that is not there yet.
  [[nodiscard]] descriptor bound(int type, const std::string& ip) const {
    const endpoint at(ip, echo_port);
    auto out = socket(at.storage.ss_family, type);
    const int on = 1;
    ::setsockopt(out.get(), IPPROTO_IP, IP_FREEBIND, &on, sizeof on);
    REQUIRE(::bind(out.get(), at.get(), sizeof at.storage) == 0);
    return out;
  }

private:
  descriptor fd_;
};

// Whether a datagram from `from` to `ip` arrives at `to`. Loss is certain only after a wait, which is kept short.
inline bool delivers(const descriptor& from, const std::string& ip, const descriptor& to,
                     std::chrono::milliseconds within = 50ms) {
  char byte = 0;
  while (::recv(to.get(), &byte, 1, MSG_DONTWAIT) >= 0) {
  }
  const endpoint target(ip, echo_port);
  ::sendto(from.get(), &byte, 1, MSG_DONTWAIT, target.get(), sizeof target.storage);
  return is_readable(to, within);
}

// The shell command that loads a ruleset.
inline std::string load(const std::string& ruleset, const std::string& options = {}) {
  return "nft " + options + " -f - <<'END'\n" + ruleset + "\nEND\n";
}

struct family {
  std::string vip, prefix, holder, client;
  [[nodiscard]] config::virtual_ip address() const { return *config::parse_virtual_ip(vip + "/" + prefix); }
};
inline const family ipv4{"10.0.0.200", "24", "10.0.0.1", "10.0.0.2"};
inline const family ipv6{"fd00::200", "64", "fd00::1", "fd00::2"};

struct network {
  network_namespace client, holder, backend;
  std::unique_ptr<host> subject;

  // Returns false, and marks the test as skipped, if this machine cannot run it.
  bool set_up() {
    if (!client || !holder || !backend || holder.attempt("ip link; nft list ruleset").first != 0) {
      MESSAGE("skipped: needs root, network namespaces, `ip` and `nft`");
      return false;
    }
    holder.run(fmt::format("ip link add eth0 address 02:00:00:00:00:01 type veth peer eth0 netns {}; "
                           "ip link add eth1 type veth peer eth0 netns {}",
                           client.path(), backend.path()));
    // Without link-local addresses, no duplicate address detection ends in the middle of a test.
    const std::string up = "ip link set lo up; ip link set eth0 addrgenmode none; ip link set eth0 up; ";
    client.run(up + "ip addr add 10.0.0.2/24 dev eth0; ip addr add fd00::2/64 dev eth0 nodad");
    backend.run(up + "ip addr add 10.1.0.2/24 dev eth0; ip route add default via 10.1.0.1");
    holder.run(up + "ip addr add 10.0.0.1/24 dev eth0; ip addr add fd00::1/64 dev eth0 nodad; "
                    "ip link set eth1 addrgenmode none; ip link set eth1 up; ip addr add 10.1.0.1/24 dev eth1; "
                    "echo 1 > /proc/sys/net/ipv4/ip_forward");
    REQUIRE(eventually([&] { return client.prints("ip link show eth0", "state UP"); }));
    REQUIRE(eventually([&] { return holder.prints("ip link show eth0", "state UP"); }));
    restart();
    return true;
  }

  [[nodiscard]] std::unique_ptr<host> make_host(const std::string& table, std::chrono::seconds margin = 10s) const {
    return make_linux_host({table, [this] { holder.enter(); }, margin});
  }
  void restart(std::chrono::seconds margin = 10s) {
    subject.reset();
    subject = make_host("troupe_test", margin);
  }

  template <class T = void, class F>
  static result<T> wait_for(F call) {
    auto promise = std::make_shared<std::promise<result<T>>>();
    call([promise](result<T> outcome) { promise->set_value(std::move(outcome)); });
    return promise->get_future().get();
  }
  template <class T>
  static void require(const result<T>& outcome) {
    REQUIRE_MESSAGE(outcome.has_value(), (outcome ? std::string() : outcome.error().text));
  }

  result<void> try_add(const config::virtual_ip& address) const {
    return wait_for([&](auto done) { subject->add(address, done); });
  }
  result<void> try_set_gates(const gates& all, bool swap) const {
    return wait_for([&](auto done) { subject->set_gates(all, {}, swap, done); });
  }
  void add(const config::virtual_ip& address) const { require(try_add(address)); }
  void set_gates(const gates& all, bool swap = false) const { require(try_set_gates(all, swap)); }
  void start_timer(duration length) const {
    require(wait_for([&](auto done) { subject->start_timer(length, done); }));
  }
  void remove(const std::string& ip) const {
    require(wait_for([&](auto done) { subject->remove(*config::parse_virtual_ip(ip), done); }));
  }
  survey inspect(const question& what) const {
    auto found = wait_for<survey>([&](auto done) { subject->inspect(what, done); });
    require(found);
    return *found;
  }
  gates installed() const { return inspect({.with_gates = true}).installed; }
  bool has(const config::virtual_ip& address) const { return inspect({{address}}).addresses.at(0).present; }

  void renew(const family& f, duration length) const {
    start_timer(length);
    set_gates({{f.vip, gate::leased}}, true);
  }
  void serve(const family& f, duration length) const {
    renew(f, length);
    add(f.address());
  }
};

// Datagrams between the client and the virtual IP.
struct traffic {
  family f;
  descriptor at_client, at_vip;

  traffic(const network& net, const family& of)
    : f(of)
    , at_client(net.client.bound(SOCK_DGRAM, of.client))
    , at_vip(net.holder.bound(SOCK_DGRAM, of.vip)) {}

  [[nodiscard]] bool passes() const {
    return delivers(at_client, f.vip, at_vip, patience) && delivers(at_vip, f.client, at_client, patience);
  }
  [[nodiscard]] bool is_dropped() const {
    return !delivers(at_client, f.vip, at_vip) && !delivers(at_vip, f.client, at_client);
  }
  // When the last datagram that arrived was sent, and when the first one that was lost had been sent.
  [[nodiscard]] std::pair<instant, instant> wait_for_end() const {
    instant last{}, lost{};
    REQUIRE(eventually([&] {
      const auto sent = now();
      const bool arrived = delivers(at_client, f.vip, at_vip, 500ms);
      (arrived ? last : lost) = arrived ? sent : now() - 500ms;
      return !arrived;
    }));
    return {last, lost};
  }
};

} // namespace troupe::agents::address::testing
