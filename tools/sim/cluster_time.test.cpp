// A calendar that is wrong for a few seconds, on the node that leads.
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/env/caf.hpp"
#include "actors/env/plant.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/world.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::cluster_time_test {

using namespace std::chrono_literals;

constexpr machine_index n1{0};
const node_name n3{"n3"};

class reader final : public observer {
public:
  void applied(instant, machine_index, const node::applied_command& what) override {
    if (!what.after || (last && last->index() >= what.index)) return;
    last = *what.after;
    dates.push_back(cluster::date_of(*last, last->now()));
  }
  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::became_leader) leader = line.machine;
  }
  std::optional<cluster::state> last;
  std::vector<stamp> dates; // of each command, as the history has it
  machine_index leader{};
};

struct stage {
  explicit stage(plant_set plants = {}) {
    world_options o;
    o.plants = std::move(plants);
    o.seed = 5;
    o.plan.machines = machine_names(3);
    o.plan.faults_for = 10min;
    o.with_operators = false;
    w.emplace(std::move(o));
    w->watch(seen);
    config::cluster formed;
    formed.name = "test";
    auto drawn = draw_cluster(identities(w->inside()), w->inside().random_for("cluster"));
    formed.nodes = drawn.nodes;
    formed.tolerate = 2s;
    formed.late_margin = 10s;
    formed.fencing = config::fencing_policy::devices;
    w->run_until(instant{5s});
    auto form = [](caf::event_based_actor* self, const caf::actor& root, const config::cluster& c) {
      self->request(root, caf::infinite, node::init_cluster{c}).then([](const node::formed_cluster&) {});
    };
    root()->home_system().spawn(form, root(), formed);
    w->run_until(instant{20s});
  }

  caf::actor root() { return w->daemon_of(n1)->root(); }
  // An operator of n1.
  void say(command::body what) {
    auto ask = [](caf::event_based_actor* self, const caf::actor& root, const command::body& said) {
      self->request(root, caf::infinite, node::operator_command{"operator", "root (0)", said})
          .then([](const cluster::told_outcome&) {});
    };
    root()->home_system().spawn(ask, root(), std::move(what));
  }
  void maintenance(const char* subject, duration expires) {
    auto now = calendar_start + std::chrono::floor<stamp::duration>(w->inside().now().time_since_epoch() +
                                                                    w->inside().hardware(n1).calendar_offset);
    say(command::directive{.kind = command::directive_kind::maintenance,
                           .subject = subject,
                           .expires = now + std::chrono::floor<stamp::duration>(expires)});
  }
  bool in_maintenance(const char* subject) {
    return seen.last->find(cluster::directive_key{command::directive_kind::maintenance, subject}) != nullptr;
  }
  void close_gate_of_n3() { say(command::late_power_off{n3}); } // for late-margin
  bool gated() { return seen.last->now() < cluster::member_of(*seen.last, n3)->acts_from; }

  reader seen;
  std::optional<world> w;
};

TEST_CASE("a leader whose calendar is wrong for seconds moves no deadline") {
  for (duration by : {duration{2h}, duration{-2h}, duration{-24h * 365 * 80}}) {
    CAPTURE(by.count());
    stage s;
    s.maintenance("n1", 1h);
    s.w->run_until(instant{21s});
    s.w->begin({21s, 5s, faults::calendar_jump{name_of(s.seen.leader), by}});
    s.w->run_until(instant{22s});
    s.close_gate_of_n3();
    s.w->run_until(instant{30s}); // the calendar is right again
    CHECK(s.gated());
    s.w->run_until(instant{34s});
    CHECK_FALSE(s.gated());
    s.maintenance("n2", 20s);
    s.w->run_until(instant{53s});
    CHECK(s.in_maintenance("n2"));
    s.w->run_until(instant{56s});
    CHECK_FALSE(s.in_maintenance("n2"));
    CHECK(s.in_maintenance("n1"));
  }
}

TEST_CASE("a leader that trusts its calendar is what this is about") {
  stage s(plant_set{plant::trust_calendar});
  s.maintenance("n1", 1h);
  s.w->run_until(instant{21s});
  CHECK(s.in_maintenance("n1"));
  s.w->begin({21s, 5s, faults::calendar_jump{name_of(s.seen.leader), 2h}});
  s.w->run_until(instant{22s});
  s.close_gate_of_n3();
  s.w->run_until(instant{10min});
  CHECK(s.gated());
  CHECK_FALSE(s.in_maintenance("n1"));
}

TEST_CASE("a date is that of the calendar where it is said, however wrong; people see what the most calendars show") {
  stage s;
  s.w->begin({20s, 10min, faults::calendar_jump{node_name{"n1"}, -24h * 365 * 60}}); // in 1966
  s.maintenance("n1", 30s);
  s.w->run_until(instant{40s});
  REQUIRE(s.seen.last->find(cluster::calendars_key{}));
  auto& told = s.seen.last->find(cluster::calendars_key{})->value;
  CHECK(std::chrono::abs(told.ahead) < 20s); // what passed before the first leader
  REQUIRE(told.off.size() == 1);
  CHECK(told.off[0].node == node_name{"n1"});
  CHECK(told.off[0].by + 24h * 365 * 60 < 1s);
  CHECK(s.in_maintenance("n1"));
  s.w->run_until(instant{53s});
  CHECK_FALSE(s.in_maintenance("n1"));
}

TEST_CASE("after all machines were off, the first command has the right date already") {
  stage s;
  s.w->run_until(instant{40s});
  for (const auto& name : machine_names(3)) s.w->begin({40s, 5min, faults::power_loss{name}});
  s.w->run_until(instant{41s});
  s.seen.dates.clear();
  s.w->run_until(instant{7min});
  REQUIRE(s.seen.dates.size() >= 3); // three have joined
  CHECK(std::ranges::min(s.seen.dates) > calendar_start + 5min + 39s);
}

} // namespace troupe::sim::cluster_time_test
