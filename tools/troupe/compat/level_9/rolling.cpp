#include "tools/troupe/compat/level_9/rolling.hpp"

#include "tools/troupe/compat/level_9/rolling_node_update.hpp"
#include "tools/troupe/compat/level_9/rolling_spare.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

namespace troupe::cli::rolling {

// Replicas are updated before primaries. The local node comes last, because its reboot ends this process.
static result<node_list> choose_nodes(const options& o, const console::node_status& s,
                                      const command::rolling_progress& resumed) {
  const auto& c = *s.cluster;
  for (const auto* names : {&o.nodes, &o.excluded})
    for (const auto& name : *names)
      if (find_member(c, node_name{name}) == nullptr)
        return failure("there is no node '" + name + "'. Run `troupe status` to list the names.");
  auto nodes = resumed.remaining;
  for (const auto& name : o.nodes)
    if (std::ranges::count(nodes, node_name{name}) == 0) nodes.push_back(node_name{name});
  if (nodes.empty()) {
    for (const auto& m : c.members) nodes.push_back(m.node);
    std::stable_partition(nodes.begin(), nodes.end(), [&](const auto& node) {
      return std::ranges::none_of(c.holders,
                                  [&](const auto& h) { return h.node == node && h.role == config::role::promoted; });
    });
  }
  std::erase_if(nodes, [&](const auto& node) {
    return find_member(c, node) == nullptr || std::ranges::count(o.excluded, node.text) > 0;
  });
  if (nodes.empty()) return failure("no node is left to update. Check --node and --exclude.");
  const bool begun = resumed.step != command::rolling_step::check && nodes.front() == resumed.remaining.at(0);
  std::stable_partition(nodes.begin() + (begun ? 1 : 0), nodes.end(), [&](const auto& node) { return node != s.node; });
  return nodes;
}

// Finds what would stop the update halfway, before anything changes.
static verdict check_all(const options& o, const node_list& nodes, const node_name& self) {
  if (auto v = settle::wait_for(o, {}, progress_printer(o)); !v.reached()) return v;
  for (const auto& node : nodes) {
    std::set<resource_name> stopping;
    if (auto v = settle::poll_until(
            o.settle_timeout, [&] { return check_spare(o, node, stopping); }, progress_printer(o));
        !v.reached())
      return v;
    for (const auto& r : stopping)
      announce(o, fmt::format("{} will be unavailable while {} is drained.", r.text, node.text));
    if (auto shell = remote_shell::connect(o, node, node == self); !shell) return stop_because(shell.error().text);
  }
  return {};
}

static int update_all(const options& o, run_record& record, const node_name& self) {
  auto& p = record.progress;
  node_list done;
  while (!p.remaining.empty()) {
    const auto node = p.remaining.front();
    if (auto v = update_node(o, record, self); !v.reached()) {
      const bool resumable = record.release();
      const int status = conclude(o, v, done, p.remaining);
      if (resumable)
        fail(
            fmt::format("the update has stopped at {}{}. Fix the cause, then run `troupe rolling --resume -- COMMAND`.",
                        node.text, p.step == command::rolling_step::check ? "" : ", which may still be in standby"));
      return status;
    }
    announce(o, node.text + ": done");
    done.push_back(node);
    p = {.remaining = {p.remaining.begin() + 1, p.remaining.end()}};
  }
  const auto v = record.finish();
  if (v.reached()) announce(o, "Rolling update completed.");
  return conclude(o, v, done, {});
}

int run_update_in_client(const options& o, const console::node_status& s,
                         const std::optional<command::rolling_progress>& stored) {
  run_record record(o, stored);
  auto& p = record.progress;
  const auto nodes = choose_nodes(o, s, p);
  if (!nodes) return fail(o, nodes.error().text);
  if (stored && nodes->front() != p.remaining.front()) p = {};
  p.remaining = *nodes;
  if (o.skip && p.step == command::rolling_step::check)
    return fail(
        o, fmt::format("the update of {0} has not begun. Use --exclude {0} to leave it out.", nodes->front().text));
  if (o.skip) p.step = command::rolling_step::restore;
  announce_plan(o, *nodes);
  if (auto v = stored ? verdict{} : check_all(o, *nodes, s.node); !v.reached()) return conclude(o, v, {}, *nodes);
  if (o.dry_run) {
    announce(o, "Dry run: nothing was changed.");
    return conclude(o, {}, {}, *nodes);
  }
  if (!is_confirmed(o)) return fail_unconfirmed(o);
  return update_all(o, record, s.node);
}

} // namespace troupe::cli::rolling
