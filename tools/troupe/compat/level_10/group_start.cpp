#include "tools/troupe/compat/level_10/group_start.hpp"

#include <algorithm>
#include <set>

namespace troupe::cli::group_compat {

std::string lift_member_requests(const talk_options& given, const console::cluster_status& c,
                                 const command::directive& request) {
  std::set<std::string> members;
  for (const auto& d : c.directives) {
    const auto line = std::ranges::find(c.services, resource_name{d.subject}, &console::service_line::resource);
    if (d.kind != request.kind || line == c.services.end() || line->group != request.subject) continue;
    const bool stops = d.role == config::role::stopped || request.role == config::role::stopped;
    if (d.role != request.role && (stops || line->promotable)) members.insert(d.subject);
  }
  for (const auto& member : members) {
    command::directive lifted{.kind = request.kind, .subject = member, .lifted = true};
    if (auto why = ordered(given, console::order{lifted}); !why.empty())
      return "cannot cancel the earlier request for " + member + ": " + why;
  }
  return {};
}

} // namespace troupe::cli::group_compat
