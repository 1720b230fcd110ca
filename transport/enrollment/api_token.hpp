// An API token: a random word that its holder presents with each request. The cluster stores only the public key that
// is derived from it. Join tokens use another derivation, so the text of one kind never matches a record of the other.
#pragma once

#include "messages/types/bytes.hpp"
#include "messages/types/ids.hpp"

#include <array>
#include <string>
#include <string_view>

namespace troupe::transport::enrollment {

inline constexpr std::string_view api_token_prefix = "troupe_api1_";

using api_secret = std::array<std::byte, 24>;

std::string api_token_text(const api_secret& secret);
public_key key_of_api_token(std::string_view text); // of any text

} // namespace troupe::transport::enrollment
