#include "actors/cluster/testing/script.hpp"
#include "actors/console/findings/finders.hpp"

#include <doctest/doctest.h>

namespace troupe::positions_test {

using namespace console;

struct replicas : cluster::test::script {
  explicit replicas(const char* agent)
    : script([&] {
      auto c = cluster::test::three_nodes();
      c.resources[1].agent.type = agent;
      return c;
    }()) {}

  void note(const char* node, const char* name, const char* value) {
    command::attribute_item item{node_name{node}, command::lifetime::forever, name, value};
    REQUIRE(operator_says(command::attributes{{item}}) == refusal::none);
  }
  std::string told(service_state now = service_state::not_promoted) {
    cluster_status out;
    out.services.emplace_back().resource = resource_name{"redis"};
    out.services.back().now = now;
    out.services.back().cloned = true;
    add_service_advice(out, s, clock);
    return out.findings.empty() ? std::string() : text_of(out.findings[0]);
  }
};

TEST_CASE("who is to choose a primary sees what its agent has noted of each node, and nothing else") {
  replicas c("redis");
  c.assemble();
  c.note("n1", "redis-position", "17");
  c.note("n1", "lsn-redis", "1#4");
  c.note("n2", "redis-position", "19");
  c.note("n2", "redistributed", "yes");
  c.note("n2", "secret/of-redis", "sealed");
  c.note("", "redis_REPL_INFO", "n3");
  CHECK(c.told(service_state::good).empty());
  CHECK(c.told() ==
        "The agent of redis has not chosen a primary. Agent attributes: n1: lsn-redis = 1#4, redis-position = 17; n2: "
        "redis-position = 19; n3: none; cluster: redis_REPL_INFO = n3. If this persists and no other node has newer "
        "data, choose the most advanced NODE: `troupe attribute set NODE master-redis 100 --until-reboot`");
}

TEST_CASE("who is away may be the most advanced; Galera must be told to begin") {
  replicas c("galera");
  c.assemble();
  c.lose("n3");
  CHECK(c.told() ==
        "The agent of redis has not chosen a primary. Agent attributes: n1: none; n2: none; n3 (offline): none. Bring "
        "n3 online. Only if you accept losing newer data there, choose the most advanced NODE: `troupe attribute set "
        "NODE redis-bootstrap true --until-reboot`, then `troupe attribute set NODE master-redis 100 --until-reboot`");
}

TEST_CASE("so may who is on standby, or where it has failed") {
  replicas c("redis");
  c.assemble();
  c.run("redis", "n1");
  c.start("redis", "n2");
  c.done("redis", "n2", command::act_end::failed, 1);
  c.stop("redis", "n2");
  c.done("redis", "n2");
  REQUIRE(c.operator_says(command::directive{.kind = command::directive_kind::standby, .subject = "n3"}) ==
          refusal::none);
  CHECK(c.told() ==
        "The agent of redis has not chosen a primary. Agent attributes: n1: none; n2 (failed): none; n3 (standby): "
        "none. Fix the failure on n2. Run `troupe unstandby n3`. Only if you accept losing newer data there, choose "
        "the most advanced NODE: `troupe attribute set NODE master-redis 100 --until-reboot`");
}

TEST_CASE("a clone that does not come up while a node is away may wait for that") {
  replicas c("rabbitmq-server");
  c.assemble();
  REQUIRE(c.start("redis", "n1") == refusal::none);
  c.lose("n3");
  CHECK(c.told(service_state::under_way).empty());
  c.clock += long_start;
  CHECK(c.told(service_state::under_way) ==
        "redis may be waiting for n3. Bring n3 online. Only if you accept losing newer data there, run `rabbitmqctl "
        "force_boot` on the node that ran last, and stop that broker.");
  c.done("redis", "n1");
  c.start("redis", "n2");
  c.clock += long_start;
  CHECK(c.told(service_state::under_way).empty());
}

} // namespace troupe::positions_test
