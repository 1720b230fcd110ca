#include "actors/console/inquiry/postgresql.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::postgresql_test {

using namespace console;

struct database : cluster::test::script {
  explicit database(const char* agent)
    : script([&] {
      auto c = cluster::test::three_nodes();
      c.resources[1].agent.type = agent;
      return c;
    }()) {
    assemble();
    run("redis", "n1");
    run("redis", "n2");
  }

  void promote(const char* node) {
    REQUIRE(act(config::action::promote, "redis", node) == refusal::none);
    done("redis", node);
  }
  void note(const char* node, const char* name, const char* value) {
    command::attribute_item item{node_name{node}, command::lifetime::forever, name, value};
    REQUIRE(operator_says(command::attributes{{item}}) == refusal::none);
  }
  void dies(const char* node) {
    lose(node);
    attempt(node, "n3");
    REQUIRE(prove(node, "n3") == refusal::none);
  }
  [[nodiscard]] std::string told() const {
    cluster_status out;
    add_postgresql_steps(out, s);
    std::string all;
    for (const auto& f : out.findings) all += text_of(f);
    return all;
  }
};

TEST_CASE("a replica that its agent calls disconnected is named, once there is a primary") {
  const auto* agent = "pgsql";
  SUBCASE("pgsql") {}
  SUBCASE("pgsqlms") {
    agent = "pgsqlms";
  }
  database c(agent);
  for (const auto* n : {"n2", "n3"}) {
    c.note(n, "redis-data-status", "DISCONNECT");
    c.note(n, "master-redis", "-1000");
  }
  CHECK(c.told().empty());
  c.promote("n1");
  CHECK(c.told() == "redis runs on n2, but does not follow its primary on n1: if that stays so, read the server's log "
                    "there. Where it says \"forked off\", or misses WAL: `troupe standby n2`, copy its data anew, "
                    "`troupe unstandby n2`");
  c.note("n2", "redis-data-status", "STREAMING|ASYNC");
  c.note("n2", "master-redis", "-INFINITY");
  CHECK(c.told().empty());
}

TEST_CASE("under pgsqlms who may have died as the primary needs a new copy before he is back") {
  database c("pgsqlms");
  c.promote("n1");
  c.dies("n1");
  CHECK(c.told().empty());
  c.promote("n2");
  CHECK(c.told() == "if n1 has died as the primary of redis, it is fenced again when it is back: before trouped "
                    "starts there, copy its data anew if `pg_controldata` calls them \"in production\"");
  REQUIRE(c.join("n1", 2) == refusal::none);
  CHECK(c.told().empty());
  c.probe("n1", "redis", command::finding::failed);
  c.clock += std::chrono::hours{1}; // its gate is open
  REQUIRE(c.stop("redis", "n1") == refusal::none);
  c.report("n1", {command::act_done{resource_name{"redis"}, 0, c.open_act("redis", "n1"), command::act_end::failed, 1,
                                    "Unexpected state (returned 9)"}});
  CHECK(c.told() == "n1 has died as the primary of redis, and the agent cannot stop such a one: copy its data anew, "
                    "and only then `troupe cleanup redis`");
}

TEST_CASE("under pgsql the lock of the last primary may go, where no replica takes over") {
  database c("pgsql");
  c.start("redis", "n3");
  c.report("n3", {command::act_done{resource_name{"redis"}, 0, c.open_act("redis", "n3"), command::act_end::failed, 1,
                                    "You have to remove /tmp/PGSQL.lock file"}});
  c.note("n3", "redis-data-status", "DISCONNECT");
  CHECK(c.told().empty());
  c.note("n3", "redis-data-status", "LATEST");
  CHECK(c.told() == "n3 was the last primary of redis, and no replica here has all of its data: remove the lock "
                    "file on n3 alone, then `troupe cleanup redis`");
  c.note("n2", "redis-data-status", "STREAMING|SYNC");
  c.stop("redis", "n2"); // it is on its way up again
  CHECK(c.told().empty());
  c.lose("n2");
  CHECK_FALSE(c.told().empty());
  c.note("n2", "redis-data-status", "LATEST");
  CHECK(c.told() == "n3 is one of several that were the primary of redis: remove the lock file only on the one with "
                    "the newest timeline in pg_wal, then `troupe cleanup redis`");
}

TEST_CASE("other agents speak for themselves") {
  database c("redis");
  c.promote("n1");
  c.note("n2", "redis-data-status", "DISCONNECT");
  CHECK(c.told().empty());
}

} // namespace troupe::postgresql_test
