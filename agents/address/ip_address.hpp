// An IPv4 or IPv6 address in network byte order.
#pragma once

#include "messages/types/result.hpp"

#include <array>
#include <compare>
#include <cstdint>
#include <span>
#include <string>

namespace troupe::agents::address {

using bytes = std::span<const std::uint8_t>;

struct ip_address {
  bool is_v6 = false;
  std::array<std::uint8_t, 16> octets{};

  static result<ip_address> parse(const std::string& text);
  static ip_address from(bytes raw); // 4 or 16 octets

  [[nodiscard]] std::uint8_t family() const;
  [[nodiscard]] std::uint32_t bits() const { return is_v6 ? 128 : 32; }
  [[nodiscard]] bytes raw() const { return {octets.data(), bits() / 8}; }
  [[nodiscard]] std::string text() const;
  [[nodiscard]] ip_address network(std::uint32_t prefix) const;
  [[nodiscard]] bool is_link_local_v6() const { return is_v6 && octets[0] == 0xfe && (octets[1] & 0xc0) == 0x80; }
  auto operator<=>(const ip_address&) const = default;
};

} // namespace troupe::agents::address
