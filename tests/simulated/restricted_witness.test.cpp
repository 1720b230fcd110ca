// Two nodes and a restricted witness on simulated machines: the restriction must not cost a failover.
#include "actors/env/caf.hpp"
#include "tests/simulated/as_written.hpp"
#include "tools/sim/observer.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim::restricted_test {

using namespace std::chrono_literals;

// The witness comes first by name, which would favour it in elections.
constexpr machine_index witness{0}, first{1}, second{2};

node_name name_at(machine_index m) {
  return machine_names(3).at(m.value);
}

class scene final : public observer {
public:
  explicit scene(std::uint64_t seed)
    : machines(options_for(seed)) {
    machines.watch(*this);
    machines.inside().truth().subscribe([this](const truth_event& e) { record(e); });
    machines.inside().at(instant{5s}, machines.inside().world(), [this] { form(); });
    await([this] { return runs_on(first); });
    pass(10s);
  }

  void applied(instant, machine_index, const node::applied_command& c) override {
    if (c.what == nullptr) return;
    CHECK(c.refused != refusal::not_allowed);
    if (std::holds_alternative<command::act>(c.what->what)) CHECK(c.what->from.by.node != name_at(witness));
    voters = c.after->constitution().voters.size();
  }

  void pass(duration time) { machines.run_until(machines.inside().now() + time); }
  // The limit is shorter than boot-grace.
  void await(const std::function<bool()>& reached) {
    for (int seconds = 0; seconds < 90 && !reached(); ++seconds) pass(1s);
    REQUIRE(reached());
  }
  void begin(fault_kind what, duration lasts) {
    machines.begin({machines.inside().now().time_since_epoch(), lasts, std::move(what)});
  }
  [[nodiscard]] bool runs_on(machine_index m) const { return running.contains(m); }

  std::set<machine_index> running, fenced;
  std::size_t voters = 0;
  world machines;

private:
  static world_options options_for(std::uint64_t seed) {
    world_options o{.seed = seed, .with_operators = false};
    o.plan.machines = machine_names(3);
    o.plan.faults_for = 1h;
    return o;
  }

  void record(const truth_event& e) {
    if (e.kind == truth_kind::service_started) running.insert(e.machine);
    if (e.kind == truth_kind::service_stopped) running.erase(e.machine);
    if (e.kind == truth_kind::fence_landed) fenced.insert(e.machine);
    CHECK(running.size() <= 1);
  }

  void form() {
    using namespace as_written;
    auto c = read_text(whole(three() + dummy("db") + prefers("db", "n2"), {}));
    const auto drawn = draw_cluster(identities(machines.inside()), machines.inside().random_for("cluster"));
    for (std::size_t i = 0; i < c.nodes.size(); ++i) {
      c.nodes[i].key = drawn.nodes[i].key;
      c.nodes[i].addresses = drawn.nodes[i].addresses;
    }
    c.nodes[0].witness = c.nodes[0].restricted = true;
    c.resources[0].agent = {"ocf", "troupe", "simulated"};
    c.devices[0].agent = "fence_sim";
    c.devices[0].targets = {name_at(first), name_at(second)};
    c.devices[0].reboot = false;
    const auto root = machines.daemon_of(first)->root();
    auto init = [](caf::event_based_actor* self, const caf::actor& to, const config::cluster& what) {
      self->request(to, caf::infinite, troupe::node::init_cluster{what}).then([](const troupe::node::formed_cluster&) {
      });
    };
    root->home_system().spawn(init, root, c);
  }
};

TEST_CASE("restricted witness: it has the only copy of the newest log") {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    CAPTURE(seed);
    scene s(seed);
    s.machines.power_off(first, "test");
    s.await([&] { return s.runs_on(second); });
    s.pass(60s);
    s.machines.power_off(second, "test");
    s.machines.restore_power(first);
    s.await([&] { return s.runs_on(first); });
  }
}

TEST_CASE("restricted witness: while it is down, a node that has rebooted can take over") {
  scene s(5);
  s.begin(faults::power_loss{name_at(witness), true}, 30min);
  s.await([&] { return s.voters == 2; });
  SUBCASE("gracefully") {
    s.begin(faults::machine_shutdown{name_at(second)}, 20s);
  }
  SUBCASE("after a power loss") {
    s.begin(faults::power_loss{name_at(second), true}, 20s);
  }
  s.await([&] { return s.voters == 1; });
  s.await([&] { return s.voters == 2; });
  s.machines.power_off(first, "test");
  s.await([&] { return s.runs_on(second); });
}

TEST_CASE("restricted witness: each node can leave gracefully and return") {
  scene s(4);
  s.begin(faults::daemon_leaves{name_at(witness)}, 20s);
  s.await([&] { return s.voters == 2; });
  s.await([&] { return s.voters == 3; });
  s.begin(faults::daemon_leaves{name_at(first)}, 20s);
  s.await([&] { return s.runs_on(second); });
  s.await([&] { return s.runs_on(first); });
  CHECK(s.fenced.empty());
}

TEST_CASE("restricted witness: it is lost first, and then the active node") {
  scene s(5);
  s.machines.power_off(witness, "test");
  s.await([&] { return s.voters == 2; });
  s.pass(5s);
  s.machines.power_off(first, "test");
  s.await([&] { return s.runs_on(second); });
}

TEST_CASE("restricted witness: after a cut between the nodes, it relays and nothing moves") {
  for (std::uint64_t seed = 6; seed <= 8; ++seed) {
    CAPTURE(seed);
    scene s(seed);
    s.begin(faults::partition{{name_at(first)}, {name_at(second)}}, 1h);
    s.pass(60s);
    CHECK(s.runs_on(first));
    CHECK(s.fenced.empty());
  }
}

} // namespace troupe::sim::restricted_test
