// The text of the causes in causes.hpp.
#include "messages/operations/causes.hpp"
#include "messages/operations/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::operations {

namespace cause_detail {

struct row {
  std::string_view kind;
  std::string_view pattern;
};

constexpr row rows[] = {
    {causes::unknown_node, "there is no node '{node}'. Run `troupe status` to list the names"},
    {causes::unknown_resource, "there is no resource or group '{resource}'. Run `troupe status` to list the names"},
    {causes::unknown_operation, "there is no operation {operation}. Run `troupe operation list`"},
    {causes::level_too_low, "this request needs cluster level 10. Upgrade all nodes, then run `troupe raise-level`"},
    {causes::too_many_operations, "too many operations are in progress. Run `troupe operation list`"},
    {causes::reserved,
     "{node}{resource} is reserved by operation {operation}. Run `troupe operation wait {operation}`"},
    {causes::rejected, "{detail}"},
    {causes::cancelled, "requested by {name}"},
    {causes::deadline, "the time limit has passed"},
    {causes::internal_error, "internal error: {detail}"},
    {causes::only_voter, "{loss}. Run `troupe shutdown --all` to stop the whole cluster"},
    {causes::voter_offline, "{loss}. Bring the offline voters online first ({nodes}), or run `troupe shutdown --all` "
                            "to stop the whole cluster"},
    {causes::voter_being_fenced, "{nodes} {is} being fenced, and {loss}. Wait until the fenced node has rejoined"},
    {causes::voter_reserved,
     "operation {operation} may take {nodes} offline, and {loss}. Run `troupe operation wait {operation}`"},
    {causes::voter_leaving, "{nodes} began to leave first, and {loss}. Start trouped there again first"},
    {causes::voter_stalled, "{nodes} {is} stalled, and {loss}. Fix {nodes} first"},
    {causes::voter_silent, "{nodes} {is} not responding, and {loss}. Check trouped there, and the network"},
    {causes::voter_catching_up, "{nodes} cannot vote yet, and {loss}. Try again in a few seconds"},
    {causes::needed_as_relay,
     "the link between {pair} is down: without {node} they have no quorum, and one may fence the other. Fix the link "
     "first"},
    {causes::cannot_move,
     "{resource} cannot be moved off {node}: it is in maintenance, unmanaged or blocked. Run `troupe why {resource}`"},
    {causes::last_copy, "no other node can take over {resources} from {node}{blocked}. Run `troupe plan --standby "
                        "{node}` for details, or stop {resources} first"},
    {causes::last_primary,
     "no other node can take over {resources} from {node}{blocked}: no replica can be promoted. Wait until "
     "a replica has caught up, and check it with `troupe plan --standby {node}`"},
    {causes::start_failed,
     "{resource} failed to start on {nodes}{error}. Fix the cause, then run `troupe cleanup {resource}`"},
    {causes::promote_failed,
     "{resource} could not be promoted on {nodes}{error}. Fix the cause, then run `troupe cleanup {resource}`"},
    {causes::plan_incomplete, "the plan is too long to be checked. Move some resources first"},
    {causes::still_active, "{resource} is still active on {node}"},
    {causes::not_probed, "probes on {node} have not finished"},
    {causes::not_ready, "{resource} is not ready yet"},
    {causes::not_promoted, "{resource} has no primary yet"},
    {causes::late_fencing, "{nodes} cannot take over {resource} while an earlier fence action may still take effect"},
    {causes::would_stop, "{resources} will be unavailable{blocked}. For the cause, run `troupe why {resource}`"},
    {causes::would_demote, "{resources} will have no primary{blocked}. For the cause, run `troupe why {resource}`"},
    {causes::start_unconfirmed, "{resources} will have no other node if the start or promotion in progress fails"},
    {causes::would_fence, "{nodes} will be fenced"},
    {causes::gives_up_vote, "without {node} only {count} of {total} votes remain, which is no quorum. So {node} gives "
                            "up its vote first, and the cluster tolerates no further failure until it has rejoined"},
    {causes::node_offline, "{node} is offline"},
    {causes::node_lost, "{node} has failed or restarted"},
    {causes::no_quorum, "no quorum. Run `troupe status` for the next step"},
    {causes::no_answer, "{detail}"},
    {causes::still_running, "timed out, but operation {operation} continues{error}. Run `troupe operation wait "
                            "{operation}` or `troupe operation cancel {operation}`"},
    {causes::already_ended, "the operation has already ended. Run `troupe operation list` to see its result"},
    {causes::too_late, "operation {operation} was past the point at which it can be undone, and has succeeded"},
    {causes::not_confirmed, "not confirmed; nothing was done"},
};

template <class Name>
std::string listed(const std::vector<Name>& names, std::string_view separator = ", ") {
  constexpr std::size_t most = 4;
  std::string out;
  for (std::size_t i = 0; i < std::min(names.size(), most); ++i) out.append(i == 0 ? "" : separator) += names[i].text;
  return names.size() > most ? out + " and others" : out;
}

} // namespace cause_detail

std::string quorum_loss_text(const cause& c) {
  return fmt::format(
      "without {} only {} of {} votes remain, so the cluster loses quorum and cannot start, move or recover resources",
      c.node.text, c.count, c.total);
}

std::string blocked_text(const cause& c) {
  return c.nodes.empty() ? "" : fmt::format(" until {} is fenced or rejoins", c.nodes.front().text);
}

std::string cause_text(const cause& c) {
  using namespace cause_detail;
  const auto* found = std::ranges::find(rows, c.kind, &row::kind);
  if (found == std::end(rows)) return c.detail.empty() ? c.kind : c.kind + ": " + c.detail;
  return fmt::format(fmt::runtime(found->pattern), fmt::arg("node", c.node.text), fmt::arg("resource", c.resource.text),
                     fmt::arg("name", c.name), fmt::arg("nodes", listed(c.nodes)),
                     fmt::arg("pair", listed(c.nodes, " and ")), fmt::arg("is", c.nodes.size() == 1 ? "is" : "are"),
                     fmt::arg("resources", c.resources.empty() ? c.resource.text : listed(c.resources)),
                     fmt::arg("operation", c.operation.value), fmt::arg("detail", c.detail),
                     fmt::arg("error", c.detail.empty() ? "" : " (" + c.detail + ")"),
                     fmt::arg("blocked", blocked_text(c)), fmt::arg("count", c.count), fmt::arg("total", c.total),
                     fmt::arg("loss", quorum_loss_text(c)));
}

} // namespace troupe::operations
