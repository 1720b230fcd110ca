// What came with level 8 and has no field on the wire, as pairs of texts: a new field would change the bytes, and so
// the digest, of every configuration. Their names begin with "~", as no parameter's does. What is as usual has none.
#pragma once

#include "messages/config/config.hpp"

namespace troupe::config::level_8 {

inline constexpr std::size_t max_more = max_amounts + 8; // pairs of one node or resource

// Reads these, and gives back the others. Throw `malformed`.
parameters take_more(parameters pairs, node& n);
parameters take_more(parameters pairs, resource& r);
parameters take_more(parameters pairs, cluster& c);

} // namespace troupe::config::level_8
