#include "actors/cluster/testing/script.hpp"
#include "actors/console/findings/finders.hpp"
#include "agents/services/advice.hpp"
#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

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
    add_service_advice(out, s, clock);
    std::string all;
    for (const auto& f : out.findings)
      all += fmt::format("{} {} others={}{}", entry_of(f.kind).name, f.node.text, f.nodes.size(),
                         f.how == severity::remark ? " remark" : "");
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
  CHECK(c.told() == "replica-disconnected n2 others=0");
  c.note("n2", "redis-data-status", "STARTUP|ASYNC");
  CHECK(c.told() == "replica-disconnected n2 others=0");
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
  CHECK(c.told() == "former-primary n1 others=0 remark");
  REQUIRE(c.join("n1", 2) == refusal::none);
  CHECK(c.told().empty());
  c.probe("n1", "redis", command::finding::failed);
  c.clock += std::chrono::hours{1}; // its gate is open
  REQUIRE(c.stop("redis", "n1") == refusal::none);
  c.report("n1", {command::act_done{resource_name{"redis"}, 0, c.open_act("redis", "n1"), command::act_end::failed, 1,
                                    "Unexpected state (returned 9)"}});
  CHECK(c.told() == "former-primary n1 others=0");
}

TEST_CASE("under pgsql the lock of the last primary may go, where no replica takes over") {
  database c("pgsql");
  c.start("redis", "n3");
  c.report("n3", {command::act_done{resource_name{"redis"}, 0, c.open_act("redis", "n3"), command::act_end::failed, 1,
                                    "You have to remove /tmp/PGSQL.lock file"}});
  c.note("n3", "redis-data-status", "DISCONNECT");
  CHECK(c.told().empty());
  c.note("n3", "redis-data-status", "LATEST");
  CHECK(c.told() == "primary-locked n3 others=0");
  c.note("n2", "redis-data-status", "STREAMING|SYNC");
  c.stop("redis", "n2"); // it is on its way up again
  CHECK(c.told().empty());
  c.lose("n2");
  CHECK_FALSE(c.told().empty());
  c.note("n2", "redis-data-status", "LATEST");
  CHECK(c.told() == "primary-locked n3 others=1");
}

TEST_CASE("under pgsql a former primary needs a base backup once there is a new primary") {
  database c("pgsql");
  c.start("redis", "n3");
  c.report("n3", {command::act_done{resource_name{"redis"}, 0, c.open_act("redis", "n3"), command::act_end::failed, 1,
                                    "You have to remove /tmp/PGSQL.lock file"}});
  CHECK(c.told().empty());
  c.promote("n1");
  CHECK(c.told() == "former-primary n3 others=0");

  auto definition = c.s.config().value.resources[1];
  CHECK(agents::services::demotion_warning(definition).empty());
  definition.params["rep_mode"] = "sync";
  CHECK_FALSE(agents::services::demotion_warning(definition).empty());
  definition.agent.type = "pgsqlms";
  CHECK(agents::services::demotion_warning(definition).empty());
}

TEST_CASE("other agents speak for themselves") {
  database c("redis");
  c.promote("n1");
  c.note("n2", "redis-data-status", "DISCONNECT");
  CHECK(c.told().empty());
}

} // namespace troupe::postgresql_test
