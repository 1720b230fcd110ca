// The forecast, the warnings and the operations must agree on whether a node can take over.
#include "actors/cluster/testing/plug_script.hpp"
#include "actors/diagnosis/survival.hpp"
#include "actors/operations/request_warnings.hpp"
#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::operations::successors_test {

using namespace test;
using command::directive, command::directive_kind;
const resource_name db{"db"}, redis{"redis"};

// n1 runs db and the primary of redis. n2 is the only other node for both.
struct one_successor : stage {
  using change = std::function<void(config::resource&)>;

  static config::cluster configuration(const change& of_redis) {
    auto c = cluster::test::on_one_pdu();
    c.locations = {{"db", n1, troupe::score{10}},
                   {"db", n3, troupe::score::minus_infinity()},
                   {"redis", n3, troupe::score::minus_infinity()}};
    c.resources[1].clone.emplace().max = 2;
    c.resources[1].target = config::role::promoted;
    if (of_redis) of_redis(c.resources[1]);
    return c;
  }
  explicit one_successor(const change& of_redis = {}, std::uint32_t level = known_level)
    : stage(configuration(of_redis), level) {
    set_score(n1, 1001);
    settle();
    REQUIRE(held("redis", "n1")->role == config::role::promoted);
  }

  void set_score(const node_name& node, int value) {
    const command::attribute_item item{node, command::lifetime::reboot, promotion_attribute(redis),
                                       std::to_string(value)};
    REQUIRE(say(command::attributes{{item}}, node.text.c_str()) == refusal::none);
  }
  void note_failure(const resource_name& resource, cluster::failures f) {
    f.count = 1;
    cluster::transaction t(s, s.index().next(), clock, {});
    t.put(cluster::failure_key{resource, n2}, std::move(f));
    t.commit();
  }

  // Each is a kind, or empty if nothing is in the way.
  [[nodiscard]] std::string forecast() const {
    const auto found = diagnosis::survival_of(s, {}, n1, clock);
    return found.tolerated_losses > 0 ? "" : std::string(name_of(found.obstacle.value().kind));
  }
  [[nodiscard]] std::string warning(command::body what) const {
    const auto all = warnings_for(
        s, {{.level = s.constitution().level, .at = clock, .by = {n1, "alice"}}, std::move(what)}, {n1, clock});
    return all.empty() ? "" : all.front().what.kind;
  }
  [[nodiscard]] std::string dry_run(const operations::request& what) const {
    const auto judged = rehearse(s, what, {n3, "alice"}, {n3, clock}).judged;
    return judged.refusal            ? judged.refusal->what.kind
           : judged.warnings.empty() ? ""
                                     : judged.warnings.front().what.kind;
  }
};

void elects(config::resource& r) {
  r.promotable->agent_elects = true;
}

struct situation {
  std::string name;
  one_successor::change of_redis;
  std::optional<int> replica_score;
  std::function<void(one_successor&)> prepare;
  std::string forecast{}, warning{}, refusal{};
  bool concerns_primary = true;
  bool primary_votes = false; // in the election that follows its restart
};

std::vector<situation> situations() {
  const auto with_agent = [](const char* type) { return [type](config::resource& r) { r.agent.type = type; }; };
  const auto failed = [](const resource_name& r, const cluster::failures& f) {
    return [=](one_successor& c) { c.note_failure(r, f); };
  };
  const auto falls_to = [](int value) { return [=](one_successor& c) { c.set_score(n2, value); }; };
  const auto gate = [](one_successor& c) { REQUIRE(c.say(command::late_power_off{n2}) == refusal::none); };
  return {
      {"a current replica", {}, 1000, {}},
      {"a low score", {}, 1, {}},
      {"a fall to a tenth", {}, 1000, falls_to(100)},
      {"a lagging replica", {}, 1000, falls_to(99), "replica-behind", "would-demote", "replica-behind"},
      {"a fall below zero", {}, 1000, falls_to(-1), "not-promotable", "would-demote", "last-primary"},
      {"no score", {}, {}, {}, "not-promotable", "would-demote", "last-primary"},
      {"a negative score", {}, -1, {}, "not-promotable", "would-demote", "last-primary"},
      {"a configured score", [](config::resource& r) { r.promotable->score = 1; }, {}, {}},
      {"the agent elects", elects, {}, {}},
      {"the agent elects, and has its own scale", elects, 1000, falls_to(1)},
      {"the agent elects, but not this replica", elects, -1, {}, "not-promotable", "would-demote", "last-primary"},
      {"mariadb without the key", with_agent("mariadb"), {}, {}},
      {"mariadb with too few replicas",
       [](config::resource& r) {
         r.agent.type = "mariadb";
         r.clone->max = 3;
       },
       {},
       {},
       "not-promotable",
       "would-demote",
       "last-primary",
       true,
       true},
      {"the scale of redis", with_agent("redis"), 1, {}},
      {"a failed promotion",
       {},
       1000,
       failed(redis, {.exit_code = 1, .failed_promotes = 1}),
       "start-failed",
       "would-demote",
       "promote-failed"},
      {"missing software", {}, 1000, failed(db, {.exit_code = 5}), "start-failed", "would-stop", "cannot-run", false},
      {"a failed start",
       {},
       1000,
       failed(db, {.exit_code = 1, .failed_starts = 1}),
       "start-failed",
       "would-stop",
       "start-failed",
       false},
      {"an earlier crash", {}, 1000, failed(db, {.exit_code = 7})},
      {"a closed gate", {}, 1000, gate, "late-fencing", "late-fencing", "late-fencing"},
  };
}

