#include "tools/troupe/compat/level_9/rolling_spare.hpp"

#include "actors/console/health/quorum.hpp"
#include "actors/console/health/status_rows.hpp"
#include "tools/client/views/progress_text.hpp"
#include "tools/client/views/status/survival.hpp"

#include <fmt/format.h>

namespace troupe::cli::rolling {

// Why the node must not go offline now; empty: quorum would remain.
static std::string quorum_risk(const options& o, const console::node_status& s, const node_name& node) {
  const auto& c = *s.cluster;
  if (std::ranges::count(c.voters, node, &console::voter_line::node) == 0) return {};
  if (c.voters.size() == 1)
    return node.text +
           " has the only vote, so the cluster would lose quorum. Add a witness or a fence device for each node";
  auto missing = quorum_of(s).missing;
  for (const auto& silent : settle::silent_nodes(o)) missing.push_back(silent);
  const auto left = static_cast<std::size_t>(std::ranges::count_if(c.voters, [&](const auto& v) {
    return v.node != node && v.as != console::standing::learner && std::ranges::count(missing, v.node) == 0 &&
           has_presence(c, v.node, console::presence::joined);
  }));
  // Of an even number of voters, one that shuts down gives up its vote first.
  const auto total = c.voters.size() - (c.voters.size() % 2 == 0 ? 1 : 0);
  if (2 * left <= total)
    return fmt::format(
        "only {} of {} votes would remain, so the cluster would lose quorum. Bring the other voters online", left,
        c.voters.size());
  const auto cut = cost_across_cut(c, node);
  return cut.empty() ? cut : cut + ". Fix the link";
}

static std::set<resource_name> stopped_by(const console::cluster_status& c, const console::plan_answer& plan) {
  std::set<resource_name> running, promoted, stopped;
  for (const auto& each : plan.after) {
    running.insert(each.resource);
    if (each.role == config::role::promoted) promoted.insert(each.resource);
  }
  for (const auto& h : c.holders)
    if (!(h.role == config::role::promoted ? promoted : running).contains(h.resource)) stopped.insert(h.resource);
  return stopped;
}

verdict check_spare(const options& o, const node_name& node, std::set<resource_name>& stopping) {
  const auto s = settle::quorate_status(o);
  if (!s) return s.error();
  const auto& c = *s->cluster;
  const auto refuse = [&](const std::string& why) {
    return stop_because("the cluster cannot spare " + node.text + ": " + why);
  };
  if (auto why = request_obstacle(c, {.subject = node.text}); !why.empty())
    return stop_because("cannot drain " + node.text + ": " + why);
  if (auto why = quorum_risk(o, *s, node); !why.empty() && !o.allow_outage)
    return refuse(why + ", or add --allow-outage.");
  const auto plan = settle::query<console::plan_answer>(o, console::ask_plan{.standby = {node}});
  if (!plan) return plan.error();
  if (!plan->refused.empty()) return refuse(plan->refused);
  if (const auto stays = std::ranges::find(plan->after, node, &console::running_line::node); stays != plan->after.end())
    return refuse(fmt::format("{0} cannot be stopped there. Run `troupe why {0}`.", stays->resource.text));
  stopping = stopped_by(c, *plan);
  if (plan->after.size() >= console::max_rows) // the list is sorted, and says nothing about the rest
    stopping.erase(stopping.lower_bound(plan->after.back().resource), stopping.end());
  if (stopping.empty() || o.allow_outage) return {};
  return refuse(
      fmt::format("no other node can take over {}. Run `troupe plan --standby {}` for details, or add --allow-outage.",
                  stopping.begin()->text, node.text));
}

} // namespace troupe::cli::rolling
