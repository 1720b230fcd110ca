#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"

namespace troupe::operations {

description describe(const leave& what, const leave_progress& p) {
  const auto& node = what.node.text;
  const auto at = [&](std::string_view step, std::string text) {
    return description{"shutdown of " + node, step, std::move(text), what.node};
  };
  switch (p.step) {
  case leave_step::check: return at("check", "checking that the cluster can spare " + node);
  case leave_step::drain: return at("drain", "moving resources off " + node);
  case leave_step::shut_down: break;
  }
  return at("shut-down", "stopping trouped on " + node);
}

std::string explain(const leave&, const cause& c) {
  const auto &node = c.node.text, &resource = c.resource.text;
  if (c.kind == cause_kind::daemon_restarted)
    return "trouped on " + node + " has restarted, and the node stays online. Run `troupe leave` there again";
  if (c.kind == cause_kind::stops_with_node)
    return resource + " will be unavailable until " + node + " rejoins, because no other node may take it over";
  if (c.kind == cause_kind::dependent_stops)
    return resource + " will be unavailable until " + node + " rejoins, because it depends on a resource there";
  const bool can_be_forced = c.total > 0 || c.kind == cause_kind::last_copy || c.kind == cause_kind::last_primary ||
                             c.kind == cause_kind::plan_incomplete || c.kind == cause_kind::start_failed ||
                             c.kind == cause_kind::promote_failed || c.kind == cause_kind::cannot_run ||
                             c.kind == cause_kind::replica_behind || c.kind == cause_kind::unstable;
  if (can_be_forced) return cause_text(c) + ". To stop this node anyway, add --force";
  if (c.kind == cause_kind::no_quorum)
    return "no quorum, so resources cannot be moved and the other nodes would treat this node as failed. Add --force "
           "to stop it anyway";
  return {};
}

} // namespace troupe::operations
