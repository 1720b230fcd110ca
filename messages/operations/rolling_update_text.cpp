#include "messages/causes/kinds.hpp"
#include "messages/console/procedure_text.hpp"
#include "messages/operations/text.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

namespace troupe::operations {

namespace rolling_text_detail {

using command::rolling_step;

std::string step_text(rolling_step step, const std::string& node) {
  switch (step) {
  case rolling_step::check: return "checking that the cluster can spare " + node;
  case rolling_step::drain: return "moving resources off " + node;
  case rolling_step::command: return "running the command on " + node;
  case rolling_step::rejoin: return "checking that " + node + " is back";
  case rolling_step::restore: break;
  }
  return "returning " + node + " to service";
}

// {0} is the node, {1} the resource, {2} the detail, and {3} the detail in parentheses.
constexpr std::pair<cause_kind, std::string_view> texts[] = {
    {cause_kind::update_unfinished,
     "an earlier rolling update is not complete, and stands at {0}. Add --resume, or run "
     "`troupe rolling --cancel`"},
    {cause_kind::nothing_to_resume, "there is no unfinished rolling update"},
    {cause_kind::no_node_left, "no node is left to update. Check --node and --exclude"},
    {cause_kind::not_begun, "the update of {0} has not begun. Use --exclude {0} to leave it out"},
    {cause_kind::taken_over, "another `troupe rolling` has resumed the update. Check `troupe status`"},
    {cause_kind::client, "`troupe rolling` has not reported on {0} yet"},
    {cause_kind::client_gone, "`troupe rolling` has ended before it updated {0}. Run it again with --resume"},
    {cause_kind::login_failed, "the ssh login to {0} failed. Fix ssh, then run `troupe rolling` with --resume"},
    {cause_kind::command_running, "the command has not ended on {0}"},
    {cause_kind::command_failed,
     "the command failed on {0}: {2}. Fix the cause, then run `troupe rolling` with --resume"},
    {cause_kind::node_fenced,
     "{0} was fenced during its update, which may be incomplete. Check {0}, then run `troupe rolling` with --resume"},
    {cause_kind::unclean_reboot,
     "{0} has rebooted without a graceful shutdown, so the result of the command is unknown. "
     "Check {0}, then run `troupe rolling` with --resume"},
    {cause_kind::not_rebooted, "{0} has not rebooted"},
    {cause_kind::pausing, "checking that {0} stays online"},
    {cause_kind::shutdown_check, "checking over ssh that {0} is not about to shut down"},
    {cause_kind::result_unknown,
     "{0} has not rebooted after the connection was closed, so the result of the command is "
     "unknown. Check {0}, then run `troupe rolling` with --resume"},
    {cause_kind::failed_after_command, "{1} failed on {0} after the command{3}. Run `troupe why {1}`"},
    {cause_kind::node_lost, "{0} was lost during the update. Check {0}, then run `troupe rolling` with --resume"},
    {cause_kind::reserved_for_command,
     "the update has stopped, but {0} stays reserved, because the command may still run there or reboot it. Wait, or "
     "check {0} and run `troupe rolling --cancel --force`"},
    {cause_kind::reserved_for_check,
     "the update has stopped, but {0} stays reserved until `troupe rolling` finds no shutdown scheduled there. Wait, "
     "or check {0} and run `troupe rolling --cancel --force`"},
};

// The other changes within a step have no released entry.
bool begins_step(const rolling_update_progress& p, entry_kind by) {
  if (by != entry_kind::advanced) return by == entry_kind::reported && p.step == rolling_step::rejoin && !p.stays_up;
  return p.step != rolling_step::rejoin && !p.restored;
}

} // namespace rolling_text_detail

description describe(const rolling_update&, const rolling_update_progress& p) {
  description d{.title = "rolling update", .step = console::rolling_step_name(p.step)};
  if (p.remaining.empty()) return d;
  d.node = p.remaining.front();
  d.step_text = rolling_text_detail::step_text(p.step, d.node.text);
  return d;
}

std::string explain(const rolling_update& what, const cause& c) {
  using namespace rolling_text_detail;
  const auto aside = c.detail.empty() ? "" : " (" + c.detail + ")";
  for (const auto& [kind, text] : texts)
    if (kind == c.kind) return fmt::format(fmt::runtime(text), c.node.text, c.resource.text, c.detail, aside);
  if (c.kind == cause_kind::only_voter)
    return quorum_loss_text(c) + ". Add a witness or a fence device for each node, or add --allow-outage";
  if (c.kind == cause_kind::voter_offline)
    return quorum_loss_text(c) + ". Bring the other voters online, or add --allow-outage";
  if (c.kind == cause_kind::last_copy || c.kind == cause_kind::last_primary)
    return cause_text(c) + (what.allow_outage ? ". --allow-outage covers only resources that had no other node when "
                                                "the update began"
                                              : ". To accept the outage, begin the update with --allow-outage");
  if (c.kind != cause_kind::outage || c.resources.empty()) return {};
  auto names = join_names(c.resources);
  return fmt::format("{} will be unavailable while {} is drained", names.substr(0, max_cause_detail), c.node.text);
}

void project_event(const rolling_update&, const record& after, entry_kind by, console::event_data& entry) {
  using console::event_kind;
  const auto& p = std::get<rolling_update_progress>(after.step);
  if (!after.admitted) return;
  if (after.result && (after.result->how == ending::succeeded || after.result->how == ending::cancelled)) {
    entry = {.kind = event_kind::rolling_ended, .request = after.id, .cause = std::string(name_of(after.result->how))};
    return;
  }
  const bool stopped = after.result && by != entry_kind::cancelled;
  if (!stopped && (after.result || after.waits_for || !rolling_text_detail::begins_step(p, by))) return;
  entry = {.kind = stopped ? event_kind::rolling_stopped : event_kind::rolling_step,
           .node = p.remaining.at(0),
           .request = after.id,
           .value = std::string(console::rolling_step_name(p.step)),
           .cause = stopped ? std::string(entry.cause) : after.note};
}

} // namespace troupe::operations
