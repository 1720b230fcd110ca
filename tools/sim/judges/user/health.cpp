#include "tools/sim/judges/user/health.hpp"

#include "tools/sim/judges/log_observer.hpp"

#include <algorithm>

namespace troupe::sim {

namespace health_detail {

template <class Kind, class... Kinds>
constexpr bool is_one_of = (std::is_same_v<Kind, Kinds> || ...);

// How long a fault still has effects after it has ended.
template <class Kind>
duration aftermath(const Kind& kind, duration lasted) {
  if constexpr (std::is_same_v<Kind, faults::disk_slow>) return kind.by; // the last request is still slow
  // TCP and fencing double their pauses, so the next retry may take as long as the fault did.
  if constexpr (std::is_same_v<Kind, faults::loss> || requires { kind.target; }) return lasted;
  return {};
}

} // namespace health_detail

void world_health::see(const truth_event& event) {
  if (event.kind > truth_kind::resumed) return;
  auto& m = machines_[name_of(event.machine)];
  m.impaired_until = std::max(m.impaired_until, event.at);
  if (event.kind == truth_kind::daemon_up) m.started = event.at, m.disk_failed = false;
  if (event.kind <= truth_kind::power_off) m.power = event.kind == truth_kind::power_on;
  if (event.kind == truth_kind::daemon_up) m.daemon = true;
  if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::power_off) m.daemon = false;
  if (event.kind == truth_kind::paused) m.paused = true;
  if (event.kind == truth_kind::resumed) m.degraded_until = std::max(m.degraded_until, event.at);
  if (event.kind == truth_kind::resumed || event.kind == truth_kind::power_off) m.paused = false;
}

void world_health::logged(const log_line& line) {
  if (line.signal.kind == env::log_kind::disk_failed) machines_[name_of(line.machine)].disk_failed = true;
}

void world_health::struck(instant at, const fault& f) {
  using namespace faults;
  using health_detail::is_one_of;
  auto ends = std::max(at, f.lasts == duration{} ? healed_at_ : std::min(at + f.lasts, healed_at_));
  periods_.push_back({f.what, at, ends});
  // The peers cannot tell whose firewall it is.
  if (const auto* firewall = std::get_if<tcp_blocked>(&f.what)) links_.push_back({{firewall->node}, {}, ends});
  std::visit(
      [&]<class K>(const K& kind) {
        auto until = std::is_same_v<K, disk_bit_flip> ? at : ends + health_detail::aftermath(kind, ends - at);
        auto extend = [until](instant& which) { which = std::max(which, until); };
        if constexpr (is_one_of<K, service_dies, boot_starts, calendar_jump, clock_drift, duplication, fence_on_fails>)
          return; // the cluster must tolerate these
        else if constexpr (is_one_of<K, power_loss, daemon_restart, daemon_leaves, machine_shutdown, faults::pause>)
          return; // see() follows the machine itself, which fencing may bring back earlier
        else if constexpr (requires { kind.node; })
          extend(machines_[kind.node].impaired_until), extend(machines_[kind.node].degraded_until);
        else if constexpr (requires { kind.from; })
          links_.push_back({kind.from, kind.to, until});
        else if constexpr (std::is_same_v<K, fence_fails>)
          devices_.push_back({kind.asked_by, kind.target, kind.replaceable ? at : until});
        else if constexpr (requires { kind.target; })
          devices_.push_back({{}, kind.target, until});
      },
      f.what);
}

bool world_health::impaired_path::affects(const node_name& a, const node_name& b, instant since) const {

  return until > since && includes(from, a) && includes(to, b);
}

bool world_health::machine_ok(const node_name& node, instant since) const {
  auto m = machines_.find(node);
  return m != machines_.end() && m->second.daemon && !m->second.paused && !m->second.disk_failed &&
         m->second.impaired_until <= since;
}

bool world_health::was_degraded(const node_name& node, instant since) const {
  auto m = machines_.find(node);
  return m != machines_.end() && (m->second.paused || m->second.disk_failed || m->second.degraded_until > since);
}

bool world_health::link_ok(const node_name& a, const node_name& b, instant since) const {
  return a == b ||
         std::ranges::none_of(links_, [&](const auto& l) { return l.affects(a, b, since) || l.affects(b, a, since); });
}

bool world_health::can_fence(const node_name& executor, const node_name& target, instant since) const {
  return std::ranges::none_of(devices_, [&](const auto& d) { return d.affects(executor, target, since); });
}

bool world_health::has_agent_fault(const std::string& resource, const node_name& node, instant since,
                                   bool of_starts_too) const {
  const auto applies = [&]<class K>(const K& kind) {
    if constexpr (health_detail::is_one_of<K, faults::agent_fails, faults::agent_hangs>)
      if (!of_starts_too && (kind.action == "start" || kind.action == "promote")) return false;
    if constexpr (requires { kind.on; } && !std::is_same_v<K, faults::boot_starts>)
      return includes(kind.on, node) && (kind.slice.empty() || kind.slice == resource);
    return false;
  };
  return std::ranges::any_of(periods_, [&](const auto& p) { return p.until > since && std::visit(applies, p.what); });
}

bool world_health::agent_ok(const std::string& resource, const node_name& node, instant since) const {
  return !has_agent_fault(resource, node, since, true);
}

bool world_health::agent_can_stop(const std::string& resource, const node_name& node, instant since) const {
  return !has_agent_fault(resource, node, since, false);
}

bool world_health::has_power(const node_name& node) const {
  return machines_.contains(node) && machines_.at(node).power;
}

bool world_health::is_paused(const node_name& node) const {
  return machines_.contains(node) && machines_.at(node).paused;
}

bool world_health::is_cut(const node_name& a, const node_name& b, instant now) const {
  return had<faults::partition>(now, [&](const auto& p) {
    return !p.one_way && ((includes(p.from, a) && includes(p.to, b)) || (includes(p.from, b) && includes(p.to, a)));
  });
}

bool world_health::daemon_started(const node_name& node, instant since) const {
  auto m = machines_.find(node);
  return m != machines_.end() && m->second.started > since;
}

} // namespace troupe::sim
