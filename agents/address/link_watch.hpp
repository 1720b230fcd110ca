// Notices changes of interfaces and addresses.
#pragma once

#include "agents/address/interfaces.hpp"

#include <set>
#include <tuple>

namespace troupe::agents::address {

class link_watch {
public:
  static result<link_watch> open(interfaces& source);

  [[nodiscard]] int fd() const { return socket_.fd(); }
  // Reads the notifications. A new lifetime is no change, and lost notifications count as one.
  bool has_changed(interfaces& source);

private:
  using address_key = std::tuple<std::uint32_t, ip_address, std::uint32_t>;
  void reload(interfaces& source);
  bool apply(const nlmsghdr& notification);

  netlink::socket socket_;
  std::set<address_key> addresses_;
  std::map<std::uint32_t, link> links_; // those that a notification has described
};

} // namespace troupe::agents::address
