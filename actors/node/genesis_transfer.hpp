// Transfers a genesis that is too large to send at once: a large configuration, or the whole state after a recovery.
//
// The sender offers it with an empty part, and repeats the offer whenever it would repeat formation::form. The receiver
// asks for one part after another, so a stream never holds more than one.
#pragma once

#include "messages/command/genesis.hpp"

namespace troupe::node {

// Unset if `offset` is not within `encoded`.
std::optional<formation::genesis_part> part_of_genesis(const lineage_id& lineage, byte_view encoded,
                                                       std::uint64_t offset);

class genesis_download {
public:
  static constexpr duration patience = std::chrono::seconds{2}; // without progress; then the next offer is accepted

  struct step {
    std::optional<formation::ask_genesis> ask{}; // for the sender of the part
    std::optional<byte_buffer> whole{};
    bool member = false; // see formation::form
  };
  step add(const node_name& from, const formation::genesis_part& part, instant now);

private:
  struct progress {
    node_name from;
    formation::genesis_part offer;
    instant at;
    byte_buffer data{};
  };
  std::optional<progress> open_;
};

} // namespace troupe::node
