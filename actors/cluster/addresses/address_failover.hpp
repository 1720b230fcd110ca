// What the leases of addresses mean for the failure of a node. The planner, `status` and the history share these. Pure.
#pragma once

#include "actors/cluster/addresses/address_leases.hpp"

#include <set>

namespace troupe::cluster {

// The online voters that have yet to log a lapse of the holder's lease. The nodes in `gone` count as offline.
[[nodiscard]] std::vector<node_name> pending_lapses(const state& s, const node_name& holder,
                                                    const std::set<node_name>& gone = {});

// The holder has a lease, and enough other voters remain to prove its expiry.
[[nodiscard]] bool can_prove_expiry(const state& s, const node_name& holder, const std::set<node_name>& gone = {});

// The holder keeps its lease if only these nodes answer it.
[[nodiscard]] bool can_be_renewed(const address::lease_record& lease, const std::set<node_name>& answering);

// The addresses that a node keeps serving without quorum, whatever `no-quorum` says.
[[nodiscard]] std::set<resource_name> served_without_quorum(const config::model& m, const node_name& holder,
                                                            const address::lease_record& lease);

// The node is lost, and the expiry of its lease is about to free everything that it holds.
[[nodiscard]] bool waits_only_for_expiry(const state& s, const node_name& node);

// No resource needs fencing: the cluster has three or more voters, and only addresses and clones that have an
// independent instance on every node.
[[nodiscard]] bool has_only_leased_resources(const state& s);

// That, and no node is always fenced.
[[nodiscard]] bool fails_over_by_lease(const state& s);

// The node is lost and holds nothing, in a cluster that needs no fence devices and has none. It may be removed.
[[nodiscard]] bool is_lost_and_removable(const state& s, const node_name& node);

// The addresses that a command::address_report has freed, from the keys that it touched. They have one node.
[[nodiscard]] std::vector<holder_key> released_addresses(const state& after, const std::vector<record_key>& touched);

} // namespace troupe::cluster
