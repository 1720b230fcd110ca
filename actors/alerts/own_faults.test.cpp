#include "actors/alerts/own_faults.hpp"

#include "actors/cluster/reports/folded_findings.hpp"
#include "messages/findings/catalog.hpp"

#include <doctest/doctest.h>

namespace troupe::alerts::own_faults_test {

const node_name n2{"n2"};

TEST_CASE("a node sends a fault by itself only without quorum, and its end also after a restart") {
  const console::finding hook{.kind = console::finding_kind_named("hook-failed"),
                              .node = n2,
                              .resource = resource_name{"vip"},
                              .name = "/opt/my \"hook\""};
  open_faults sent;
  CHECK(sent.follow({hook}).raised.empty());
  sent.lacks_quorum = true;
  CHECK(sent.follow({hook}).raised.size() == 1);
  CHECK(sent.follow({hook}).raised.empty());
  auto restarted = open_faults::read(sent.text(), n2);
  CHECK(restarted.lacks_quorum);
  restarted.lacks_quorum = false;
  CHECK(restarted.follow({hook}).cleared.empty());
  CHECK(restarted.follow({}).cleared.size() == 1);
  CHECK(restarted.text().empty());
  CHECK(open_faults::read("damaged", n2).text().empty());
}

TEST_CASE("the findings that the kernel folds exist") {
  for (const auto name : cluster::folded_finding_kinds())
    CHECK(entry_of(console::finding_kind_named(name)).name == name);
}

} // namespace troupe::alerts::own_faults_test
