#include "actors/cluster/testing/script.hpp"
#include "actors/console/findings/finders.hpp"
#include "conf/sealed.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/findings/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::unreadable_secrets_test {

using namespace console;

conf::identity key_of(unsigned char number) {
  std::array<std::byte, 32> seed{};
  seed.fill(std::byte{number});
  return conf::identity(seed);
}

TEST_CASE("who cannot read a secret is named until it is sealed for his present key") {
  auto c = cluster::test::three_nodes();
  for (unsigned char i = 0; i < 3; ++i) c.nodes[i].key = key_of(i).public_key();
  c.resources[0].params["password"] = config::secret_reference("db");
  cluster::test::script s(c);
  auto told = [&] {
    cluster_status out;
    add_unreadable_secrets(out, s.s);
    return out.findings.empty() ? std::string() : signature_of(out.findings[0]);
  };
  CHECK(told() == "secret-not-set db [n1 n2 n3]");
  auto seal_for = [&](const char* node, unsigned char key) {
    command::attribute_item item{node_name{node}, command::lifetime::forever, "secret/db", {}};
    item.value = conf::seal(key_of(key).public_key(), "db", "hunter2");
    REQUIRE(s.operator_says(command::attributes{{item}}) == refusal::none);
  };
  seal_for("n1", 0);
  seal_for("n2", 9); // its key before
  CHECK(told() == "secret-unreadable db [n2 n3]");
  seal_for("n2", 1);
  seal_for("n3", 2);
  CHECK(told().empty());
}

} // namespace troupe::unreadable_secrets_test
