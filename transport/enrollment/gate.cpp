#include "transport/enrollment/gate.hpp"

namespace troupe::transport::enrollment {

void gate::set_tokens(const std::vector<public_key>& keys) {
  std::map<public_key, token_use> next;
  for (const auto& key : keys) next[key] = std::move(tokens_[key]);
  tokens_ = std::move(next);
}

gate::decision gate::on_request(byte_view data, const endpoint& from, instant now) {
  auto parsed = parse_request(data);
  if (!parsed) return refusal::malformed;
  if (parsed->sponsor != own_) return refusal::not_for_us;
  auto known = tokens_.find(parsed->token);
  if (known == tokens_.end()) return refusal::unknown_node;
  auto id = short_digest_of(data);
  if (!jar_.good(parsed->cookie, from, now))
    return send_datagram{from, encode(cookie_challenge{id, jar_.bake(from, now)})};

  auto& use = known->second;
  auto full_again = std::max(use.full_again, now) + refill;
  if (full_again - now > burst * refill) return refusal::too_many;
  use.full_again = full_again;
  while (!use.seen.empty() && use.seen.front().first + 2 * cookie_jar::slot < now) use.seen.pop_front();
  if (std::ranges::any_of(use.seen, [&](const auto& each) { return each.second == id; })) return refusal::replayed;
  if (!is_authentic(*parsed, data)) return refusal::bad_signature;
  use.seen.emplace_back(now, id);
  return authentic_request{id, from, parsed->token, std::move(parsed->who)};
}

} // namespace troupe::transport::enrollment
