// Decides who may fetch the log or a snapshot from this replica: only the nodes of its configuration.
//
// An entry that is chosen but not applied yet may remove the node that asks. So a question waits until the ledger has
// applied all that the answer could contain.
#pragma once

#include "messages/consensus.hpp"

#include <map>
#include <set>

namespace troupe::consensus {

class log_readers {
public:
  // True if the replica may handle the message now. A question that has to wait replaces the sender's previous one.
  bool admit(const node_name& from, const message& incoming, slot_number chosen);
  void applied(slot_number slot) { applied_ = slot; }
  // Drops the waiting questions, because their sender's key may have been replaced. Members ask again.
  void set_members(const std::vector<node_name>& members);
  // The questions that need not wait any longer.
  std::map<node_name, message> take_ready(slot_number chosen);

private:
  std::set<node_name> members_;
  slot_number applied_;
  std::map<node_name, message> waiting_;
};

} // namespace troupe::consensus
