// The conversation over the control socket as bytes and back, and its frames.
#pragma once

#include "messages/console/console.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/result.hpp"

#include <optional>

namespace troupe::console {

// The refusal of a request that is too new contains these words, in every release.
inline constexpr std::string_view protocol_mismatch = "the daemon speaks protocol";

byte_buffer encode(const request& r, std::chrono::milliseconds wait = {}, bool read_only = false,
                   const std::optional<std::string>& api_token = std::nullopt);
byte_buffer encode(const answer& a);
result<call> decode_request(byte_view bytes);
result<answer> decode_answer(byte_view bytes);

// The bytes with their size in front.
byte_buffer frame(byte_view bytes);

// Takes a stream apart into frames. It keeps at most one frame of `max` bytes and what came with it.
class frame_reader {
public:
  explicit frame_reader(std::size_t max)
    : max_(max) {}

  void feed(byte_view bytes);
  // nullopt: more has to come. An error: the other end announced a frame that is empty or too large; nothing after it
  // can be trusted.
  result<std::optional<byte_buffer>> next();
  [[nodiscard]] std::size_t held() const { return held_.size() - taken_; }

private:
  std::size_t max_;
  byte_buffer held_;
  std::size_t taken_ = 0; // of it, from the start: moved out of the way once for all frames of a feed
};

} // namespace troupe::console
