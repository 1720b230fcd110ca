// A court for the judges in judges/user, with a cluster in which everything runs.
#pragma once

#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/judges/user/situation.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::user_judges_test {

using namespace judges_test;
using command::directive_kind;
using judge_factory = std::unique_ptr<observer> (*)(const situation&);

// Passes each event to the situation and then to one judge, as a run does.
struct with_situation final : observer {
  explicit with_situation(judge_factory make)
    : inner(make(world)) {}

  void begins(const scenario& s) override { world.begins(s); }
  void see(const truth_event& e) override { world.see(e), inner->see(e); }
  void struck(instant at, const fault& f) override { world.struck(at, f), inner->struck(at, f); }
  void operation(const operation_event& op) override { world.operation(op), inner->operation(op); }
  void each_second(instant at) override { world.each_second(at), inner->each_second(at); }
  void applied(instant at, machine_index m, const node::applied_command& c) override {
    world.applied(at, m, c), inner->applied(at, m, c);
  }

  situation world;
  std::unique_ptr<observer> inner;
};

inline config::cluster fenced_cluster() {
  auto c = cluster::test::three_nodes();
  c.boot_grace = 10s;
  c.resources[0].failure_threshold = 3;
  c.resources[1].promotable->score = 1;
  c.devices.push_back({device_name{"power"}, "fence_sim", machine_names(3), {}, {}, true, 1, 2, 5s, 10s});
  c.orders.push_back({.first = "redis", .then = "db", .kind = config::order_kind::optional});
  return c;
}

// db runs on n1, and redis everywhere. With the default tolerate, a service may be down for 7 s without a reason.
struct running : court {
  explicit running(judge_factory make, config::cluster c = fenced_cluster())
    : court(std::make_unique<with_situation>(make), std::move(c)) {
    scenario long_run;
    long_run.faults_for = 1h;
    judge->begins(long_run);
    start("db", n1);
    for (auto m : {n1, n2, n3}) start("redis", m);
    REQUIRE_FALSE(objects_after(40s));
  }

  with_situation& both() { return static_cast<with_situation&>(*judge); }
  const violation& first() { return both().inner->found().at(0); }
  void strike(fault_kind what, duration lasts = {}) { judge->struck(now, {{}, lasts, std::move(what)}); }
  void request(const command::directive& d) {
    log.operator_says(d);
    REQUIRE(log.last.answer.refused == refusal::none);
    tell(d);
  }
  bool objects_after(duration time) {
    for (const auto end = now + time; now < end;) judge->each_second(now += 1s);
    return !both().inner->found().empty();
  }
};

} // namespace troupe::sim::user_judges_test
