#include "tools/sim/judges/addresses/address_rules.hpp"

#include "tools/sim/machines/address_table.hpp"

#include <algorithm>

namespace troupe::sim {

namespace address_rule_detail {

using namespace std::chrono_literals;

constexpr duration report_time = 1s;

// Null for other kinds of faults.
const nodes* machines_of(const fault_kind& what) {
  if (const auto* carrier = std::get_if<faults::carrier_loss>(&what)) return &carrier->machines;
  if (const auto* tracked = std::get_if<faults::tracked_service_fails>(&what)) return &tracked->machines;
  return nullptr;
}

bool breaks(const fault_kind& what, const config::track& t) {
  const auto* carrier = std::get_if<faults::carrier_loss>(&what);
  return carrier != nullptr ? carrier->interface == t.interface : t.interface.empty();
}

// The tracks of the address, and its own interface as one more.
std::vector<config::track> conditions_of(const config::resource& r) {
  auto all = r.tracks;
  all.emplace_back().interface = interface_of(config::virtual_ip_of(r).value());
  return all;
}

duration time_for(const config::track& t, std::uint32_t results) {
  return results * (t.interval + t.timeout) + report_time;
}

} // namespace address_rule_detail

bool is_address(const situation& w, const std::string& resource) {
  const auto* r = w.log().resource(resource);
  return r != nullptr && config::is_address(*r);
}

bool lease_can_expire(const situation& w, const std::string& resource, const node_name& node) {
  const auto* lease = w.log().find(cluster::address_lease_key{node});
  if (lease == nullptr) return false;
  auto is_guarded = [&](const address::held_address& held) {
    return held.resource.text == resource && held.how == address::protection::guarded;
  };
  auto has_majority = [&](const address::lease_terms& terms) {
    const auto healthy = std::ranges::count_if(terms.voters, [&](const auto& v) { return w.quorum().contains(v); });
    return 2 * healthy > std::ssize(terms.voters);
  };
  return std::ranges::any_of(lease->addresses, is_guarded) && std::ranges::all_of(lease->terms, has_majority);
}

bool may_be_unfit(const situation& w, const config::resource& r, const node_name& node) {
  using namespace address_rule_detail;
  if (!config::is_address(r)) return false;
  for (const auto& t : conditions_of(r))
    for (const auto& p : w.health().periods()) {
      if (p.until + time_for(t, t.rise) <= w.now()) continue;
      const auto* machines = machines_of(p.what);
      if (machines != nullptr && includes(*machines, node) && breaks(p.what, t)) return true;
      const auto* host = std::get_if<faults::launch_fails>(&p.what);
      if (host != nullptr && includes(host->on, node) && t.interface.empty()) return true;
    }
  return false;
}

const world_health::fault_period* noticed_unfitness(const situation& w, const config::resource& r,
                                                    const node_name& node) {
  using namespace address_rule_detail;
  const auto conditions = conditions_of(r);
  for (const auto& p : w.health().periods()) {
    const auto* machines = machines_of(p.what);
    if (machines == nullptr || !includes(*machines, node) || p.until <= w.now()) continue;
    for (const auto& t : conditions)
      if (t.weight == 0 && breaks(p.what, t) && p.from + time_for(t, t.fall) <= w.now()) return &p;
  }
  return nullptr;
}

bool affects_all_machines(const world_health::fault_period& unfitness) {
  return address_rule_detail::machines_of(unfitness.what)->empty();
}

} // namespace troupe::sim
