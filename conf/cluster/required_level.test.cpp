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
  return std::to_string(level_for(needed.needs)) + " " + needed.key;
}

TEST_CASE("keys of the first release, and defaults of later keys, need no level") {
  CHECK(required(with_rest(dummy("promoted", "critical = true\nstop.on-fail = 'fence'\nparams.secret = 'x'\n") +
                           "[[location]]\nresource = 'promoted'\nnode = 'n1'\nscore = 1\n[access]\nmove = []\n")) ==
        "1 ");
}

TEST_CASE("each key of level 8 is named") {
  const std::pair<std::string, std::string> keys[] = {
      {"cluster.placement", "'packed'"},
      {"cluster.shutdown-lock", "'1m'"},
      {"cluster.on-removal", "'release'"},
      {"cluster.health", "{}"},
      {"node.n.witness", "true"},
      {"node.n.light", "true"},
      {"node.n.runs-in", "'vm'"},
      {"node.n.capacity", "{ cpu = 0 }"},
      {"resource.r.params", "{ a = { secret = 's' } }"},
      {"resource.r.monitor.depth", "1"},
      {"resource.r.monitor.tolerate-timeouts", "0"},
      {"resource.r.monitor.on-fail", "'fence'"},
      {"resource.r.stop.on-fail", "'block'"},
      {"resource.r.migrate", "{}"},
      {"resource.r.promotable.failure-threshold", "1"},
      {"resource.r.accepts", "['power', 'storage']"},
      {"resource.r.uses", "{ cpu = 1 }"},
      {"resource.r.on-twice", "'keep'"},
      {"resource.r.any-health", "true"},
      {"resource.r.critical", "false"},
      {"resource.r.clone.numbered", "true\nresource.r.clone.max = 2"},
      {"resource.r.promotable", "{}\ngroup.g.members = ['r']"},
      {"fence.f.params", "{ a = { secret = 's' } }"},
      {"fence.f.proves", "'storage'"},
      {"alert.a", "{}"},
      {"access.move", "['alice']"},
  };
  for (const auto& k : keys) CHECK(required(k.first + " = " + k.second) == "8 " + k.first);
  const std::string constraints[][3] = {
      {"location", "resource", "{ promoted = 'r' }"},
      {"location", "where", "'anywhere'"},
      {"location", "look", "false"},
      {"colocation", "resource", "{ unpromoted = 'r' }"},
      {"colocation", "with", "{ unpromoted = 'r' }"},
      {"colocation", "by", "'site'"},
      {"colocation", "influence", "true"},
      {"order", "kind", "'serial'"},
      {"order", "or", "['r']"},
      {"order", "at-least", "1"},
  };
  for (const auto& k : constraints)
    CHECK(required(k[0] + " = [{}, { " + k[1] + " = " + k[2] + " }]") == "8 " + k[0] + "[1]." + k[1]);
  CHECK(required("[[ticket]]") == "8 ticket[0]");
  CHECK(required("resource.r.monitor = [{}, { depth = 1 }]") == "8 resource.r.monitor[1].depth");
}

TEST_CASE("the key with the highest level is named") {
  CHECK(required("cluster.health = {}\nresource.vm.migrate.timeout = '90s'") == "9 resource.vm.migrate.timeout");
  CHECK(required("resource.vm.migrate.timeout = '120s'") == "8 resource.vm.migrate");
  CHECK(required("resource.r.agent = 'ocf:troupe:command'") == "12 resource.r.agent");
  CHECK(required("alert.a.format = 'slack'") == "9 alert.a.format");
}

} // namespace troupe::conf::required_level_test
