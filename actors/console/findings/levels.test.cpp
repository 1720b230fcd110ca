#include "actors/console/findings/finders.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/supervisor/upgrade/testing.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console::level_findings_test {

using namespace std::chrono_literals;
using supervisor::upgrade_test::day;
using supervisor::upgrade_test::upgrading;

std::vector<finding> about_level(const upgrading& c) {
  auto all = cluster_findings(c.s, c.clock);
  std::erase_if(all, [](const finding& f) { return !entry_of(f.kind).name.starts_with("level-"); });
  return all;
}

finding only_finding(const upgrading& c) {
  const auto all = about_level(c);
  REQUIRE(all.size() == 1);
  return all.front();
}

TEST_CASE("level findings: a notice counts down from the last upgrade to the raise") {
  upgrading c;
  CHECK(about_level(c).empty());
  c.upgrade_all();
  c.clock += 4h;
  const auto f = only_finding(c);
  CHECK(f.kind == finding_kind::level_raise_pending);
  CHECK(f.time == 20h);
  CHECK(f.how == severity::remark);
  c.step(command::level_set{known_level});
  CHECK(about_level(c).empty());
}

TEST_CASE("level findings: an offline node is a warning only after the day, and not while the level is held") {
  upgrading c;
  c.upgrade_all();
  c.lose_n3();
  CHECK(only_finding(c).how == severity::remark);
  c.clock += day;
  const auto f = only_finding(c);
  CHECK(f.kind == finding_kind::level_raise_blocked);
  CHECK(f.nodes == std::vector{node_name{"n3"}});
  CHECK(urgency_of(f) == urgency::warning);
  c.hold("true");
  CHECK(only_finding(c).kind == finding_kind::level_held);
  CHECK(only_finding(c).how == severity::remark);
}

TEST_CASE("level findings: a raise that would touch a resource is a warning") {
  upgrading c;
  c.upgrade_all();
  std::vector<finding> found;
  add_level_findings(found, c.s, c.clock + day, {.first_step = "stop db on n1"});
  REQUIRE(found.size() == 1);
  CHECK(found.front().kind == finding_kind::level_raise_disruptive);
  CHECK(found.front().cause == "stop db on n1");
}

} // namespace troupe::console::level_findings_test
