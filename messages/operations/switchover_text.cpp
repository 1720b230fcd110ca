#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::operations {

namespace switchover_text {

// {name}, {resource}, {node}, {nodes}, {dependency}, {count} and {total} are the subjects. {detail} has its colon.
constexpr std::pair<cause_kind, const char*> sentences[] = {
    {cause_kind::source_ambiguous, "{name} is active on {nodes}. Choose the source with --from, or name one instance"},
    {cause_kind::already_on_target, "{name} is already on {node}"},
    {cause_kind::not_managed, "{resource} is stopped, in maintenance or not managed. Run `troupe why {resource}`"},
    {cause_kind::action_pending, "{resource} has a pending action on {node}. Run `troupe wait`, and try again"},
    {cause_kind::no_target, "no other node can take over {name}. Run `troupe why {name}`"},
    {cause_kind::node_unusable,
     "{node} is in standby or maintenance, is being fenced or was just fenced, or is a witness"},
    {cause_kind::node_unresponsive, "{node} is stalled or does not respond"},
    {cause_kind::not_allowed,
     "constraints, requests or failures keep {name} from moving to {node}. Run `troupe why {name}`"},
    {cause_kind::would_stop,
     "the move to {node} would stop or demote {resource}, with no node to take it over{blocked}"},
    {cause_kind::would_move_back,
     "{resource} would not stay on {node}: its scores prefer {nodes}. Raise its stickiness, "
     "change its constraints, or use `troupe move`"},
    {cause_kind::pinned, "a move request keeps {name} on {node}. Run `troupe unmove {name}` first"},
    {cause_kind::too_many_instances, "{count} instances would move, and the limit is {total}. Use `troupe move`"},
    {cause_kind::no_replica, "{resource} has no healthy replica on {node}"},
    {cause_kind::no_score, "{resource} has no promotion score on {node}, so the replica may lack data"},
    {cause_kind::replica_behind,
     "the replica of {resource} on {node} is behind{detail}. Wait until it has caught up, or "
     "choose another node"},
    {cause_kind::checks_running, "the checks on {node} have not finished"},
    {cause_kind::check_failed,
     "{resource} fails the {name} check on {node}{detail}. See `troupe drill {resource} --node {node}`"},
    {cause_kind::check_incomplete, "{resource} could not be checked on {node}{detail}"},
    {cause_kind::check_inconclusive,
     "the {name} check of {resource} on {node} is inconclusive without {dependency}{detail}"},
    {cause_kind::instance_failed,
     "{resource} failed on {node}{detail}. Fix the cause, then run `troupe cleanup {resource}`"},
    {cause_kind::source_not_stopped, "{resource} failed to stop on {node}. See `troupe status`"},
    {cause_kind::source_needs_repair, "{resource} will not come back as a replica on {node}{detail}"},
    {cause_kind::moves_back, "{resource} reached {node}, but its scores now prefer {nodes}, so it moves again. Use "
                             "`troupe move` to keep it on {node}"},
};

std::string source_text(const cause& c) {
  if (c.nodes.empty()) return fmt::format("{0} is not running. Run `troupe why {0}`", c.name);
  return fmt::format("{} is active on {}, not on {}", c.name, join_names(c.nodes), c.node.text);
}

} // namespace switchover_text

description describe(const switchover& what, const switchover_progress& p) {
  const auto& from = p.route.from.text;
  const auto& to = p.route.to.empty() ? what.to : p.route.to;
  description out{.title = "switchover of " + what.subject + (to.empty() ? "" : " to " + to.text),
                  .resource = resource_name{what.subject}};
  const auto step = [&](std::string_view word, std::string text) {
    out.step = word;
    out.step_text = std::move(text);
    return out;
  };
  switch (p.phase) {
  case switchover_phase::checking: break;
  case switchover_phase::moving: return step("move", fmt::format("moving from {} to {}", from, to.text));
  case switchover_phase::confirming: return step("confirm", "confirming the placement on " + to.text);
  case switchover_phase::returning: return step("return", (p.returned ? "returned to " : "returning to ") + from);
  }
  return step("check", "checking the target");
}

std::string explain(const switchover&, const cause& c) {
  using switchover_text::sentences;
  if (c.kind == cause_kind::not_on_source) return switchover_text::source_text(c);
  const auto* found = std::ranges::find_if(sentences, [&](const auto& each) { return c.kind == each.first; });
  if (found == std::end(sentences)) return {};
  const auto nodes = c.nodes.empty() ? std::string("no node") : join_names(c.nodes);
  const auto dependency = c.resources.empty() ? std::string() : c.resources.front().text;
  const auto detail = c.detail.empty() ? std::string() : ": " + c.detail;
  return fmt::format(fmt::runtime(found->second), fmt::arg("name", c.name), fmt::arg("resource", c.resource.text),
                     fmt::arg("node", c.node.text), fmt::arg("nodes", nodes), fmt::arg("dependency", dependency),
                     fmt::arg("count", c.count), fmt::arg("total", c.total), fmt::arg("blocked", blocked_text(c)),
                     fmt::arg("detail", detail));
}

} // namespace troupe::operations
