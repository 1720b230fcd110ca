#include "tools/client/views/progress_text.hpp"

#include "tools/client/views/status/sites.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace progress_detail {

using console::cluster_status;

std::string standby_progress(const cluster_status& c, const node_name& node) {
  auto why = console::request_obstacle(c, {.kind = command::directive_kind::standby, .subject = node.text});
  auto left = std::ranges::count(c.holders, node, &console::holder_line::node);
  if (left == 0) return fmt::format("No resources are known to be active on {}.", node.text);
  if (!why.empty()) return fmt::format("Cannot drain {} yet: {}", node.text, why);
  return fmt::format("{} still on {} and will be moved or stopped. {}",
                     left == 1 ? "1 resource is" : fmt::format("{} resources are", left), node.text, follow_progress);
}

} // namespace progress_detail

std::string progress_text(const console::cluster_status& cluster, const command::directive& request) {
  if (request.kind == command::directive_kind::standby && names_site(cluster, request.subject)) {
    std::vector<std::string> lines;
    for (const auto& m : cluster.members)
      if (m.site == request.subject) lines.push_back(progress_detail::standby_progress(cluster, m.node));
    return fmt::format("{}", fmt::join(lines, "\n"));
  }
  if (request.kind == command::directive_kind::standby)
    return progress_detail::standby_progress(cluster, node_name{request.subject});
  auto why = console::request_obstacle(cluster, request);
  if (why.empty()) return follow_progress;
  const auto* change = request.role == config::role::stopped ? "stop" : "start";
  return fmt::format("Cannot {} {} yet: {}", request.kind == command::directive_kind::target_role ? change : "move",
                     request.subject, why);
}

} // namespace troupe::cli
