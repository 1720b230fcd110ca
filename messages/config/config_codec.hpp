// config::cluster as bytes and back (schema/config.capnp), for the log and for snapshots. Equal values give equal
// bytes.
//
// The decoder gives back a value that keeps the limits and the order of lists of config.hpp, or an error. That names
// refer to something is not looked at: conf's validate() did that before the value entered the log, and apply() sees
// only what the log holds.
#pragma once

#include "messages/config/config.hpp"
#include "messages/level.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/result.hpp"

namespace troupe::config {

// Every configuration that conf reads (a file of 8 MiB at most) stays below it: the densest text, a parameter in five
// bytes ("ab=1,"), takes 40.
inline constexpr std::size_t max_encoded = std::size_t{64} << 20;

// `c` must pass can_encode() at this level.
byte_buffer encode(const cluster& c, std::uint32_t level = known_level);
// For a program of unknown version: the oldest encoding that holds all of `c`.
byte_buffer encode_compatible(const cluster& c);
// Reads the encoding of any level.
result<cluster> decode_cluster(byte_view bytes);
// False if the encoding of this level would lose a setting.
bool can_encode(const cluster& c, std::uint32_t level);
// Below feature::addresses, a node would take an address for an agent that is not installed.
bool needs_address_level(const cluster& c);

} // namespace troupe::config
