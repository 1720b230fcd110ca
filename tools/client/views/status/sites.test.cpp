#include "messages/findings/kinds.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/client/views/status/survival.hpp"
#include "tools/client/views/status/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::status_test {

TEST_CASE("sites: a lost site is one problem with one command") {
  auto s = failing_fencing();
  auto& members = s.cluster->members;
  members.push_back(member("n4", presence::joined));
  members[1].site = members[3].site = "east";
  CHECK(console::site_views(s).at(0).state == console::site_state::degraded);
  CHECK_FALSE(find_kind(s, finding_kind::site_unclean));
  members[3].here = presence::lost;
  REQUIRE(problems(s).size() == 1);
  CHECK(problems(s).front().cause.next_command == "troupe fence east --confirmed-off --reason TEXT");
  CHECK_FALSE(shows(s, "troupe fence n2"));
  CHECK(shows(s, "n2    east  UNCLEAN"));
  s.cluster->proofs.clear();
  CHECK(problems(s).front().cause.kind == finding_kind::site_offline);
}

TEST_CASE("sites: the failover line") {
  auto s = healthy();
  s.cluster->survives = survival{.tolerated_losses = 1, .sites = {{"east"}, {"west"}}};
  CHECK(cli::survival_text(s) == "survives the loss of any one node, or of any one site");
  s.cluster->survives->sites[1].obstacle = {
      obstacle_kind::fence_device_lost, n2, device_name{"pdu"}, {}, {n2}, {db}, 0, {"west"}};
  CHECK(
      cli::survival_text(s).starts_with("survives the loss of any one node, but not of site west. If site west fails, "
                                        "db stays down: fence device pdu fails with the site."));
}

} // namespace troupe::status_test
