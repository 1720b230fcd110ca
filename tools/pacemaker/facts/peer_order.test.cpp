// The orders of tables are those in which GLib 2.74 walks the same keys.
#include "tools/pacemaker/facts/peer_order.hpp"

#include <doctest/doctest.h>

#include <string>

namespace troupe::pacemaker::peer_order_test {

void add_node(input& in, const std::string& name, const std::string& id, resource_id connection = {}) {
  node n;
  n.name = name;
  n.id = id;
  n.connection = connection;
  in.nodes.add(std::move(n));
}

input numbered(int count) {
  input in;
  for (int i = 1; i <= count; ++i) add_node(in, "n" + std::to_string(i), std::to_string(i));
  return in;
}

std::string ids(const input& in, const std::vector<node_id>& order) {
  std::string text;
  for (auto n : order) text += (text.empty() ? "" : " ") + in.nodes[n].id;
  return text;
}

std::string walked(const input& in, resource_id r = {}) {
  return ids(in, in_table_order(in, in_list_order(in), r));
}

TEST_CASE("the list of nodes counts numbers by their value, and knows no case") {
  input in;
  for (const char* name : {"n10", "N9", "n2b", "n2a", "n", "m100", "n003"}) add_node(in, name, name);
  CHECK(ids(in, in_list_order(in)) == "m100 n n2a n2b n003 N9 n10");
}

TEST_CASE("a table that has grown has its nodes where they were moved to") {
  CHECK(walked(numbered(7)) == "1 3 5 7 2 4 6");
  CHECK(walked(numbered(12)) == "4 3 9 2 8 1 7 12 6 11 5 10");
  CHECK(walked(numbered(16)) == "10 3 13 16 6 9 1 11 4 14 7 2 12 15 5 8");
  CHECK(walked(numbered(20)) == "10 20 3 13 16 6 9 19 1 11 4 14 7 17 2 12 15 5 8 18");
}

TEST_CASE("a node that was not known when a resource was read does not make its table grow") {
  auto in = numbered(7);
  auto before = in.resources.add({});
  auto box = in.resources.add({});
  auto link = in.resources.add({});
  auto after = in.resources.add({});
  add_node(in, "box-0", "box-0", link);
  const std::string apart = "1 3 5 7 2 4 6 box-0";
  SUBCASE("of a later bundle") {
    in.resources[box].kind = resource_kind::bundle;
    in.resources[link].parent = box;
    CHECK(walked(in, before) == apart);
    CHECK(walked(in, after) != apart);
  }
  SUBCASE("that only the status has") {
    in.resources[link].orphan = true;
    CHECK(walked(in, after) == apart);
  }
}

} // namespace troupe::pacemaker::peer_order_test
