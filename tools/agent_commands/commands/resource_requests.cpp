// Move, ban, clear, cleanup, restart and wait.
#include "messages/operations/text.hpp"
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/commands/crm_resource.hpp"
#include "tools/agent_commands/resource_text.hpp"
#include "tools/agent_commands/views/cib.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

using command::directive_kind;

// Of a promotable resource with several instances, only the promoted ones count.
static std::set<node_name> current_nodes(session& s, const resource_target& target, bool only_promoted) {
  std::set<node_name> all, promoted;
  for (const auto& h : s.cluster().holders) {
    if (std::ranges::count(target.members, h.resource, &config::resource::name) == 0) continue;
    all.insert(h.node);
    if (is_promoted(h)) promoted.insert(h.node);
  }
  return only_promoted || !promoted.empty() ? promoted : all;
}

static std::optional<stamp> announce_expiry(session& s, const resource_request& r) {
  if (!r.lifetime) return {};
  stamp end = s.now() + *r.lifetime;
  if (!r.quiet) s.print("Migration will take effect until: " + iso_date_text(end));
  return end;
}

static void ban_from(session& s, const resource_request& r, const resource_target& target, const node_name& node) {
  bool promoted = r.promoted && target.is_promotable();
  command::directive ban{
      .kind = directive_kind::ban, .subject = target.name, .expires = announce_expiry(s, r), .node = node};
  if (promoted) ban.role = config::role::promoted;
  s.direct(ban);
  if (!r.quiet)
    s.print(fmt::format("WARNING: {0} is banned from {1}, even if {1} is the last node. To undo this, run "
                        "`crm_resource --clear -r {0}`.",
                        r.id, node.text));
}

void ban_resource(session& s, const resource_request& r) {
  auto target = managed_target(s, r.id);
  if (r.promoted && !target.is_promotable()) throw command_error(usage, r.id + " is not promotable. Omit --promoted.");
  if (!r.node.empty()) return ban_from(s, r, target, s.node_named(r.node));
  auto nodes = current_nodes(s, target, r.promoted);
  if (nodes.size() != 1)
    throw command_error(
        usage, fmt::format("Resource '{}' not moved: active in {} locations. Name a node.", r.id, nodes.size()));
  ban_from(s, r, target, *nodes.begin());
}

void move_resource(session& s, const resource_request& r) {
  if (r.node.empty()) return ban_resource(s, r);
  auto target = managed_target(s, r.id);
  auto to = s.node_named(r.node);
  auto nodes = current_nodes(s, target, r.promoted && target.is_promotable());
  if (nodes == std::set{to} && !r.force) throw command_error(already_exists, r.id + " is already active on " + to.text);
  bool bans_source = r.force && nodes.size() == 1 && !nodes.contains(to);
  s.direct({.kind = directive_kind::move, .subject = target.name, .to = to, .expires = announce_expiry(s, r)});
  for (const auto& d : s.cluster().directives)
    if (d.kind == directive_kind::ban && d.subject == target.name && d.node == to)
      s.direct({.kind = d.kind, .subject = d.subject, .lifted = true, .node = to});
  if (bans_source) ban_from(s, r, target, *nodes.begin());
}

void clear_resource(session& s, const resource_request& r) {
  if (r.expired) return; // the cluster removes expired requests itself
  auto target = managed_target(s, r.id);
  auto node = r.node.empty() ? node_name{} : s.node_named(r.node);
  for (const auto& d : s.cluster().directives) {
    bool ban = d.kind == directive_kind::ban && (node.empty() || d.node == node);
    bool move = d.kind == directive_kind::move && (node.empty() || d.to == node || r.force);
    if (d.subject != target.name || (!ban && !move)) continue;
    s.direct({.kind = d.kind, .subject = d.subject, .lifted = true, .node = d.node});
    if (!r.quiet) s.print("Removing constraint: " + constraint_id(s.configuration(), d));
  }
  // Locations have no IDs, so one that came from a ban or a move cannot be told from one that an operator wrote.
  for (const auto& l : s.configuration().locations) {
    if (l.what != target.name || l.node.empty() || (!node.empty() && l.node != node) ||
        !(l.weight.must() || l.weight.must_not()))
      continue;
    s.warn(fmt::format("The [[location]] of {} on {} with score {} stays. To remove it, run `troupe edit`.", l.what,
                       l.node.text, score_text(l.weight)));
  }
}

void clean_up_resource(session& s, const resource_request& r) {
  auto node = r.node.empty() ? node_name{} : s.node_named(r.node);
  bool has_failures =
      std::ranges::count(s.cluster().failures, resource_name{r.id}, &console::failure_line::resource) > 0;
  auto name = r.id.empty() || has_failures ? r.id : managed_target(s, r.id).name; // it may be no longer configured
  // As in Pacemaker, a member stands for its whole group unless --force is given.
  if (const auto* group = group_of(s.configuration(), name); group != nullptr && !r.force) name = group->name.text;
  s.submit(console::order{command::cleanup{resource_name{name}, node}});
  if (!r.quiet)
    s.print(fmt::format("Cleaned up {} on {}", name.empty() ? "all resources" : name,
                        node.empty() ? "all nodes" : node.text));
}

// Returns false if the restart is still in progress after `timeout`.
static bool restart_by_operation(session& s, const operations::restart& what, duration timeout) {
  const auto note = s.called_by_agent() ? "requested by the agent of " + s.from.resource : "";
  const auto [id, refused] = s.ask<console::ordered>(console::order{command::operation_requested{what, note}}).what;
  if (refused != refusal::none) throw command_error(error, std::string(plain_text(refused)));
  const console::ask_operations question{id};
  return s.poll(timeout, [&] {
    const auto found = s.ask<console::operation_list>(question).lines;
    if (found.empty()) throw command_error(error, "the result of the restart is unknown. Check `troupe history`.");
    const auto& line = found.front();
    if (!line.ended || line.ended == operations::ending::succeeded) return line.ended.has_value();
    throw command_error(error, fmt::format("{} {}: {}.", line.title, operations::name_of(*line.ended),
                                           line.why ? line.why->text : "no reason was recorded"));
  });
}

void restart_resource(session& s, const resource_request& r) {
  auto target = managed_target(s, r.id);
  const auto node = r.node.empty() ? node_name{} : s.node_named(r.node);
  if (!restart_by_operation(s, {target.name, node, r.force}, r.timeout))
    throw command_error(timed_out, "timed out: the restart is still in progress. Check `troupe status`.");
}

void wait_until_idle(session& s, const resource_request& r) {
  const auto is_idle = [&] { return s.is_idle(); };
  if (!s.poll(r.timeout, is_idle))
    throw command_error(timed_out, "timed out: actions are still outstanding. Check `troupe status`.");
}

} // namespace troupe::agent_commands
