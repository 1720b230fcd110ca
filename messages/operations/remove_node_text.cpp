#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"

#include <fmt/format.h>

namespace troupe::operations {

description describe(const remove_node& what, const removal_progress& p) {
  const auto& node = what.node.text;
  const auto at = [&](std::string_view step, std::string text) {
    return description{"removal of " + node, step, std::move(text), what.node};
  };
  switch (p.step) {
  case removal_step::check: return at("check", "checking that the cluster can spare " + node);
  case removal_step::drain: return at("drain", "moving resources off " + node);
  case removal_step::transfer_vote: return at("transfer-vote", "transferring the vote of " + node);
  case removal_step::shut_down: return at("shut-down", "stopping trouped on " + node);
  case removal_step::release_vote: break;
  }
  return at("release-vote", "removing " + node + " from the configuration and the voters");
}

std::string explain(const remove_node& what, const cause& c) {
  const auto& node = what.node.text;
  if (c.kind == cause_kind::only_node)
    return node + " is the only node. To discard the cluster, stop trouped and empty its data directory";
  if (c.kind == cause_kind::own_node) return "a node cannot remove itself. Run this command on another node";
  if (c.kind == cause_kind::node_unclean)
    return fmt::format("{0} is offline, but not known to be stopped. Start trouped there, or power the machine off and "
                       "run `troupe fence {0} --confirmed-off --reason TEXT`",
                       node);
  if (c.kind == cause_kind::invalid_configuration)
    return "the configuration is invalid without " + node + ": " + c.detail;
  if (c.kind == cause_kind::still_votes)
    return node + " is no longer configured, but still counts as a voter. Bring the other voters online";
  if (c.kind == cause_kind::only_voter)
    return node + " has the only vote, and no online node can take it over. Bring another voter online first";
  if (c.kind == cause_kind::voter_offline)
    return fmt::format("without {} only {} of {} votes are online, which is no quorum. Bring the offline voters online "
                       "first",
                       node, c.count, c.total);
  return {};
}

void project_event(const remove_node& what, const record& after, entry_kind by, console::event_data& entry) {
  if (by == entry_kind::advanced && after.shutdown)
    entry = {.kind = console::event_kind::node_removal_requested, .node = what.node, .request = after.id};
}

} // namespace troupe::operations
