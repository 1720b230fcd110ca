// The log without an actor: what the ledger makes of chosen slots, for whoever reads a journal that nobody serves any
// more.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/command/command_pieces.hpp"

#include <string>
#include <vector>

namespace troupe::cluster {

class fold {
public:
  explicit fold(state from)
    : content_(std::move(from)) {}

  // The commands of the next slot. Empty: applied. Else why this program cannot go on; the state is as before it.
  std::string add(const std::vector<byte_buffer>& commands);
  [[nodiscard]] const state& content() const { return content_; }

private:
  std::string apply_next(const byte_buffer& bytes);

  state content_;
  command::assembly in_pieces_;
};

} // namespace troupe::cluster
