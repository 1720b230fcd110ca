#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/testing/script.hpp"
#include "actors/operations/evaluation.hpp"
#include "actors/operations/switchover_route.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/numbered.hpp"
#include "messages/operations/text.hpp"

#include <doctest/doctest.h>

namespace troupe::operations::switchover_test {

using namespace std::chrono_literals;
using command::act_end;
using command::directive_kind;
using config::action;
using console::check_kind;
using console::check_result;

// db runs on n1. redis is promoted on n1 with the score 1001, and n2 and n3 have 1000.
class scene : public cluster::test::script {
public:
  explicit scene(const config::cluster& c = cluster::test::three_nodes())
    : script(c) {
    for (const auto* name : {"n1", "n2", "n3"}) join(name);
    set_scores("1001", "1000", "1000");
    operator_says(
        command::directive{.kind = directive_kind::target_role, .subject = "redis", .role = config::role::promoted});
    operator_says(command::directive{.kind = directive_kind::move, .subject = "db", .to = node_name{"n1"}});
    settle();
    operator_says(command::directive{.kind = directive_kind::move, .subject = "db", .lifted = true});
    settle();
    REQUIRE(on("db") == "n1");
  }

  std::map<check_request, check_answer> answers; // the others pass
  std::set<check_request> asked;
  cluster::node_faults faults;
  log_index id;

  void set_score(const char* name, std::optional<std::string> value) {
    say(command::attributes{{{node_name{name}, command::lifetime::reboot, "master-redis", std::move(value)}}}, name);
  }
  void set_scores(const char* first, const char* second, const char* third) {
    set_score("n1", first);
    set_score("n2", second);
    set_score("n3", third);
  }
  void answer(const char* resource, const char* name, check_result result, const char* lacks = "") {
    answers[{node_name{name}, resource_name{resource}}].lines = {
        {.kind = check_kind::validate, .result = result, .missing_dependency = resource_name{lacks}}};
  }

  void settle() {
    s = supervisor::make_plan(s, {.now = clock}, node_name{"n1"}).after;
    clock = std::max(clock, s.now());
  }

  [[nodiscard]] const record& stored() const { return *cluster::find_operation(s, id); }
  [[nodiscard]] const switchover_progress& state_of() const { return std::get<switchover_progress>(stored().step); }

  std::optional<command::operation_advanced> decided() {
    observations seen{node_name{"n1"}, clock, faults};
    for (;;) {
      const auto e = evaluate(s, id, seen);
      if (e.missing_checks.empty()) return e.advance;
      for (const auto& each : e.missing_checks) {
        asked.insert(each);
        seen.checks[each] = answers[each];
      }
    }
  }
  void advance() {
    if (const auto next = stored().result ? std::nullopt : decided()) REQUIRE(say(*next) == refusal::none);
  }
  void begin(const char* subject, const char* to = "", const char* from = "") {
    clock += 1s;
    REQUIRE(operator_says(command::operation_requested{switchover{subject, node_name{from}, node_name{to}}}) ==
            refusal::none);
    id = s.index();
    advance();
  }

  // "succeeded", or the ending and the kind of its cause.
  std::string finish() {
    for (int round = 0; round < 30 && !stored().result; ++round) {
      advance();
      settle();
      clock += 1s;
    }
    REQUIRE(stored().result);
    settle();
    const auto& r = *stored().result;
    CHECK((r.why.kind.empty() || !explained(stored().what, r.why).text.empty()));
    return std::string(name_of(r.how)) + (r.why.kind.empty() ? "" : " " + r.why.kind);
  }
  std::string switched(const char* subject, const char* to = "", const char* from = "") {
    begin(subject, to, from);
    return finish();
  }

  void perform(action what, const char* resource, const char* name, act_end end = act_end::ok) {
    REQUIRE(act(what, resource, name) == refusal::none);
    clock += 1s;
    done(resource, name, end, end == act_end::ok ? 0 : 1);
  }

