// Commands as bytes: in the log's batches, in the journal, from a client to the leader.
#pragma once

#include "messages/command/command.hpp"
#include "messages/public_limits.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/result.hpp"

namespace troupe::command {

inline constexpr std::size_t max_encoded = public_limits::configuration_bytes;

// In the encoding of c.from.level. The body must pass can_encode() at that level.
byte_buffer encode(const command& c);
// For a program of unknown version: a command without provenance, in the oldest encoding that holds all of it.
byte_buffer encode_compatible(const body& what);
// Reads the encoding of any level.
result<command> decode(byte_view bytes);
// False if the encoding of this level would lose part of the command.
bool can_encode(const body& what, std::uint32_t level);

} // namespace troupe::command
