// A replica whose promotion score has fallen is never promoted, and every other replica still is. The kernel, the
// scheduler and the planner take part.
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/operations/testing.hpp"

namespace troupe::operations::lagging_replicas_test {

using namespace test;
using command::directive, command::directive_kind;
const resource_name redis{"redis"};

// The primary on n1 has the score 1001. n2 is the only replica.
struct replicated_pair : stage {
  static config::cluster configuration() {
    auto c = cluster::test::three_nodes();
    c.locations = {{"redis", n3, troupe::score::minus_infinity()}, {"db", n3, troupe::score::infinity()}};
    c.resources[1].clone.emplace().max = 2;
    c.resources[1].target = config::role::promoted;
    return c;
  }
  explicit replicated_pair(std::uint32_t level = known_level, config::cluster c = configuration())
    : stage(std::move(c), level) {
    set_score(n1, 1001);
    settle();
    REQUIRE(primary() == "n1");
  }

  void set_score(const node_name& node, std::optional<int> value) {
    command::attribute_item item{node, command::lifetime::reboot, promotion_attribute(redis), {}};
    if (value) item.value = std::to_string(*value);
    REQUIRE(say(command::attributes{{item}}, node.text.c_str()) == refusal::none);
  }
  void order(const directive& what) { REQUIRE(operator_says(what) == refusal::none); }
  void fence_n1() {
    lose("n1");
    attempt("n1");
    REQUIRE(prove("n1") == refusal::none);
  }
  void reboot(const char* node) {
    REQUIRE(join(node, 2) == refusal::none);
    probe(node, "db");
    probe(node, "redis");
  }
  [[nodiscard]] bool lags(const node_name& node) const { return cluster::is_lagging(s, redis, node); }
  [[nodiscard]] std::string primary() const {
    for (const auto* node : {"n1", "n2"})
      if (const auto* h = held("redis", node); h != nullptr && h->role == config::role::promoted) return node;
    return "";
  }
};

struct occasion {
  std::string name;
  std::function<void(replicated_pair&)> happens;
  std::string primary_despite_lag{};
};

// Each would promote n2. Where n2 gets a new score without a primary, that is no sign of a recovery.
std::vector<occasion> occasions() {
  using pair = replicated_pair;
  return {
      {"failover", [](pair& c) { c.fence_n1(); }},
      {"standby", [](pair& c) { c.order({.subject = "n1"}); }},
      {"ban", [](pair& c) { c.order({.kind = directive_kind::ban, .subject = "redis", .node = n1}); }},
      {"move", [](pair& c) { c.order({.kind = directive_kind::move, .subject = "redis", .to = n2}); }, "n1"},
      {"failback",
       [](pair& c) {
         auto next = c.s.config().value;
         next.locations.push_back({.what = "redis", .node = n2, .weight = score::infinity(), .promoted = true});
         REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), next}) ==
                 refusal::none);
       },
       "n1"},
      {"a crash of the primary",
       [](pair& c) {
         c.report("n1", {command::monitored{redis, 0, false, 7, "gone"}});
         c.set_score(n1, 0);
       },
       "n1"},
      {"a restart of the replica after the loss of the primary",
       [](pair& c) {
         c.fence_n1();
         c.reboot("n2");
         c.set_score(n2, 1000);
       }},
      {"a restart of all nodes",
       [](pair& c) {
         for (const auto* node : {"n1", "n2", "n3"}) c.reboot(node);
         c.set_score(n1, 1);
         c.set_score(n2, 1000);
       },
       "n1"},
  };
}

TEST_CASE("lagging replicas: each history of scores, on each occasion") {
  struct history {
    std::vector<std::optional<int>> scores;
    bool lags = false;
  };
  const std::vector<history> histories{
      {{1000}},
      {{1}},
      {{1000, 990}},
      {{1000, 100}},
      {{1000, 5, 1000}},
      {{5, 1000}},
      {{1000, 99}, true},
      {{1000, 300, 90}, true},
      {{1000, -1, 5}, true},
      {{1000, 5, std::nullopt, 5}, true},
  };
  for (const auto& each : occasions())
    for (std::size_t i = 0; i < histories.size(); ++i) {
      INFO(each.name, ", history ", i);
      replicated_pair c;
      for (const auto& value : histories[i].scores) c.set_score(n2, value);
      CHECK(c.lags(n2) == histories[i].lags);
      each.happens(c);
      c.settle();
      CHECK(c.primary() == (histories[i].lags ? each.primary_despite_lag : "n2"));
    }
}

