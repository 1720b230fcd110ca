// Faults that are aimed at a node's role, or at a moment that random timing rarely hits.
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"
#include "tools/sim/scenarios/site_draws.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

namespace aimed_moments {

void hit(stage& s, const node_name& node) {
  switch (s.random().below(5)) {
  case 0: return s.inject(s.between(100ms, 5s), faults::power_loss{node});
  case 1: return s.inject(s.between(1s, 12s), faults::pause{node});
  case 2: return s.inject(s.between(1s, 12s), faults::partition{{node}, s.others(node)});
  default: return s.inject(s.between(10ms, 2s), faults::daemon_restart{node});
  }
}

void cut_off_successor(stage& s, const node_name& deposed) {
  const auto successor = s.leader();
  if (successor == deposed || one_in(s.random(), 4)) return;
  s.inject(s.between(2s, 4s), faults::partition{{successor}, s.others(successor)});
  for (const auto& node : s.others(successor))
    if (node != deposed && one_in(s.random(), 2)) s.inject(10ms, faults::daemon_restart{node});
}

void depose_leader(stage& s) {
  const auto leader = s.leader();
  const auto away = 2 * s.log().config().tolerate + s.between(500ms, 2s);
  s.inject(away + 6s, faults::fence_fails{});
  s.request(command::attributes{{{leader, command::lifetime::forever, "seen", show(away)}}});
  if (one_in(s.random(), 2)) { // it proposes when it wakes, over a connection that has stayed open
    s.inject(away + 1s, faults::partition{{leader}, {s.any_host(leader)}});
    s.inject(away, faults::pause{leader, true});
  } else {
    s.inject(away, faults::partition{{leader}, s.others(leader)});
    if (!one_in(s.random(), 4)) s.after(20ms, [&s, leader, away] { s.inject(away, faults::pause{leader, true}); });
  }
  s.after(away - 200ms, [&s, leader] { cut_off_successor(s, leader); });
}

// The loss of a node that has only clone instances would cost no service.
node_name busy_host(stage& s) {
  std::vector<std::string> singles;
  for (const auto& r : s.log().config().resources)
    if (!r.clone) singles.push_back(r.name.text);
  return singles.empty() ? s.any_host() : s.host_of(pick(s.random(), singles));
}

bool cause_promised_loss(stage& s, const console::survival& promise) {
  auto sites = promise.sites;
  const auto& installed = s.outside().installed();
  std::erase_if(sites, [&](const auto& each) {
    return each.obstacle || std::ranges::count(installed.nodes, each.site, &config::node::site) < 2;
  });
  if (!sites.empty()) {
    for (const auto& f : faults_of_site(installed, pick(s.random(), sites).site, site_fault::dark, {}, {}))
      s.inject(s.time_left(), f.what);
    return true;
  }
  if (promise.tolerated_losses > 0) s.inject(s.time_left(), faults::power_loss{busy_host(s), true});
  return promise.tolerated_losses > 0;
}

void ask_for_promise(stage& s) {
  s.outside().ask({s.outside().inside().find(s.any_host()), console::ask_status{.with_survival = true}},
                  [&s](const exchange& done) {
                    const auto* status = std::get_if<console::node_status>(&done.answer);
                    if (status == nullptr || !status->cluster || !status->cluster->survives ||
                        !cause_promised_loss(s, *status->cluster->survives))
                      s.after(10s, [&s] { ask_for_promise(s); });
                  });
}

} // namespace aimed_moments

void aim_at_operations(stage& s) {
  s.outside().inside().operations().subscribe([&s, next = instant{}](const operation_event& op) mutable {
    static const std::map<std::string_view, std::uint64_t> odds{{"start", 12},       {"stop", 8},   {"notify", 12},
                                                                {"promote", 2},      {"demote", 2}, {"migrate_to", 3},
                                                                {"migrate_from", 3}, {"off", 2},    {"on", 3}};
    if (op.at < next || !odds.contains(op.action) || !one_in(s.random(), odds.at(op.action))) return;
    next = op.at + s.between(2s, 25s);
    s.after(s.between(0ms, 10ms), [&s, node = s.outside().inside().hardware(op.machine).name] {
      aimed_moments::hit(s, one_in(s.random(), 4) ? s.leader() : node);
    });
  });
  s.repeat(25s, 50s, [&s] { aimed_moments::hit(s, s.any_host()); }); // so that there are operations
}

void aim_at_leaders(stage& s) {
  s.repeat(11s, 16s, [&s] { s.after_next_command([&s] { aimed_moments::depose_leader(s); }); });
}

