// Faults that are aimed at the holder of an address, and at the voters that renew its lease. One follows the other
// after a calm period, because the judges of availability need that.
#include "messages/config/virtual_ip.hpp"
#include "tools/sim/scenarios/address_draws.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"
#include "tools/sim/scenarios/incidents.hpp"

#include <algorithm>

namespace troupe::sim {

namespace aimed_addresses {

using namespace std::chrono_literals;

struct target {
  config::resource address;
  node_name holder;
};

// Each returns the time until its faults have ended.
using incident = duration (*)(stage&, const target&);

constexpr duration reboot_time = 7s;

duration longer_than_a_lease(stage& s) {
  return 3 * s.log().config().tolerate + s.between(2s, 5s);
}

duration inject_for(stage& s, duration lasts, fault_kind what) {
  s.inject(lasts, std::move(what));
  return lasts;
}

node_name other_voter(stage& s, const node_name& holder) {
  nodes voters;
  for (const auto& v : s.log().voters())
    if (v.node != holder) voters.push_back(v.node);
  return voters.empty() ? s.any_host(holder) : pick(s.random(), voters);
}

// --- the holder ---

duration lose_power(stage& s, const target& t) {
  return inject_for(s, longer_than_a_lease(s), faults::power_loss{t.holder, true}) + reboot_time;
}

duration cut_off(stage& s, const target& t) {
  const auto tolerate = s.log().config().tolerate;
  // A cut that ends near the expiry races with the lapses.
  const auto lasts = one_in(s.random(), 3) ? s.between(tolerate * 3 / 4, tolerate * 3 / 2) : longer_than_a_lease(s);
  return inject_for(s, lasts, faults::partition{{t.holder}, s.others(t.holder)});
}

duration cut_one_way(stage& s, const target& t) {
  faults::partition cut{{t.holder}, s.others(t.holder), true};
  if (one_in(s.random(), 2)) std::swap(cut.from, cut.to);
  return inject_for(s, longer_than_a_lease(s), cut);
}

duration pause_holder(stage& s, const target& t) {
  const auto lasts = s.between(s.log().config().tolerate * 3 / 4, longer_than_a_lease(s));
  return inject_for(s, lasts, faults::pause{t.holder, one_in(s.random(), 3)});
}

duration kill_holding_daemon(stage& s, const target& t) {
  return inject_for(s, s.between(50ms, longer_than_a_lease(s)), faults::daemon_restart{t.holder});
}

duration restart_in_maintenance(stage& s, const target& t) {
  const command::directive maintenance{.kind = command::directive_kind::maintenance,
                                       .subject = one_in(s.random(), 2) ? t.holder.text : ""};
  const auto away = longer_than_a_lease(s);
  const auto restart = one_in(s.random(), 3) ? fault_kind{faults::daemon_restart{t.holder}}
                                             : fault_kind{faults::daemon_leaves{t.holder}};
  // If maintenance ends while the daemon is down, the address has no gate and must not move.
  const duration ends = 4s + (one_in(s.random(), 3) ? away / 2 : away + 3s);
  s.request(maintenance);
  s.after(4s, [&s, away, restart] { s.inject(away, restart); });
  s.after(ends, [&s, maintenance] {
    auto lifted = maintenance;
    lifted.lifted = true;
    s.request(lifted);
  });
  return std::max<duration>(ends, 4s + away);
}

// --- the voters ---

duration lose_leader(stage& s, const target& t) {
  const auto node = s.leader() != t.holder ? s.leader() : other_voter(s, t.holder);
  return inject_for(s, longer_than_a_lease(s), faults::power_loss{node, true}) + reboot_time;
}

duration pause_disks(stage& s, const target&) {
  const auto& all = s.outside().options().plan.machines;
  for (const auto& node : one_in(s.random(), 2) ? all : nodes{pick(s.random(), all)})
    s.inject(1s, faults::disk_hangs{node});
  return 1s;
}

duration restart_voter(stage& s, const target& t) {
  if (one_in(s.random(), 2))
    return inject_for(s, s.between(10ms, 1s), faults::daemon_restart{other_voter(s, t.holder)});
  // It forgets a grant that is still valid.
  s.after(s.between(0ms, s.log().config().tolerate),
          [&s, voter = other_voter(s, t.holder)] { s.inject(10ms, faults::daemon_restart{voter}); });
  return cut_off(s, t);
}

duration cut_off_voter(stage& s, const target& t) {
  const auto voter = other_voter(s, t.holder);
  const auto from = one_in(s.random(), 2) ? nodes{t.holder} : s.others(voter);
  return inject_for(s, longer_than_a_lease(s), faults::partition{from, {voter}});
}

// The holder loses its grants one after the other, so the first lapse proves nothing.
duration cut_off_gradually(stage& s, const target& t) {
  const auto voter = other_voter(s, t.holder);
  const auto lasts = longer_than_a_lease(s);
  s.inject(lasts, faults::partition{{t.holder}, {voter}});
  s.after(s.log().config().tolerate / 2, [&s, t] { cut_off(s, t); });
  return lasts + 3s;
}

// Disks that forget must stay a minority of the voters, so a plan with such disks keeps its voters.
void choose_other_terms(stage& s, config::cluster& c) {
  std::vector<config::node*> able;
  for (auto& n : c.nodes)
    if (!n.witness && !n.light) able.push_back(&n);
  if (able.size() < 4 || able.size() < c.nodes.size() || !forgetful_machines(s.outside().options().plan).empty()) {
    c.tolerate = c.tolerate > 1s ? duration{500ms} : duration{2s};
    return;
  }
  s.random().shuffle(able);
  for (std::size_t i = 0; i < able.size(); ++i) able[i]->voter = i < 3 ? std::optional(true) : std::nullopt;
}

duration change_terms(stage& s, const target& t) {
  s.reconfigure([&](config::cluster& c) { choose_other_terms(s, c); });
  if (one_in(s.random(), 3)) return 1s;
  const auto lasts = longer_than_a_lease(s);
  s.after(s.between(0ms, 60ms),
          [&s, lasts, holder = t.holder] { s.inject(lasts, faults::partition{{holder}, s.others(holder)}); });
  return lasts;
}

// --- its fitness ---

duration make_unfit(stage& s, const target& t) {
  const auto machines = one_in(s.random(), 3) ? nodes{} : nodes{t.holder};
  const auto lasts = s.between(20s, 26s);
  if (t.address.tracks.empty() || one_in(s.random(), 4))
    return inject_for(s, lasts, faults::carrier_loss{machines, std::string(default_interface)});
  const auto& track = pick(s.random(), t.address.tracks);
  if (track.interface.empty()) return inject_for(s, lasts, faults::tracked_service_fails{machines});
  return inject_for(s, lasts, faults::carrier_loss{machines, track.interface});
}

// --- its network ---

duration cut_service_network(stage& s, const target& t) {
  const auto machines = one_in(s.random(), 4) ? nodes{} : nodes{t.holder};
  return inject_for(s, s.between(20s, 26s) + s.log().config().tolerate, faults::service_network_cut{machines});
}

duration meddle(stage& s, const target& t) {
  s.inject(1ms, faults::addresses_removed{{t.holder}});
  return inject_for(s, 10s, faults::addresses_duplicated{});
}

constexpr auto incidents = std::to_array<incident>({lose_power,
                                                    lose_power,
                                                    cut_off,
                                                    cut_off_gradually,
                                                    cut_off_gradually,
                                                    cut_one_way,
                                                    pause_holder,
                                                    pause_holder,
                                                    kill_holding_daemon,
                                                    restart_in_maintenance,
                                                    lose_leader,
                                                    pause_disks,
                                                    restart_voter,
                                                    change_terms,
                                                    make_unfit,
                                                    make_unfit,
                                                    cut_off_voter,
                                                    cut_service_network,
                                                    cut_service_network,
                                                    meddle});

std::vector<target> served_addresses(stage& s) {
  std::vector<target> all;
  for (const auto& r : s.log().config().resources)
    for (const auto& node : s.outside().options().plan.machines)
      if (config::is_address(r) && s.outside().addresses(s.outside().inside().find(node)).serves(r.name.text))
        all.push_back({r, node});
  return all;
}

duration calm_time(stage& s) {
  return 4 * s.log().config().tolerate + s.between(7s, 10s);
}

void strike_next(stage& s, incident chosen = nullptr) {
  const auto targets = served_addresses(s);
  if (targets.empty()) return s.after(2s, [&s, chosen] { strike_next(s, chosen); });
  const auto& t = pick(s.random(), targets);
  const auto lasts = (chosen != nullptr ? chosen : pick(s.random(), incidents))(s, t);
  s.after(lasts + calm_time(s), [&s] { strike_next(s); });
}

} // namespace aimed_addresses

void aim_at_addresses(stage& s) {
  if (!has_addresses(s.outside().options().drawn)) return;
  // Fitness is judged only while no directive exists, which is rare later in a run.
  using namespace aimed_addresses;
  constexpr std::array<incident, 3> of_fitness{make_unfit, make_unfit, cut_service_network};
  const auto& drawn = s.outside().options().drawn;
  auto first = drawn.has(only_addresses_draw) ? pick(s.random(), of_fitness) : nullptr;
  if (drawn.has("first:addresses") && one_in(s.random(), 2)) first = meddle;
  s.after(calm_time(s), [&s, first] { strike_next(s, first); });
}

} // namespace troupe::sim
