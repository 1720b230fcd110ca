// Faults and requests around a resource that accepts the watchdog proof. While it is the only one, its node arms the
// watchdog when it arrives and disarms when it leaves.
#include "conf/timers.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

namespace aimed_guard {

using command::directive_kind;

constexpr const char* name = "guarded";

// Adds the resource, and later calls `then` with its node.
void add(stage& s, const std::function<void(const node_name&)>& then, bool migrates = false) {
  s.reconfigure([&](config::cluster& c) {
    c.no_quorum = config::no_quorum_policy::stop;
    auto& r = ensure_resource(c, name);
    r.accepts.insert(config::proof_kind::watchdog);
    if (migrates) r.migrate = 1min;
  });
  s.after(s.between(26s, 36s), [&s, then] { then(s.host_of(name)); });
}

void move_to(stage& s, const node_name& node) {
  s.request(command::directive{.kind = directive_kind::move, .subject = name, .to = node});
}

void isolate_with_slow_stop(stage& s, const node_name& node) {
  s.inject(20s, faults::agent_slow{{node}, name, "stop", 35s});
  s.isolate(node, s.between(40s, 60s));
}

duration timeout(const stage& s) {
  return conf::timers_of(s.log().config()).watchdog;
}

} // namespace aimed_guard

void kill_guarding_daemon(stage& s) {
  aimed_guard::add(s, [&s](const node_name& node) {
    aimed_guard::isolate_with_slow_stop(s, node);
    const auto timeout = aimed_guard::timeout(s);
    s.after(s.between(timeout / 2, timeout), [&s, node] { s.inject(40s, faults::daemon_restart{node}); });
  });
}

void isolate_guarded(stage& s) {
  aimed_guard::add(s, [&s](const node_name& node) {
    s.inject(aimed_guard::timeout(s) + s.between(0s, 10s), faults::fence_fails{});
    aimed_guard::isolate_with_slow_stop(s, node);
  });
}

void move_guarded(stage& s) {
  aimed_guard::add(s, [&s](const node_name& node) { aimed_guard::move_to(s, s.any_host(node)); });
}

// Only a surviving leader can order the stop before it knows of the loss.
void move_guarded_from_dead_node(stage& s) {
  s.after(10s, [&s] { aimed_guard::move_to(s, s.any_host(s.leader())); });
  aimed_guard::add(s, [&s](const node_name& node) {
    const auto lasts = s.between(40s, 60s);
    s.inject(lasts, faults::fence_fails{{node}});
    s.inject(lasts, faults::power_loss{node, true});
    s.after(s.between(0ms, 100ms), [&s, node] { aimed_guard::move_to(s, s.any_host(node)); });
  });
}

void isolate_migration_target(stage& s) {
  auto migrate = [&s](const node_name& source) {
    const auto target = s.any_host(source);
    s.inject(10s, faults::agent_slow{
                      {source}, aimed_guard::name, "migrate_to", aimed_guard::timeout(s) + s.between(2s, 6s)});
    aimed_guard::move_to(s, target);
    s.after(s.between(1s, 2s), [&s, target] { s.isolate(target, s.between(45s, 60s)); });
  };
  aimed_guard::add(s, migrate, true);
}

// The leader is the last node to leave.
void shut_down_in_maintenance(stage& s) {
  using command::directive_kind;
  s.after(10s, [&s] { aimed_guard::move_to(s, s.leader()); });
  aimed_guard::add(s, [&s](const node_name&) {
    s.request(command::directive{.kind = directive_kind::maintenance});
    s.after(1s, [&s] { s.request(command::directive{.kind = directive_kind::shutdown}); });
    s.after(50s, [&s] { s.request(command::directive{.kind = directive_kind::maintenance, .lifted = true}); });
  });
}

} // namespace troupe::sim
