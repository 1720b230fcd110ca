// Checks the one assumption about libsodium that its manual does not make: a stream's sender can start from the state
// that init_pull() makes (sealed_stream.hpp). Released daemons send no stream header, so init_push() cannot be used.
#pragma once

#include "messages/types/result.hpp"

namespace troupe::transport {

// The receiver uses libsodium as documented, so it accepts only frames that a real init_push() state would have made.
result<void> test_stream_cipher();

} // namespace troupe::transport
