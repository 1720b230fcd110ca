// The log without an actor: what the ledger makes of chosen slots, for whoever reads a journal that nobody serves any
// more.
#pragma once

#include "actors/cluster/ledger/importer.hpp"
#include "messages/command/command_pieces.hpp"

#include <string>
#include <vector>

namespace troupe::cluster {

class fold {
public:
  // With `old_data`, the state is provisional until the log has an import, or finish() is called.
  explicit fold(state from, importer* old_data = nullptr)
    : content_(std::move(from))
    , old_data_(old_data) {}

  // The commands of the next slot. Empty: applied. Else why this program cannot go on; the state is as before it.
  std::string add(const std::vector<byte_buffer>& commands);
  void finish();
  [[nodiscard]] const state& content() const { return content_; }

private:
  std::string apply_next(const byte_buffer& bytes);

  state content_;
  importer* old_data_;
  command::assembly in_pieces_{command::assembly::source::log};
};

} // namespace troupe::cluster
