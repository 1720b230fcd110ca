#include "tools/troupe/compat/level_9/removal_steps.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli::setup {

namespace removal_detail {

using console::presence;

std::size_t other_votes_online(const console::cluster_status& c, const node_name& node) {
  return static_cast<std::size_t>(std::ranges::count_if(c.members, [&](const console::member_line& m) {
    return m.node != node && m.here == presence::joined &&
           std::ranges::count(c.voters, m.node, &console::voter_line::node) > 0;
  }));
}

bool in_standby(const console::cluster_status& c, const node_name& node) {
  return std::ranges::any_of(c.directives, [&](const console::directive_line& d) {
    return d.kind == command::directive_kind::standby && d.subject == node.text;
  });
}

} // namespace removal_detail

result<removal_step> next_removal_step(const console::node_status& status, const node_name& node) {
  using namespace removal_detail;
  const auto& c = status.cluster.value();
  auto member = std::ranges::find(c.members, node, &console::member_line::node);
  if (member == c.members.end()) return failure(node.text + " is not in the cluster");
  if (c.members.size() == 1)
    return failure(node.text + " is the only node. To discard the cluster, stop trouped and empty its data directory.");
  if (node == status.node) return failure("a node cannot remove itself. Run this command on another node.");
  if (status.unled) return failure("no quorum. Run `troupe status` for the next step.");

  bool holds = std::ranges::count(c.holders, node, &console::holder_line::node) > 0;
  bool awaited = member->here == presence::never_seen && member->not_probed > 0;
  bool is_off =
      member->here == presence::never_seen || member->here == presence::left || member->here == presence::down;
  if (member->here != presence::joined && (!is_off || holds || awaited))
    return failure(fmt::format("{0} is offline, but not known to be stopped. Start trouped there, or power the machine "
                               "off and run `troupe fence {0} --confirmed-off --reason TEXT`.",
                               node.text));

  // A single voter, or one of an even number, gives up its vote first. Any other one is replaced afterwards.
  bool votes = std::ranges::count(c.voters, node, &console::voter_line::node) > 0;
  bool vote_goes_first = votes && !is_off && !member->witness && (c.voters.size() == 1 || c.voters.size() % 2 == 0);
  auto total = c.voters.size() - (vote_goes_first ? 1 : 0);
  if (auto online = other_votes_online(c, node); votes && total > 0 && 2 * online <= total)
    return failure(
        fmt::format("without {} only {} of {} votes are online, which is no quorum. Bring the offline voters "
                    "online first.",
                    node.text, online, total));

  if (is_off) return removal_step::unconfigure;
  if (!member->witness && !in_standby(c, node)) return removal_step::standby;
  if (holds) return removal_step::drain;
  return vote_goes_first ? removal_step::transfer_vote : removal_step::shut_down;
}

} // namespace troupe::cli::setup
