#include "actors/address/peer_claims.hpp"

#include "actors/address/timing.hpp"

#include <algorithm>

namespace troupe::address {

// FNV-1a. Both nodes must compute the same value, so it is frozen with the level.
address_id id_of(const config::virtual_ip& address) {
  address_id hash = 2'166'136'261U;
  for (const char c : address.ip) hash = (hash ^ static_cast<unsigned char>(c)) * 16'777'619U;
  return hash;
}

bool peer_claims::receive(const pair_claims& told, instant now) {
  const bool is_same_daemon = last_ && last_->number.daemon == told.number.daemon;
  if (is_same_daemon && told.number.sent < last_->number.sent) return false;
  const bool has_stood_in = told.stand_ins > (is_same_daemon ? last_->stand_ins : 0);
  const bool follows_silence = !is_same_daemon || now > heard_at_ + length_ / 4;
  last_ = told;
  heard_at_ = now;
  current_until_ = now + grant_time(length_);
  confirmed_ = told.heard.daemon == daemon_ ? std::optional(instant{told.heard.sent}) : std::nullopt;
  was_in_contact_ = was_in_contact_ || is_in_contact(now);
  // Only the first message after a silence is answered at once, so two daemons never keep each other busy.
  if (follows_silence) send_soon();
  return has_stood_in;
}

std::optional<pair_claims> peer_claims::to_send(pair_claims own, instant now) {
  if (own == sent_ && now < send_at_) return std::nullopt;
  sent_ = own;
  send_at_ = now + renewal_interval(length_);
  own.number = {daemon_, now.time_since_epoch()};
  if (last_) own.heard = last_->number;
  return own;
}

instant peer_claims::next_deadline(instant now) const {
  return current_until_ > now ? std::min(send_at_, current_until_) : send_at_;
}

std::optional<instant> peer_claims::stood_in_at() const {
  if (!last_ || last_->stood_in_at <= duration{} || last_->stood_in_at > last_->number.sent) return std::nullopt;
  return heard_at_ - (last_->number.sent - last_->stood_in_at);
}

bool peer_claims::claims(address_id id, instant now) const {
  return last_ && now < current_until_ && std::ranges::count(last_->served, id) > 0;
}

} // namespace troupe::address
