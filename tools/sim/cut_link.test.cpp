// The link between two nodes is cut, and both live: only one may shoot.
#include "conf/check.hpp"
#include "tools/sim/world.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::cut_link_test {

using namespace std::chrono_literals;

constexpr instant db_dies{30s};

// While db is on n2, that one is first; between its stop and its next start n1 is, by its name.
constexpr auto two_nodes = R"(
cluster.name = 'pair'
node.n1 = { addresses = ['192.0.2.1:5410'], key = 'troupe-ed25519:000000000000000000000000000000000000000001A=' }
node.n2 = { addresses = ['192.0.2.2:5410'], key = 'troupe-ed25519:000000000000000000000000000000000000000002A=' }
fence.power = { agent = 'fence_sim', targets = ['n1', 'n2'] }
resource.db = { agent = 'ocf:troupe:simulated', monitor = { interval = '10s' } }
location = [{ resource = 'db', node = 'n2', score = 100 }]
)";

const node_name n1{"n1"}, n2{"n2"};

struct pair final : observer {
  explicit pair(duration off_takes)
    : w(options(off_takes)) {
    w.watch(*this);
    w.run_until(db_dies);
    // The leader has the answer of n2 before that of its own disk: a cut in between does not keep it from choosing.
    w.begin({db_dies.time_since_epoch(), 1s, faults::disk_slow{n1, 10ms}});
    w.processes(machine_index{1}).kill_service("db", truth_cause::crash);
  }
  static world_options options(duration off_takes) {
    world_options o{.seed = 1};
    o.plan.machines = machine_names(2);
    o.plan.faults_for = 10min;
    o.calm = true;
    o.given = conf::check_text(two_nodes, conf::file_kind::cluster).cluster;
    o.given.value().devices.front().params["takes"] = std::to_string(off_takes / 1ms);
    return o;
  }

  // How many shoot?
  std::size_t cut(instant when) {
    w.run_until(when);
    shooters.clear();
    w.begin({when.time_since_epoch(), 200s, faults::partition{{n1}, {n2}}}); // four turns begin in that time
    w.run_until(when + 200s);
    return shooters.size();
  }

  void applied(instant at, machine_index, const node::applied_command&) override {
    if (at > db_dies) commands.insert(at);
  }
  void operation(const operation_event& op) override {
    if (op.began() && op.action == "off") shooters.insert(op.machine);
    if (op.began() && op.action == "stop" && op.scope.starts_with("alone-")) ++stopped_alone;
  }

  std::set<instant> commands;
  std::set<machine_index> shooters;
  int stopped_alone = 0;
  world w;
};

TEST_CASE("only one of two nodes shoots, also if the link is cut while precedence changes hands") {
  pair undisturbed(2s);
  undisturbed.w.run_until(db_dies + 500ms);
  REQUIRE(undisturbed.commands.size() >= 8); // the recovery of db
  for (auto at : undisturbed.commands) {
    CAPTURE(show_time(at));
    CHECK(pair(2s).cut(at - 1us) == 1);
  }
}

// The simulated power goes after half of the time that the call takes.
TEST_CASE("the second one waits for a device that has never been tried") {
  CHECK(pair(58s).cut(db_dies + 5s) == 1);
}

TEST_CASE("it waits for a slower one, once that has been seen at work") {
  pair slow(26s);
  slow.w.begin({db_dies.time_since_epoch(), 30s, faults::pause{n1}});
  slow.w.run_until(instant{2min});
  REQUIRE(slow.shooters.size() == 1);
  CHECK(slow.cut(instant{2min}) == 1);
}

// db runs on n2. The search for a proof ends with the first word of n1, and the election takes a moment more.
TEST_CASE("a daemon that is back within restart-grace stops nothing on the other node") {
  for (duration away = 3s; away <= 4600ms; away += 200ms) { // the grace begins with its last word
    CAPTURE(away / 1ms);
    pair two(2s);
    two.w.run_until(db_dies + 5s);
    two.w.begin({(db_dies + 5s).time_since_epoch(), away, faults::daemon_restart{n1}});
    two.w.begin({(db_dies + 5s).time_since_epoch(), 10s, faults::disk_slow{n2, 200ms}});
    two.w.run_until(db_dies + 20s);
    CHECK(two.stopped_alone == 0);
    CHECK(two.shooters.empty());
  }
}

TEST_CASE("who has the proof stops nothing while a slow disk takes his election") {
  pair two(2s);
  two.w.run_until(db_dies + 5s);
  two.w.begin({(db_dies + 5s).time_since_epoch(), 20s, faults::disk_slow{n2, 400ms}});
  two.w.begin({(db_dies + 5s).time_since_epoch(), 20s, faults::partition{{n1}, {n2}}});
  two.w.run_until(db_dies + 20s);
  CHECK(two.shooters == std::set{machine_index{1}});
  CHECK(two.stopped_alone == 0);
}

} // namespace troupe::sim::cut_link_test
