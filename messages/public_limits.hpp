// The limits that docs/reference/limits.md promises. Buffers, decoders and lists derive their own limits from these.
// actors/node/limit_checks.cpp checks those that cannot be derived.
#pragma once

#include <cstddef>

namespace troupe::public_limits {

inline constexpr std::size_t mib = std::size_t{1} << 20;

inline constexpr std::size_t nodes = 1'024;
inline constexpr std::size_t full_nodes = 128; // that are not light
inline constexpr std::size_t fence_devices = 512;
inline constexpr std::size_t resources = 20'000; // each numbered instance counts
inline constexpr std::size_t groups = resources;
inline constexpr std::size_t constraints = 50'000; // of each kind
inline constexpr std::size_t attributes_of_node = 4'096;
inline constexpr std::size_t secret_bytes = 2'800;

// One command holds a whole configuration.
inline constexpr std::size_t configuration_bytes = 16 * mib; // as a file, and encoded
inline constexpr std::size_t packed_configuration_bytes = 6 * mib;

// Encoded records; see actors/cluster/rules/growth.hpp. Agents may use the reserve after operators are refused.
inline constexpr std::size_t attribute_bytes = 32 * mib; // including each node's copy of each secret
inline constexpr std::size_t state_bytes = 128 * mib;    // including the attributes
inline constexpr std::size_t reserve_bytes = 8 * mib;

// Probes, actions and failures are never refused for their size, so a snapshot needs much more room than the state.
inline constexpr std::size_t snapshot_bytes = 4 * state_bytes;

} // namespace troupe::public_limits
