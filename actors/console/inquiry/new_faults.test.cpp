#include "actors/cluster/testing/script.hpp"
#include "actors/console/inquiry/request_checks.hpp"

#include <doctest/doctest.h>

namespace troupe::console::new_faults_test {

config::cluster with_orders(std::vector<std::string> first) {
  auto c = cluster::test::three_nodes();
  for (auto& name : first) {
    config::order o;
    o.first = name;
    o.then = "redis";
    c.orders.push_back(o);
  }
  return c;
}

TEST_CASE("what no file could say is refused by the daemon as well, unless it is in force") {
  auto good = cluster::test::three_nodes();
  CHECK(new_faults(&good, with_orders({"db"})).empty());
  auto told = new_faults(&good, with_orders({"nothing"}));
  CHECK(told.find("unknown resource or group 'nothing'") != std::string::npos);
  CHECK(told.find('\n') == std::string::npos);
  auto in_force = with_orders({"nothing"});
  CHECK(new_faults(&in_force, with_orders({"db", "nothing"})).empty());
  CHECK_FALSE(new_faults(&in_force, with_orders({"nothing", "nobody"})).empty());
  CHECK(new_faults(&good, with_orders({"x1", "x2", "x3", "x4", "x5", "x6", "x7"})).ends_with("\nand 2 more"));
}

} // namespace troupe::console::new_faults_test
