// The input is a join token as typed, and then the fields of a token with a correct checksum.
#include "messages/types/assert.hpp"
#include "tests/fuzz/targets.hpp"
#include "transport/enrollment/token.hpp"

#include <sodium.h>

namespace troupe::fuzz {

namespace token_detail {

using namespace transport::enrollment;

constexpr std::string_view prefix = "troupe1_";

std::string with_checksum(std::string_view fields) {
  constexpr int alphabet = sodium_base64_VARIANT_URLSAFE_NO_PADDING;
  std::vector<unsigned char> data(fields.begin(), fields.end());
  const auto sum = short_digest_of(view_of(fields));
  for (const auto each : std::span(sum).first<sizeof(std::uint32_t)>())
    data.push_back(std::to_integer<unsigned char>(each));
  std::string text(sodium_base64_encoded_len(data.size(), alphabet), '\0');
  sodium_bin2base64(text.data(), text.size(), data.data(), data.size(), alphabet);
  text.pop_back(); // the NUL
  return std::string(prefix) + text;
}

result<join_token> checked(std::string_view text) {
  auto token = parse_token(text);
  if (!token) {
    TROUPE_ASSERT(token.error() == parse_token("").error() || token.error() == parse_token(prefix).error(),
                  "the error depends on the text, which may be a secret");
    return token;
  }
  TROUPE_ASSERT(!token->contacts.empty() && token->contacts.size() <= max_contacts, "wrong number of contacts");
  for (const auto& each : token->contacts) TROUPE_ASSERT(each.address.port != 0, "port 0 was accepted");
  const auto written = text_of(*token);
  TROUPE_ASSERT(parse_token(written) == token, "the token changes when it is written and read");
  TROUPE_ASSERT(!parse_token(written.substr(0, written.size() - 1)), "a truncated token was accepted");
  return token;
}

} // namespace token_detail

bool any_token(std::string_view input) {
  const bool as_typed = token_detail::checked(input).has_value();
  const auto text = token_detail::with_checksum(input);
  const auto token = token_detail::checked(text);
  TROUPE_ASSERT(!token || text_of(*token) == text, "a token has two encodings");
  return as_typed || token.has_value();
}

} // namespace troupe::fuzz
