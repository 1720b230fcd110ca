// The list of pending probes is filtered with the help of a cache, which must never change a result.
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::pending_probes_test {

using names = std::vector<std::string>;

// n1 is an opt-in node. It has a location for the `assigned` ones of the resources a to d.
config::cluster with_locations(const names& assigned) {
  auto c = test::three_nodes();
  c.nodes[0].opt_in = true;
  auto one = c.resources.front();
  c.resources.clear();
  for (const auto* name : {"a", "b", "c", "d"}) {
    one.name = resource_name{name};
    c.resources.push_back(one);
  }
  for (const auto& name : assigned) c.locations.push_back({name, node_name{"n1"}, score{100}});
  return c;
}

names pending_on_n1(const state& s) {
  names out;
  if (const auto* open = s.find(inventory_key{node_name{"n1"}}))
    for (const auto& name : open->value.pending) out.push_back(name.text);
  return out;
}

TEST_CASE("pending probes follow reports and locations, with and without a restart from a snapshot") {
  test::script steady(with_locations({"a", "b", "c"})), restarted = steady;
  auto step = [&](const names& expected, auto act) {
    restarted.s = decode_snapshot(encode_snapshot(restarted.s)).value();
    REQUIRE(act(steady) == refusal::none);
    REQUIRE(act(restarted) == refusal::none);
    CHECK(pending_on_n1(steady.s) == expected);
    CHECK(steady.s.content() == restarted.s.content());
  };
  auto probed = [](const char* name) {
    return [name](test::script& c) {
      return c.report("n1", {command::probed{resource_name{name}, 0, command::finding::not_held}});
    };
  };
  auto located = [](const names& assigned) {
    return [assigned](test::script& c) {
      return c.operator_says(command::config_set{c.s.version_of(configuration_key{}), with_locations(assigned)});
    };
  };
  step({"a", "b", "c"}, [](test::script& c) { return c.join("n1"); });
  step({"b", "c"}, probed("a"));
  step({"c"}, located({"a", "c"}));
  step({"c", "d"}, located({"a", "c", "d"}));
  step({"d"}, probed("c"));
  step({}, probed("d"));
}

} // namespace troupe::cluster::pending_probes_test
