#include "actors/cluster/testing/script.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/inquiry/request_checks.hpp"
#include "messages/findings/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::console::conflict_findings_test {

config::cluster with_addresses(const char* first, const char* second) {
  auto c = cluster::test::three_nodes();
  c.nodes[1].addresses = {{"10.0.0.2", 5410}};
  for (auto& r : c.resources) r.agent.type = "IPaddr2";
  c.resources[0].params["ip"] = first;
  c.resources[1].params["ip"] = second;
  return c;
}

std::string findings_in(const config::cluster& c) {
  std::vector<finding> found;
  add_conflicts(found, c);
  std::string out;
  for (const auto& f : found) out += signature_of(f) + ";";
  return out;
}

TEST_CASE("each kind of stored conflict is a finding") {
  auto c = with_addresses("10.0.0.10", "10.0.0.11");
  CHECK(findings_in(c).empty());
  CHECK(findings_in(with_addresses("10.0.0.10", "10.0.0.10")) == "resource-conflict redis [db];");
  CHECK(findings_in(with_addresses("10.0.0.2", "10.0.0.11")) == "address-conflict db [n2];");
  auto& pdu = c.devices.emplace_back();
  pdu.name = device_name{"pdu"};
  pdu.targets = {node_name{"n1"}, node_name{"n2"}};
  pdu.plugs = {{node_name{"n1"}, "1"}, {node_name{"n2"}, "1"}};
  CHECK(findings_in(c) == "fence-plug-shared pdu [n1 n2];");
}

TEST_CASE("the daemon refuses a new conflict, and accepts other changes beside a stored one") {
  const auto good = with_addresses("10.0.0.10", "10.0.0.11"), bad = with_addresses("10.0.0.10", "10.0.0.10");
  CHECK(new_faults(&good, bad).starts_with("resource.redis.params.ip: "));
  auto changed = bad;
  changed.resources[1].priority = 5;
  CHECK(new_faults(&bad, changed).empty());
}

} // namespace troupe::console::conflict_findings_test
