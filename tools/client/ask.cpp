#include "tools/client/ask.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/console/console_codec.hpp"
#include "messages/level.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/api_token.hpp"
#include "tools/client/read_only.hpp"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace troupe::cli {

namespace link_detail {

// The daemon says itself when the time is over. If it is silent for this much longer, it hangs.
constexpr std::chrono::seconds grace{1};

constexpr const char* closed_to_you = "permission denied. Run as root, or join the socket's group (usually `adduser "
                                      "NAME troupe`) and log in again";

class connection {
public:
  connection()
    : fd_(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) {}
  ~connection() {
    if (fd_ >= 0) ::close(fd_);
  }
  connection(const connection&) = delete;
  connection& operator=(const connection&) = delete;

  // Empty, or why not.
  std::string open(const std::string& path, unsigned wait) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (path.empty() || path.size() >= sizeof address.sun_path) return "a socket path must be 1 to 107 bytes long";
    std::memcpy(address.sun_path, path.c_str(), path.size());
    timeval limit{static_cast<time_t>(wait), 0};
    if (fd_ < 0 || ::setsockopt(fd_, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit) != 0 ||
        ::connect(fd_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
      return errno == EACCES ? closed_to_you : std::strerror(errno);
    return {};
  }

  bool write(byte_view bytes) { return send_all(fd_, bytes); }

  // So long the daemon may be silent from now on.
  bool patience(std::chrono::seconds most) {
    timeval limit{static_cast<time_t>(most.count()), 0};
    return ::setsockopt(fd_, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit) == 0;
  }

  // 0: the daemon closed; negative: an errno.
  long read(std::span<std::byte> into) {
    for (;;) {
      auto got = ::recv(fd_, into.data(), into.size(), 0);
      if (got >= 0) return got;
      if (errno != EINTR) return -errno;
    }
  }

private:
  int fd_;
};

no_answer unreachable_at(const std::string& socket, const std::string& why) {
  if (why == closed_to_you) return {unreachable, "cannot reach the daemon at " + socket + ": " + why};
  const auto* if_new = ::access(socket.c_str(), F_OK) == 0
                           ? ""
                           : " On a new node, run `troupe setup` to create a cluster, or `troupe join` to join one.";
  return {unreachable, "cannot reach the daemon at " + socket + ": " + why +
                           ". Check that trouped is running (`systemctl status trouped`) and that --socket matches "
                           "`control` in node.toml." +
                           if_new};
}

bool changes_something(const console::request& r) {
  if (const auto* fence = std::get_if<console::fence>(&r)) return !fence->site || !fence->site->dry_run;
  if (const auto* stand_in = std::get_if<console::override_stand_in>(&r)) return !stand_in->dry_run;
  return std::holds_alternative<console::order>(r) || std::holds_alternative<console::init>(r) ||
         std::holds_alternative<console::leave>(r) || std::holds_alternative<console::note_attribute>(r) ||
         std::holds_alternative<console::debug_start>(r);
}

void say_waiting(const console::waiting& w) {
  auto seconds = [](duration d) { return std::chrono::ceil<std::chrono::seconds>(d).count(); };
  fail(fmt::format("no quorum for {} s; waiting up to {} s more", seconds(w.unled), seconds(w.left)));
}

told read_answer(connection& c, const talk_options& o, bool is_change) {
  console::frame_reader reader(console::max_answer);
  std::array<std::byte, 65536> room;
  c.patience(std::chrono::seconds{o.wait} + grace);
  for (;;) {
    if (auto next = reader.next(); !next) {
      return no_answer{bad, "invalid response from the daemon: " + next.error().text};
    } else if (*next) {
      auto read = console::decode_answer(**next);
      if (!read) return no_answer{bad, "invalid response from the daemon: " + read.error().text};
      auto* waits = std::get_if<console::waiting>(&*read);
      if (waits == nullptr) return std::move(*read);
      say_waiting(*waits);
      c.patience(std::chrono::ceil<std::chrono::seconds>(waits->left) + grace);
      continue;
    }
    auto got = c.read(room);
    if (got == -EAGAIN || got == -EWOULDBLOCK)
      return no_answer{bad,
                       "no answer within " + std::to_string(o.wait) + "s: the daemon is hung." +
                           (is_change
                                ? " The request may still take effect. Check `troupe status` and `troupe history`."
                                : " Check its log, or ask another node."),
                       console::because(console::refusal_kind::no_answer)};
    if (got <= 0)
      return no_answer{unreachable,
                       std::string("the daemon closed the connection: it is shutting down or has too many clients.") +
                           (is_change ? " Check `troupe history` to see whether the request took effect." : "")};
    reader.feed(byte_view(room).first(static_cast<std::size_t>(got)));
  }
}

} // namespace link_detail

bool send_all(int fd, byte_view bytes) {
  while (!bytes.empty()) {
    auto sent = ::send(fd, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EINTR) continue;
    if (sent <= 0) return false;
    bytes = bytes.subspan(static_cast<std::size_t>(sent));
  }
  return true;
}

int fail(const std::string& why) {
  std::fprintf(stderr, "troupe: %s\n", printable(why, "\n\t").c_str());
  return bad;
}

no_answer error_in(told heard) {
  if (auto* none = std::get_if<no_answer>(&heard)) return std::move(*none);
  auto* refused = std::get_if<console::failed>(&std::get<console::answer>(heard));
  // A daemon names no cause for a request that it cannot decode.
  if (refused != nullptr && refused->why.contains(console::protocol_mismatch)) return outdated_daemon();
  if (refused != nullptr) return {bad, std::move(refused->why), std::move(refused->cause)};
  return {bad, "unexpected response from the daemon. Use the same version for all Troupe programs.",
          console::because(console::refusal_kind::version_mismatch)};
}

no_answer outdated_daemon() {
  return {bad,
          "this node's trouped is too old for this command. Upgrade and restart it first: see docs/guide/upgrade.md.",
          console::because(console::refusal_kind::version_mismatch)};
}

std::optional<no_answer> outdated_cluster(const console::node_status& s) {
  if (!s.cluster || s.cluster->level >= oldest_level) return std::nullopt;
  return no_answer{bad,
                   fmt::format("the upgrade is not complete: the cluster is at feature level {}, and this version "
                               "needs level {}. See docs/guide/upgrade.md.",
                               s.cluster->level, oldest_level),
                   console::because(console::refusal_kind::level_too_low)};
}

told ask(const talk_options& o, const console::request& r) {
  TROUPE_ASSERT(!o.dry_run || !link_detail::changes_something(r), "a dry run sends no change");
  link_detail::connection c;
  if (auto wrong = c.open(o.socket, o.wait); !wrong.empty()) return link_detail::unreachable_at(o.socket, wrong);
  auto bytes =
      console::encode(r, std::chrono::seconds{o.wait}, o.read_only || std::getenv(read_only_variable) != nullptr,
                      o.api_token ? o.api_token : api_token_of_environment());
  if (bytes.size() > console::max_request)
    return no_answer{bad, "the request is too large for the daemon",
                     console::because(console::refusal_kind::too_large)};
  // It was there, and hung up before it heard anything.
  if (!c.write(console::frame(bytes)))
    return no_answer{unreachable,
                     fmt::format("the daemon at {} closed the connection ({}): it is shutting down or has too many "
                                 "clients. Nothing was done. Try again.",
                                 o.socket, std::strerror(errno))};
  return link_detail::read_answer(c, o, link_detail::changes_something(r));
}

} // namespace troupe::cli
