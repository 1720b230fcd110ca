#include "agents/address/netlink.hpp"

#include "messages/types/assert.hpp"

#include <cerrno>
#include <endian.h>
#include <libmnl/libmnl.h>
#include <sys/socket.h>
#include <system_error>

namespace troupe::agents::address::netlink {

namespace {

constexpr std::size_t max_datagram = 32'768; // Linux makes no larger one for a dump
constexpr int max_queued_bytes = 1 << 20;
// Another program that changes things without a pause must not keep the worker from its calls.
constexpr int max_datagrams_per_drain = 2048;

// The error that an acknowledgement or the end of a dump carries.
int error_in(const nlmsghdr& message) {
  if ((message.nlmsg_flags & NLM_F_DUMP_INTR) != 0) return EINTR;
  if (message.nlmsg_type != NLMSG_ERROR && message.nlmsg_type != NLMSG_DONE) return 0;
  return -value_of<int>(payload_of(message));
}

std::uint32_t port_of(int fd) {
  sockaddr_nl name{};
  socklen_t size = sizeof name;
  return ::getsockname(fd, reinterpret_cast<sockaddr*>(&name), &size) == 0 ? name.nl_pid : 0;
}

} // namespace

std::unexpected<error> cannot(const std::string& action, int error_number) {
  const auto cause = "cannot " + action + ": " + std::generic_category().message(error_number);
  if (error_number != EPERM) return failure(cause);
  return failure(cause + ". Run trouped as root, or give it CAP_NET_ADMIN and CAP_NET_RAW");
}

std::string_view text_of(bytes raw) {
  const std::string_view all(reinterpret_cast<const char*>(raw.data()), raw.size());
  return all.substr(0, all.find('\0'));
}

bytes payload_of(const nlmsghdr& message) {
  return {static_cast<const std::uint8_t*>(mnl_nlmsg_get_payload(&message)), mnl_nlmsg_get_payload_len(&message)};
}

void attributes::for_each(const std::function<void(std::uint16_t, bytes)>& visit) const {
  for (auto rest = raw; !rest.empty();) {
    const auto* one = reinterpret_cast<const nlattr*>(rest.data());
    if (!mnl_attr_ok(one, static_cast<int>(rest.size()))) return;
    visit(mnl_attr_get_type(one),
          {static_cast<const std::uint8_t*>(mnl_attr_get_payload(one)), mnl_attr_get_payload_len(one)});
    rest = rest.subspan(std::min<std::size_t>(rest.size(), NLMSG_ALIGN(one->nla_len)));
  }
}

bytes attributes::operator[](std::uint16_t type) const {
  bytes found;
  for_each([&](std::uint16_t each, bytes payload) {
    if (each == type) found = payload;
  });
  return found;
}

nlmsghdr* request::last_with_room_for(std::size_t size) {
  buffer_.resize(buffer_.size() + NLMSG_ALIGN(size));
  return reinterpret_cast<nlmsghdr*>(buffer_.data() + starts_.back());
}

request& request::message(int type, int flags, bytes header) {
  starts_.push_back(buffer_.size());
  auto* made = mnl_nlmsg_put_header(last_with_room_for(sizeof(nlmsghdr) + header.size()));
  made->nlmsg_type = static_cast<std::uint16_t>(type);
  made->nlmsg_flags = static_cast<std::uint16_t>(NLM_F_REQUEST | flags);
  std::memcpy(mnl_nlmsg_put_extra_header(made, header.size()), header.data(), header.size());
  return *this;
}

request& request::put(std::uint16_t type, bytes payload) {
  mnl_attr_put(last_with_room_for(sizeof(nlattr) + payload.size()), type, payload.size(), payload.data());
  return *this;
}

request& request::put_be32(std::uint16_t type, std::uint32_t number) {
  return put(type, bytes_of(htobe32(number)));
}

request& request::put_text(std::uint16_t type, const std::string& text) {
  return put(type, {reinterpret_cast<const std::uint8_t*>(text.c_str()), text.size() + 1});
}

request& request::nest(std::uint16_t type, const std::function<void()>& fill) {
  const auto start = buffer_.size(); // `fill` moves the buffer
  mnl_attr_nest_start(last_with_room_for(sizeof(nlattr)), type);
  fill();
  TROUPE_ASSERT(buffer_.size() - start <= UINT16_MAX, "a nested attribute is too long");
  mnl_attr_nest_end(last_with_room_for(0), reinterpret_cast<nlattr*>(buffer_.data() + start));
  return *this;
}

or_errno<socket> socket::open(int protocol, std::initializer_list<int> groups) {
  socket out;
  out.fd_ = descriptor(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, protocol));
  sockaddr_nl name{};
  name.nl_family = AF_NETLINK;
  if (!out.fd_ || ::bind(out.fd(), reinterpret_cast<sockaddr*>(&name), sizeof name) != 0) return std::unexpected(errno);
  out.port_ = port_of(out.fd());
  for (const auto& [forced, capped] : {std::pair{SO_RCVBUFFORCE, SO_RCVBUF}, std::pair{SO_SNDBUFFORCE, SO_SNDBUF}})
    if (::setsockopt(out.fd(), SOL_SOCKET, forced, &max_queued_bytes, sizeof max_queued_bytes) != 0)
      ::setsockopt(out.fd(), SOL_SOCKET, capped, &max_queued_bytes, sizeof max_queued_bytes);
  for (const int group : groups)
    if (::setsockopt(out.fd(), SOL_NETLINK, NETLINK_ADD_MEMBERSHIP, &group, sizeof group) != 0)
      return std::unexpected(errno);
  return out;
}

