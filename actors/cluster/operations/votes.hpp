// The admission rule: can the cluster spare the vote of a node? Pure.
//
// The kernel asks it with the state alone. The leader adds what it observes (actors/operations/admission.hpp).
#pragma once

#include "actors/cluster/operations/records.hpp"

#include <set>

namespace troupe::cluster {

// What the log does not say about nodes.
struct node_faults {
  std::set<node_name> stalled{};
  std::set<node_name> silent{};
  std::set<node_name> catching_up{}; // their journals have no vote yet
  std::set<std::pair<node_name, node_name>> cut_links{};

  [[nodiscard]] bool is_cut(const node_name& a, const node_name& b) const {
    return cut_links.contains({a, b}) || cut_links.contains({b, a});
  }
};

struct vote_check {
  std::optional<operations::cause> obstacle{}; // unset: the others keep quorum
  std::vector<node_name> relies_on{};          // the voters that were counted
};

// The reservations of the operation `asking` do not count.
vote_check can_spare(const state& s, const node_name& going, const node_faults& faults = {}, log_index asking = {});

// By the state, the node is online and is not expected to go offline.
bool can_be_relied_on(const state& s, const node_name& node, log_index asking);

} // namespace troupe::cluster
