// Faults that hit a call as it begins. A fault with a drawn name and time rarely meets a promotion or a reload.
#include "messages/config/virtual_ip.hpp"
#include "tools/sim/scenarios/address_draws.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

static fault_kind failure_of(stage& s, const operation_event& call) {
  const nodes caller{s.outside().inside().hardware(call.machine).name}, target{node_name{call.target}};
  const auto manner = s.random().below(4);
  const bool hangs = manner == 0;
  if (call.action == "on") return faults::fence_on_fails{target};
  if (call.action == "off" && manner == 1) return faults::fence_lies{target};
  if (call.action == "off" && manner == 2) return faults::fence_late{target, s.log().config().late_margin / 2};
  if (call.action == "off") return faults::fence_fails{.target = target, .asked_by = caller, .silent = hangs};
  if (hangs) return faults::agent_hangs{caller, call.slice, call.action};
  return faults::agent_fails{caller, call.slice, call.action};
}

static void cause_calls(stage& s) {
  auto next = s.log().config();
  auto& r = pick(s.random(), next.resources);
  const auto node = s.any_host();
  if (one_in(s.random(), 6)) return s.inject(s.between(10s, 20s), faults::pause{node});
  if (one_in(s.random(), 5)) return s.inject(1ms, faults::service_dies{node, {}, true});
  if (one_in(s.random(), 8) && !r.numbered && !config::is_address(r)) { // only its monitor may be called
    s.request(command::directive{command::directive_kind::maintenance, r.name.text});
    return s.after(3s, [&s, name = r.name.text] { s.on(s.host_of(name)).kill_service(name, truth_cause::by_hand); });
  }
  if (!one_in(s.random(), 3) || r.numbered || config::is_address(r))
    return s.inject(1ms, faults::service_dies{s.host_of(r.name.text), r.name.text});
  change_parameter(r, s.random().below(1000));
  s.request(command::config_set{s.log().config_version(), next, {}, {r.name}});
}

// Half of the faults outlast the retries on the same node.
void fail_calls(stage& s) {
  s.outside().inside().planned_calls().subscribe([&s, next = instant{}](const operation_event& call) mutable {
    static const std::map<std::string_view, std::uint64_t> odds{
        {"start", 3},        {"stop", 12},      {"notify", 8},       {"promote", 1}, {"demote", 2},
        {"reload-agent", 1}, {"migrate_to", 2}, {"migrate_from", 2}, {"off", 2},     {"on", 3}};
    if (call.at < next || !odds.contains(call.action) || !one_in(s.random(), odds.at(call.action))) return;
    next = call.at + s.between(2s, 20s);
    const auto lasts = one_in(s.random(), 2) ? 1ms : s.between(30s, 70s);
    s.inject(lasts, failure_of(s, call));
  });
  s.after(10s, [&s] { s.repeat(8s, 20s, [&s] { cause_calls(s); }); });
}

// No other call fails, so nothing hides a resource that stays on its node.
void fail_restarts(stage& s) {
  s.repeat(10s, 20s, [&s] {
    const auto resource = pick(s.random(), s.log().config().resources).name.text;
    const auto host = s.host_of(resource);
    s.inject(s.between(40s, 70s), faults::agent_fails{{host}, resource, "start"});
    s.inject(1ms, faults::service_dies{host, resource});
  });
}

// The cluster must be told of a device that is slower than 10 s (docs/guide/quorum.md).
void fence_slowly(stage& s) {
  for (const auto& n : s.log().config().nodes)
    s.request(command::attributes{{{n.name, command::lifetime::forever, "slowest-off", "17s"}}});
  s.after(s.between(15s, 25s), [&s] {
    const auto node = s.any_host();
    s.inject(s.between(60s, 80s),
             one_in(s.random(), 2) ? fault_kind{faults::pause{node}} : faults::partition{{node}, s.others(node)});
  });
}

// The request is cancelled too, or the next attempt would power both supplies on.
void interrupt_fencing(stage& s) {
  s.after(s.between(20s, 25s), [&s] {
    const auto node = s.any_host(s.leader());
    const auto* member = s.log().find(cluster::member_key{node});
    if (member == nullptr) return;
    command::directive request{.kind = command::directive_kind::fence, .subject = node.text, .boot = member->boot};
    s.request(request);
    s.after(s.between(2s, 3s), [&s, node, request]() mutable {
      const auto* attempt = s.log().find(cluster::attempt_key{node});
      if (attempt == nullptr) return;
      request.lifted = true;
      s.request(request);
      s.after(s.between(50ms, 200ms),
              [&s, executor = attempt->executor] { s.inject(100ms, faults::daemon_restart{executor}); });
    });
  });
}

} // namespace troupe::sim
