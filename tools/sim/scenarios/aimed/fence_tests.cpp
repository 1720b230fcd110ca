// Operators test fencing with `troupe fence`, and faults follow.
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

using command::fence_mode;

static void request_fence_test(stage& s, const node_name& node, bool lifted = false, fence_mode mode = {}) {
  if (const auto* member = s.log().find(cluster::member_key{node}))
    s.request(command::directive{.kind = command::directive_kind::fence,
                                 .subject = node.text,
                                 .lifted = lifted,
                                 .boot = member->boot,
                                 .mode = mode});
}

// The node is drained or not, its devices work or fail, and nobody cancels the request.
void run_fence_test(stage& s) {
  s.after(s.between(10s, 15s), [&s] {
    const auto resource = pick(s.random(), s.log().config().resources).name.text;
    const auto node = s.host_of(resource);
    const bool is_forced = one_in(s.random(), 3);
    if (one_in(s.random(), 2)) s.inject(70s, faults::fence_fails{.target = {node}, .silent = one_in(s.random(), 3)});
    request_fence_test(s, node, false, is_forced ? fence_mode::forced_test : fence_mode::test);
    if (is_forced)
      s.after(s.between(1s, 10s), [&s, node, resource] { s.inject(1ms, faults::service_dies{node, resource}); });
  });
}

// The tested node later loses its power. Another one is cut off for less than `tolerate`, while its plug reads off.
void test_plugs(stage& s) {
  s.after(s.between(5s, 8s), [&s] {
    const auto tested = s.any_host();
    request_fence_test(s, tested);
    s.after(s.between(40s, 45s), [&s, tested] {
      const auto untested = s.any_host(tested);
      if (s.log().find(cluster::attempt_key{untested}) != nullptr) return;
      const auto brief = 7 * s.log().config().tolerate / 10;
      s.inject(brief, faults::wrong_plug{{untested}});
      s.inject(brief, faults::partition{{untested}, s.others(untested)});
    });
    s.after(s.between(60s, 65s), [&s, tested] { s.inject(s.between(5s, 30s), faults::power_loss{tested}); });
  });
}

// The test fails before or after its `off`, and a service of the node crashes meanwhile.
void fail_fence_test(stage& s) {
  s.after(s.between(10s, 15s), [&s] {
    const auto resource = pick(s.random(), s.log().config().resources).name.text;
    const auto node = s.host_of(resource);
    const auto manner = s.random().below(3);
    s.inject(70s, manner == 0 ? fault_kind{faults::fence_lies{{node}}}
                              : faults::fence_fails{.target = {node}, .silent = manner == 1});
    request_fence_test(s, node);
    s.after(s.between(1s, 10s), [&s, node, resource] { s.inject(1ms, faults::service_dies{node, resource}); });
    s.after(s.between(20s, 60s), [&s, node] { request_fence_test(s, node, true); });
  });
}

// A node hangs, and the level below its last resort does not answer.
void reach_last_resort(stage& s) {
  s.after(s.between(10s, 15s), [&s] {
    const auto node = s.any_host();
    s.inject(90s, faults::fence_fails{.target = {node}, .replaceable = true, .silent = !one_in(s.random(), 4)});
    s.inject(90s, faults::pause{node});
  });
}

} // namespace troupe::sim
