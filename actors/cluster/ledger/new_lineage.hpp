// The state with which a new lineage begins, made of an old one's whose voters are lost for good (SAFETY.md, "A
// majority that is lost for good"). Who goes on has the only vote, and for whoever is gone an operator vouches: its
// boots are dead.
#pragma once

#include "actors/cluster/state.hpp"

#include <string>
#include <vector>

namespace troupe::cluster {

// An attribute of the cluster, of this name, tells for ever that it was recovered, and on whose word.
inline const std::string recovery_attribute = "troupe-recovered";

const entry<attribute>* recovery_of(const state& s); // that attribute; nullptr: it never was

// An operator has called it gone for good, and it has not come back since.
bool is_given_up(const state& s, const node_name& node);

struct heir { // the node that goes on
  node_name node;
  journal_id journal;
  machine_id machine;
  public_key key;
  std::vector<config::address> addresses;
};
struct gone_node {
  node_name node;
  std::string why; // in the operator's words
};

// Empty: done. Else why not; then `s` is good for nothing. All named nodes are configured.
std::string begin_lineage(state& s, const lineage_id& fresh, const heir& h, const std::vector<gone_node>& gone,
                          const std::string& user, const std::string& story);

} // namespace troupe::cluster
