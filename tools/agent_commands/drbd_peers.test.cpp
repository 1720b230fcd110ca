#include "tools/agent_commands/drbd_peers.hpp"

#include <doctest/doctest.h>

#include <map>

namespace troupe::drbd_peers_test {

using namespace agent_commands;
using variables = std::map<std::string, std::string>;

result<drbd_peers> read(variables all) {
  return read_drbd_peers([&](const std::string& name) { return all[name]; });
}

variables nine(const char* mask, const char* own) {
  return {{"DRBD_RESOURCE", "r0"},  {"UP_TO_DATE_NODES", mask}, {"DRBD_MY_NODE_ID", own},
          {"DRBD_NODE_ID_0", "n1"}, {"DRBD_NODE_ID_1", "n2"},   {"DRBD_NODE_ID_4", "n3"}};
}

TEST_CASE("DRBD says who has old data by a mask, or names its one peer") {
  CHECK(read(nine("0x00000011", "0")).value() == drbd_peers{"drbd-outdated-r0", {"n2"}, {"n3"}});
  CHECK(read(nine("0x2", "1")).value() == drbd_peers{"drbd-outdated-r0", {"n1", "n3"}, {}});
  CHECK(read({{"DRBD_RESOURCE", "r0"}, {"DRBD_PEER", "n2"}}).value() == drbd_peers{"drbd-outdated-r0", {"n2"}, {}});
}

TEST_CASE("who has old data himself, or cannot be understood, says nothing of others") {
  CHECK(read(nine("0x11", "1")).error().text == "the data on this node is not up to date");
  for (auto [mask, own] : {std::pair{"17", "0"}, {"0x", "0"}, {"0x1g", "0"}, {"0x1", ""}, {"0x1", "64"}})
    CHECK(read(nine(mask, own)).error().text == "UP_TO_DATE_NODES or DRBD_MY_NODE_ID is not a valid number");
  CHECK(read({}).error().text == "DRBD_RESOURCE is not set: this is a handler for drbd.conf");
}

} // namespace troupe::drbd_peers_test
