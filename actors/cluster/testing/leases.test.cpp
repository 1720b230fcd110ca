#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::leases_test {

using namespace test;

// "redis" accepts a watchdog's word, "db" does not.
config::cluster guarded() {
  auto c = three_nodes();
  c.resources[1].promotable.reset(); // runs once
  c.resources[1].accepts.insert(config::proof_kind::watchdog);
  return c;
}

struct story : script {
  story()
    : script(guarded()) {
    assemble();
    run("db", "n1");
    run("redis", "n1");
  }
  refusal renew(const char* name, log_index seen, std::chrono::milliseconds lasts = 12s) {
    return say(command::lease{node_name{name}, session(name), seen, lasts}, name);
  }
  refusal renew() { return renew("n1", s.index()); }
  refusal prove_by_watchdog() {
    return say(command::fence_proof{node_name{"n1"}, node("n1").boot, config::proof_kind::watchdog, {}, ""}, "n2");
  }
};

TEST_CASE("a watchdog frees only what accepts it, and when its time is over") {
  story c;
  CHECK(c.renew() == refusal::none);
  c.clock += 1s;
  CHECK(c.prove_by_watchdog() == refusal::proof_not_accepted); // n1 is here
  c.lose("n1");
  CHECK(watchdog_proves_at(c.s, node_name{"n1"}) == c.clock + 11s);
  CHECK(next_deadline(c.s) == c.clock + 11s);
  c.clock += 11s - 1ms;
  CHECK(c.prove_by_watchdog() == refusal::proof_not_accepted);
  CHECK(c.start("redis", "n2") == refusal::would_run_twice);
  c.clock += 1ms;
  CHECK(c.prove_by_watchdog() == refusal::none);
  CHECK(c.start("redis", "n2") == refusal::none);
  CHECK(c.held("db", "n1") != nullptr);
  CHECK(c.start("db", "n2") == refusal::would_run_twice);
  CHECK_FALSE(watchdog_proves_at(c.s, node_name{"n1"}));
}

TEST_CASE("it says nothing of the machine: a stronger proof is still needed, and still counts") {
  story c;
  c.renew();
  c.lose("n1");
  c.attempt("n1");
  c.clock += 12s;
  CHECK(c.prove_by_watchdog() == refusal::none);
  CHECK(std::holds_alternative<lost>(c.node("n1").here));
  CHECK(needs_proof(c.s, node_name{"n1"}));
  CHECK(c.prove("n1") == refusal::none);
  CHECK(c.start("db", "n2") == refusal::none);
}

TEST_CASE("what was started after the node has last looked is not in its lease") {
  story c;
  auto before = c.s.index();
  c.stop("redis", "n1");
  c.done("redis", "n1");
  c.run("redis", "n1");                          // its watchdog may not be armed again yet
  CHECK(c.renew("n1", before) == refusal::none); // was late on its way
  c.lose("n1");
  c.clock += 1h;
  CHECK(c.prove_by_watchdog() == refusal::proof_not_accepted);
}

TEST_CASE("what accepts a watchdog since the last look is not in the lease") {
  script c;
  c.assemble();
  c.run("redis", "n1");
  CHECK(c.say(command::lease{node_name{"n1"}, c.session("n1"), c.s.index(), 12s}, "n1") == refusal::none);
  CHECK(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), guarded()}) == refusal::none);
  c.lose("n1");
  CHECK_FALSE(watchdog_proves_at(c.s, node_name{"n1"}));
}

TEST_CASE("a lease ends with its session, and when its daemon goes for a while") {
  story c;
  c.renew();
  c.join("n1"); // the same boot: its new daemon has armed nothing yet
  c.lose("n1");
  c.clock += 1h;
  CHECK(c.prove_by_watchdog() == refusal::proof_not_accepted);

  story other;
  other.renew();
  CHECK(other.say(command::detach{node_name{"n1"}, other.session("n1"), other.clock + 1min}, "n1") == refusal::none);
  other.lose("n1");
  CHECK_FALSE(watchdog_proves_at(other.s, node_name{"n1"}));
}

TEST_CASE("who may say what of a lease") {
  story c;
  auto say = [&](command::lease l, const char* by) { return c.say(std::move(l), by); };
  command::lease good{node_name{"n1"}, c.session("n1"), c.s.index(), 12s};
  CHECK(say(good, "n2") == refusal::not_its_own);
  auto bad = good;
  bad.session = c.session("n2");
  CHECK(say(bad, "n1") == refusal::stale_session);
  bad = good;
  bad.seen = log_index{c.s.index().value + 10};
  CHECK(say(bad, "n1") == refusal::too_large);
  bad = good;
  bad.lasts = 2h;
  CHECK(say(bad, "n1") == refusal::too_large);
  bad.lasts = 0s;
  CHECK(say(bad, "n1") == refusal::too_large);
  c.lose("n1");
  CHECK(say(good, "n1") == refusal::not_joined);
}

// db and redis accept a watchdog's proof, and db can migrate. redis runs on n1, which has a lease.
struct leased : script {
  leased()
    : script(both_guarded()) {
    assemble();
    run("redis", "n1");
    renew(s.index());
  }
  static config::cluster both_guarded() {
    auto c = guarded();
    c.resources[0].accepts.insert(config::proof_kind::watchdog);
    c.resources[0].migrate = 5min;
    return c;
  }
  void renew(log_index seen) { REQUIRE(say(command::lease{n1, session("n1"), seen, 12s}) == refusal::none); }
  void migrate_db_to_n1() {
    run("db", "n2");
    REQUIRE(migrate("db", "n2", "n1") == refusal::none);
  }
  std::string covered() const {
    std::string names;
    for (const auto& key : leased_by(s, n1)) names += key.resource.text + " ";
    return names;
  }
  node_name n1{"n1"};
};

TEST_CASE("a lease survives actions and configuration changes that its node has not read") {
  leased c;
  auto seen = c.s.index();
  REQUIRE(c.start("db", "n1") == refusal::none);
  REQUIRE(c.stop("redis", "n1") == refusal::none);
  CHECK(c.covered() == "db redis ");
  c.renew(seen); // was under way
  c.lose("n1");
  auto next = leased::both_guarded();
  next.resources[1].stop_timeout = 1min;
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next}) == refusal::none);
  CHECK(c.covered() == "db redis ");
}

TEST_CASE("a lease is not extended where the watchdog may be disarmed") {
  leased c;
  SUBCASE("withdrawn") {
    c.renew({});
    c.stop("redis", "n1");
  }
  SUBCASE("nothing ran in between") {
    c.stop("redis", "n1");
    c.done("redis", "n1");
  }
  c.run("db", "n1");
  CHECK(c.covered().empty());
}

TEST_CASE("a lease does not cover a migration that its node has not read") {
  leased c;
  c.migrate_db_to_n1();
  c.done("db", "n2", command::act_end::failed, 1);
  CHECK(c.covered() == "redis ");
}

TEST_CASE("a lease covers the target of a migration only after the source has finished") {
  leased c;
  c.migrate_db_to_n1();
  c.renew(c.s.index());
  c.lose("n1");
  CHECK(c.covered() == "redis ");
  SUBCASE("it lands before the lease expires") {
    c.done("db", "n2");
    CHECK(c.covered() == "db redis ");
  }
  SUBCASE("it lands afterwards") {
    c.clock += 12s;
    c.done("db", "n2");
    CHECK(c.covered().empty());
  }
  SUBCASE("it fails") {
    c.clock += 12s;
    c.done("db", "n2", command::act_end::failed, 1);
    CHECK(c.covered() == "db redis ");
  }
}

} // namespace troupe::cluster::leases_test
