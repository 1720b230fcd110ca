#include "tools/sim/judges/addresses/address_rules.hpp"

#include "messages/config/node_kinds.hpp"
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
  if (const auto* cut = std::get_if<faults::service_network_cut>(&what)) return &cut->machines;
  return nullptr;
}

bool breaks(const fault_kind& what, const config::track& t, const node_name& node) {
  if (std::holds_alternative<faults::service_network_cut>(what) || !includes(t.nodes, node)) return false;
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

bool cuts_network_of(const world_health::fault_period& p, const config::resource& r) {
  return std::holds_alternative<faults::service_network_cut>(p.what) &&
         interface_of(config::virtual_ip_of(r).value()) == default_interface;
}

// Those without which a node of a plain pair does not stand in.
std::vector<config::track> required_conditions_of(const config::resource& r) {
  auto all = conditions_of(r);
  all.back().required = true;
  std::erase_if(all, [](const config::track& t) { return !t.required; });
  return all;
}

bool breaks_on(const world_health::fault_period& p, const config::track& t, const node_name& node) {
  const auto* machines = machines_of(p.what);
  return machines != nullptr && includes(*machines, node) && breaks(p.what, t, node);
}

// A change of carrier counts at once.
duration time_to_test(const config::track& t, std::uint32_t results) {
  return t.interface.empty() ? results * (t.interval + t.timeout) : duration{};
}

// Two nodes that reach each other show that the fault is elsewhere.
bool has_attached_pair(const situation& w, const config::resource& r, const world_health::fault_period& cut) {
  const auto is_attached = [&](const config::node& n) {
    const auto detaches = [&](const world_health::fault_period& p) {
      const auto* machines = machines_of(p.what);
      return machines != nullptr && includes(*machines, n.name) && p.until + report_time > cut.from &&
             !std::holds_alternative<faults::tracked_service_fails>(p.what);
    };
    const auto is_ban = [&](const config::location& l) { return l.node == n.name && l.weight.must_not(); };
    return !n.witness && !n.restricted && !config::unassigned_on(w.config(), n).contains(r.name) &&
           std::ranges::none_of(w.config().locations, is_ban) && w.quorum().contains(n.name) &&
           w.health().machine_ok(n.name, cut.from) && std::ranges::none_of(w.health().periods(), detaches);
  };
  return std::ranges::count_if(w.config().nodes, is_attached) >= 2;
}

} // namespace address_rule_detail

bool is_address(const situation& w, const std::string& resource) {
  const auto* r = w.log().resource(resource);
  return r != nullptr && config::is_address(*r);
}

bool is_pair(const config::cluster& c) {
  const auto could_vote = [](const config::node& n) { return !n.witness && !n.light && n.voter != false; };
  return c.nodes.size() == 2 && std::ranges::all_of(c.nodes, could_vote);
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
  for (const auto& p : w.health().periods())
    if (cuts_network_of(p, r) && w.now() < p.until + 2 * report_time &&
        (includes(*machines_of(p.what), node) || !has_attached_pair(w, r, p)))
      return true;
  for (const auto& t : conditions_of(r))
    for (const auto& p : w.health().periods()) {
      if (p.until + time_for(t, t.rise) <= w.now()) continue;
      const auto* machines = machines_of(p.what);
      if (machines != nullptr && includes(*machines, node) && breaks(p.what, t, node)) return true;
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
    if (cuts_network_of(p, r) && p.from + w.config().tolerate + 2 * report_time <= w.now() &&
        (machines->empty() || has_attached_pair(w, r, p)))
      return &p;
    for (const auto& t : conditions)
      if (t.weight == 0 && breaks(p.what, t, node) && p.from + time_for(t, t.fall) <= w.now()) return &p;
  }
  return nullptr;
}

bool affects_all_machines(const config::resource& r, const world_health::fault_period& unfitness) {
  const auto spares_some = [&](const config::track& t) {
    return !t.nodes.empty() && address_rule_detail::breaks(unfitness.what, t, t.nodes.front());
  };
  return address_rule_detail::machines_of(unfitness.what)->empty() && std::ranges::none_of(r.tracks, spares_some);
}

bool breaks_required_track(const config::resource& r, const world_health::fault_period& unfitness,
                           const node_name& node, instant now) {
  using namespace address_rule_detail;
  return std::ranges::any_of(r.tracks, [&](const config::track& t) {
    return t.required && breaks(unfitness.what, t, node) && unfitness.from + time_for(t, t.fall) <= now;
  });
}

instant known_fit_from(const situation& w, const config::resource& r, const node_name& node) {
  using namespace address_rule_detail;
  instant from{};
  for (const auto& t : required_conditions_of(r))
    for (const auto& p : w.health().periods())
      if (breaks_on(p, t, node)) from = std::max(from, p.until + time_to_test(t, t.rise));
  return from;
}

bool is_known_unfit(const situation& w, const config::resource& r, const node_name& node) {
  using namespace address_rule_detail;
  return std::ranges::any_of(required_conditions_of(r), [&](const config::track& t) {
    return std::ranges::any_of(w.health().periods(), [&](const world_health::fault_period& p) {
      return breaks_on(p, t, node) && p.from + time_to_test(t, t.fall) <= w.now() && w.now() < p.until;
    });
  });
}

} // namespace troupe::sim
