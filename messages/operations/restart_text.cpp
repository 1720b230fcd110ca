#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"

#include <fmt/format.h>

namespace troupe::operations {

description describe(const restart& what, const restart::progress& p) {
  description d{.title = "restart of " + what.subject + (what.node.empty() ? "" : " on " + what.node.text),
                .step = "check",
                .step_text = "checking that it can start again",
                .node = what.node,
                .resource = resource_name{what.subject}};
  if (!p.node.empty()) {
    d.step = "restart";
    d.step_text = "restarting on " + p.node.text;
  }
  return d;
}

std::string explain(const restart& what, const cause& c) {
  const auto &resource = c.resource.text, &node = c.node.text;
  const auto rest = c.count > 0 ? fmt::format(" Instances not restarted: {}.", c.count) : "";
  if (c.kind == cause_kind::not_running)
    return node.empty() ? fmt::format("{0} is not running. Run `troupe why {0}`", resource)
                        : fmt::format("{} is not running on {}. Check `troupe status`", resource, node);
  if (c.kind == cause_kind::restart_in_progress)
    return fmt::format("a restart of {} or of a related resource is in progress. Run `troupe wait`, then try again",
                       resource);
  if (c.kind == cause_kind::unmanaged)
    return fmt::format("{0} is in maintenance or unmanaged.{1} Run `troupe why {0}`", resource, rest);
  if (c.kind == cause_kind::too_many_instances)
    return fmt::format("{} and its dependents have too many instances. Restart one node at a time with --node",
                       resource);
  if (c.kind == cause_kind::instance_failing)
    return fmt::format("{} cannot start on {}. Fix that first, or restart one instance with --node", resource, node);
  if (c.kind == cause_kind::would_not_start)
    return c.nodes.empty()
               ? fmt::format("{0} could not start again after the stop on {1}. Run `troupe why {0}`", resource, node)
               : fmt::format("{0} could not start again after the stop on {1}, because it would wait for {2}. Run "
                             "`troupe why {2}`",
                             resource, node, c.nodes.front().text);
  if (c.kind == cause_kind::no_promotable_replica)
    return fmt::format("no replica of {} can be promoted, so its primary on {} has the only current data. Wait until a "
                       "replica has caught up, or restart with --allow-outage",
                       resource, node);
  if (c.kind == cause_kind::resource_failed)
    return fmt::format("{0} failed on {1}{2}.{3} Run `troupe why {0}`", resource, node,
                       c.detail.empty() ? "" : " (" + c.detail + ")", rest);
  if (c.kind == cause_kind::node_lost) return fmt::format("{} went offline.{} Check `troupe status`", node, rest);
  if (c.kind == cause_kind::node_offline)
    return fmt::format("{} or a dependent may be active on {}, which is offline. Check `troupe status`", what.subject,
                       node);
  if (c.kind == cause_kind::still_active) return fmt::format("{} has not stopped on {} yet", resource, node);
  if (c.kind == cause_kind::not_ready) return resource + " is not running again yet";
  if (c.kind == cause_kind::not_promoted) return resource + " is not promoted again yet";
  return {};
}

void project_event(const restart& what, const record& after, entry_kind by, console::event_data& entry) {
  const bool cancelled = by == entry_kind::cancelled && after.result && after.result->how == ending::cancelled;
  if (!cancelled && (by != entry_kind::requested || after.result)) return;
  entry = {.kind = cancelled ? console::event_kind::restart_cancelled : console::event_kind::restart_requested,
           .node = cancelled ? node_name{} : what.node,
           .resource = resource_name{what.subject},
           .cause = cancelled ? "" : after.note};
}

} // namespace troupe::operations
