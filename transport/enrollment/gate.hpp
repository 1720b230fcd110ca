// The sponsor's authentication of requests (protocol.hpp). Pure.
//
// A request with an unknown token costs one lookup and gets no answer. Signatures are checked only after a cookie, and
// at a limited rate. These limits are separate from the doorman's, so no request can delay a member's handshake.
#pragma once

#include "transport/cookie.hpp"
#include "transport/effects.hpp"
#include "transport/enrollment/protocol.hpp"

#include <deque>

namespace troupe::transport::enrollment {

struct authentic_request {
  request_id id{};
  endpoint from{};
  public_key token{};
  applicant who{};
};

class gate {
public:
  // Each token has its own allowance, so the holder of a revoked token cannot block a valid one.
  static constexpr std::int64_t burst = 16;
  static constexpr duration refill = std::chrono::milliseconds(100);

  gate(const public_key& own_key, secret_bytes<32> cookie_key)
    : own_(fingerprint_of(own_key))
    , jar_(std::move(cookie_key)) {}

  void set_tokens(const std::vector<public_key>& keys);

  using decision = std::variant<refusal, send_datagram, authentic_request>;
  decision on_request(byte_view data, const endpoint& from, instant now);

private:
  struct token_use {
    instant full_again{}; // see doorman::within_rate
    // The requests whose cookie may still be valid. The rate limits their number.
    std::deque<std::pair<instant, request_id>> seen{};
  };

  fingerprint own_;
  cookie_jar jar_;
  std::map<public_key, token_use> tokens_;
};

} // namespace troupe::transport::enrollment
