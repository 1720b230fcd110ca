#include "actors/cluster/requests/tickets.hpp"

#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/config/ticket.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace ticket_detail {

std::vector<resource_name> resources_of(const config::cluster& c, const std::string& subject) {
  const auto group = std::ranges::find(c.groups, config::group_name{subject}, &config::group::name);
  return group != c.groups.end() ? group->members : std::vector{resource_name{subject}};
}

} // namespace ticket_detail

bool needs_ticket(const config::cluster& c, const std::string& subject, const std::string& name,
                  std::optional<config::ticket_loss> with_policy) {
  const auto named = ticket_detail::resources_of(c, subject);
  return std::ranges::any_of(c.tickets, [&](const config::ticket& need) {
    if (need.name != name || with_policy.value_or(need.on_loss) != need.on_loss) return false;
    const auto dependents = ticket_detail::resources_of(c, need.what);
    return std::ranges::find_first_of(named, dependents) != named.end();
  });
}

std::set<std::string> configured_tickets(const config::cluster& c) {
  std::set<std::string> names;
  for (const auto& need : c.tickets) names.insert(need.name);
  for (const auto& attribute : spoken_of(c.locations))
    if (attribute.starts_with(config::ticket_prefix)) names.insert(attribute.substr(config::ticket_prefix.size()));
  return names;
}

ticket_consequences consequences_of_revoking(const state& s, const std::string& name) {
  ticket_consequences out;
  for (const auto& need : s.config().value.tickets) {
    if (need.name != name || need.on_loss == config::ticket_loss::stop) continue;
    const auto consider = [&](const holder_key& at, const holder& h) {
      if (need.promoted && h.role != config::role::promoted) return;
      const auto* m = member_of(s, at.node);
      if (need.on_loss == config::ticket_loss::freeze)
        out.frozen.insert(need.what);
      else if (m != nullptr && m->boot == at.boot && !is_past_fencing(s, at.node))
        out.fenced.insert(at.node);
    };
    for (const auto& r : ticket_detail::resources_of(s.config().value, need.what)) for_each_holder_of(s, r, consider);
  }
  return out;
}

bool can_power_off(const state& s, const node_name& node) {
  const auto switches = [&](const config::fence_device& d) { return config::switches_power_of(d, node); };
  const auto can_call = [&](const auto& m) { return m.first.node != node && acting_session(s, m.first.node); };
  return (is_guest(s, node) || std::ranges::any_of(s.config().value.devices, switches)) &&
         std::ranges::any_of(s.all<member_key>(), can_call);
}

} // namespace troupe::cluster
