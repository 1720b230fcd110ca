#include "actors/console/inquiry/request_effects.hpp"

#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/newest_request.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::console {

// The kernel stores no needless start, but a start can become needless when the configuration or its group changes.
static start_effect effect_of_start(const cluster::state& s, const cluster::directive_key& key,
                                    const cluster::directive& d) {
  if (key.kind != command::directive_kind::target_role || d.role == config::role::stopped) return start_effect::other;
  const auto& members = s.model().named(key.subject).members;
  if (members.empty() || !d.other_claims.empty()) return start_effect::other;
  if (cluster::rules::is_needless_start(s, cluster::request_for(key, d))) return start_effect::none;
  const auto is_stopped = [](const config::subject* m) { return m->as_resource->target == config::role::stopped; };
  return std::ranges::any_of(members, is_stopped) ? start_effect::overrides_configuration : start_effect::other;
}

void add_request_effects(cluster_status& out, const cluster::state& s) {
  for (auto& line : out.directives) {
    const cluster::directive_key key{line.kind, line.subject, line.node};
    line.version = s.version_of(key);
    line.effect = effect_of_start(s, key, s.find(key)->value);
  }
}

} // namespace troupe::console
