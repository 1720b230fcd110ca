// Configurations that were in force.
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"
#include "messages/command/command_codec.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::versions_test {

using namespace test;

config::cluster with_port(std::size_t port, std::size_t padding = 0) {
  auto c = three_nodes();
  c.resources[0].params = {{"port", std::to_string(port)}, {"text", std::string(padding, 'x')}};
  return c;
}

refusal apply_port(script& c, std::size_t port, std::string note = {}, std::size_t padding = 0) {
  return c.operator_says(
      command::config_set{c.s.version_of(configuration_key{}), with_port(port, padding), std::move(note)});
}

std::vector<std::uint64_t> kept(const script& c) {
  std::vector<std::uint64_t> out;
  for (auto& [key, found] : c.s.all<kept_version_key>()) out.push_back(key.version.value);
  return out;
}

TEST_CASE("what was in force is kept, with who, when and why") {
  script c;
  auto formed = c.s.version_of(configuration_key{});
  c.clock += 5s;
  REQUIRE(apply_port(c, 1, "a new port") == refusal::none);
  auto first = c.s.version_of(configuration_key{});
  REQUIRE(apply_port(c, 2) == refusal::none);
  auto second = c.s.version_of(configuration_key{});
  CHECK(kept(c) == std::vector{formed.value, first.value, second.value});
  auto& oldest = c.s.find(kept_version_key{formed})->value;
  REQUIRE(oldest.what);
  CHECK(*oldest.what == three_nodes());
  CHECK_FALSE(oldest.at); // nobody noted that
  auto& old = c.s.find(kept_version_key{first})->value;
  CHECK(*old.what == with_port(1));
  CHECK(old.at == stamp{1005s});
  CHECK(old.node == node_name{"n1"});
  CHECK(old.user == "alice (1000)");
  CHECK(old.note == "a new port");
  CHECK_FALSE(c.s.find(kept_version_key{second})->value.what);
  auto back = decode_snapshot(encode_snapshot(c.s));
  REQUIRE(back);
  CHECK(back->find(kept_version_key{first})->value == old);
  CHECK(apply_port(c, 2) == refusal::none); // the same again
  CHECK(kept(c).size() == 3);
}

TEST_CASE("only so many are kept, and large ones only while there is room; the last one always") {
  script c;
  for (std::size_t i = 1; i <= 2 * max_kept_versions; ++i) REQUIRE(apply_port(c, i) == refusal::none);
  CHECK(kept(c).size() == max_kept_versions);
  CHECK(kept(c).back() == c.s.version_of(configuration_key{}).value);
  for (std::size_t i = 0; i < 3; ++i) REQUIRE(apply_port(c, i, {}, max_kept_bytes / 2) == refusal::none);
  CHECK(kept(c).size() == 2);
  REQUIRE(apply_port(c, 5) == refusal::none);
  REQUIRE(apply_port(c, 6) == refusal::none);
  CHECK(kept(c).size() == 3);
}

TEST_CASE("the golden log of kept configurations") {
  script c(three_nodes(), 12);
  command::command changed{
      {.level = 12, .at = c.clock, .why = reason::operator_request, .by = {node_name{"n1"}, "alice"}},
      command::config_set{{}, with_port(5), "a new port"}};
  auto bytes = command::encode(changed);
  CHECK(*command::decode(bytes) == changed);
  CHECK(apply(c.s, c.s.index().next(), changed).answer.refused == refusal::none);
  CHECK(to_hex(byte_view(digest_of({bytes})).first(4)) == "fcfaa142");
  CHECK(to_hex(byte_view(c.s.content()).first(4)) == "31ad505c");
}

// db and redis run on n1 in this order, and are removed. Returns the version that had them.
log_index remove_ordered_resources(script& c) {
  auto ordered = three_nodes();
  ordered.orders.push_back({.first = "db", .then = "redis"});
  c.assemble();
  c.operator_says(command::config_set{c.s.version_of(configuration_key{}), ordered});
  const auto version = c.s.version_of(configuration_key{});
  c.run("db", "n1");
  c.run("redis", "n1");
  auto empty = three_nodes();
  empty.resources.clear();
  REQUIRE(c.operator_says(command::config_set{version, empty}) == refusal::none);
  return version;
}

void change_margin(script& c, std::size_t times) {
  for (std::size_t i = 0; i < times; ++i) {
    auto next = c.s.config().value;
    next.late_margin += 1s;
    REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next}) == refusal::none);
  }
}

TEST_CASE("a version is kept until the removed resources that it orders have stopped") {
  script c;
  const auto version = remove_ordered_resources(c);
  change_margin(c, max_kept_versions);
  CHECK(kept(c).front() == version.value);
  CHECK(kept(c).size() == max_kept_versions + 1);
  for (const auto* r : {"redis", "db"}) {
    c.stop(r, "n1");
    c.done(r, "n1");
  }
  change_margin(c, 1);
  CHECK(kept(c).size() == max_kept_versions);
}

TEST_CASE("for removed resources, only four versions are kept for their stop order and four for their agents") {
  auto first = three_nodes();
  first.resources.resize(10, first.resources.front());
  first.groups.resize(10);
  for (std::size_t i = 0; i < first.resources.size(); ++i) {
    first.resources[i] = first.resources.front();
    first.resources[i].name.text = "r" + std::to_string(i);
    first.groups[i] = {config::group_name{"g" + std::to_string(i)}, {first.resources[i].name}, {}};
  }
  script c(first);
  for (const auto* n : {"n1", "n2", "n3"}) {
    c.join(n);
    for (const auto& r : first.resources) c.probe(n, r.name.text.c_str());
  }
  for (const auto& r : first.resources) c.run(r.name.text.c_str(), "n1");
  for (auto next = first; !next.resources.empty();) {
    next.resources.pop_back();
    next.groups.pop_back();
    REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next}) == refusal::none);
  }
  change_margin(c, max_kept_versions);
  CHECK(kept(c).size() == max_kept_versions + 8);
}

} // namespace troupe::cluster::versions_test