TEST_CASE("lagging replicas: a fall counts only while a primary runs") {
  replicated_pair c;
  c.set_score(n2, 1000);
  SUBCASE("during its demotion") {
    REQUIRE(c.act(config::action::demote, "redis", "n1") == refusal::none);
    c.set_score(n2, 5);
    c.done("redis", "n1");
    CHECK(c.act(config::action::promote, "redis", "n2") == refusal::stale_if);
  }
  SUBCASE("after its loss") {
    c.lose("n1");
    c.set_score(n2, 5);
    CHECK_FALSE(c.lags(n2));
  }
}

TEST_CASE("lagging replicas: the score of a former primary or of a candidate is no baseline") {
  replicated_pair c;
  c.set_score(n2, 50);
  c.order({.kind = directive_kind::move, .subject = "redis", .to = n2});
  c.settle();
  REQUIRE(c.primary() == "n2");
  c.set_score(n2, 1001);
  c.set_score(n1, 50);
  CHECK_FALSE(c.lags(n1));
  SUBCASE("its score as a replica is one") {
    c.set_score(n1, 1);
    CHECK(c.lags(n1));
  }
  SUBCASE("it loses an election") {
    REQUIRE(c.act(config::action::demote, "redis", "n2") == refusal::none);
    c.done("redis", "n2");
    c.set_score(n1, 1000);
    c.settle();
    REQUIRE(c.primary() == "n2");
    c.set_score(n1, 50);
    CHECK_FALSE(c.lags(n1));
  }
}

TEST_CASE("lagging replicas: the ways out") {
  replicated_pair c;
  c.set_score(n2, 1000);
  c.set_score(n2, -1000);
  const command::loss_accepted on_n2{redis, n2};
  CHECK(c.operator_says(on_n2) == refusal::would_promote_twice);
  c.fence_n1();
  c.settle();
  SUBCASE("the primary returns, and the replica catches up") {
    c.reboot("n1");
    c.settle();
    CHECK(c.operator_says(command::loss_accepted{redis, n1}) == refusal::wrong_phase);
    c.set_score(n2, 1000); // without a primary
    c.set_score(n1, 1001);
    c.settle();
    CHECK(c.primary() == "n1");
    CHECK(c.lags(n2));
    CHECK_FALSE(cluster::promotion_score(c.s, redis, n2));
    c.set_score(n2, 1000);
    CHECK_FALSE(c.lags(n2));
  }
  SUBCASE("the operator accepts the loss") {
    CHECK(c.operator_says(on_n2) == refusal::none);
    c.settle();
    CHECK(c.primary() == "n2");
  }
}

TEST_CASE("lagging replicas: the promotion of another replica can elect one whose score has fallen") {
  for (const bool is_promoting : {false, true})
    for (const auto* author : {"n2", "n3"})
      for (const int value : {1, 1000}) {
        INFO(is_promoting, " ", author, " ", value);
        auto three_replicas = replicated_pair::configuration();
        three_replicas.locations.clear();
        three_replicas.resources[1].clone->max = 3;
        replicated_pair c(known_level, three_replicas);
        c.set_score(n2, 1000);
        c.set_score(n3, 990);
        c.set_score(n2, -1000);
        c.fence_n1();
        if (is_promoting) REQUIRE(c.act(config::action::promote, "redis", "n3") == refusal::none);
        c.say(command::attributes{{{n2, command::lifetime::reboot, promotion_attribute(redis), std::to_string(value)}}},
              author);
        CHECK(c.lags(n2) != (is_promoting && node_name{author} == n3 && value == 1000));
      }
}

TEST_CASE("lagging replicas: level 12 records nothing, and a raise takes the present scores as the baseline") {
  replicated_pair c(12);
  c.set_score(n2, 1000);
  CHECK(c.s.all<cluster::replica_scores_key>().empty());
  for (const auto* node : {"n1", "n2", "n3"}) {
    const auto& m = c.node(node);
    REQUIRE(c.say(command::node_joined{node_name{node}, m.machine, m.boot_mark, m.session, known_level}, node) ==
            refusal::none);
  }
  REQUIRE(c.operator_says(command::level_set{known_level}) == refusal::none);
  c.set_score(n2, 5);
  CHECK(c.lags(n2));
}

} // namespace troupe::operations::lagging_replicas_test
