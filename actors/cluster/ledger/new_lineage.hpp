// The state with which a new lineage begins, made of an old one's whose voters are lost for good
// (docs/internals/safety-consensus.md#permanent-loss-of-quorum). Who goes on has the only vote, and for whoever is gone
// an operator vouches: its boots are dead.
#pragma once

#include "actors/cluster/state.hpp"

#include <string>
#include <vector>

namespace troupe::cluster {

const entry<recovery_record>* recovery_of(const state& s); // nullptr: the cluster was never recovered

// An operator has called it gone for good, and it has not come back since.
bool is_given_up(const state& s, const node_name& node);

struct heir { // the node that goes on
  node_name node;
  journal_id journal;
  machine_id machine;
  public_key key;
  std::vector<config::address> addresses;
};

// Empty: done. Else why not; then `s` is good for nothing. All named nodes are configured.
std::string begin_lineage(state& s, const lineage_id& fresh, const heir& h, const std::vector<gone_node>& gone,
                          const std::string& user, stamp date);

} // namespace troupe::cluster