TEST_CASE("successors: the forecast, the warnings and the operations agree") {
  for (const auto& each : situations()) {
    INFO(each.name);
    one_successor c(each.of_redis);
    if (each.replica_score) c.set_score(n2, *each.replica_score);
    if (each.prepare) each.prepare(c);
    CHECK(c.forecast() == each.forecast);
    CHECK(c.warning(directive{.subject = "n1"}) == each.warning);
    CHECK(c.warning(
              directive{.kind = directive_kind::ban, .subject = each.concerns_primary ? "redis" : "db", .node = n1}) ==
          each.warning);
    CHECK(c.dry_run(leave{n1}) == each.refusal);
    // A rolling update waits for a gate only when the node's turn comes.
    CHECK(c.dry_run(rolling_update{.nodes = {n1}}) == (each.refusal == cause_kind::late_fencing ? "" : each.refusal));
    CHECK(c.dry_run(restart{"redis", n1}).empty() ==
          (each.refusal.empty() || !each.concerns_primary || each.primary_votes));
  }
}

TEST_CASE("successors: an accepted outage loses no data") {
  one_successor c;
  c.set_score(n2, 1000);
  c.set_score(n2, 5);
  CHECK(c.dry_run(restart{"redis", n1, true}) == "");
  CHECK(c.dry_run(rolling_update{.nodes = {n1}, .allow_outage = true}) != cause_kind::replica_behind);
  const auto warnings = warnings_for(
      c.s, {{.level = known_level, .at = c.clock, .by = {n1, "alice"}}, directive{.subject = "n1"}}, {n1, c.clock});
  REQUIRE(warnings.size() == 2);
  CHECK(warnings[1].what.kind == cause_kind::replica_behind);
  CHECK(warnings[1].what.node == n2);
}

TEST_CASE("successors: level 12 promotes a replica with a low score, so that is no mere outage") {
  one_successor c({}, 12);
  c.set_score(n2, 5);
  CHECK(c.forecast() == "replica-behind");
  CHECK(c.warning(directive{.subject = "n1"}) == "would-lose-data");
  CHECK(c.dry_run(rolling_update{.nodes = {n1}, .allow_outage = true}) == cause_kind::replica_behind);
  CHECK(c.dry_run(restart{"redis", n1, true}) == cause_kind::replica_behind);
}

TEST_CASE("successors: a drain ends if the replica falls behind before the demotion") {
  one_successor c;
  c.set_score(n2, 1000);
  const auto id = c.request(leave{n1});
  c.advance(id);
  SUBCASE("before the next placement") {}
  SUBCASE("after it") {
    REQUIRE(c.say(command::assigned{{{redis, {{n2, 0, config::role::promoted}}}}}) == refusal::none);
  }
  c.set_score(n2, 5);
  CHECK(c.advance(id).result.value().why.kind == cause_kind::replica_behind);
  CHECK_FALSE(c.in_standby(n1));
}

TEST_CASE("successors: a drain waits for the agent's election, but not for ever") {
  one_successor c(elects);
  const auto id = c.request(leave{n1});
  c.advance(id);
  REQUIRE(c.act(config::action::demote, "redis", "n1") == refusal::none);
  c.done("redis", "n1");
  c.settle();
  REQUIRE(c.held("redis", "n2")->role == config::role::started);
  c.advance(id);
  c.clock += 1min;
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::not_promoted);
  SUBCASE("it elects") {
    c.set_score(n2, 100);
    c.settle();
    CHECK(c.advance(id).shutdown);
  }
  SUBCASE("it never does") {
    c.clock += 2min;
    CHECK(c.advance(id).result.value().why.kind == cause_kind::last_primary);
    CHECK_FALSE(c.in_standby(n1));
  }
}

} // namespace troupe::operations::successors_test
