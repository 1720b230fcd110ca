#include "transport/endpoint.hpp"
#include "transport/enrollment/client.hpp"
#include "transport/enrollment/gate.hpp"

#include <doctest/doctest.h>

namespace troupe::transport::enrollment::test {

identity key_named(const char* name) {
  auto seed = digest_of({view_of(name)});
  return {node_name{name}, seed_bytes(seed)};
}

struct exchange {
  identity sponsor = key_named("n1");
  endpoint source = *parse_endpoint("10.0.0.2:40000");
  join_token token{{std::byte{7}}, {}, {{*parse_endpoint("10.0.0.1:5410"), fingerprint_of(sponsor.key())}}};
  applicant who{{node_name{"n2"}, key_named("n2").key(), {*parse_endpoint("[fd00::2]:5410")}},
                command::node_role::witness,
                "a",
                9};
  std::uint64_t drawn = 0;
  client joiner{token, who, key_named("n2"),
                [this](std::span<std::byte> out) { std::ranges::copy(le_bytes(++drawn), out.begin()); }};
  gate door{sponsor.key(), {}};
  instant now{std::chrono::hours{1}};

  exchange() { door.set_tokens({token.key_pair().key()}); }

  byte_buffer request_with_cookie() {
    auto first = joiner.next_request().data;
    auto answer = std::get<send_datagram>(door.on_request(first, source, now)).data;
    CHECK(answer.size() < first.size());
    return joiner.on_datagram(answer).value().data;
  }
  bool passes(byte_view data) { return std::holds_alternative<authentic_request>(door.on_request(data, source, now)); }
  refusal refusal_of(byte_view data) { return std::get<refusal>(door.on_request(data, source, now)); }
};

TEST_CASE_FIXTURE(exchange, "enrollment: the sponsor gets the applicant, and the applicant gets the largest reply") {
  CHECK(!joiner.may_be_admitted());
  auto got = std::get<authentic_request>(door.on_request(request_with_cookie(), source, now));
  CHECK(got.who == who);
  joiner.on_datagram(encode(reply{verdict::retry, std::string(2000, '\n')}, got.id, sponsor));
  CHECK(joiner.last_reply().value().detail == std::string(max_detail, ' '));
  CHECK(!joiner.finished());
  pinned_node seed{node_name{std::string(max_wire_name, 'n')}, {}, {max_seed_addresses, who.node.addresses[0]}};
  reply admission{verdict::admitted, {}, {max_seeds, seed}};
  joiner.on_datagram(encode(admission, got.id, sponsor));
  CHECK(joiner.last_reply() == admission);
  CHECK(joiner.may_be_admitted());
}

TEST_CASE_FIXTURE(exchange, "enrollment: a request passes only once") {
  auto data = request_with_cookie();
  CHECK(std::holds_alternative<send_datagram>(door.on_request(data, *parse_endpoint("10.0.0.3:40000"), now)));
  CHECK(passes(data));
  door.set_tokens({token.key_pair().key(), sponsor.key()});
  CHECK(refusal_of(data) == refusal::replayed);
  for (int second = 0; second < 100; ++second, now += std::chrono::seconds{1}) CHECK(!passes(data));
}

TEST_CASE_FIXTURE(exchange, "enrollment: an unknown token or another sponsor's key gets no answer") {
  auto data = joiner.next_request().data;
  CHECK(refusal_of(encode(request{.token = token.key_pair().key(), .who = who}, token.key_pair(), key_named("n2"))) ==
        refusal::not_for_us);
  door.set_tokens({});
  CHECK(refusal_of(data) == refusal::unknown_node);
}

TEST_CASE_FIXTURE(exchange, "enrollment: a request needs the private keys of the token and of the node") {
  auto r = parse_request(request_with_cookie()).value();
  CHECK(refusal_of(encode(r, key_named("other"), key_named("n2"))) == refusal::bad_signature);
  CHECK(refusal_of(encode(r, token.key_pair(), key_named("other"))) == refusal::bad_signature);
  CHECK(passes(encode(r, token.key_pair(), key_named("n2"))));
}

TEST_CASE_FIXTURE(exchange, "enrollment: no damaged or truncated request passes") {
  auto size = request_with_cookie().size();
  for (std::size_t i = 0; i < size; ++i, now += std::chrono::seconds{1}) {
    auto data = request_with_cookie();
    CHECK(refusal_of(byte_view(data).first(i)) == refusal::malformed);
    data[i] ^= std::byte{1};
    CHECK(!passes(data));
  }
}

TEST_CASE_FIXTURE(exchange, "enrollment: only the pinned sponsor's intact reply to this request counts") {
  auto id = short_digest_of(request_with_cookie());
  reply refused{verdict::token_revoked};
  joiner.on_datagram(encode(refused, id, key_named("other")));
  joiner.on_datagram(encode(refused, request_id{}, sponsor));
  auto data = encode(refused, id, sponsor);
  for (auto& b : data) {
    b ^= std::byte{1};
    joiner.on_datagram(data);
    b ^= std::byte{1};
  }
  CHECK(!joiner.last_reply());
  joiner.on_datagram(data);
  CHECK(joiner.last_reply() == refused);
  CHECK(!joiner.may_be_admitted());
}

TEST_CASE_FIXTURE(exchange, "enrollment: signature checks are rate-limited") {
  for (int i = 0; i < gate::burst; ++i) CHECK(passes(request_with_cookie()));
  CHECK(refusal_of(request_with_cookie()) == refusal::too_many);
  now += gate::refill;
  CHECK(passes(request_with_cookie()));
}

TEST_CASE_FIXTURE(exchange, "enrollment: a token survives line wrapping, but no typing error") {
  token.contacts.push_back({who.node.addresses[0], {}});
  auto text = text_of(token);
  CHECK(parse_token(" " + text.substr(0, 30) + "\n" + text.substr(30) + "\r\n") == token);
  for (std::size_t i = 0; i < text.size(); ++i) {
    CHECK(!parse_token(text.substr(0, i)));
    auto mistyped = text;
    mistyped[i] = text[i] == 'A' ? 'B' : 'A';
    CHECK(!parse_token(mistyped));
  }
}

} // namespace troupe::transport::enrollment::test
