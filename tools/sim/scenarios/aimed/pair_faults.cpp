// Incidents for a plain pair. Each is a cut of some links, or none, with up to two faults or requests inside it. A calm
// period follows, in which the log must catch up.
#include "tools/sim/scenarios/address_draws.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

namespace aimed_pair {

using namespace std::chrono_literals;

// Each ends after `lasts`, apart from a boot.
using step = void (*)(stage&, const node_name&, duration lasts);

constexpr duration reboot_time = 7s;

const node_name& any_node(stage& s) {
  return pick(s.random(), s.outside().options().plan.machines);
}

std::vector<config::resource> addresses_of(stage& s) {
  auto all = s.log().config().resources;
  std::erase_if(all, [](const config::resource& r) { return !r.pair_failover; });
  return all;
}

// --- one node ---

void crash(stage& s, const node_name& node, duration lasts) {
  s.inject(lasts, faults::power_loss{node, true});
}

// As in a cloud, something else goes on to answer ARP.
void crash_behind_proxy(stage& s, const node_name& node, duration lasts) {
  s.inject(lasts, faults::addresses_duplicated{});
  crash(s, node, lasts);
}

void reboot(stage& s, const node_name& node, duration lasts) {
  const auto off_for = s.between(10ms, lasts);
  one_in(s.random(), 2) ? crash(s, node, off_for) : s.inject(off_for, faults::machine_shutdown{node});
}

void freeze(stage& s, const node_name& node, duration lasts) {
  s.inject(s.between(200ms, lasts), faults::pause{node, one_in(s.random(), 3)});
}

void restart_daemon(stage& s, const node_name& node, duration lasts) {
  const auto away = s.between(50ms, one_in(s.random(), 2) ? duration{1s} : lasts);
  s.inject(away, one_in(s.random(), 3) ? fault_kind{faults::daemon_leaves{node}} : faults::daemon_restart{node});
}

void fail_track(stage& s, const node_name& node, duration lasts) {
  s.inject(lasts, faults::tracked_service_fails{{node}});
}

void lose_carrier(stage& s, const node_name& node, duration lasts) {
  s.inject(lasts,
           faults::carrier_loss{{node}, std::string(one_in(s.random(), 3) ? tracked_interface : default_interface)});
}

void forbid(stage& s, const node_name& node, duration lasts) {
  using enum command::directive_kind;
  const auto addresses = addresses_of(s);
  if (addresses.empty()) return;
  const auto& address = pick(s.random(), addresses).name.text;
  const std::array<command::directive, 4> requests{
      {{.kind = standby, .subject = node.text},
       {.kind = ban, .subject = address, .node = node},
       {.kind = target_role, .subject = address, .role = config::role::stopped},
       {.kind = maintenance, .subject = address}}};
  auto request = std::make_shared<command::directive>(pick(s.random(), requests)); // a task has no room for it
  s.request(*request);
  s.after(lasts, [&s, request] {
    request->lifted = true;
    s.request(*request);
  });
}

// --- both nodes ---

void cut_power(stage& s, const node_name&, duration lasts) {
  const auto off_for = s.between(10ms, lasts / 2);
  for (const auto& node : s.outside().options().plan.machines) crash(s, node, off_for);
}

// They become able to serve at the same moment.
void fail_tracks(stage& s, const node_name&, duration lasts) {
  s.inject(lasts / 2, one_in(s.random(), 2) ? fault_kind{faults::tracked_service_fails{}}
                                            : faults::carrier_loss{{}, std::string(default_interface)});
}

constexpr auto steps =
    std::to_array<step>({crash, crash, crash, crash_behind_proxy, reboot, reboot, freeze, freeze, restart_daemon,
                         restart_daemon, fail_track, lose_carrier, forbid, forbid, cut_power, fail_tracks});

void cut_links(stage& s, duration lasts) {
  const auto networks = s.random().below(5); // 0: only ARP; 1 and 2: only the cluster's; otherwise both
  const auto& node = any_node(s);
  if (networks != 0) s.inject(lasts, faults::partition{{node}, s.others(node), one_in(s.random(), 3)});
  if (networks == 1 || networks == 2) return;
  const auto arp_lasts = one_in(s.random(), 2) ? lasts : s.between(lasts / 2, lasts * 5 / 4);
  s.inject(arp_lasts, faults::service_network_cut{{any_node(s)}, one_in(s.random(), 3)});
}

void strike_next(stage& s) {
  const auto tolerate = s.log().config().tolerate;
  const auto lasts = 3 * tolerate + s.between(4s, 14s);
  const bool cuts = one_in(s.random(), 2);
  if (cuts) cut_links(s, lasts);
  duration delay = cuts ? s.between(0ms, lasts / 2) : 0ms;
  for (auto left = cuts ? s.random().below(3) : 1 + s.random().below(2); left > 0; --left) {
    s.after(delay, [&s, rest = lasts - delay] { pick(s.random(), steps)(s, any_node(s), rest); });
    delay += s.between(0ms, (lasts - delay) / 2);
  }
  const auto calm = one_in(s.random(), 3) ? s.between(0s, reboot_time) : reboot_time + 3 * tolerate + 8s;
  s.after(lasts + calm, [&s] { strike_next(s); });
}

} // namespace aimed_pair

void aim_at_pair(stage& s) {
  // A node that has missed a request is not judged for its takeover, so most runs have only the requests above.
  if (one_in(s.random(), 3)) s.outside().people()->change_nothing_until({});
  aimed_pair::strike_next(s);
}

} // namespace troupe::sim