or_errno<void> socket::receive(const reader& on_message) {
  alignas(nlmsghdr) std::array<std::uint8_t, max_datagram> buffer;
  const auto size = ::recv(fd(), buffer.data(), buffer.size(), MSG_TRUNC);
  if (size < 0) return std::unexpected(errno);
  if (static_cast<std::size_t>(size) > buffer.size()) return std::unexpected(EMSGSIZE);
  auto left = static_cast<int>(size);
  for (const auto* one = reinterpret_cast<const nlmsghdr*>(buffer.data()); mnl_nlmsg_ok(one, left);
       one = mnl_nlmsg_next(one, &left))
    on_message(*one);
  return {};
}

or_errno<void> socket::ask(request what, const reader& on_reply) {
  ++sequence_;
  for (const auto start : what.starts_) reinterpret_cast<nlmsghdr*>(what.buffer_.data() + start)->nlmsg_seq = sequence_;
  if (::send(fd(), what.buffer_.data(), what.buffer_.size(), 0) < 0) return std::unexpected(errno);
  int first_error = 0;
  const reader on_message = [&](const nlmsghdr& one) {
    if (one.nlmsg_seq != sequence_) return;
    if (first_error == 0) first_error = error_in(one);
    if (one.nlmsg_type >= NLMSG_MIN_TYPE && on_reply) on_reply(one);
  };
  // Each read of a dump queues its next part, so an empty queue is the end.
  or_errno<void> read;
  while ((read = receive(on_message)) || read.error() == EMSGSIZE)
    if (!read) first_error = EMSGSIZE;
  if (first_error == 0 && read.error() != EAGAIN) first_error = read.error();
  if (first_error != 0) return std::unexpected(first_error);
  return {};
}

bool socket::drain(const reader& on_notification) {
  bool complete = true;
  for (int n = 0; n < max_datagrams_per_drain; ++n) {
    const auto read = receive(on_notification);
    if (read) continue;
    if (read.error() == EAGAIN) return complete;
    complete = false; // ENOBUFS. Linux drops further notifications until the queue is empty, so read on.
  }
  return false;
}

} // namespace troupe::agents::address::netlink
