// What a section gets that names only its agent, and what the cluster then does with it.
#include "conf/cluster/required_level.hpp"
#include "conf/cluster/set_key.hpp"
#include "tests/simulated/as_written.hpp"

namespace troupe::as_written {

using namespace std::chrono_literals;

static std::string bare(const std::string& agent, const std::string& more = {}) {
  return three() + "[resource.app]\nagent = \"" + agent + "\"\n" + more;
}

static config::cluster read_bare(const std::string& agent, const std::string& more = {}) {
  return read_text(whole(bare(agent, more), {}));
}

TEST_CASE("a section without a monitor gets one for each role, unless it asks for none") {
  using monitors = std::vector<config::monitor>;
  const auto of = [](const std::string& more) {
    return read_bare("ocf:heartbeat:Dummy", more).resources.at(0).monitors;
  };
  CHECK(of("") == monitors{{10s, 60s, {}}});
  CHECK(of("promotable = {}\n") == monitors{{10s, 60s, config::role::started}, {10s, 60s, config::role::promoted}});
  CHECK(of("monitor = []\n").empty());
  CHECK(of("monitored = false\n").empty());
}

TEST_CASE("a change of another key adds no monitor to a stored section, and neither does the removal of the last") {
  const auto after = [](const std::string& more, const conf::key_change& change) {
    return read_text(conf::with_key(read_bare("ocf:heartbeat:Dummy", more), change).value()).resources.at(0).monitors;
  };
  CHECK(after("monitor = []\n", {"resource.app.priority", "5"}).empty());
  CHECK(after("", {"resource.app.monitor[0]", std::nullopt}).empty());
  CHECK(after("monitor = []\n", {"resource.app.monitor", std::nullopt}).size() == 1);
  CHECK(after("monitor = []\n", {"resource.app.monitor.interval", "5s"}).at(0).interval == 5s);
}

TEST_CASE("a unit has its own limits, unless a timeout is given") {
  const auto own = read_bare("systemd:app");
  CHECK(uses_unit_limit(own.resources.at(0), config::action::start));
  CHECK(timeout_of(own.resources.at(0), config::action::stop) == config::longest_unit_timeout);
  CHECK(conf::required_level(own).level == level_for(feature::unit_timeouts));
  const auto given = read_bare("systemd:app", "start.timeout = \"100s\"\nstop.timeout = \"5s\"\n").resources.at(0);
  CHECK_FALSE(uses_unit_limit(given, config::action::start));
  CHECK(timeout_of(given, config::action::stop) == 5s);
}

// The node of each start, while the resource crashes wherever it runs.
static std::string nodes_in_crash_loop(const std::string& more) {
  world c(bare("ocf:heartbeat:Dummy", more) + prefers("app", "n1"));
  std::string all;
  for (int crash = 0; crash < 7; ++crash) {
    c.go();
    const auto node = c.at({"app"});
    all += node + " ";
    c.clock += 1min;
    c.fails("app", node.c_str());
  }
  return all;
}

TEST_CASE("after three crashes a resource tries another node, unless failure-threshold decides") {
  CHECK(nodes_in_crash_loop("") == "n1 n1 n1 n2 n2 n2 n3 ");
  CHECK(nodes_in_crash_loop("failure-threshold = 5\n") == "n1 n1 n1 n1 n1 n2 n2 ");
}

TEST_CASE("a dependent that crashes everywhere moves a healthy resource once to each node, and then no more") {
  std::string first = "[resource.db]\nagent = \"ocf:heartbeat:Dummy\"\n";
  SUBCASE("a group") {
    first += "[group.web]\nmembers = [\"db\", \"app\"]\n";
  }
  SUBCASE("a colocation") {
    first += "[[colocation]]\nresource = \"app\"\nwith = \"db\"\n";
  }
  world c(bare("ocf:heartbeat:Dummy") + first);
  std::vector<std::string> nodes;
  for (int crash = 0; crash < 30; ++crash) {
    c.go();
    const auto node = c.at({"app"});
    REQUIRE(node == c.at({"db"}));
    if (nodes.empty() || nodes.back() != node) nodes.push_back(node);
    c.clock += 1min;
    c.fails("app", node.c_str());
  }
  CHECK(std::set(nodes.begin(), nodes.end()).size() == 3);
  CHECK(nodes.size() <= 4);
}

TEST_CASE("crashes ban no node, and move no healthy resource") {
  world c(bare("ocf:heartbeat:Dummy"));
  for (const auto* other : {"n2", "n3"}) c.direct(directive_kind::standby, other);
  for (int crash = 0; crash < 4; ++crash) {
    c.go();
    c.clock += 1min;
    c.fails("app", "n1");
  }
  c.go();
  c.lift(directive_kind::standby, "n2");
  CHECK(c.go().empty());
  CHECK(c.at({"app"}) == "n1");
}

TEST_CASE("the plan of a fence test moves the resources before it fences") {
  world c(bare("ocf:heartbeat:Dummy") + prefers("app", "n2"));
  c.go();
  REQUIRE(c.operator_says(command::directive{.kind = directive_kind::fence,
                                             .subject = "n2",
                                             .boot = c.node("n2").boot,
                                             .mode = command::fence_mode::test}) == refusal::none);
  CHECK(c.go() == lines{"stop app on n2", "start app on n1", "fence n2"});
}

} // namespace troupe::as_written
