#include "transport/enrollment/token.hpp"

#include "transport/enrollment/api_token.hpp"
#include "transport/enrollment/fields.hpp"

namespace troupe::transport::enrollment {

static constexpr int token_alphabet = sodium_base64_VARIANT_URLSAFE_NO_PADDING;

static std::uint32_t token_checksum(byte_view data) {
  return get_le<std::uint32_t>(short_digest_of(data), 0);
}

cluster_tag tag_of(const lineage_id& lineage) {
  cluster_tag tag{};
  std::copy_n(lineage.bytes.begin(), tag.size(), tag.begin());
  return tag;
}

identity join_token::key_pair() const {
  auto seed = digest_of({view_of("troupe join 1: seed"), secret});
  return {node_name{}, seed_bytes(seed)};
}

std::string text_of(const join_token& token) {
  TROUPE_ASSERT(!token.contacts.empty() && token.contacts.size() <= max_contacts, "wrong number of contacts");
  field_writer w;
  w.bytes(token.secret);
  w.bytes(token.cluster);
  w.small(token.contacts.size());
  for (const auto& each : token.contacts) {
    w.address(each.address);
    w.bytes(each.key);
  }
  put_le(w.out, token_checksum(w.out));
  std::string text(sodium_base64_encoded_len(w.out.size(), token_alphabet), '\0');
  sodium_bin2base64(text.data(), text.size(), raw(w.out.data()), w.out.size(), token_alphabet);
  text.pop_back(); // the NUL
  return std::string(token_prefix) + text;
}

result<join_token> parse_token(std::string_view text) {
  static constexpr auto blanks = " \t\r\n"; // a terminal or a mail program may have wrapped the line
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  if (text.starts_with(api_token_prefix))
    return failure("this is an API token, which cannot add a node. Run `troupe token create` without --api.");
  if (!text.starts_with(token_prefix))
    return failure("this is not a join token: a token starts with " + std::string(token_prefix) +
                   ". Run `troupe token create` on a node of the cluster.");
  text.remove_prefix(token_prefix.size());
  byte_buffer data(text.size() + 1);
  std::size_t size = 0;
  bool decoded = sodium_base642bin(raw(data.data()), data.size(), text.data(), text.size(), blanks, &size, nullptr,
                                   token_alphabet) == 0;
  data.resize(decoded ? size : 0);
  field_parser in(data);
  join_token token;
  in.bytes(token.secret);
  in.bytes(token.cluster);
  token.contacts.resize(in.small(1, max_contacts));
  for (auto& each : token.contacts) {
    each.address = in.address();
    in.bytes(each.key);
  }
  auto sum = in.number<std::uint32_t>();
  if (!in.complete() || sum != token_checksum(byte_view(data).first(data.size() - sizeof sum)))
    return failure("the token is incomplete or mistyped. Copy the whole token again.");
  return token;
}

} // namespace troupe::transport::enrollment
