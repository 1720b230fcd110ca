// Cloud agents that report "off" without cutting power. No agent is run here.
#include "agents/fence/shutting_out.hpp"

#include <doctest/doctest.h>

namespace troupe::network_fencing_test {

using agents::fence::parameters_for;
using agents::fence::unfit;

TEST_CASE("network fencing in Azure is no power proof") {
  config::fence_device d;
  d.agent = "fence_azure_arm";
  CHECK(unfit(d, nullptr).empty());
  for (const char* name : {"network-fencing", "network_fencing"}) {
    for (const char* enabled : {"1", "on", "True", "\"yes\""}) {
      d.params = {{name, enabled}};
      CHECK_FALSE(unfit(d, nullptr).empty());
    }
    d.params = {{name, "False"}};
    CHECK(unfit(d, nullptr).empty());
    CHECK(parameters_for(d, node_name{"n1"}).empty());
  }
}

TEST_CASE("network fencing in AWS is no power proof, even with an asynchronous power-off") {
  config::fence_device d;
  d.agent = "fence_aws_vpc_net";
  d.params = {{"onfence_poweroff", "1"}};
  CHECK_FALSE(unfit(d, nullptr).empty());
}

} // namespace troupe::network_fencing_test
