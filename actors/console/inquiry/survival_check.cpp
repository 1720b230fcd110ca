#include "actors/console/inquiry/survival_check.hpp"

#include "actors/cluster/attributes/decisive_attributes.hpp"
#include "actors/cluster/failures/restart_pauses.hpp"
#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/diagnosis/survival.hpp"
#include "actors/fencing/slowest_off.hpp"
#include "conf/timers.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::console {

supervisor::known_faults faults_of(const cluster::state& s, const own_knowledge& known) {
  supervisor::known_faults faults;
  faults.stalled.insert(known.stalled.begin(), known.stalled.end());
  faults.learners.insert(known.learners.begin(), known.learners.end());
  // While this node's failed check is not in the log, those of the other nodes may be missing too.
  for (const auto& d : s.config().value.devices)
    if (std::ranges::count(known.failing_devices, d.name) > 0 && !cluster::has_trouble_with(s, known.self, d))
      faults.failing_devices.insert(d.name);
  for (const auto& d : s.config().value.devices)
    for (const auto& [device, target] : known.failing_targets)
      if (device == d.name && !cluster::cannot_fence(s, known.self, d, target))
        faults.failing_targets.emplace(device, target);
  for (const auto& v : s.constitution().voters)
    for (const auto& f : cluster::findings_of(s, v.node)) {
      if (f.kind == finding_kind::link_down || f.kind == finding_kind::peer_unreachable)
        faults.cut_links.emplace(v.node, node_name{f.name});
      if (f.kind == finding_kind::disk_slow) faults.slow_disks.insert(v.node);
    }
  return faults;
}

std::vector<dead_address> dead_addresses_of(const config::cluster& c, const own_knowledge& known) {
  std::vector<dead_address> dead;
  for (const auto& [peer, endpoint] : known.unreachable) {
    auto node = std::ranges::find(c.nodes, peer, &config::node::name);
    if (node == c.nodes.end()) continue;
    for (std::uint32_t i = 0; i < node->addresses.size() && dead.size() < max_rows; ++i)
      if (transport::make_endpoint(node->addresses[i].host, node->addresses[i].port) == endpoint)
        dead.push_back({peer, i});
  }
  return dead;
}

static bool has_running_timers(const cluster::state& s, stamp now) {
  const auto any = [](const auto& table, auto test) {
    return std::ranges::any_of(table, [&](const auto& each) { return test(each.second.value); });
  };
  return cluster::next_deadline(s) || !s.all<cluster::lease_key>().empty() ||
         any(s.all<cluster::member_key>(),
             [](const cluster::member& m) {
               return m.configured && !std::holds_alternative<cluster::joined>(m.here);
             }) ||
         any(s.all<cluster::attempt_key>(),
             [](const cluster::attempt& a) { return a.ended != cluster::attempt::end::proved; }) ||
         any(s.all<cluster::operation_key>(), [](const auto& operation) { return !operation.result; }) ||
         any(s.all<cluster::failure_key>(),
             [&](const cluster::failures& f) { return now <= f.last + cluster::longest_restart_pause; });
}

stamp forecast_expiry(const cluster::state& s, stamp now) {
  stamp expires = now + (has_running_timers(s, now) ? max_survival_age : max_quiet_survival_age);
  // The end of a timer changes the forecast without a change of the state. A plan runs ahead of `now`, so the forecast
  // can already change shortly before.
  const auto ends_at = [&](stamp end) {
    if (now <= end) expires = std::min({expires, end, now + max_survival_age});
  };
  const auto brake = std::chrono::ceil<stamp::duration>(conf::timers_of(s.config().value).brake_window);
  for (const auto& loss : s.constitution().recent_losses) {
    ends_at(loss.at + brake);
    ends_at(loss.at + std::chrono::ceil<stamp::duration>(cluster::rest_for));
  }
  return expires;
}

survival survival_check::of(const cluster::state& s, const own_knowledge& known, stamp now) {
  auto faults = read_faults_(s, known);
  auto state = cluster::digest_for_plans(s);
  {
    std::lock_guard lock(mutex_);
    if (last_ && last_->state == state && last_->faults == faults && now < last_->expires) return last_->result;
  }
  auto result = diagnosis::survival_of(s, faults, known.self, now);
  result.unmeasured = fencing::unmeasured_voters(s);
  if (!result.unmeasured.empty() && s.has(feature::full_turns)) result.unmeasured_turn = fencing::turn_length(s);
  const auto expires = forecast_expiry(s, now);
  std::lock_guard lock(mutex_);
  last_ = {state, std::move(faults), expires, result};
  return result;
}

} // namespace troupe::console
