#include "actors/cluster/rules/start_probes.hpp"

#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::start_probes_test {

using namespace std::chrono_literals;
const resource_name db{"db"}, redis{"redis"};

// db ran on n1. redis is ordered after it.
struct stopped_db : test::script {
  static config::cluster configuration() {
    auto c = test::three_nodes();
    auto& order = c.orders.emplace_back();
    order.first = "db";
    order.then = "redis";
    return c;
  }
  explicit stopped_db(std::uint32_t level = known_level)
    : script(configuration(), level) {
    assemble();
    place(db, "n1");
    REQUIRE(unprobed(db).empty());
    run("db", "n1");
    stop("db", "n1");
    done("db", "n1");
  }
  void place(const resource_name& resource, const std::string& node) {
    command::assignment a{resource};
    if (!node.empty()) a.places.push_back({node_name{node}});
    REQUIRE(say(command::assigned{{a}}) == refusal::none);
  }
  void request() { REQUIRE(operator_says(command::directive{.subject = "n3"}) == refusal::none); }
  [[nodiscard]] std::string unprobed(const resource_name& resource) const {
    std::string nodes;
    for (const auto* node : {"n1", "n2", "n3"})
      if (not_inventoried(s, resource, node_name{node})) nodes += node;
    return nodes;
  }
};

TEST_CASE("start probes: each way from a stop to a start") {
  for (const std::uint32_t level : {12U, known_level})
    for (const bool loses_place : {false, true})
      for (const bool has_request : {false, true})
        for (const auto pause : {59s, 61s}) {
          INFO(level, " ", loses_place, " ", has_request, " ", pause.count());
          stopped_db c(level);
          if (loses_place) c.place(db, "");
          CHECK(decode_snapshot(encode_snapshot(c.s))->content() == c.s.content());
          c.clock += pause;
          if (has_request) c.request();
          c.place(db, "n2");
          const bool probes = level > 12 && loses_place && (has_request || pause > 1min);
          CHECK(c.unprobed(db) == (probes ? "n1n2n3" : ""));
          CHECK((c.start("db", "n2") == refusal::none) != probes);
        }
}

TEST_CASE("start probes: a copy that is found takes the place, and an offline node is not awaited") {
  stopped_db c;
  c.place(db, "");
  c.lose("n3");
  c.request();
  c.place(db, "n1");
  CHECK(c.unprobed(db) == "n1n2");
  c.probe("n1", "db");
  CHECK(c.start("db", "n1") == refusal::would_run_twice);
  c.probe("n2", "db", command::finding::started);
  CHECK(c.start("db", "n1") == refusal::would_run_twice);
  CHECK(c.held("db", "n2") != nullptr);
  CHECK(c.s.find(assignment_key{db}) == nullptr);
}

TEST_CASE("start probes: a resource that has waited for another one is probed with it") {
  stopped_db c;
  c.place(redis, "n1");
  c.place(db, "");
  c.request();
  CHECK(c.unprobed(redis).empty());
  c.place(db, "n1");
  CHECK(c.unprobed(redis) == "n1n2n3");
}

TEST_CASE("start probes: a cleanup overtakes a planned start") {
  stopped_db c;
  const command::relies_on planned{command::relies_on::what::assignment, db, 0, {}, c.s.version_of(assignment_key{db})};
  c.operator_says(command::cleanup{redis, {}});
  CHECK(c.unprobed(db).empty());
  c.operator_says(command::cleanup{db, {}});
  CHECK(c.unprobed(db) == "n1n2n3");
  CHECK(c.act(config::action::start, "db", "n1", {planned}) == refusal::stale_if);
}

TEST_CASE("start probes: a running resource is probed on the other nodes only for new parameters") {
  stopped_db c;
  c.run("db", "n1");
  c.operator_says(command::cleanup{db, {}});
  auto next = c.s.config().value;
  next.resources[0].priority = 5;
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next}) == refusal::none);
  CHECK(c.unprobed(db).empty());
  next.resources[0].params["pgdata"] = "/other";
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next}) == refusal::none);
  CHECK(c.unprobed(db) == "n2n3");
}

} // namespace troupe::cluster::start_probes_test
