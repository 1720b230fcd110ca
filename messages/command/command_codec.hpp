// Commands as bytes: in the log's batches, in the journal, from a client to the leader.
#pragma once

#include "messages/command/command.hpp"
#include "messages/public_limits.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/result.hpp"

namespace troupe::command {

inline constexpr std::size_t max_encoded = public_limits::configuration_bytes;

byte_buffer encode(const command& c);
// Also reads the encoding of levels up to 8.
result<command> decode(byte_view bytes);
// False if a daemon of this level does not know the kind of the command, or of one of its items.
bool can_encode(const body& what, std::uint32_t level);
// Resets the fields that a daemon of this level does not know, and that only add to the records of outages.
void drop_newer_fields(body& what, std::uint32_t level);

} // namespace troupe::command