  [[nodiscard]] std::string on(const char* resource, bool promoted = false) const {
    std::string out;
    for (const auto& n : switching::holding_nodes(s, resource_name{resource}, promoted))
      out += (out.empty() ? "" : " ") + n.text;
    return out;
  }
  [[nodiscard]] bool has_directives() const {
    return s.all<cluster::directive_key>().size() > 1;
  } // beside the target role
};

config::cluster with_web() {
  auto c = cluster::test::three_nodes();
  c.resources.push_back(c.resources.front());
  c.resources.back().name = resource_name{"web"};
  return c;
}

config::cluster with_group() {
  auto c = with_web();
  c.groups = {{config::group_name{"site"}, {resource_name{"db"}, resource_name{"web"}}, std::nullopt}};
  return c;
}

TEST_CASE("a switchover moves a resource, leaves no directive and measures the downtime") {
  scene c;
  c.begin("db", "n3");
  c.clock += 5s;
  c.perform(action::stop, "db", "n1");
  c.perform(action::start, "db", "n3");
  c.settle();
  CHECK(c.finish() == "succeeded");
  CHECK(c.on("db") == "n3");
  CHECK(c.state_of().downtime == duration{2s});
  CHECK_FALSE(c.has_directives());
}

TEST_CASE("a switchover refuses a request that does not fit the state") {
  scene c;
  CHECK(c.switched("nothing") == "refused unknown-resource");
  CHECK(c.switched("db", "n9") == "refused unknown-node");
  CHECK(c.switched("db", "n1") == "refused already-on-target");
  CHECK(c.switched("db", "n2", "n3") == "refused not-on-source");
  CHECK(c.switched("redis", "n2", "n3") == "refused not-on-source");
  c.faults.stalled = {node_name{"n2"}};
  CHECK(c.switched("db", "n2") == "refused node-unresponsive");
  c.operator_says(command::directive{.subject = "n3"});
  CHECK(c.switched("db", "n3") == "refused node-unusable");
  c.faults = {};
  c.operator_says(command::directive{.kind = directive_kind::ban, .subject = "db", .node = node_name{"n2"}});
  CHECK(c.switched("db", "n2") == "refused not-allowed");
  CHECK(c.switched("db") == "refused no-target");
  c.operator_says(command::directive{.kind = directive_kind::maintenance});
  CHECK(c.switched("db", "n2") == "refused not-managed");
  CHECK(c.on("db") == "n1");
}

TEST_CASE("a switchover checks every resource that would move") {
  auto configuration = with_web();
  configuration.colocations = {{"web", std::nullopt, "db", std::nullopt}};
  scene c(configuration);
  c.answer("web", "n2", check_result::failed);
  CHECK(c.switched("db", "n2") == "refused check-failed");
  CHECK(c.stored().result->why.resource.text == "web");
  c.answer("web", "n2", check_result::unchecked);
  CHECK(c.switched("db", "n2") == "refused check-incomplete");
  c.answers[{node_name{"n2"}, resource_name{"web"}}] = {.answered = false};
  CHECK(c.switched("db", "n2") == "refused node-unresponsive");
  CHECK(c.on("db") == "n1");
  CHECK(c.switched("db") == "succeeded");
  CHECK(c.on("web") == "n3");
}

TEST_CASE("an inconclusive check stops a switchover only if it passes on another node") {
  scene c(with_group());
  c.answer("web", "n2", check_result::inconclusive, "db");
  c.answer("web", "n3", check_result::passed, "db");
  CHECK(c.switched("web", "n2") == "refused check-failed");
  c.answer("web", "n3", check_result::inconclusive, "db");
  CHECK(c.switched("web", "n2") == "succeeded");
  CHECK(c.state_of().warnings.at(0).kind == "check-inconclusive");
  CHECK(c.on("db") == "n2");
}

TEST_CASE("a switchover refuses if the resource would move back") {
  auto configuration = cluster::test::three_nodes();
  configuration.locations = {{"db", node_name{"n1"}, score{100}}};
  CHECK(scene(configuration).switched("db", "n2") == "refused would-move-back");
  configuration.stickiness = score{200};
  scene c(configuration);
  c.operator_says(command::directive{.kind = directive_kind::move, .subject = "db", .to = node_name{"n1"}});
  CHECK(c.switched("db", "n2") == "refused pinned");
  c.operator_says(command::directive{.kind = directive_kind::move, .subject = "db", .lifted = true});
  CHECK(c.switched("db", "n2") == "succeeded");
  CHECK(c.on("db") == "n2");
}

TEST_CASE("a switchover refuses if another resource would stop") {
  auto configuration = with_web();
  configuration.locations = {{"web", node_name{"n1"}, score{-score::limit}},
                             {"web", node_name{"n3"}, score{-score::limit}}};
  configuration.colocations = {{"web", std::nullopt, "db", std::nullopt, score{-score::limit}}};
  CHECK(scene(configuration).switched("db", "n2") == "refused would-stop");
}

TEST_CASE("a switchover returns to the source if a start fails") {
  scene c(with_group());
  c.begin("site", "n2");
  c.perform(action::stop, "web", "n1");
  c.perform(action::stop, "db", "n1");
  c.perform(action::start, "db", "n2");
  c.perform(action::start, "web", "n2", act_end::failed);
  SUBCASE("the core acts first") {}
  SUBCASE("the scheduler acts first") {
    c.settle();
    CHECK(c.on("web") == "n1");
  }
  CHECK(c.finish() == "failed start-failed");
  CHECK(c.state_of().returned);
  CHECK_FALSE(c.stored().result->needs_attention);
  CHECK(c.on("db") + c.on("web") == "n1n1");
  CHECK_FALSE(c.has_directives());
}

TEST_CASE("a switchover goes to a node where the start has failed only if that node is named") {
  scene c;
  c.begin("db", "n2");
  c.perform(action::stop, "db", "n1");
  c.perform(action::start, "db", "n2", act_end::failed);
  REQUIRE(c.finish() == "failed start-failed");
  c.operator_says(command::directive{.subject = "n3"});
  CHECK(c.switched("db") == "refused start-failed");
  CHECK(c.switched("db", "n2") == "succeeded");
  CHECK(c.state_of().warnings.at(0).kind == "start-failed");
}

TEST_CASE("a switchover by live migration has no downtime") {
  auto configuration = cluster::test::three_nodes();
  configuration.resources.front().migrate = 1min;
  scene c(configuration);
  CHECK(c.switched("db", "n2") == "succeeded");
  CHECK(c.on("db") == "n2");
  CHECK_FALSE(c.state_of().down_since);
}

TEST_CASE("a switchover returns if it is cancelled, times out or loses its target") {
  scene c;
  c.begin("db", "n2");
  c.perform(action::stop, "db", "n1");
  std::string expected;
  SUBCASE("cancelled") {
    c.operator_says(command::operation_cancelled{c.id, "switchover"});
    expected = "cancelled cancelled";
  }
  SUBCASE("deadline") {
    c.clock += 1h;
    expected = std::string(name_of(ending::timed_out));
  }
  SUBCASE("standby") {
    c.operator_says(command::directive{.subject = "n2"});
    expected = "failed node-unusable";
  }
  SUBCASE("ban") {
    c.operator_says(command::directive{.kind = directive_kind::ban, .subject = "db", .node = node_name{"n2"}});
    expected = "failed not-allowed";
  }
  CHECK(c.finish().starts_with(expected));
  CHECK(c.state_of().returned);
  CHECK(c.on("db") == "n1");
}

TEST_CASE("a switchover that becomes a failover has failed") {
  scene c;
  c.begin("db", "n2");
  c.perform(action::stop, "db", "n1", act_end::failed);
  c.advance();
  REQUIRE(c.stored().result);
  CHECK(c.stored().result->why.kind == "source-not-stopped");
  CHECK_FALSE(c.has_directives());
}

TEST_CASE("a switchover of a clone moves the named instance") {
  auto configuration = with_web();
  configuration.resources.back().clone = config::clone_options{.max = 2};
  configuration.locations = {{"web", node_name{"n1"}, score{1}}, {"web", node_name{"n2"}, score{1}}};
  configuration.stickiness = score{10};
  scene c(configuration);
  REQUIRE(c.on("web") == "n1 n2");
  CHECK(c.switched("web") == "refused source-ambiguous");
  CHECK(c.switched("web", "", "n1") == "succeeded");
  CHECK(c.on("web") == "n2 n3");
}

TEST_CASE("a switchover of a cloned group moves one whole instance") {
  auto configuration = with_web();
  configuration.resources.push_back(configuration.resources.front());
  configuration.resources.back().name = resource_name{"cache"};
  configuration.groups = {
      {config::group_name{"front"}, {resource_name{"cache"}, resource_name{"web"}}, config::clone_options{.max = 2}}};
  configuration.locations = {{"front", node_name{"n1"}, score{1}}, {"front", node_name{"n2"}, score{1}}};
  configuration.stickiness = score{10};
  scene c(configuration);
  REQUIRE(c.on("web") == "n1 n2");
  CHECK(c.switched("web", "n3", "n2") == "succeeded");
  CHECK(c.on("cache") + ", " + c.on("web") == "n1 n3, n1 n3");
}

TEST_CASE("a switchover moves the named one of two primaries") {
  auto configuration = cluster::test::three_nodes();
  configuration.resources.back().promotable->max = 2;
  scene c(configuration);
  c.set_scores("1001", "1001", "1000");
  c.settle();
  REQUIRE(c.on("redis", true) == "n1 n2");
  CHECK(c.switched("redis", "n3") == "refused source-ambiguous");
  CHECK(c.switched("redis", "n3", "n1") == "succeeded");
  CHECK(c.on("redis", true) == "n2 n3");
}

TEST_CASE("a switchover promotes no replica that is behind or has no score") {
  scene c;
  c.set_scores("1001", "1", "1");
  CHECK(c.switched("redis", "n2") == "refused replica-behind");
  CHECK(c.switched("redis") == "refused replica-behind");
  c.set_scores("1001", "990", "1000");
  CHECK(c.switched("redis", "n2") == "refused replica-behind");
  c.set_scores("1000", "-INFINITY", "-INFINITY");
  CHECK(c.switched("redis", "n2") == "refused replica-behind");
  CHECK(c.switched("redis") == "refused replica-behind");
  c.set_score("n2", std::nullopt);
  CHECK(c.switched("redis", "n2") == "refused no-score");
  CHECK(c.on("redis", true) == "n1");
  c.set_score("n3", "100");
  CHECK(c.switched("redis") == "succeeded");
  CHECK(c.on("redis", true) == "n3");
}

TEST_CASE("the scores also count if the primary only follows the switched resource") {
  auto configuration = cluster::test::three_nodes();
  configuration.colocations = {{"db", std::nullopt, "redis", config::role::promoted}};
  scene c(configuration);
  c.set_scores("1001", "1", "1");
  CHECK(c.switched("db", "n2") == "refused replica-behind");
}

TEST_CASE("the new primary stays, whether or not the agent changes the scores") {
  scene c;
  c.begin("redis", "n2");
  c.settle();
  std::int32_t expected = 1001;
  SUBCASE("it changes them") {
    c.set_scores("5", "10", "5");
    expected = 10;
  }
  SUBCASE("it does not") {}
  CHECK(c.finish() == "succeeded");
  CHECK(c.on("redis", true) == "n2");
  CHECK(cluster::promotion_score(c.s, resource_name{"redis"}, node_name{"n2"}) == score{expected});
  CHECK_FALSE(c.has_directives());
}

TEST_CASE("a switchover has failed if the agent insists on the old primary") {
  scene c;
  c.begin("redis", "n2");
  c.settle();
  c.advance();
  REQUIRE(c.state_of().phase == switchover_phase::confirming);
  c.set_scores("1001", "1000", "1000");
  CHECK(c.finish() == "failed moves-back");
}

TEST_CASE("the kernel refuses the promotion of a replica that falls behind during the demotion") {
  scene c;
  c.begin("redis", "n2");
  c.perform(action::demote, "redis", "n1");
  c.set_score("n2", "1");
  CHECK(c.act(action::promote, "redis", "n2") == refusal::stale_if);
  c.advance();
  c.set_score("n2", "1000");
  CHECK(c.act(action::promote, "redis", "n2") == refusal::stale_if);
  CHECK(c.finish() == "failed replica-behind");
  CHECK(c.state_of().returned);
  CHECK(c.on("redis", true) == "n1");
}

TEST_CASE("a switchover does not return once a promotion has begun") {
  scene c;
  c.begin("redis", "n2");
  c.perform(action::demote, "redis", "n1");
  SUBCASE("a decision to return comes too late") {
    c.operator_says(command::operation_cancelled{c.id, "switchover"});
    const auto late = c.decided();
    REQUIRE(late);
    REQUIRE(c.act(action::promote, "redis", "n2") == refusal::none);
    CHECK(c.say(*late) != refusal::none);
    CHECK(c.finish() == "succeeded");
  }
  SUBCASE("the promotion fails") {
    c.perform(action::promote, "redis", "n2", act_end::failed);
    CHECK(c.finish() == "failed promote-failed");
    CHECK(c.stored().result->needs_attention);
  }
  CHECK_FALSE(c.state_of().returned);
  CHECK_FALSE(c.has_directives());
}

TEST_CASE("two switchovers cannot move the same resource") {
  scene c(with_group());
  c.begin("db", "n2");
  const auto first = c.id;
  c.begin("web", "n3");
  REQUIRE(c.stored().result);
  CHECK(c.stored().result->why.kind == "reserved");
  c.id = first;
  CHECK(c.finish() == "succeeded");
}

TEST_CASE("a switchover takes a primary away from a dependent that cannot start on its node") {
  auto configuration = cluster::test::three_nodes();
  configuration.colocations = {{"db", std::nullopt, "redis", config::role::promoted}};
  configuration.colocations[0].influence = false;
  scene c(configuration);
  c.perform(action::stop, "db", "n1");
  c.perform(action::start, "db", "n1", act_end::failed);
  c.perform(action::stop, "db", "n1");
  CHECK(c.switched("redis", "n2") == "succeeded");
  CHECK(c.on("redis", true) + ", " + c.on("db") == "n2, n2");
}

TEST_CASE("a switchover of a numbered clone moves one instance") {
  auto configuration = cluster::test::three_nodes();
  auto written = configuration.resources.front();
  written.name = resource_name{"web"};
  written.clone = config::clone_options{.max = 2};
  config::add_numbered(configuration, written);
  configuration.locations = {{"web", node_name{"n1"}, score{1}}, {"web", node_name{"n2"}, score{1}}};
  configuration.stickiness = score{10};
  scene c(configuration);
  const auto first = c.on("web:0"), second = c.on("web:1");
  REQUIRE((std::set{first, second} == std::set<std::string>{"n1", "n2"}));
  CHECK(c.switched("web") == "refused source-ambiguous");
  CHECK(c.switched("web", "", "n3") == "refused not-on-source");
  CHECK(c.switched("web", "n3", first.c_str()) == "succeeded");
  CHECK(c.on("web:0") + ", " + c.on("web:1") == "n3, " + second);
  CHECK(c.switched("web:1", first.c_str()) == "succeeded");
  CHECK(c.on("web:0") + ", " + c.on("web:1") == "n3, " + first);
  CHECK_FALSE(c.has_directives());
}

TEST_CASE("switchover: it warns if the old primary will need a base backup") {
  auto configuration = cluster::test::three_nodes(); // both resources have the agent pgsql
  configuration.resources.back().params["rep_mode"] = "sync";
  const scene c(configuration);
  const observations seen{.self = node_name{"n1"}, .checks = {{{node_name{"n2"}, resource_name{"redis"}}, {}}}};
  const auto judged =
      rehearse(c.s, switchover{.subject = "redis", .to = node_name{"n2"}}, {seen.self, "alice"}, seen).judged;
  REQUIRE(judged.warnings.size() == 1);
  CHECK(judged.warnings.front().what.kind == cause_kind::source_needs_repair);
  CHECK(judged.warnings.front().what.node.text == "n1");
}

} // namespace troupe::operations::switchover_test
