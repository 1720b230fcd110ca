#include "actors/diagnosis/blocker.hpp"

#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace troupe::diagnosis {

namespace blockers {

using enum blocker_kind;
using enum blocker_scope;
using obstacle = console::obstacle_kind;

constexpr std::string_view cleanup = "troupe cleanup {resource}";

// The texts name no agent's output, so read-only users may see them.
constexpr auto rows = std::to_array<blocker_row>({
    {not_served, "not-served", resource, obstacle::unfit_node, "{node} sees no node serve {resource}"},
    {no_quorum, "no-quorum", quorum, obstacle::no_quorum, "{node} has no quorum"},
    {stop_failed, "stop-failed", node, obstacle::blocked, "{resource} {detail} on {node}", cleanup},
    {node_unclean, "node-unclean", node, obstacle::blocked, "{resource} may still be active on {node}"},
    {node_not_ready, "node-not-ready", node, obstacle::blocked, "{detail}"},
    {maintenance, "maintenance", request, obstacle::maintenance, "{owner} is in maintenance",
     "troupe maintenance off{argument}"},
    {unmanaged, "unmanaged", request, obstacle::unmanaged, "{resource} is unmanaged",
     "troupe set resource.{subject}.managed true"},
    {no_ticket, "no-ticket", request, obstacle::no_node, "ticket {subject} is not granted"},
    {stopped, "stopped", request, obstacle::no_node, "{resource} is stopped", "troupe start {subject}"},
    {start_failed, "start-failed", failure, obstacle::start_failed, "{resource} failed to start on {node}", cleanup},
    {cannot_run, "cannot-run", failure, obstacle::start_failed, "{resource} cannot run on {node}", cleanup},
    {promote_failed, "promote-failed", failure, obstacle::start_failed, "{resource} could not be promoted on {node}",
     cleanup},
    {failed, "failed", failure, obstacle::no_node, "{resource} failed on {node}", cleanup},
    {dependency, "dependency", resource, obstacle::blocked, "{resource} depends on {other}"},
    {unfit_node, "unfit-node", resource, obstacle::unfit_node,
     "a track or the interface of {resource} has failed on {node}"},
    {lagging, "lagging", resource, obstacle::replica_behind, "the replica of {resource} on {node} lags"},
    {late_fencing, "late-fencing", node, obstacle::late_fencing, "an earlier fence action may still power {node} off"},
    {node_offline, "node-offline", node, obstacle::no_node, "{node} is offline"},
    {standby, "standby", request, obstacle::standby, "{node} is in standby", "troupe unstandby {node}"},
    {ban, "ban", request, obstacle::no_node, "{subject} is banned from {detail}{node}",
     "troupe unban {subject} {node}"},
    {no_score, "no-score", resource, obstacle::not_promotable, "no instance of {resource} may be promoted"},
    {no_node, "no-node", resource, obstacle::no_node, "no node is allowed to run {resource}"},
    {not_placed, "not-placed", resource, obstacle::no_node, "not all nodes have joined and probed {resource}"},
    {waiting, "waiting", resource, obstacle::blocked, "{detail}"},
    {in_progress, "in-progress", resource, obstacle::blocked, "{detail}"},
    {not_running, "not-running", resource, obstacle::blocked, "{resource} is not running as configured"},
});
static_assert(rows.size() == std::to_underlying(not_running) + 1U, "each kind has a row");
static_assert(std::ranges::adjacent_find(rows, std::greater_equal{}, &blocker_row::kind) == rows.end(),
              "the rows are in the order of the kinds");

} // namespace blockers

const blocker_row& row_of(blocker_kind kind) {
  return blockers::rows.at(std::to_underlying(kind));
}

const blocker_row& row_of(const console::resource_cause& cause) {
  const auto* row = std::ranges::find(blockers::rows, cause.kind, &blocker_row::name);
  TROUPE_ASSERT(row != blockers::rows.end(), "only the daemon reads the kind of a cause");
  return *row;
}

console::resource_cause cause_of(const blocker& b) {
  const auto& row = row_of(b.kind);
  const auto expand = [&](std::string_view text) {
    return fmt::format(fmt::runtime(text), fmt::arg("resource", b.resource.text), fmt::arg("node", b.node.text),
                       fmt::arg("subject", b.subject), fmt::arg("other", b.other.text), fmt::arg("detail", b.detail),
                       fmt::arg("owner", b.subject.empty() ? "the cluster" : b.subject),
                       fmt::arg("argument", b.subject.empty() ? "" : " " + b.subject));
  };
  return {std::string(row.name), b.resource, b.node, expand(row.what), b.is_held ? "" : expand(row.next_command)};
}

} // namespace troupe::diagnosis
