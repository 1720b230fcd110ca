#include "tools/troupe/directive_options.hpp"

#include "actors/console/health/status_rows.hpp"
#include "tools/client/views/progress_text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/change_flags.hpp"

#include <fmt/format.h>

namespace troupe::cli {

// `instances`: holders of a status, or the end of a plan.
static std::set<node_name> nodes_running(const console::cluster_status& c, const auto& instances,
                                         const std::string& subject, bool promoted) {
  std::set<node_name> nodes;
  for (const auto& s : c.services)
    if (settle::is_named(s, subject))
      for (const auto& each : instances)
        if (each.resource == s.resource && (!promoted || each.role == config::role::promoted)) nodes.insert(each.node);
  return nodes;
}

result<node_name> current_node(const console::cluster_status& c, const std::string& subject, bool promoted) {
  if (std::ranges::none_of(c.services, [&](const auto& s) { return settle::is_named(s, subject); }))
    return failure("there is no resource or group '" + subject + "'. Run `troupe status` to list the names.");
  const auto nodes = nodes_running(c, c.holders, subject, promoted);
  if (nodes.size() == 1) return *nodes.begin();
  const auto* state = promoted ? "promoted" : "running";
  if (nodes.empty()) return failure(fmt::format("{} is not {}. Name a node.", subject, state));
  return failure(fmt::format("{} is {} on {} nodes. Name a node.", subject, state, nodes.size()));
}

// Plans the request as a location constraint with this weight.
static result<std::set<node_name>> nodes_after(const talk_options& o, const console::cluster_status& c,
                                               const std::string& subject, const node_name& node, bool promoted,
                                               score weight) {
  auto now = settle::query<console::config_answer>(o, console::ask_config{});
  if (!now) return failure(now.error().reason);
  auto what = subject;
  for (const auto& g : now->configuration.groups)
    if (g.clone && std::ranges::count(g.members, resource_name{subject}) > 0) what = g.name.text;
  now->configuration.locations.push_back({.what = what, .node = node, .weight = weight, .promoted = promoted});
  const auto plan =
      settle::query<console::plan_answer>(o, console::ask_plan{.configuration = std::move(now->configuration)});
  if (!plan) return failure(plan.error().reason);
  if (!plan->refused.empty()) return failure(plan->refused);
  return nodes_running(c, plan->after, subject, promoted);
}

result<node_name> best_other_node(const talk_options& o, const console::cluster_status& c, const std::string& subject) {
  const bool promoted = std::ranges::any_of(c.services, [&](const auto& s) {
    return settle::is_named(s, subject) && s.promotable && s.wanted == config::role::promoted;
  });
  auto from = current_node(c, subject, promoted);
  if (!from) return from;
  const command::directive ban{.kind = command::directive_kind::ban,
                               .subject = subject,
                               .role = promoted ? config::role::promoted : config::role::stopped,
                               .node = *from};
  if (auto why = request_obstacle(c, ban); !why.empty()) return failure("cannot move " + subject + ": " + why);
  auto nodes = nodes_after(o, c, subject, *from, promoted, score{-score::limit});
  if (!nodes) return failure("cannot choose a node: " + nodes.error().text);
  nodes->erase(*from);
  if (nodes->empty())
    return failure(
        fmt::format("{0} stays on {1}: no other node can take it over. Run `troupe why {0}`.", subject, from->text));
  const auto& best = *nodes->begin();
  // An earlier move would distort the plan, although the new one replaces it.
  if (find_directive(c, command::directive_kind::move, subject) != nullptr) return best;
  if (const auto after = nodes_after(o, c, subject, best, promoted, score::infinity()); after && after->contains(*from))
    return failure(fmt::format("{0} stays on {1}: its score there is infinite. Run `troupe ban {0} {1}{2}` instead.",
                               subject, from->text, promoted ? " --promoted" : ""));
  return best;
}

} // namespace troupe::cli