void aim_at_leader_links(stage& s) {
  const bool inbound_first = one_in(s.random(), 2);
  for (const bool inbound : {false, true})
    s.after(s.between(5s, 15s) + (inbound == inbound_first ? 0s : 50s), [&s, inbound] {
      faults::partition cut{{s.leader()}, {s.any_host(s.leader())}, true};
      if (inbound) std::swap(cut.from, cut.to);
      s.inject(s.between(20s, 30s), cut);
    });
}

void aim_stall(stage& s) {
  s.after(s.between(1s, 5s), [&s] {
    const auto node = aimed_moments::busy_host(s);
    // With a spare vote, a node whose disk hangs can still follow the log.
    const bool disk = s.log().voters().size() <= 2;
    s.inject(s.time_left(), disk ? fault_kind{faults::disk_hangs{node}} : faults::tcp_blocked{node});
    for (int i = 0; i < 3; ++i)
      s.after(s.between(1s, 5s), [&s, node] { s.inject({}, faults::service_dies{node, {}}); });
  });
}

void confirm_late(stage& s) {
  auto& k = s.outside().inside();
  k.truth().subscribe([&s, &k](const truth_event& event) {
    const auto node = k.hardware(event.machine).name;
    if (event.kind != truth_kind::daemon_up || !s.log().is<cluster::lost>(node)) return;
    const auto boot = s.log().find(cluster::member_key{node})->boot;
    s.after({}, [&s, &k, node, boot] {
      for (const auto& console : s.others(node)) {
        if (console == s.leader()) continue;
        s.inject(s.log().config().tolerate * 3 / 4, faults::partition{{console}, s.others(console), true});
        return s.outside().people()->order_at(
            k.find(console), command::fence_proof{node, boot, config::proof_kind::operator_word, {}, "I looked"});
      }
    });
  });
  s.repeat(25s, 35s, [&s] {
    const auto node = s.any_host();
    s.inject(15s, faults::fence_fails{{node}});
    s.inject(s.between(3s, 7s), faults::power_loss{node});
  });
}

void aim_at_primary(stage& s) {
  s.reconfigure([&](config::cluster& c) {
    auto& r = ensure_resource(c, "store");
    r.clone.emplace();
    r.promotable.emplace().score = 1;
    r.target = config::role::promoted;
  });
  s.after(8s, [&s] {
    s.reconfigure([&](config::cluster& c) {
      c.groups.push_back(
          {config::group_name{"shop"}, {ensure_resource(c, "shop-1").name, ensure_resource(c, "shop-2").name}, {}});
      c.locations.push_back({"shop", s.host_of("store", true), score{500}});
    });
  });
  s.after(s.between(15s, 35s),
          [&s] { s.inject(s.between(50s, 70s), faults::power_loss{s.host_of("store", true), true}); });
}

void aim_power_cut(stage& s) {
  s.reconfigure([&](config::cluster& c) {
    const auto node = s.any_host();
    c.locations.push_back({ensure_resource(c, "backend").name.text, node, score{500}});
    c.locations.push_back({ensure_resource(c, "client").name.text, s.any_host(node), score{500}});
    c.orders.push_back({.first = "backend", .then = "client"});
  });
  s.after(s.between(15s, 40s), [&s] {
    const auto late = s.host_of("backend");
    s.inject(s.between(35s, 70s), faults::power_loss{late, true});
    for (const auto& node : s.others(late)) s.inject(1s, faults::power_loss{node});
  });
}

void crash_at_start(stage& s) {
  s.outside().inside().operations().subscribe([&s, left = 1 + s.random().below(3)](const operation_event& op) mutable {
    if (left == 0 || op.slice != "pool" || op.action != "start" || !op.began()) return;
    --left;
    s.after({}, [&s, node = s.outside().inside().hardware(op.machine).name] {
      s.inject(s.between(1s, 8s), faults::power_loss{node});
    });
  });
  s.after(s.between(20s, 30s), [&s] {
    s.reconfigure([&](config::cluster& c) {
      ensure_resource(c, "pool").failure_threshold = static_cast<std::uint32_t>(s.random().below(2));
      if (one_in(s.random(), 2)) ensure_resource(c, "pool-neighbour").failure_threshold = 1;
    });
  });
}

// A request would end the promise, so the operators stay away.
void aim_at_promises(stage& s) {
  auto& w = s.outside();
  if (!w.options().drawn.has("console")) return;
  w.people()->stay_away_until(w.inside().now() + s.time_left());
  s.after(s.time_left() - 1ms,
          [&w] { w.people()->stay_away(w.options().plan.unattended_from(), instant{w.options().plan.faults_for}); });
  s.after(s.between(32s, 36s), [&s] { aimed_moments::ask_for_promise(s); });
}

} // namespace troupe::sim
