#include "actors/cluster/operations/records.hpp"
#include "tools/sim/judges/testing/running_cluster.hpp"

namespace troupe::sim::user_judges_test {

using operations::ending;

// The test takes the leader's steps, so it can store any result.
struct operating : running {
  using running::running;

  void begin(operations::request what, duration timeout = {}) {
    const command::operation_requested asked{std::move(what), {}, timeout};
    log.operator_says(asked);
    REQUIRE(log.last.answer.refused == refusal::none);
    id = log.last.answer.index;
    tell(asked);
  }
  void advance(operations::change next) {
    const command::operation_advanced step{id, log.s.version_of(cluster::operation_key{id}), std::move(next)};
    log.say(step);
    REQUIRE(log.last.answer.refused == refusal::none);
    tell(step);
  }
  void admit(operations::reservation reserved = {}) {
    advance({.step = cluster::find_operation(log.s, id)->step, .reserved = std::move(reserved)});
  }
  void finish(ending how) { advance({.result = operations::final_result{how}}); }

  log_index id;
};

TEST_CASE("operation costs: quorum must outlast an admitted leave") {
  operating c(operations_cost_nothing);
  c.begin(operations::leave{name_of(n2)});
  c.admit();
  c.truth(truth_kind::daemon_down, n2, {}, truth_cause::left);
  CHECK_FALSE(c.objects_after(60s));
  c.truth(truth_kind::daemon_down, n3, {}, truth_cause::left);
  REQUIRE(c.objects_after(100s));
  CHECK(c.first().text.ends_with("the cluster has lost quorum"));
}

TEST_CASE("operation costs: only a fault that the operation cannot cope with excuses a lost service") {
  operating c(operations_cost_nothing);
  c.begin(operations::rolling_update{{name_of(n1)}});
  c.admit({.nodes = {name_of(n1)}});
  bool excused = false;
  SUBCASE("starts fail elsewhere") {
    c.strike(faults::agent_fails{{name_of(n2), name_of(n3)}, "db", "start"});
  }
  SUBCASE("the reserved node reboots") {
    c.strike(faults::machine_shutdown{name_of(n1)}, 1s);
  }
  SUBCASE("starts fail at the source too") {
    c.strike(faults::agent_fails{{}, "db", "start"});
    excused = true;
  }
  SUBCASE("another node reboots") {
    c.strike(faults::machine_shutdown{name_of(n2)}, 1s);
    excused = true;
  }
  c.stop("db", n1);
  CHECK(c.objects_after(40s) != excused);
}

TEST_CASE("operation costs: a degraded node extends the limit, and a restarted one does not") {
  for (const bool degraded : {false, true}) {
    operating c(operations_cost_nothing);
    if (degraded) c.strike(faults::disk_slow{name_of(n3), 5s});
    REQUIRE_FALSE(c.objects_after(31s));
    c.begin(operations::restart{"db"});
    c.admit();
    c.truth(truth_kind::daemon_down, n3);
    c.truth(truth_kind::daemon_up, n3);
    REQUIRE_FALSE(c.objects_after(1s));
    c.stop("db", n1);
    CHECK_FALSE(c.objects_after(35s));
    CHECK(c.objects_after(10s) != degraded); // 11 s to detect the restart, and a limit of 32 s
    CHECK(c.objects_after(50s));
  }
}

TEST_CASE("operation results: a restart succeeds only after a stop, and is refused only before one") {
  for (const auto how : {ending::succeeded, ending::refused})
    for (const bool stopped : {false, true}) {
      operating c(operation_results_are_true);
      c.begin(operations::restart{"db"});
      c.admit();
      if (stopped) c.stop("db", n1), c.start("db", n1);
      c.finish(how);
      CHECK(c.objects_after(0s) == (stopped != (how == ending::succeeded)));
    }
}

TEST_CASE("operation results: a switchover succeeds only with the resource on its target") {
  for (const auto target : {n2, n3}) {
    operating c(operation_results_are_true);
    c.begin(operations::switchover{"db", {}, name_of(n2)});
    c.advance(
        {.step = operations::switchover_progress{
             .route = {.subject = "db", .resource = resource_name{"db"}, .from = name_of(n1), .to = name_of(n2)}}});
    c.stop("db", n1);
    c.start("db", target);
    c.finish(ending::succeeded);
    CHECK(c.objects_after(0s) == (target != n2));
  }
}

TEST_CASE("operation results: a node that is fenced during its patch is not done") {
  for (const bool complete : {false, true}) {
    operating c(operation_results_are_true);
    c.begin(operations::rolling_update{{name_of(n2), name_of(n3)}});
    c.truth(truth_kind::patch_began, n2);
    if (complete) c.truth(truth_kind::patch_done, n2);
    c.truth(truth_kind::power_off, n2, {}, truth_cause::fencing);
    c.advance({.step = operations::rolling_update_progress{.remaining = {name_of(n3)}, .done = {name_of(n2)}}});
    CHECK(c.objects_after(0s) != complete);
  }
}

TEST_CASE("operation ends: an open operation is wrong soon after its deadline") {
  for (const bool ends : {false, true}) {
    operating c(operations_end);
    c.begin(operations::leave{name_of(n2)}, 20s);
    CHECK_FALSE(c.objects_after(25s));
    if (ends) c.finish(ending::timed_out);
    CHECK(c.both().inner->settled(c.now) == ends);
    CHECK(c.objects_after(5s) != ends);
  }
}

} // namespace troupe::sim::user_judges_test
