// A raise of the level leaves every replica with the same state, however it has got there.
#include "actors/cluster/changes.hpp"
#include "actors/cluster/ledger/fold.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"
#include "messages/command/command_codec.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::raise_level_test {

using namespace test;

// A level 12 cluster of upgraded nodes, with a running resource, a kept configuration and undelivered alerts.
script upgraded_cluster() {
  script c(three_nodes(), oldest_level);
  auto next = three_nodes();
  next.tickets = {{"billing", "redis"}};
  next.alerts = {{config::alert_name{"mail"}, "/bin/mail", "", {}, {config::alert_event::node}, {}, "", 5s}};
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next}) == refusal::none);
  unsigned machine = 0;
  for (const auto* name : {"n1", "n2", "n3"}) {
    c.say(command::node_joined{node_name{name}, machine_id{mark(++machine)}, boot_id{mark(1)}, {}, known_level}, name);
    c.probe(name, "db");
    c.probe(name, "redis");
  }
  c.run("db", "n1");
  REQUIRE_FALSE(c.s.all<news_key>().empty());
  return c;
}

TEST_CASE("after the raise, the state, its snapshot and a mirror have one digest") {
  auto c = upgraded_cluster();
  mirror copy(c.s);
  REQUIRE(c.operator_says(command::level_set{known_level}) == refusal::none);
  auto decisive = c.last.touched;
  std::erase_if(decisive, [](const record_key& key) {
    return std::visit([]<class Key>(const Key&) { return is_account_key<Key>; }, key);
  });
  CHECK(decisive == std::vector<record_key>{charter_key{}}); // so no resource restarts
  copy.follow({c.s.index(), c.s.now(), changes_of(c.s, c.last.touched), {}});
  CHECK(copy.now().content() == c.s.content());
  auto snapshot = encode_snapshot(c.s);
  auto restored = decode_snapshot(snapshot).value();
  CHECK(restored.content() == c.s.content());
  CHECK(*restored.all<kept_version_key>().begin()->second.value.what == three_nodes());
  for (const auto& [key, news] : restored.all<news_key>()) CHECK(command::decode(news.value.what));
}

TEST_CASE("a snapshot and a journal that crosses the raise give the live state") {
  auto c = upgraded_cluster();
  fold replay(decode_snapshot(encode_snapshot(c.s)).value());
  auto append = [&](std::uint32_t level, const command::body& what) {
    command::command entry{{.level = level, .at = c.clock, .by = {node_name{"n1"}, {}}}, what};
    for (const auto& piece : command::cut(command::encode(entry), 100)) CHECK(replay.add({piece}).empty());
    auto refused = apply(c.s, c.s.index().next(), entry).answer.refused;
    CHECK(replay.content().content() == c.s.content());
    return refused;
  };
  command::config_set change{c.s.version_of(configuration_key{}), c.s.config().value};
  change.configuration.resources[0].migrate = 90s;
  CHECK(append(oldest_level, command::level_set{known_level}) == refusal::none);
  command::report in_flight{node_name{"n1"}, c.session("n1"), c.node("n1").reports + 1, {}};
  CHECK(append(oldest_level, in_flight) == refusal::none); // proposed before the raise was applied
  CHECK(append(known_level, change) == refusal::none);
  CHECK(replay.content().config().value.resources[0].migrate == 90s);
}

TEST_CASE("a genesis keeps its level when it is stored or sent") {
  for (const auto level : {oldest_level, known_level}) {
    const genesis g{lineage_id{mark(1)}, stamp{1000s}, three_nodes(), {{node_name{"n1"}, journal_id{1}}}, level};
    CHECK(formation::decode_genesis(formation::encode_genesis(g)).value() == g);
    const formation::message sent = formation::form{g, true};
    CHECK(formation::decode(formation::encode(sent)).value() == sent);
  }
}

} // namespace troupe::cluster::raise_level_test
