// The forming of a cluster: what makes it this one, once and for all. An operator does it (`troupe init`), with all
// voters reachable; no daemon forms a cluster by itself. Every member keeps it: the state before the first command follows
// from it alone, and a node that comes later is given it by any other.
#pragma once

#include "messages/config/config.hpp"
#include "messages/level.hpp"
#include "messages/public_limits.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/result.hpp"
#include "messages/types/voter.hpp"

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace troupe {

inline constexpr std::size_t max_ancestors = 16; // that a lineage remembers

struct genesis {
  lineage_id lineage;         // random
  stamp at{};
  config::cluster configuration;
  std::vector<voter> voters;  // sorted by node, at most config::max_voters
  std::uint32_t level = known_level;
  // An operator had one node go on when a majority of an older lineage was lost for good (`troupe recover`). Then the state
  // before the first command is this one, and what else stands here is only what it says.
  struct recovery {
    std::vector<lineage_id> after{}; // whose place it takes, the newest last; their members can only follow
    byte_buffer state{};             // a snapshot
    bool operator==(const recovery&) const = default;
  };
  std::optional<recovery> recovered{};
  bool operator==(const genesis&) const = default;
};

namespace formation {

inline constexpr std::size_t max_encoded = std::size_t{8} << 20; // of one message
inline constexpr std::size_t max_genesis = public_limits::snapshot_bytes + 4 * public_limits::configuration_bytes;
inline constexpr std::size_t max_part = std::size_t{128} << 10;

// From the initiator to each node that will vote: are you free, and which journal have you?
struct reserve {
  std::uint64_t round = 0; // random; answers to an earlier try do not count
  bool operator==(const reserve&) const = default;
};
struct reserved {
  std::uint64_t round = 0;
  journal_id journal{};
  bool operator==(const reserved&) const = default;
};
struct taken { // it belongs to a cluster already
  std::uint64_t round = 0;
  lineage_id lineage{};
  bool operator==(const taken&) const = default;
};
// Take part in this cluster. From the initiator, or in answer to `seek`.
struct form {
  genesis of{};
  // The sender's present configuration names the receiver, whom the link has shown to have the key that stands there.
  // It may have been added since, or replaced: then the genesis does not know it, or knows another.
  bool member = false;
  bool operator==(const form&) const = default;
};
struct formed { // durable there
  lineage_id lineage{};
  bool operator==(const formed&) const = default;
};
struct refused {
  lineage_id lineage{};
  std::string why{};
  bool operator==(const refused&) const = default;
};
// From a node that belongs to no cluster yet: which one is yours?
struct seek {
  bool operator==(const seek&) const = default;
};
// Between members (actors/links/member_certificate.hpp).
struct ask_certificate {
  bool operator==(const ask_certificate&) const = default;
};
struct certificate {
  byte_buffer encoded{};
  bool operator==(const certificate&) const = default;
};
// In place of a `form` that is too large for one message (actors/node/genesis_transfer.hpp).
struct genesis_part {
  lineage_id lineage{};
  std::uint64_t size = 0; // of the result of encode_genesis()
  std::uint64_t offset = 0;
  byte_buffer data{};  // empty: an offer
  bool member = false; // of an offer; as in `form`
  bool operator==(const genesis_part&) const = default;
};
struct ask_genesis {
  lineage_id lineage{};
  std::uint64_t offset = 0;
  bool operator==(const ask_genesis&) const = default;
};
using message = std::variant<reserve, reserved, taken, form, formed, refused, seek, ask_certificate, certificate,
                             genesis_part, ask_genesis>;

byte_buffer encode(const message& m);
result<message> decode(byte_view bytes);

// A genesis as it lies in the data folder.
byte_buffer encode_genesis(const genesis& g);
result<genesis> decode_genesis(byte_view bytes);

} // namespace formation
} // namespace troupe
