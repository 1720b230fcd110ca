#include "actors/console/inquiry/secret_removal.hpp"

#include "actors/cluster/testing/script.hpp"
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

} // namespace troupe::console::secret_removal_test
