// A daemon that is told to exit stops its resources in order, however long their timeouts are.
#include "actors/env/caf.hpp"
#include "tests/simulated/as_written.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/machines/sim_watchdog.hpp"
#include "tools/sim/world.hpp"

#include <fmt/format.h>

namespace troupe::sim::shutdown_test {

using namespace std::chrono_literals;
using as_written::prefers;
using command::directive_kind;

constexpr machine_index n1{0}, n2{1}, n3{2};

std::string resource(const std::string& name, const std::string& more = {}) {
  return fmt::format("[resource.{}]\nagent = 'ocf:troupe:simulated'\nstop.timeout = '1h'\n{}", name, more);
}

// db on n1, and app, which needs it.
std::string db_and_app(const char* app_on = "n1", const std::string& of_each = {}) {
  return resource("db", of_each) + resource("app", of_each) + prefers("db", "n1") + prefers("app", app_on) +
         "[[order]]\nfirst = 'db'\nthen = 'app'\n";
}

class scene final : public observer {
public:
  explicit scene(const std::string& resources, const std::string& settings = {}, std::size_t nodes = 3)
    : machines(options_for(resources, settings, nodes)) {
    machines.watch(*this);
    machines.people()->stay_away_until(instant{10h});
    machines.run_until(instant{60s});
    REQUIRE(running.size() == 2);
    events.clear();
  }

  void see(const truth_event& e) override {
    const auto node = name_of(e.machine).text;
    if (e.kind == truth_kind::service_started) running.insert(e.slice), events.push_back(e.slice + " starts");
    if (e.kind == truth_kind::service_started) started_on[e.slice] = node;
    if (e.kind == truth_kind::service_stopped) running.erase(e.slice), events.push_back(e.slice + " stops");
    if (e.kind == truth_kind::fence_landed) events.push_back(node + " is fenced");
    if (e.kind == truth_kind::power_off && e.cause == truth_cause::watchdog) events.push_back(node + " is reset");
    if (e.kind == truth_kind::daemon_down && e.cause == truth_cause::left) exited[e.machine] = running;
  }
  void operation(const operation_event& op) override {
    if (op.began() && op.action == "stop") ++stop_calls[op.slice];
  }

  void begin(fault_kind what, duration lasts = 5h) {
    machines.begin({machines.inside().now().time_since_epoch(), lasts, std::move(what)});
  }
  void slow_stop(const char* name, duration takes) { begin(faults::agent_slow{{}, name, "stop", takes}); }
  void terminate(std::initializer_list<machine_index> all) {
    for (auto m : all) begin(faults::daemon_leaves{name_of(m)});
  }
  void order(command::directive what) { machines.people()->order_at(n1, std::move(what)); }
  void pass(duration time) { machines.run_until(machines.inside().now() + time); }
  // Returns the resources that ran anywhere when the daemon exited.
  std::set<std::string> await_exit(machine_index m, duration limit) {
    for (duration waited{}; waited < limit && !exited.contains(m); waited += 1s) pass(1s);
    REQUIRE(exited.contains(m));
    return exited[m];
  }
  [[nodiscard]] std::string story() const { return fmt::format("{}", fmt::join(events, ", ")); }

