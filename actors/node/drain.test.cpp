#include "actors/node/drain.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::node::drain_test {

using namespace std::chrono_literals;
using command::directive_kind;

struct cluster_with_db : cluster::test::script {
  explicit cluster_with_db(config::cluster c = cluster::test::three_nodes())
    : script(std::move(c)) {
    assemble();
    run("db", "n1");
  }
  void shut_down(const char* name) { say(command::directive{.kind = directive_kind::standby, .subject = name}, name); }
};

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};

TEST_CASE("drain: an idle voter stays only if the peer would lose quorum") {
  cluster_with_db c;
  c.shut_down("n2");
  CHECK_FALSE(leaving_peer_needs_vote(c.s, n2));
  c.shut_down("n1");
  CHECK(leaving_peer_needs_vote(c.s, n2));
  c.stop("db", "n1");
  CHECK(leaving_peer_needs_vote(c.s, n2));
  c.done("db", "n1");
  CHECK_FALSE(leaving_peer_needs_vote(c.s, n2));
}

TEST_CASE("drain: resources in maintenance are left running") {
  cluster_with_db c;
  CHECK(has_resources_to_stop(c.s, n1));
  CHECK(resources_left_running(c.s, n1).empty());
  c.operator_says(command::directive{.kind = directive_kind::maintenance, .subject = "db"});
  CHECK_FALSE(has_resources_to_stop(c.s, n1));
  CHECK(resources_left_running(c.s, n1) == std::set{resource_name{"db"}});
}

TEST_CASE("drain: an instance of an earlier boot cannot be stopped") {
  auto configuration = cluster::test::three_nodes();
  configuration.resources[0].accepts = {config::proof_kind::power};
  cluster_with_db c(configuration);
  c.join("n1", 2);
  CHECK(has_resources_to_stop(c.s, n1));
  c.probe("n1", "db");
  c.probe("n1", "redis");
  REQUIRE(cluster::holds_anything(c.s, n1));
  CHECK_FALSE(any_online_node_has_resources_to_stop(c.s));
}

TEST_CASE("drain: each action extends the deadline once, by its timeout") {
  cluster_with_db c;
  const instant begin{1000s};
  drain_deadline deadline(begin);
  auto after = [&](duration time) {
    deadline.observe(c.s, begin + time);
    return deadline.get() - max_drain_stall - begin;
  };
  CHECK(after(1s) == 0s);
  c.start("redis", "n3");
  CHECK(after(2s) == 22s);
  CHECK(after(10s) == 22s);
  c.done("redis", "n3");
  CHECK(after(15s) == 15s);
  c.stop("redis", "n3");
  CHECK(after(16s) == 36s);
  c.done("redis", "n3");
  CHECK(after(17s) == 17s);
  c.start("redis", "n3");
  CHECK(after(60s) == 17s);
}

} // namespace troupe::node::drain_test
