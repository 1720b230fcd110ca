#include "actors/cluster/rules/observed_roles.hpp"

#include "actors/cluster/holdings.hpp"
#include "agents/ocf/exit_codes.hpp"

#include <vector>

namespace troupe::cluster::rules {

namespace observed_roles {

using config::role;

constexpr auto not_running = static_cast<std::int32_t>(agents::ocf::code::not_running);

// 0: the resource is not promotable.
std::uint32_t most_promoted(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  return configured != nullptr ? configured->may.promoted_max : 0;
}

std::uint32_t count_promoted(const state& s, const resource_name& resource) {
  std::uint32_t count = 0;
  for_each_holder_of(s, resource,
                     [&](const holder_key&, const holder& h) { count += h.role == role::promoted ? 1 : 0; });
  return count;
}

std::optional<role> role_found_by(const command::monitored& result) {
  if (result.healthy || result.call.end == command::call_end::timed_out) return std::nullopt;
  if (result.exit_code == command::exit_running_promoted) return role::promoted;
  return result.exit_code == 0 ? std::optional{role::started} : std::nullopt;
}

} // namespace observed_roles

// If only its node is in maintenance, a demoted primary keeps its role. Otherwise the cluster would promote another
// instance, although the operator may be about to promote this one again [K2].
bool observe_role(transaction& t, const holder_key& key, const command::monitored& result) {
  using namespace observed_roles;
  const auto& s = t.now();
  const auto found = role_found_by(result);
  const auto& h = s.find(key)->value;
  if (!found || *found == h.role || h.open || most_promoted(s, key.resource) == 0) return false;
  const auto node = *found == role::promoted ? key.node : node_name{};
  if (!left_alone(s, key.resource, node, group_of(s, key.resource))) return false;
  t.update(key, [&](holder& changed) {
    changed.now = running{};
    changed.role = *found;
  });
  return true;
}

void drop_replaced_primaries(transaction& t, const resource_name& resource) {
  using namespace observed_roles;
  const auto& s = t.now();
  const auto most = most_promoted(s, resource);
  if (most == 0 || count_promoted(s, resource) <= most) return;
  const auto group = group_of(s, resource);
  std::vector<holder_key> replaced;
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    const auto* up = std::get_if<running>(&h.now);
    if (up != nullptr && !up->healthy && (up->exit_code == 0 || up->exit_code == not_running) && !h.open &&
        h.role == role::promoted && left_alone(s, resource, key.node, group))
      replaced.push_back(key);
  });
  for (const auto& key : replaced) t.update(key, [](holder& h) { h.role = role::started; });
}

bool may_be_unseen_primary(const state& s, const holder_key& key, const holder& h) {
  return observed_roles::most_promoted(s, key.resource) > 0 && h.role != config::role::promoted && !h.open &&
         std::holds_alternative<running>(h.now) && key.boot == member_of(s, key.node)->boot;
}

} // namespace troupe::cluster::rules
