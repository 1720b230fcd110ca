#include "actors/cluster/ledger/history_context.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/address_reach.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/sites.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace {

std::vector<device_name> storage_device_names(const state& s, const node_name& target) {
  std::vector<device_name> out;
  for (const auto* device : config::storage_devices_of(s.config().value, target)) out.push_back(device->name);
  return out;
}

// The storage devices act alone on a level without power devices.
std::vector<device_name> devices_of_level(const state& s, const node_name& target, std::uint32_t level) {
  std::vector<device_name> out;
  if (level == by_its_machine) return out;
  for (const auto& device : s.config().value.devices)
    if (device.level == level && config::switches_power_of(device, target)) out.push_back(device.name);
  return out.empty() ? storage_device_names(s, target) : out;
}

std::vector<device_name> devices_of_attempt(const state& s, const node_name& target, log_index id) {
  const auto* found = s.find(attempt_key{target});
  if (found == nullptr || found->value.id != id) return {};
  return devices_of_level(s, target, found->value.level);
}

log_index operation_in(const state& after, const command::body& what) {
  if (const auto* c = std::get_if<command::operation_advanced>(&what)) return c->id;
  if (const auto* c = std::get_if<command::operation_cancelled>(&what)) return c->id;
  if (const auto* c = std::get_if<command::operation_reported>(&what)) return c->id;
  return after.index();
}

bool is_lost_and_clean(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  return m != nullptr && std::holds_alternative<lost>(m->here) && !is_unclean_if_lost(s, node) &&
         !may_be_revived(s, node);
}

history::command_context context_of_tracking(const state& after, const node_name& node) {
  history::command_context out;
  for (const auto* r : tracked_resources(after.config().value))
    for (const auto& condition : conditions_of(*r)) {
      const auto* found = condition.applies_to(node) ? result_of(after, node, condition.id) : nullptr;
      if (found != nullptr && address::has_failed(found->is))
        out.failed_conditions.push_back({r->name, condition.link.has_value(), found->cause});
      const auto* seen = neighbourhood_of(after, condition.id, node);
      if (seen == nullptr || seen->silent.empty()) continue;
      for (const auto& other : seen->reached.empty() ? std::vector{node} : seen->silent)
        if (reach_of(after, condition.id, other).is == reach::cut_off)
          out.failed_conditions.push_back({r->name, true, "other nodes cannot reach it on that network", other});
    }
  return out;
}

history::command_context context_of_expiry(const state& after, const std::vector<holder_key>& released) {
  const auto* lease = released.empty() ? nullptr : after.find(address_lease_key{released.front().node});
  if (lease == nullptr) return {};
  history::lease_expiry expiry{released.front().node, lease->value.lapsed_at, lease->value.terms.back().length};
  for (const auto& key : released) expiry.released.push_back(key.resource);
  return {.expiry = std::move(expiry), .is_clean = is_lost_and_clean(after, released.front().node)};
}

} // namespace

std::vector<conf::change> changes_since(const config::cluster& before, const state& after) {
  try {
    return conf::difference(before, after.config().value);
  } catch (const std::exception&) {
    return {};
  }
}

history::absence absence_of(const state& before, const command::body& what) {
  const auto* join = std::get_if<command::node_joined>(&what);
  const auto* m = join != nullptr ? member_of(before, join->node) : nullptr;
  if (m == nullptr || m->session == session_id{}) return history::absence::none;
  if (m->boot_mark != join->boot) return history::absence::reboot;
  const bool planned = std::holds_alternative<left>(m->here) || std::holds_alternative<detached>(m->here);
  return planned ? history::absence::planned : history::absence::unplanned;
}

history::command_context history_context(const state& after, const command::body& what,
                                         const std::vector<record_key>& touched) {
  if (served_in(what) != nullptr) return {};
  if (const auto* report = std::get_if<command::address_report>(&what))
    return std::holds_alternative<address::tracking_results>(report->what)
               ? context_of_tracking(after, report->node)
               : context_of_expiry(after, released_addresses(after, touched));
  if (const auto* loss = std::get_if<command::node_lost>(&what))
    return {.is_clean = is_lost_and_clean(after, loss->node)};
  if (command::concerns_operation(what)) {
    const auto* found = after.find(operation_key{operation_in(after, what)});
    if (found == nullptr || found->version != after.index()) return {};
    return {.operation = std::make_shared<const operations::record>(found->value)};
  }
  if (const auto* begun = std::get_if<command::fence_attempt>(&what))
    return {devices_of_level(after, begun->target, begun->level)};
  if (const auto* failure = std::get_if<command::fence_failed>(&what))
    return {devices_of_attempt(after, failure->target, failure->attempt)};
  if (const auto* proof = std::get_if<command::fence_proof>(&what)) {
    if (proof->kind == config::proof_kind::storage) return {storage_device_names(after, proof->target)};
    return {devices_of_attempt(after, proof->target, proof->attempt)};
  }
  if (const auto* request = std::get_if<command::directive>(&what))
    return {.subject_is_node =
                std::ranges::count(after.config().value.nodes, node_name{request->subject}, &config::node::name) > 0,
            .subject_is_site = config::names_site(after.config().value, request->subject)};
  return {};
}

} // namespace troupe::cluster
