// The removal of a failed node from a cluster without fence devices.
#include "actors/cluster/testing/address_steps.hpp"
#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations::lost_node_removal_test {

using namespace test;

// The address runs on n3, which is lost.
struct lost_holder : stage {
  lost_holder()
    : stage(cluster::test::address_cluster()) {
    for (const auto* name : {"n1", "n2", "n3"}) probe(name, "vip");
    run("vip", "n3");
    lose("n3");
  }
  void expire() {
    cluster::test::lapse(*this, "n3", "n1");
    cluster::test::lapse(*this, "n3", "n2");
  }
  refusal unconfigure() {
    auto next = s.config().value;
    next.nodes.pop_back();
    return operator_says(command::config_set{s.version_of(cluster::configuration_key{}), next});
  }
};

TEST_CASE("a lost node can be removed without a confirmation once its lease has expired") {
  lost_holder c;
  CHECK(c.refusal_of(remove_node{n3}) == cause_kind::node_unclean);
  CHECK(c.unconfigure() == refusal::still_holds);
  c.expire();
  CHECK(c.refusal_of(remove_node{n3}).empty());
  CHECK(cluster::member_of(c.s, n3) == nullptr);
  CHECK(c.s.find(cluster::address_lease_key{n3}) == nullptr);
}

TEST_CASE("a lost voter stays while the quorum may depend on it") {
  lost_holder c;
  c.expire();
  c.lose("n2");
  CHECK(c.unconfigure() == refusal::few_voters);
}

} // namespace troupe::operations::lost_node_removal_test
