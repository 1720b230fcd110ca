#include "agents/address/ip_address.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>
#include <arpa/inet.h>

namespace troupe::agents::address {

result<ip_address> ip_address::parse(const std::string& text) {
  ip_address out{text.find(':') != std::string::npos};
  if (::inet_pton(out.family(), text.c_str(), out.octets.data()) != 1) return failure(text + " is not an IP address");
  return out;
}

ip_address ip_address::from(bytes raw) {
  TROUPE_ASSERT(raw.size() == 4 || raw.size() == 16, "an address of an unknown family");
  ip_address out{raw.size() == 16};
  std::copy(raw.begin(), raw.end(), out.octets.begin());
  return out;
}

std::uint8_t ip_address::family() const {
  return is_v6 ? AF_INET6 : AF_INET;
}

std::string ip_address::text() const {
  std::array<char, INET6_ADDRSTRLEN> out{};
  ::inet_ntop(family(), octets.data(), out.data(), out.size());
  return out.data();
}

ip_address ip_address::network(std::uint32_t prefix) const {
  auto out = *this;
  for (auto& octet : out.octets) {
    const auto kept = std::min(prefix, 8U);
    octet &= static_cast<std::uint8_t>(0xff00U >> kept);
    prefix -= kept;
  }
  return out;
}

} // namespace troupe::agents::address
