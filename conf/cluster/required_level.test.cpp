#include "conf/cluster/required_level.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::required_level_test {

using namespace cluster_text;

// Validation does not matter here.
std::string required(const std::string& text) {
  diagnostics found;
  auto needed = required_level(read_cluster_tree(parse(text, found).value(), {}, found));
  return std::to_string(needed.level) + " " + needed.key;
}

TEST_CASE("keys of the previous release, and defaults of new keys, need only the oldest level") {
  CHECK(required(with_rest(dummy("a", "promotable.by-position = false\nparams.a = { secret = 's' }\n") +
                           "[alert.a]\nurl = 'https://chat'\n[access]\nvalues = []\n")) == "12 ");
}

TEST_CASE("each key of level 13 is named") {
  const std::pair<std::string, std::string> keys[] = {
      {"resource.r.promotable.by-position", "true"},
      {"alert.a.url", "{ secret = 's' }"},
      {"alert.a.params", "{ a = { secret = 's' } }"},
      {"access.values", "['alice']"},
  };
  for (const auto& k : keys) CHECK(required(k.first + " = " + k.second) == "13 " + k.first);
  CHECK(required("resource.r.agent = 'systemd:nginx'") == "13 resource.r.start.timeout");
}

TEST_CASE("the first of several keys is named") {
  CHECK(required("access.values = ['alice']\nalert.a.url = { secret = 's' }") == "13 alert.a.url");
}

} // namespace troupe::conf::required_level_test
