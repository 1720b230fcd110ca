#include "actors/cluster/testing/script.hpp"
#include "actors/console/inquiry/request_checks.hpp"
#include "messages/config/secret_reference.hpp"

#include <doctest/doctest.h>

namespace troupe::console::secret_removal_test {

command::attributes removal(const std::string& secret, const char* node = "n1") {
  return {{{node_name{node}, command::lifetime::forever, "secret/" + secret, {}}}};
}

TEST_CASE("a secret is in use until the last instance that was started with it has stopped") {
  auto c = cluster::test::three_nodes();
  c.resources[0].params["password"] = config::secret_reference("db");
  cluster::test::script scene(c);
  scene.assemble();
  scene.run("db", "n1");
  CHECK(removes_a_secret(removal("db")));
  CHECK(secret_removal_refusal(scene.s, removal("db")).starts_with("secret db is used by resource db."));
  CHECK(secret_removal_refusal(scene.s, removal("other")).empty());

  c.resources[0].params.clear();
  REQUIRE(scene.operator_says(command::config_set{scene.s.version_of(cluster::configuration_key{}), c}) ==
          refusal::none);
  CHECK_FALSE(secret_removal_refusal(scene.s, removal("db")).empty());
  scene.stop("db", "n1");
  scene.done("db", "n1");
  CHECK(secret_removal_refusal(scene.s, removal("db")).empty());
}

TEST_CASE("the copy of a secret can be removed from a node that is not entitled to it") {
  auto c = cluster::test::three_nodes();
  c.resources[0].params["password"] = config::secret_reference("db");
  c.nodes[2].witness = true;
  cluster::test::script scene(c);
  CHECK(secret_removal_refusal(scene.s, removal("db", "n3")).empty());
}

TEST_CASE("an active resource cannot be changed to use a secret that is not set") {
  cluster::test::script scene;
  scene.assemble();
  command::config_set change{.configuration = scene.s.config().value};
  change.configuration.resources[0].params["password"] = config::secret_reference("pw");
  CHECK(unset_secret_refusal(scene.s, change).empty());
  scene.run("db", "n1");
  CHECK(unset_secret_refusal(scene.s, change).starts_with("secret pw is not set, so db would stop"));

  const command::attribute_item sealed{node_name{"n1"}, command::lifetime::forever, "secret/pw", "sealed"};
  SUBCASE("the change also stops it") {
    change.configuration.resources[0].target = config::role::stopped;
  }
  SUBCASE("the change restores the secret") {
    change.restored.attributes = {sealed};
  }
  SUBCASE("the secret is set") {
    REQUIRE(scene.operator_says(command::attributes{{sealed}}) == refusal::none);
  }
  CHECK(unset_secret_refusal(scene.s, change).empty());
}

} // namespace troupe::console::secret_removal_test
