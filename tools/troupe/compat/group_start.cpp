#include "tools/troupe/compat/group_start.hpp"

#include <algorithm>

namespace troupe::cli::group_compat {

std::string lift_own_stops(const talk_options& given, const console::node_status& s, const std::string& group) {
  using command::origin_kind;
  if (!s.cluster || has(s.cluster->level, feature::directive_claims)) return {};
  for (const auto& d : s.cluster->directives) {
    auto line = std::ranges::find(s.cluster->services, resource_name{d.subject}, &console::service_line::resource);
    bool own = d.kind == command::directive_kind::target_role &&
               (d.origin.kind == origin_kind::failure_policy || d.origin.kind == origin_kind::shutdown_lock);
    if (!own || line == s.cluster->services.end() || line->group != group) continue;
    command::directive lifted{.kind = d.kind, .subject = d.subject, .lifted = true};
    if (auto why = ordered(given, console::order{lifted}); !why.empty()) return d.subject + " stays stopped: " + why;
  }
  return {};
}

} // namespace troupe::cli::group_compat
