#include "transport/enrollment/client.hpp"

#include "messages/types/assert.hpp"

namespace troupe::transport::enrollment {

client::client(join_token token, applicant who, identity node, fill_random random)
  : token_(std::move(token))
  , token_key_(token_.key_pair())
  , who_(std::move(who))
  , node_(std::move(node))
  , random_(std::move(random)) {
  TROUPE_ASSERT(!token_.contacts.empty(), "the token has no contact");
}

send_datagram client::request_to(std::size_t to, const std::optional<transport::cookie>& proof) {
  request r{token_key_.key(), token_.contacts[to].key, {}, proof.value_or(transport::cookie{}), who_};
  random_(r.nonce);
  auto data = encode(r, token_key_, node_);
  if (open_.size() == max_open_requests) open_.pop_front();
  open_.push_back({short_digest_of(data), to, proof.has_value()});
  if (proof) ++undecided_;
  return {token_.contacts[to].address, std::move(data)};
}

send_datagram client::next_request() {
  return request_to(round_++ % token_.contacts.size(), std::nullopt);
}

std::optional<send_datagram> client::on_datagram(byte_view data) {
  if (finished()) return std::nullopt;
  if (auto asked = parse_cookie_challenge(data)) {
    auto sent = std::ranges::find(open_, asked->to, &open_request::id);
    if (sent == open_.end() || sent->has_cookie) return std::nullopt;
    auto to = sent->contact;
    open_.erase(sent);
    return request_to(to, asked->cookie);
  }
  auto answer = parse_reply(data);
  auto sent = answer ? std::ranges::find(open_, answer->to, &open_request::id) : open_.end();
  if (sent == open_.end() || !sent->has_cookie) return std::nullopt;
  if (fingerprint_of(answer->sponsor) != token_.contacts[sent->contact].key) return std::nullopt;
  last_reply_ = std::move(answer->what);
  if (finished() && last_reply_->result != verdict::admitted) --undecided_;
  return std::nullopt;
}

bool client::may_be_admitted() const {
  return undecided_ > 0;
}

} // namespace troupe::transport::enrollment
