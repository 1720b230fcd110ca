// The encoding of the fields of tokens and enrollment messages. Unauthenticated input never reaches Cap'n Proto.
#pragma once

#include "messages/types/assert.hpp"
#include "transport/endpoint.hpp"

namespace troupe::transport::enrollment {

inline constexpr std::size_t v4_size = 4, v6_size = 16;

struct field_writer {
  byte_buffer out{};

  void bytes(byte_view data) {
    for (auto b : data) out.push_back(b);
  }
  void small(std::size_t number) {
    TROUPE_ASSERT(number <= 0xff, "the number does not fit in a byte");
    put_le(out, static_cast<std::uint8_t>(number));
  }
  void text(std::string_view value) {
    put_le(out, static_cast<std::uint16_t>(value.size()));
    bytes(view_of(value));
  }
  void address(const endpoint& at) {
    auto size = is_v4(at) ? v4_size : v6_size;
    small(size);
    bytes(byte_view(at.address).last(size));
    put_le(out, at.port);
  }
};

// After the first error, all fields read as zero or empty. Check complete() before using any of them.
class field_parser {
public:
  explicit field_parser(byte_view data)
    : rest_(data) {}

  void bytes(std::span<std::byte> into) {
    auto from = take(into.size());
    std::copy(from.begin(), from.end(), into.begin());
  }
  template <std::unsigned_integral T>
  T number() {
    auto from = take(sizeof(T));
    return from.empty() ? T{} : get_le<T>(from, 0);
  }
  std::size_t small(std::size_t min, std::size_t max) {
    std::size_t value = number<std::uint8_t>();
    return require(value >= min && value <= max) ? value : 0;
  }
  std::string text(std::size_t max) { // printable ASCII only, because it reaches logs and terminals
    std::string value;
    for (auto b : take(number<std::uint16_t>())) value += static_cast<char>(b);
    bool printable = std::ranges::all_of(value, [](char c) { return c >= ' ' && c <= '~'; });
    return require(printable && value.size() <= max) ? value : std::string();
  }
  endpoint address() {
    endpoint at;
    at.address[10] = at.address[11] = std::byte{0xff};
    auto size = small(v4_size, v6_size);
    bytes(std::span(at.address).last(size));
    at.port = number<std::uint16_t>();
    require(at.port != 0 && size == (is_v4(at) ? v4_size : v6_size));
    return at;
  }
  [[nodiscard]] bool complete() const { return good_ && rest_.empty(); }

private:
  bool require(bool condition) { return good_ = good_ && condition; }
  byte_view take(std::size_t size) {
    if (!require(size <= rest_.size())) return {};
    auto taken = rest_.first(size);
    rest_ = rest_.subspan(size);
    return taken;
  }

  byte_view rest_;
  bool good_ = true;
};

} // namespace troupe::transport::enrollment
