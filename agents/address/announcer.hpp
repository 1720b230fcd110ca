// Tells the neighbours that an address is on this machine now.
#pragma once

#include "agents/address/interfaces.hpp"

namespace troupe::agents::address {

class announcer {
public:
  // Opens the socket for the family of `ip`. It stays open, because closing a packet socket takes milliseconds.
  result<void> prepare(const ip_address& ip);
  // A packet that cannot be sent counts as lost.
  void announce(const link& on, const ip_address& ip);

private:
  void send_arp(const link& on, const ip_address& ip, std::uint16_t operation);
  void send_advertisement(const link& on, const ip_address& ip);

  descriptor arp_, icmp6_;
};

} // namespace troupe::agents::address
