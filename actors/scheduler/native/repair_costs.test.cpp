// What a repair may cost the healthy resources.
#include "actors/cluster/testing/start_probe_answers.hpp"
#include "actors/scheduler/native/conflicts.hpp"
#include "actors/scheduler/native/repair_fixture.hpp"

namespace troupe::scheduler::native_repair_costs_test {

using namespace native_fixture;
using config::role;

// report fits only on n2, where db runs. db also fits on n3.
config::cluster db_and_report() {
  auto c = cluster_of(3, {using_cpus("db", 4), using_cpus("report", 8)});
  c.stickiness = score{100};
  give_cpus(c, {8, 8, 4});
  return c;
}

world without_n1(const config::cluster& c, const std::string& places, std::uint32_t level = known_level) {
  world w(c, level);
  assign(w, places);
  w.direct(directive_kind::standby, "n1");
  return w;
}

TEST_CASE("repair costs: priorities, optional resources and infinite scores, in all combinations") {
  enum class anchor : std::uint8_t { none, stickiness, location };
  for (const std::string name : {"analysis", "report"}) // the engine places by name
    for (const std::int32_t priority : {-10, 0, 10})
      for (const bool critical : {false, true})
        for (const auto held : {anchor::none, anchor::stickiness, anchor::location})
          for (const std::uint32_t level : {oldest_level, known_level}) {
            auto other = using_cpus(name, 8, priority), db = using_cpus("db", 4);
            other.critical = critical;
            if (held == anchor::stickiness) db.stickiness = score::infinity();
            auto c = cluster_of(3, {db, other});
            give_cpus(c, {8, 8, 4});
            if (held == anchor::location) c.locations = {prefers("db", "n2", score::limit)};
            auto w = without_n1(c, "db=n2 " + name + "=n1", level);
            const bool moves = critical && (priority > 0 || (priority == 0 && held == anchor::none));
            INFO(name, " priority ", priority, " critical ", critical, " anchor ", static_cast<int>(held));
            CHECK(committed(w, "db " + name) == (moves ? "n3, n2" : "n2, -"));
          }
}

TEST_CASE("repair costs: a resource does not give way to a lower priority that it must avoid") {
  for (const std::int32_t priority : {0, 10}) {
    auto c = cluster_of(3, {plain("db"), plain("report")});
    c.resources[0].priority = priority;
    c.stickiness = score::infinity();
    c.colocations = {with("db", "report", never)};
    c.locations = {prefers("report", "n3", never)};
    auto w = without_n1(c, "db=n2 report=n1");
    CHECK(committed(w, "db report") == (priority > 0 ? "n2, -" : "n3, n2"));
  }
}

TEST_CASE("repair costs: a resource may move to another location of infinity") {
  auto c = db_and_report();
  c.locations = {prefers("db", "n2", score::limit), prefers("db", "n3", score::limit)};
  auto w = without_n1(c, "db=n2 report=n1");
  CHECK(committed(w, "db report") == "n3, n2");
}

TEST_CASE("repair costs: a higher priority is not restarted through an order") {
  for (const bool symmetrical : {false, true}) {
    auto c = db_and_report();
    c.resources.push_back(using_cpus("shop", 0, 10));
    c.orders = {{.first = "db", .then = "shop", .symmetrical = symmetrical}};
    auto w = without_n1(c, "db=n2 report=n1 shop=n3");
    w.log.run("db", "n2");
    w.log.run("shop", "n3");
    CHECK(committed(w, "db report") == (symmetrical ? "n2, -" : "n3, n2"));
  }
}

TEST_CASE("repair costs: a stickiness of infinity also prevents a restart through an order") {
  auto c = db_and_report();
  c.resources.push_back(plain("shop"));
  c.resources.back().stickiness = score::infinity();
  c.orders = {{.first = "db", .then = "shop"}};
  auto w = without_n1(c, "db=n2 report=n1 shop=n3");
  CHECK(committed(w, "db report") == "n2, -");
}

TEST_CASE("repair costs: a resource whose stop waits for an unmanaged one neither makes nor takes room") {
  auto c = db_and_report();
  c.resources.push_back(plain("shop"));
  c.resources[0].priority = 10;
  c.orders = {{.first = "db", .then = "shop"}};
  const char* standby = "n1";
  std::string expected = "n2, -";
  SUBCASE("makes") {
    c.resources[1].priority = 20;
  }
  SUBCASE("takes") {
    give_cpus(c, {8, 8, 0});
    standby = "n2";
    expected = "-, n1";
  }
  world w(c);
  assign(w, "db=n2 report=n1 shop=n3");
  w.log.run("db", "n2");
  w.log.run("shop", "n3");
  w.direct(directive_kind::maintenance, "shop");
  w.direct(directive_kind::standby, standby);
  CHECK(committed(w, "db report") == expected);
  CHECK(find_offers(w.log.s, w.placed()).empty());
  w.lift(directive_kind::maintenance, "shop");
  CHECK(committed(w, "db report") != expected);
}

TEST_CASE("repair costs: no switchover is offered against a location of infinity") {
  auto c = cluster_of(2, {promotable("db"), plain("test")});
  c.locations = {prefers("test", "n1", never), prefers("db", "n2", score::limit)};
  c.locations.back().promoted = true;
  c.colocations = {{"test", {}, "db", role::promoted, score{never}}};
  world w(c);
  assign(w, "db=n1 db=n2*");
  CHECK(committed(w, "db test") == "n1 n2*, -");
  CHECK(find_offers(w.log.s, w.placed()).empty());
}

TEST_CASE("repair costs: restarts count as moves") {
  for (const std::string first : {"a", "b"}) {
    auto c = cluster_of(4, {using_cpus("a", 4), using_cpus("b", 4), using_cpus("report", 8), plain("shop")});
    c.stickiness = score{100};
    give_cpus(c, {8, 8, 8, 4});
    c.locations = {prefers("a", "n3", never), prefers("b", "n2", never)};
    c.orders = {{.first = first, .then = "shop"}};
    auto w = without_n1(c, "a=n2 b=n3 report=n1 shop=n4");
    CHECK(committed(w, "a b report") == (first == "a" ? "n2, n4, n3" : "n4, n3, n2"));
  }
}

config::cluster with_test_system() {
  auto c = cluster_of(2, {promotable("db"), plain("test"), plain("vip")});
  c.stickiness = score{1000};
  c.locations = {prefers("test", "n1", never)};
  return c;
}

TEST_CASE("repair costs: an address stays with the primary that it prefers") {
  for (const std::int64_t weight : {1, 2000}) {
    auto c = with_test_system();
    c.colocations = {{"vip", {}, "db", role::promoted, score{weight}}, with("test", "vip", never)};
    world w(c);
    assign(w, "db=n1 db=n2* vip=n2");
    CHECK(committed(w, "db vip test") == "n1 n2*, n2, -");
    const auto conflicts = find_conflicts(w.log.s, w.placed(), outlook::as_it_is);
    REQUIRE(conflicts.size() == 1);
    CHECK(std::ranges::count(conflicts[0].rules, "vip stays because of a preferred colocation") == 1);
  }
}

TEST_CASE("repair costs: a primary is not demoted for a lower priority, and the switchover is offered") {
  auto c = with_test_system();
  c.resources[1].priority = -1;
  c.colocations = {with_primary("vip", "db"), {"test", {}, "db", role::promoted, score{never}}};
  world w(c);
  assign(w, "db=n1 db=n2* vip=n2");
  CHECK(committed(w, "db vip test") == "n1 n2*, n2, -");
  const auto offers = find_offers(w.log.s, w.placed());
  REQUIRE(offers.size() == 1);
  CHECK(offers[0].resource.text == "test");
  REQUIRE(offers[0].moves.size() == 1);
  CHECK(offers[0].moves[0].subject == "db");
  CHECK(offers[0].moves[0].to.text == "n1");
  CHECK(offers[0].moves[0].is_primary);
}

TEST_CASE("repair costs: the offered move lets the resource run") {
  auto c = db_and_report();
  c.resources[0].priority = 10;
  SUBCASE("a finite stickiness") {}
  SUBCASE("a stickiness of infinity") {
    c.stickiness = score::infinity();
  }
  SUBCASE("a location of infinity") {
    c.locations = {prefers("db", "n2", score::limit)};
  }
  auto w = without_n1(c, "db=n2 report=n1");
  REQUIRE(committed(w, "db report") == "n2, -");
  const auto offers = find_offers(w.log.s, w.placed());
  REQUIRE(offers.size() == 1);
  REQUIRE(offers[0].moves.size() == 1);
  const auto& move = offers[0].moves[0];
  if (move.needs_ban)
    w.log.operator_says(command::directive{.kind = directive_kind::ban, .subject = move.subject, .node = move.from});
  else
    w.direct(directive_kind::move, move.subject.c_str(), role::stopped, move.to.text.c_str());
  CHECK(committed(w, "db report") == "n3, n2");
}

TEST_CASE("repair costs: resources that must run together move together, whatever their priorities") {
  auto c = cluster_of(2, {using_cpus("db", 0, 100), using_cpus("report", 0, -100), using_cpus("vip", 0, 100)});
  c.stickiness = score{100};
  c.colocations = {with("report", "db"), with("vip", "db")};
  c.locations = {prefers("report", "n1", never)};
  world w(c);
  assign(w, "db=n1 vip=n1");
  CHECK(committed(w, "db report vip") == "n2, n2, n2");
}

TEST_CASE("repair costs: a clone on all nodes does not make its users move together") {
  auto c = db_and_report();
  c.resources[0].priority = 10;
  c.resources.push_back(cloned("storage"));
  c.colocations = {with("db", "storage"), with("report", "storage")};
  auto w = without_n1(c, "db=n2 report=n1 storage=n1 storage=n2 storage=n3");
  CHECK(committed(w, "db report") == "n2, -");
}

TEST_CASE("repair costs: nothing is stopped for a resource until its node is fenced") {
  auto c = cluster_of(3, {using_cpus("db", 8, 5), using_cpus("mail", 8), using_cpus("shop", 8, 10), plain("store")});
  give_cpus(c, {8, 8, 8});
  const char* lost = "shop";
  SUBCASE("the resource itself") {}
  SUBCASE("one that it needs") {
    c.orders = {{.first = lost = "store", .then = "shop"}};
  }
  world w(c);
  assign(w, "db=n1 mail=n2 shop=n3 store=n3");
  w.log.run(lost, "n3");
  REQUIRE(w.log.lose("n3") == refusal::none);
  CHECK(committed(w, "db mail shop") == "n1, n2, -");
  CHECK(find_offers(w.log.s, w.placed()).empty());
  REQUIRE(w.log.attempt("n3") == refusal::none);
  REQUIRE(w.log.prove("n3") == refusal::none);
  CHECK(committed(w, "db mail shop") == "n1, -, n2");
}

TEST_CASE("repair costs: a blocked resource keeps no room from one that has to move") {
  auto c = cluster_of(3, {using_cpus("mail", 8), using_cpus("shop", 8, 10)});
  give_cpus(c, {8, 8, 8});
  world w(c);
  assign(w, "mail=n1 shop=n3");
  w.log.run("shop", "n3");
  REQUIRE(w.log.lose("n3") == refusal::none);
  REQUIRE(committed(w, "mail shop") == "n1, n2");
  w.direct(directive_kind::standby, "n1");
  CHECK(committed(w, "mail shop") == "n2, -");
}

// Returns how often `watched` has moved in two days, in which each start of `failing` fails within a minute.
int moves_in_two_days(world& w, const char* failing, const char* watched) {
  int moves = 0;
  auto before = w.at(watched);
  for (int minute = 0; minute < 2 * 24 * 60; minute += 3) {
    w.commit();
    answer_start_probes(w.log);
    const auto now = w.at(watched), node = w.at(failing);
    moves += std::exchange(before, now) != now ? 1 : 0;
    if (node != "-") {
      REQUIRE(w.log.start(failing, node.c_str()) == refusal::none);
      w.log.done(failing, node.c_str(), command::act_end::failed, 1);
      w.log.stop(failing, node.c_str());
      w.log.done(failing, node.c_str());
      w.commit();
      moves += std::exchange(before, w.at(watched)) != w.at(watched) ? 1 : 0;
    }
    w.log.clock += 3min;
    w.log.say(command::tick{});
  }
  return moves;
}

TEST_CASE("repair costs: a resource that starts nowhere costs a bounded total, also if its failures expire") {
  for (const std::uint32_t threshold : {0U, 1U})
    for (const bool is_primary : {false, true}) {
      auto c = cluster_of(2, {is_primary ? promotable("db") : plain("db"), plain("exporter")});
      c.resources[1].failure_timeout = 10s;
      c.resources[1].failure_threshold = threshold;
      c.colocations = {is_primary ? with_primary("exporter", "db") : with("exporter", "db")};
      world w(c);
      INFO("threshold ", threshold, " primary ", is_primary);
      const auto first = moves_in_two_days(w, "exporter", "db");
      CHECK(first > 0);
      CHECK(first <= (is_primary && threshold == 0 ? 1 : 12));
      CHECK(moves_in_two_days(w, "exporter", "db") == 0);
    }
}

} // namespace troupe::scheduler::native_repair_costs_test
