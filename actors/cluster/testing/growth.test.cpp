// The size limits of the state: what is refused at them, and that everything accepted can be read back.
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/command/command_pieces.hpp"
#include "messages/command/genesis.hpp"
#include "messages/console/console_codec.hpp"
#include "messages/public_limits.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::growth_test {

using command::lifetime;
using public_limits::mib;
using test::script;

config::cluster with_nodes(std::size_t count) {
  auto c = test::three_nodes();
  for (auto i = c.nodes.size(); i < count; ++i) {
    auto n = c.nodes.front();
    n.name = node_name{"x" + std::to_string(10'000 + i)};
    n.light = true;
    c.nodes.push_back(n);
  }
  return c;
}

command::attributes on_all_nodes(const script& c, const std::string& name, const std::optional<std::string>& value) {
  command::attributes out;
  for (const auto& n : c.s.config().value.nodes) out.items.push_back({n.name, lifetime::forever, name, value});
  return out;
}

const std::string longest(command::max_attribute_value, 'x');

TEST_CASE("one command sets an attribute on 1,024 nodes") {
  script c(with_nodes(public_limits::nodes));
  auto set = on_all_nodes(c, "secret/ipmi", longest);
  const auto encoded = command::encode({{.level = known_level}, set});
  CHECK(command::carriage_fault(encoded).empty());
  CHECK(command::decode(encoded).value().what == command::body{set});
  CHECK(c.operator_says(set) == refusal::none);
  CHECK(c.s.all<attribute_key>().size() == public_limits::nodes);
  CHECK(c.operator_says(on_all_nodes(c, "secret/ipmi", std::nullopt)) == refusal::none);
  CHECK(c.s.bytes().attributes == 0);
}

TEST_CASE("full attributes: operators are refused first, then agents, but never a score or a removal") {
  script c(with_nodes(256));
  int count = 0;
  auto next = [&] { return on_all_nodes(c, "a" + std::to_string(++count), longest); }; // about 1 MiB
  while (count < 100 && c.operator_says(next()) == refusal::none) {
  }
  CHECK(c.last.answer.refused == refusal::attributes_full);
  CHECK(c.last.touched.empty());
  CHECK(c.s.bytes().attributes <= 32 * mib);
  CHECK(c.s.bytes().attributes > 30 * mib);
  while (count < 100 && c.say(next()) == refusal::none) {
  }
  CHECK(c.last.answer.refused == refusal::attributes_full);
  CHECK(c.s.bytes().attributes <= 40 * mib);
  CHECK(c.s.bytes().attributes > 38 * mib);

  CHECK(c.operator_says(on_all_nodes(c, "small", "1")) == refusal::attributes_full);
  CHECK(c.operator_says(on_all_nodes(c, promotion_attribute(resource_name{"redis"}), "100")) == refusal::none);
  CHECK(c.operator_says(on_all_nodes(c, "a1", "shorter")) == refusal::none);
  CHECK(c.operator_says(on_all_nodes(c, "a2", std::nullopt)) == refusal::none);
  CHECK(c.join("n1") == refusal::none);

  const auto back = decode_snapshot(encode_snapshot(c.s)).value();
  CHECK(back.content() == c.s.content());
  CHECK(back.bytes() == c.s.bytes());
}

TEST_CASE("a state that is above the limit can be read, recovered and shrunk" * doctest::test_suite("slow")) {
  script c(with_nodes(256));
  transaction fill(c.s, c.s.index().next(), c.clock, {}); // as imported data, which predates the limit
  for (int i = 0; i < 130; ++i)
    for (const auto& item : on_all_nodes(c, "a" + std::to_string(i), longest).items)
      fill.put(attribute_key{item.node, item.lasts, item.name}, {longest});
  fill.commit();
  genesis g{c.s.constitution().lineage, c.clock, c.s.config().value, c.s.constitution().voters, known_level};
  g.recovered = genesis::recovery{{}, encode_snapshot(c.s)};
  CHECK(g.recovered->state.size() > public_limits::state_bytes);
  CHECK(form(formation::decode_genesis(formation::encode_genesis(g)).value()).content() == c.s.content());

  auto change_to = [&](const config::cluster& wanted) {
    return c.operator_says(command::config_set{c.s.version_of(configuration_key{}), wanted});
  };
  auto larger = c.s.config().value, smaller = larger;
  larger.resources.front().params["more"] = "1";
  smaller.resources.pop_back();
  CHECK(change_to(larger) == refusal::state_full);
  CHECK(change_to(smaller) == refusal::none);
}

TEST_CASE("an answer holds five attributes of each of 1,024 nodes") {
  console::attribute_list list;
  list.items.resize(5 * public_limits::nodes, {node_name{"n1"}, lifetime::reboot, "a", "1"});
  CHECK(console::decode_answer(console::encode(console::answer{list})).value() == console::answer{list});
}

TEST_CASE("the largest numbers of nodes and resources fit in one command and in a backup" *
          doctest::test_suite("slow")) {
  auto c = with_nodes(public_limits::nodes);
  auto r = c.resources.front();
  r.monitors = {{std::chrono::seconds{10}, std::chrono::seconds{20}, {}}};
  c.resources.clear();
  for (std::size_t i = 0; i < public_limits::resources; ++i) {
    r.name = resource_name{"service-" + std::to_string(100'000 + i)};
    r.params = {{"config", "/etc/services/" + r.name.text + ".conf"}, {"user", "service"}};
    c.resources.push_back(r);
  }
  const command::config_set set{{}, c};
  const auto encoded = command::encode({{.level = known_level}, set});
  CHECK(command::carriage_fault(encoded).empty());
  CHECK(command::decode(encoded).value().what == command::body{set});
  CHECK(console::decode_request(console::encode(console::request{console::order{set}})).has_value());
  const console::answer backup = console::backup_data{log_index{1}, c};
  CHECK(console::decode_answer(console::encode(backup)).value() == backup);
}

} // namespace troupe::cluster::growth_test
