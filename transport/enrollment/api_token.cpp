#include "transport/enrollment/api_token.hpp"

#include "transport/enrollment/fields.hpp"

namespace troupe::transport::enrollment {

std::string api_token_text(const api_secret& secret) {
  return std::string(api_token_prefix) + to_hex(secret);
}

public_key key_of_api_token(std::string_view text) {
  auto seed = digest_of({view_of("troupe api 1: seed"), view_of(text)});
  return identity{node_name{}, seed_bytes(seed)}.key();
}

} // namespace troupe::transport::enrollment
