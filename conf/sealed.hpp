// A secret, sealed for one node: who has that node's identity file can read it, and nobody else. It is a sealed box of
// libsodium (an X25519 key for this one message, XSalsa20-Poly1305) for the node's Ed25519 key, which is converted for
// it.
//
// As a text: the first characters of the public key that it is for, a colon, and the box in base64. The name of the
// secret is in the box, so that nobody passes one off as another.
#pragma once

#include "conf/keys.hpp"
#include "messages/public_limits.hpp"

#include <optional>
#include <string>

namespace troupe::conf {

// A short one would be found in many texts, where it has to be masked; a longer one does not fit into an attribute.
inline constexpr std::size_t min_secret = 4, max_secret = public_limits::secret_bytes; // bytes

bool can_seal_for(const public_key& key); // false: it is not a point of the curve
std::string seal(const public_key& node, const std::string& name, const std::string& value);
// nullopt: it is for another key, or damaged.
std::optional<std::string> open_sealed(const identity& node, const std::string& name, const std::string& sealed);
bool is_sealed_for(const public_key& node, const std::string& sealed);

} // namespace troupe::conf
