#include "conf/validate/known_findings.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::known_findings_test {

// Each resource has an agent of a class that is not supported.
config::cluster with_bad_agents(const std::vector<const char*>& names) {
  config::cluster c;
  for (const auto* name : names) {
    auto& r = c.resources.emplace_back();
    r.name = resource_name{name};
    r.agent = {"upstart", "", "x"};
  }
  return c;
}

config::cluster with_orders_after(const std::vector<const char*>& names) {
  auto c = with_bad_agents({"db"});
  for (const auto* name : names) {
    auto& o = c.orders.emplace_back();
    o.first = name;
    o.then = "db";
  }
  return c;
}

TEST_CASE("known findings: the same fault in another section is new") {
  const auto found = new_findings(with_bad_agents({"a"}), with_bad_agents({"a", "b"}));
  REQUIRE_FALSE(found.empty());
  for (const auto& f : found) CHECK(f.key.within({"resource", "b"}));
}

TEST_CASE("known findings: a constraint keeps its fault at another position") {
  CHECK(new_findings(with_orders_after({"x", "y"}), with_orders_after({"y"})).empty());
  CHECK(new_findings(with_orders_after({"x"}), with_orders_after({"y"})).size() == 1);
}

TEST_CASE("known findings: the rule decides, not its words") {
  const auto c = with_bad_agents({"a"});
  auto f = validate(c).at(0);
  auto of_another_rule = f;
  of_another_rule.rule = rule_id::here();
  f.what = "other words";
  known_findings known(c);
  CHECK_FALSE(known.take(of_another_rule));
  CHECK(known.take(f));
  CHECK_FALSE(known.take(f));
  CHECK(rule_id::here() != of_another_rule.rule);
}

} // namespace troupe::conf::known_findings_test
