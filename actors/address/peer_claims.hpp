// The exchange of claims between the nodes of a pair: when to send, what the peer serves, and whether it hears this
// node. Pure.
#pragma once

#include "messages/address/lease.hpp"

#include <optional>

namespace troupe::address {

[[nodiscard]] address_id id_of(const config::virtual_ip& address);

class peer_claims {
public:
  explicit peer_claims(std::uint64_t daemon)
    : daemon_(daemon) {}

  void set_length(duration length) { length_ = length; }
  // Returns whether the peer has begun to stand in since its last message.
  bool receive(const pair_claims& told, instant now);
  void paused_for(duration pause) { current_until_ += pause; } // its messages may be waiting in the socket
  void send_soon() { send_at_ = {}; }

  // `own` has no numbers yet. A change is sent at once.
  [[nodiscard]] std::optional<pair_claims> to_send(pair_claims own, instant now);
  [[nodiscard]] instant next_deadline(instant now) const;

  [[nodiscard]] bool claims(address_id id, instant now) const;
  // The peer has answered a recent message. A message that has waited through a pause of this daemon shows nothing.
  [[nodiscard]] bool is_in_contact(instant now) const { return confirmed_ && now < *confirmed_ + length_ / 2; }
  [[nodiscard]] bool has_log() const { return last_ && last_->has_log; }
  // When the peer began to stand in, by this node's clock. Unset: it does not.
  [[nodiscard]] std::optional<instant> stood_in_at() const;
  [[nodiscard]] bool keeps_contested() const { return last_ && last_->keeps_contested; }
  [[nodiscard]] bool was_in_contact() const { return was_in_contact_; }
  [[nodiscard]] instant heard_at() const { return heard_at_; }

private:
  std::uint64_t daemon_;
  duration length_{};
  std::optional<pair_claims> last_; // of the peer
  instant heard_at_{}, current_until_{};
  std::optional<instant> confirmed_; // when the newest message that the peer has heard was sent
  bool was_in_contact_ = false;
  pair_claims sent_; // without numbers
  instant send_at_{};
};

} // namespace troupe::address
