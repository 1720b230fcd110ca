// The finders of each subject, by the file that has them. Those that take a node_status need the answering node's view,
// and their findings are not yet described. `now` is cluster time. Pure.
#pragma once

#include "actors/diagnosis/diagnosis.hpp"
#include "actors/diagnosis/own_findings.hpp"
#include "actors/supervisor/upgrade/level_raise.hpp"
#include "messages/consensus.hpp"
#include "messages/console/status_rows.hpp"

namespace troupe::scheduler {
struct offer;
}

namespace troupe::console {

using finding_list = std::vector<finding>;

// --- quorum.cpp ---
void add_local_findings(const node_status& s, finding_list& out); // also without a cluster
finding stall_finding(const consensus::stalled_node& stalled);

// --- nodes.cpp ---
void add_node_findings(const node_status& s, finding_list& out);
void add_site_findings(const node_status& s, finding_list& out);
void add_member_findings(cluster_status& out, const cluster::state& s, stamp now);
// It is costly, so it is made before the day is over too, and kept for as long as the state is the same.
[[nodiscard]] supervisor::raise_plan plan_of_pending_raise(const cluster::state& s, stamp now);
void add_level_findings(finding_list& out, const cluster::state& s, stamp now, const supervisor::raise_plan& plan);

// --- published.cpp ---
// Appends what online nodes have published (cluster/reports/node_findings.hpp), and sets member_line::cut_from.
void add_published_findings(cluster_status& out, const cluster::state& s);

// --- fencing.cpp ---
void add_unfenced_nodes(cluster_status& out, const cluster::state& s, stamp now);
void add_fencing_findings(const node_status& s, finding_list& out);

// --- devices.cpp ---
void add_device_findings(cluster_status& out, const cluster::state& s);
finding_list plug_findings(const cluster::state& s);
// The nodes that a device powers on after their fencing, for as long as `boot-grace` lets a boot take.
finding_list booting_nodes(const cluster::state& s, stamp now);
// Unset: the node has storage access, needs none, or is away and has not lost it.
std::optional<finding> storage_finding(const cluster::state& s, const node_name& node);
// Of an unfenced node without other devices, if revoking its access would free nothing.
finding insufficient_storage_fencing(const cluster::state& s, const node_name& node);

// --- resources.cpp ---
struct resource_report { // only service_line::again depends on the time
  std::vector<service_line> lines;
  std::vector<wait_line> waits;
  finding_list findings;
};
[[nodiscard]] resource_report report_resources(diagnosis::cluster_diagnosis& d);
void add_overdue_actions(cluster_status& out, const diagnosis::cluster_diagnosis& d, stamp now);
// Names the cause in a finding that only has the effect, and advises its removal.
[[nodiscard]] finding with_cause(finding f, const resource_cause& cause);

// --- placement.cpp ---
// Those that an older version has accepted and that need no agent metadata, so that all nodes report the same.
void add_conflicts(finding_list& out, const config::cluster& c);
void add_placement_findings(finding_list& out, const cluster::state& s, const resource_report& services);
[[nodiscard]] finding finding_of(const scheduler::offer& offered);
void add_ticket_findings(finding_list& out, const cluster::state& s);
// The resources that one more loss would stop. In a weakened cluster this costs a placement for each node, until
// `work` (nodes x resources x losses) is spent.
void add_next_losses(cluster_status& out, const cluster::state& s, std::size_t work = 25'000'000);

// --- replication.cpp; both need `out.services` ---
inline constexpr std::size_t max_shown_sync_sets = 256;
inline constexpr std::chrono::seconds long_start{30}; // a first start that takes this long may wait for a missing node
void add_sync_sets(cluster_status& out, const cluster::state& s);
void add_service_advice(cluster_status& out, const cluster::state& s, stamp now);
// Set if the resource has no primary, and a notification has failed or all its running replicas lag.
std::optional<finding> withheld_promotion(const cluster::state& s, const service_line& line);

// --- addresses.cpp ---
// A voter withdraws its lapse within a commit of hearing the holder again. A longer lapse shows a broken path.
inline constexpr std::chrono::seconds lasting_lapse{10};
void add_address_findings(cluster_status& out, const cluster::state& s, stamp now);
finding_list tracking_findings(const cluster::state& s);
// Only a confirmation by the operator, or the return of the node, would free resources that its lease does not cover.
[[nodiscard]] bool has_no_power_fencing(const cluster::state& s, const node_name& node);
void correct_pair_holders(std::vector<holder_line>& holders, const cluster::state& s, const pair_sightings& seen);
void correct_address_status(cluster_status& out, const diagnosis::cluster_diagnosis& d); // also the findings

// --- secrets.cpp ---
void add_unreadable_secrets(cluster_status& out, const cluster::state& s);
void add_outdated_secrets(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
