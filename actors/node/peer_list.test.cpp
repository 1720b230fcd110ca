#include "actors/node/peer_list.hpp"

#include <doctest/doctest.h>

namespace troupe::node::peer_list_test {

public_key key_number(int number) {
  public_key key;
  key.bytes[0] = static_cast<std::byte>(number);
  return key;
}

config::cluster nodes_up_to(int last) {
  config::cluster c;
  for (int i = 1; i <= last; ++i) {
    c.nodes.emplace_back().name = node_name{"n" + std::to_string(i)};
    c.nodes.back().key = key_number(i);
  }
  return c;
}

TEST_CASE("the members are first saved when the node joins") {
  CHECK_FALSE(members_to_save({}, {}, nodes_up_to(4), log_index{7}, false));
  CHECK(members_to_save({}, {}, nodes_up_to(4), log_index{7}, true) == saved_members{{}, log_index{7}, nodes_up_to(4)});
}

TEST_CASE("a replay does not bring back a removed node, and a catch-up follows later changes") {
  const saved_members saved{{}, log_index{20}, nodes_up_to(3)};
  CHECK_FALSE(members_to_save(saved, {}, nodes_up_to(4), log_index{19}, false));
  CHECK(members_to_save(saved, {}, nodes_up_to(2), log_index{21}, false).value().nodes == nodes_up_to(2));
}

TEST_CASE("the members are not saved again for a change of anything else") {
  const saved_members saved{{}, log_index{20}, nodes_up_to(3)};
  auto c = nodes_up_to(3);
  c.resources.emplace_back();
  c.nodes.front().attributes["rack"] = "7";
  CHECK_FALSE(members_to_save(saved, {}, c, log_index{30}, true));
}

TEST_CASE("a node that has joined a shorter log saves the position in that log") {
  const saved_members saved{{}, log_index{20}, nodes_up_to(3)};
  CHECK(members_to_save(saved, {}, nodes_up_to(3), log_index{9}, true).value().since == log_index{9});
}

TEST_CASE("a seed that is no member is restricted, and replaces a member's key only if it is preferred") {
  const node_name n1{"n1"}, n2{"n2"}, n4{"n4"};
  for (const bool prefer_seeds : {false, true}) {
    auto peers = members_as_peers(nodes_up_to(3), n1);
    add_seeds(peers, {{n2, key_number(22), {}}, {n4, key_number(4), {}}}, prefer_seeds);
    CHECK(peers.keys.nodes.size() == 3);
    CHECK(peers.restricted == std::set{n4});
    CHECK(peers.keys.nodes.at(n2).key == key_number(prefer_seeds ? 22 : 2));
  }
}

} // namespace troupe::node::peer_list_test
