// Both sides of the join exchange. The input is a stranger's datagram, then the applicant's fields of a request with a
// valid token, then the fields of a reply from the pinned sponsor.
#include "messages/types/assert.hpp"
#include "tests/fuzz/targets.hpp"
#include "transport/endpoint.hpp"
#include "transport/enrollment/client.hpp"
#include "transport/enrollment/fields.hpp"
#include "transport/enrollment/gate.hpp"

namespace troupe::fuzz {

namespace join_detail {

using namespace transport;
using namespace transport::enrollment;
using transport::refusal; // not troupe::refusal

constexpr std::size_t request_header =
    preamble_size + sizeof(public_key) + sizeof(fingerprint) + sizeof(request::nonce) + sizeof(transport::cookie);
constexpr std::size_t reply_header = preamble_size + sizeof(request_id) + sizeof(public_key);
constexpr instant now{std::chrono::hours{1}};

identity key_named(const char* name) {
  auto seed = digest_of({view_of(name)});
  return {node_name{name}, seed_bytes(seed)};
}

struct parties {
  identity sponsor = key_named("n1"), node = key_named("n2");
  endpoint source = *parse_endpoint("192.0.2.2:40000");
  join_token token{{std::byte{7}}, {}, {{*parse_endpoint("192.0.2.1:5410"), fingerprint_of(sponsor.key())}}};
  identity token_key = token.key_pair();
};

bool is_printable(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

void check_node(const pinned_node& node) {
  TROUPE_ASSERT(node.name.text.size() <= max_wire_name && is_printable(node.name.text), "a bad name was accepted");
  TROUPE_ASSERT(!node.addresses.empty() && node.addresses.size() <= max_node_addresses, "wrong number of addresses");
  for (const auto& at : node.addresses) TROUPE_ASSERT(at.port != 0, "port 0 was accepted");
}

// The applicant has answered the sponsor's challenge, and that request has not arrived yet.
class exchange {
public:
  explicit exchange(const parties& all)
    : all_(all)
    , client_(all.token, {{all.node.name(), all.node.key(), {all.source}}}, key_named("n2"),
              [](std::span<std::byte> out) { std::ranges::fill(out, std::byte{1}); })
    , gate_(all.sponsor.key(), {}) {
    gate_.set_tokens({all.token_key.key()});
    request_ = client_.on_datagram(std::get<send_datagram>(decide(client_.next_request().data)).data).value().data;
  }

  void from_stranger(byte_view data) {
    const auto decision = gate_.on_request(data, *parse_endpoint("192.0.2.3:40000"), now);
    TROUPE_ASSERT(!std::holds_alternative<authentic_request>(decision), "an unsigned request has passed");
    if (const auto* answer = std::get_if<send_datagram>(&decision))
      TROUPE_ASSERT(answer->data.size() < data.size(), "the answer amplifies traffic");
    TROUPE_ASSERT(!client_.on_datagram(data) && !client_.last_reply(), "the applicant has obeyed a stranger");
  }

  bool as_request(byte_view fields) {
    field_writer message;
    message.bytes(byte_view(request_).first(request_header));
    message.bytes(fields);
    const auto unsigned_size = message.out.size();
    message.bytes(byte_view(request_).last(2 * sizeof(signature)));
    auto parsed = parse_request(message.out);
    if (!parsed) {
      TROUPE_ASSERT(refuses(message.out, refusal::malformed), "a malformed request was not refused");
      return false;
    }
    check_node(parsed->who.node);
    TROUPE_ASSERT(parsed->who.site.size() <= max_wire_name && is_printable(parsed->who.site),
                  "a bad site was accepted");
    TROUPE_ASSERT(message.out == request_ || refuses(message.out, refusal::bad_signature),
                  "the signatures of another request were accepted");
    const auto again = encode(*parsed, all_.token_key, all_.node);
    TROUPE_ASSERT(again.size() == message.out.size() && std::ranges::equal(byte_view(again).first(unsigned_size),
                                                                           byte_view(message.out).first(unsigned_size)),
                  "a request has two encodings");
    TROUPE_ASSERT(parsed->who.node.key == all_.node.key() || refuses(again, refusal::bad_signature),
                  "a node has passed without its private key");

    parsed->who.node.key = all_.node.key();
    const auto authentic = encode(*parsed, all_.token_key, all_.node);
    TROUPE_ASSERT(std::get<authentic_request>(decide(authentic)).who == parsed->who, "the applicant has changed");
    TROUPE_ASSERT(refuses(authentic, refusal::replayed), "a request has passed twice");
    return true;
  }

  bool as_reply(byte_view fields) {
    const auto id = short_digest_of(request_);
    const auto empty = encode(reply{}, id, all_.sponsor);
    field_writer message;
    message.bytes(byte_view(empty).first(reply_header));
    message.bytes(fields);
    message.bytes(all_.sponsor.sign(digest_of({view_of("troupe join 1: sponsor"), message.out})));
    TROUPE_ASSERT(!client_.on_datagram(message.out), "a reply was taken for a challenge");
    const auto& got = client_.last_reply();
    if (!got) return false;
    TROUPE_ASSERT(got->detail.size() <= max_detail && is_printable(got->detail), "a bad detail was accepted");
    TROUPE_ASSERT(got->seeds.size() <= max_seeds && !name_of(got->result).empty(), "a limit was exceeded");
    for (const auto& seed : got->seeds) check_node(seed);
    TROUPE_ASSERT(encode(*got, id, all_.sponsor) == message.out, "a reply has two encodings");
    TROUPE_ASSERT(client_.may_be_admitted() == (got->result == verdict::admitted || got->result == verdict::retry),
                  "the applicant has misread the verdict");
    return true;
  }

private:
  gate::decision decide(byte_view data) { return gate_.on_request(data, all_.source, now); }

  bool refuses(byte_view data, refusal expected) {
    const auto decision = decide(data);
    const auto* why = std::get_if<refusal>(&decision);
    return why != nullptr && *why == expected;
  }

  const parties& all_;
  client client_;
  gate gate_;
  byte_buffer request_;
};

} // namespace join_detail

bool any_join(std::string_view input) {
  static const join_detail::parties all;
  join_detail::exchange running(all);
  running.from_stranger(view_of(input));
  const bool is_request = running.as_request(view_of(input));
  const bool is_reply = running.as_reply(view_of(input));
  return is_request || is_reply;
}

} // namespace troupe::fuzz
