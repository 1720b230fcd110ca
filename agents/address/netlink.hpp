// Netlink requests, replies and notifications, on libmnl.
#pragma once

#include "agents/address/ip_address.hpp"
#include "agents/runner/descriptor.hpp"

#include <cstring>
#include <functional>
#include <initializer_list>
#include <linux/netlink.h>
#include <string_view>
#include <vector>

namespace troupe::agents::address::netlink {

template <class T>
using or_errno = std::expected<T, int>;

// "cannot ACTION: CAUSE", with the fix where the cause has one.
std::unexpected<error> cannot(const std::string& action, int error_number);

template <class T>
bytes bytes_of(const T& value) {
  return {reinterpret_cast<const std::uint8_t*>(&value), sizeof value};
}

// Missing octets read as zero.
template <class T>
T value_of(bytes raw) {
  T out{};
  if (!raw.empty()) std::memcpy(&out, raw.data(), std::min(raw.size(), sizeof out));
  return out;
}

std::string_view text_of(bytes raw);

// A list of attributes. It points into the message.
struct attributes {
  bytes raw;

  void for_each(const std::function<void(std::uint16_t type, bytes payload)>& visit) const;
  bytes operator[](std::uint16_t type) const; // empty if it is absent
  [[nodiscard]] attributes nested(std::uint16_t type) const { return {(*this)[type]}; }
};

bytes payload_of(const nlmsghdr& message);

template <class Header>
attributes attributes_after(const nlmsghdr& message) {
  const auto payload = payload_of(message);
  return {payload.subspan(std::min<std::size_t>(payload.size(), NLMSG_ALIGN(sizeof(Header))))};
}

// One or more messages that are sent together. Attributes go into the last message.
class request {
public:
  request& message(int type, int flags, bytes header);
  request& put(std::uint16_t type, bytes payload);
  request& put_be32(std::uint16_t type, std::uint32_t number); // in network byte order
  request& put_text(std::uint16_t type, const std::string& text);
  request& nest(std::uint16_t type, const std::function<void()>& fill);

private:
  friend class socket;
  nlmsghdr* last_with_room_for(std::size_t size);

  std::vector<std::uint8_t> buffer_;
  std::vector<std::size_t> starts_;
};

class socket {
public:
  using reader = std::function<void(const nlmsghdr&)>;

  static or_errno<socket> open(int protocol, std::initializer_list<int> groups = {});

  // Linux handles a request inside the call that sends it, so this never waits. It returns the first error. EINTR means
  // that a dump is inconsistent, because its subject changed meanwhile.
  or_errno<void> ask(request what, const reader& on_reply = {});
  // Reads the queued notifications. Returns false if some were lost or are left unread.
  bool drain(const reader& on_notification);

  [[nodiscard]] int fd() const { return fd_.get(); }
  [[nodiscard]] std::uint32_t port() const { return port_; }

private:
  or_errno<void> receive(const reader& on_message);

  descriptor fd_;
  std::uint32_t port_ = 0;
  std::uint32_t sequence_ = 0;
};

} // namespace troupe::agents::address::netlink
