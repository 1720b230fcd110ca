#include "tools/client/views/progress_text.hpp"

#include "tools/client/views/status/sites.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace progress_detail {

using command::directive_kind;
using console::cluster_status;

bool has_request(const cluster_status& c, directive_kind kind, const std::string& subject) {
  return std::ranges::any_of(c.directives, [&](const auto& d) { return d.kind == kind && d.subject == subject; });
}

bool is_online(const cluster_status& c, const node_name& node) {
  auto member = std::ranges::find(c.members, node, &console::member_line::node);
  return member != c.members.end() && member->here == console::presence::joined;
}

// The functions below return an obstacle and its fix, or nothing.
std::string maintenance_of(const cluster_status& c, const std::string& subject) {
  if (has_request(c, directive_kind::maintenance, ""))
    return "the cluster is in maintenance. Run `troupe maintenance off`.";
  if (has_request(c, directive_kind::maintenance, subject))
    return fmt::format("{0} is in maintenance. Run `troupe maintenance off {0}`.", subject);
  return {};
}

std::string resource_obstacle(const cluster_status& c, const console::service_line& s) {
  for (const auto& subject : {s.resource.text, s.group})
    if (auto why = maintenance_of(c, subject); !why.empty()) return why;
  return s.managed ? "" : s.resource.text + " is unmanaged. Set `managed = true` in its configuration.";
}

std::string node_obstacle(const cluster_status& c, const node_name& node) {
  if (!is_online(c, node)) return node.text + " is not online. Check `troupe status`.";
  return maintenance_of(c, node.text);
}

std::string obstacle(const cluster_status& c, const command::directive& request) {
  bool moves = request.kind == directive_kind::move;
  for (const auto& s : c.services) {
    if (s.resource.text != request.subject && s.group != request.subject) continue;
    if (auto why = resource_obstacle(c, s); !why.empty()) return why;
    if (moves && s.wanted == config::role::stopped)
      return fmt::format("{} is stopped. Run `troupe start {}`.", s.resource.text, request.subject);
  }
  if (!moves) return request.node.empty() ? "" : maintenance_of(c, request.node.text);
  for (const auto& d : c.directives)
    if (d.kind == directive_kind::ban && d.subject == request.subject && d.node == request.to)
      return fmt::format("{0} is banned from {1}. Run `troupe unban {0} {1}`.", d.subject, d.node.text);
  if (has_request(c, directive_kind::standby, request.to.text))
    return fmt::format("{0} is in standby. Run `troupe unstandby {0}`.", request.to.text);
  return node_obstacle(c, request.to);
}

std::string drain_obstacle(const cluster_status& c, const node_name& node) {
  auto why = node_obstacle(c, node);
  for (const auto& h : c.holders) {
    if (h.node != node) continue;
    auto s = std::ranges::find(c.services, h.resource, &console::service_line::resource);
    if (why.empty() && s != c.services.end()) why = resource_obstacle(c, *s);
  }
  return why;
}

std::string standby_progress(const cluster_status& c, const node_name& node) {
  auto why = drain_obstacle(c, node);
  auto left = std::ranges::count(c.holders, node, &console::holder_line::node);
  if (left == 0) return fmt::format("No resources are known to be active on {}.", node.text);
  if (!why.empty()) return fmt::format("Cannot drain {} yet: {}", node.text, why);
  return fmt::format("{} still on {} and will be moved or stopped. {}",
                     left == 1 ? "1 resource is" : fmt::format("{} resources are", left), node.text, follow_progress);
}

} // namespace progress_detail

std::string request_obstacle(const console::cluster_status& cluster, const command::directive& request) {
  if (request.kind == command::directive_kind::standby)
    return progress_detail::drain_obstacle(cluster, node_name{request.subject});
  return progress_detail::obstacle(cluster, request);
}

std::string progress_text(const console::cluster_status& cluster, const command::directive& request) {
  if (request.kind == command::directive_kind::standby && names_site(cluster, request.subject)) {
    std::vector<std::string> lines;
    for (const auto& m : cluster.members)
      if (m.site == request.subject) lines.push_back(progress_detail::standby_progress(cluster, m.node));
    return fmt::format("{}", fmt::join(lines, "\n"));
  }
  if (request.kind == command::directive_kind::standby)
    return progress_detail::standby_progress(cluster, node_name{request.subject});
  auto why = progress_detail::obstacle(cluster, request);
  if (why.empty()) return follow_progress;
  const auto* change = request.role == config::role::stopped ? "stop" : "start";
  return fmt::format("Cannot {} {} yet: {}", request.kind == command::directive_kind::target_role ? change : "move",
                     request.subject, why);
}

} // namespace troupe::cli