  std::set<std::string> running;
  std::vector<std::string> events;
  std::map<machine_index, std::set<std::string>> exited;
  std::map<std::string, int> stop_calls;
  std::map<std::string, std::string> started_on; // most recently
  world machines;

private:
  static world_options options_for(const std::string& resources, const std::string& settings, std::size_t nodes) {
    world_options o{.seed = 5, .calm = true};
    o.plan.machines = machine_names(nodes);
    o.plan.faults_for = 10h;
    std::string members;
    for (const auto& name : o.plan.machines) members += as_written::node(name.text);
    auto text = as_written::whole(members + resources, settings);
    if (nodes == 2) { // n3 is the last fence target
      const auto third = text.rfind("n3"), comma = text.rfind(',', third);
      text.erase(comma, third + 3 - comma);
    }
    o.given = as_written::read_text(text);
    o.given->devices[0].agent = "fence_sim";
    o.given->devices[0].targets = o.plan.machines;
    return o;
  }
};

const std::string in_order = "app stops, db stops";
const std::string freeze = "no-quorum = 'freeze'\n";

TEST_CASE("shutdown: a stop may take longer than five minutes") {
  scene s(db_and_app());
  s.slow_stop("app", 7min);
  s.terminate({n1});
  s.await_exit(n1, 9min);
  s.pass(30s);
  CHECK(s.story() == in_order + ", db starts, app starts");
  CHECK(s.stop_calls["app"] == 1);
}

TEST_CASE("shutdown: idle nodes keep quorum for an order across nodes") {
  for (const std::size_t nodes : {2U, 3U}) {
    CAPTURE(nodes);
    scene s(db_and_app("n2"), {}, nodes);
    s.slow_stop("app", 40s);
    s.terminate({n1, n2});
    if (nodes == 3) s.pass(1s), s.terminate({n3});
    for (std::uint32_t i = 0; i < nodes; ++i) s.await_exit(machine_index{i}, 90s);
    CHECK(s.story() == in_order);
  }
}

TEST_CASE("shutdown: the last node stops its resources without quorum") {
  for (const auto& settings : {std::string{}, freeze}) {
    CAPTURE(settings);
    scene s(db_and_app(), settings);
    s.slow_stop("app", 40s);
    s.terminate({n2, n3});
    s.pass(1s);
    s.terminate({n1});
    CHECK(s.await_exit(n1, 90s).empty());
    CHECK(s.story() == in_order);
  }
}

TEST_CASE("shutdown: a stop in progress continues when quorum is lost") {
  for (const auto& settings : {std::string{}, freeze}) {
    CAPTURE(settings);
    scene s(db_and_app(), settings);
    s.slow_stop("app", 2min);
    s.terminate({n1});
    s.pass(20s);
    for (auto m : {n2, n3}) s.machines.power_off(m, "test");
    CHECK(s.await_exit(n1, 3min).empty());
    CHECK(s.story() == in_order);
    CHECK(s.stop_calls["app"] == 1);
  }
}

TEST_CASE("shutdown: when quorum returns, the cluster completes it") {
  scene s(db_and_app(), freeze);
  s.slow_stop("app", 2min);
  for (auto m : {n2, n3}) s.machines.kill_daemon(m, "test", 40s);
  s.terminate({n1});
  s.await_exit(n1, 3min);
  s.pass(1min);
  CHECK(s.story() == in_order + ", db starts, app starts");
  CHECK(s.stop_calls["app"] == 1);
}

TEST_CASE("shutdown: without quorum, a resource in maintenance keeps running") {
  scene s(db_and_app(), freeze);
  s.order({.kind = directive_kind::maintenance, .subject = "db"});
  s.pass(5s);
  for (auto m : {n2, n3}) s.machines.power_off(m, "test");
  s.terminate({n1});
  CHECK(s.await_exit(n1, 1min) == std::set<std::string>{"db"});
}

TEST_CASE("shutdown: without quorum, a stop that hangs ends with its timeout") {
  scene s(resource("db") + "[resource.app]\nagent = 'ocf:troupe:simulated'\nstop.timeout = '1m'\n" +
              prefers("db", "n1") + prefers("app", "n1") + "[[order]]\nfirst = 'db'\nthen = 'app'\n",
          freeze);
  s.begin(faults::agent_hangs{{}, "app", "stop"});
  for (auto m : {n2, n3}) s.machines.power_off(m, "test");
  s.terminate({n1});
  s.pass(55s);
  CHECK(s.running.contains("db"));
  CHECK_FALSE(s.await_exit(n1, 1min).contains("db")); // the stop of app may have done its work before it hung
}

TEST_CASE("shutdown: a node whose stop is blocked stops by itself, and leaves without being fenced") {
  scene s(db_and_app("n2"));
  s.begin(faults::fence_fails{}, 5min);
  s.begin(faults::pause{name_of(n2)});
  s.terminate({n1});
  s.pass(4min);
  CHECK(s.story().empty());
  s.begin(faults::fence_fails{}, 3min);
  s.await_exit(n1, 3min);
  CHECK(s.story() == "db stops, db starts");
  CHECK(s.started_on["db"] == "n3");
}

TEST_CASE("shutdown: the watchdog does not reset a node that has stopped its resources without quorum") {
  scene s(db_and_app("n1", "accepts = ['power', 'reboot', 'operator', 'watchdog']\n"));
  for (auto m : {n2, n3}) s.machines.power_off(m, "test");
  s.terminate({n1});
  s.await_exit(n1, 1min);
  s.pass(1min);
  CHECK(s.story() == in_order);
}

TEST_CASE("shutdown of the cluster: it includes a daemon that restarts meanwhile") {
  scene s(db_and_app());
  s.slow_stop("app", 20s);
  s.order({.kind = directive_kind::shutdown});
  s.pass(2s);
  s.machines.kill_daemon(n2, "test", 100ms);
  s.pass(2s);
  for (auto m : {n1, n3}) s.terminate({m}); // so that init does not start them again
  s.await_exit(n1, 1min);
  s.await_exit(n3, 15s);
  s.pass(15s);
  CHECK(s.story() == in_order);
}

TEST_CASE("shutdown of the cluster: after a power cut in the middle, the cluster starts again") {
  scene s(db_and_app());
  s.begin(faults::agent_slow{{}, "app", "stop", 20s}, 10s);
  s.order({.kind = directive_kind::shutdown});
  s.pass(5s);
  for (auto m : {n1, n2, n3}) s.machines.power_off(m, "test");
  for (auto m : {n2, n3, n1}) s.machines.restore_power(m), s.pass(10s);
  s.pass(1min);
  CHECK(s.running.size() == 2);
}

} // namespace troupe::sim::shutdown_test
