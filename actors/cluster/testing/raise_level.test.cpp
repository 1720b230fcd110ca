// Raising the level from 8 to 9 changes the encoding, and therefore the hash, of every record.
#include "actors/cluster/changes.hpp"
#include "actors/cluster/ledger/fold.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/wire_format.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::raise_level_test {

using namespace test;

// A level 8 cluster of upgraded nodes, with a running resource, a kept configuration and undelivered alerts.
script upgraded_cluster() {
  script c(three_nodes(), 8);
  auto next = three_nodes();
  next.tickets = {{"billing", "redis"}};
  next.alerts = {{config::alert_name{"mail"}, "/bin/mail", "", {}, {config::alert_event::node}, {}, "", 5s}};
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next}) == refusal::none);
  unsigned machine = 0;
  for (const auto* name : {"n1", "n2", "n3"}) {
    c.say(command::node_joined{node_name{name}, machine_id{mark(++machine)}, boot_id{mark(1)}, {}, 9}, name);
    c.probe(name, "db");
    c.probe(name, "redis");
  }
  c.run("db", "n1");
  REQUIRE_FALSE(c.s.all<news_key>().empty());
  return c;
}

config::cluster with_migrate_in_seconds(config::cluster c) {
  c.resources[0].migrate = 90s;
  return c;
}

TEST_CASE("after the raise, the state, its snapshot and a mirror have one digest") {
  auto c = upgraded_cluster();
  mirror copy(c.s);
  CHECK_FALSE(has_canonical_marker(encode_snapshot(c.s)));
  REQUIRE(c.operator_says(command::level_set{9}) == refusal::none);
  CHECK(c.last.touched == std::vector<record_key>{charter_key{}}); // so no resource restarts
  copy.follow({c.s.index(), c.s.now(), changes_of(c.s, c.last.touched), {}});
  CHECK(copy.now().content() == c.s.content());
  auto snapshot = encode_snapshot(c.s);
  CHECK(has_canonical_marker(snapshot));
  auto restored = decode_snapshot(snapshot).value();
  CHECK(restored.content() == c.s.content());
  CHECK(*restored.all<kept_version_key>().begin()->second.value.what == three_nodes());
  for (const auto& [key, news] : restored.all<news_key>()) CHECK(command::decode(news.value.what));
}

TEST_CASE("a snapshot of level 8 and a journal that crosses the raise give the live state") {
  auto c = upgraded_cluster();
  fold replay(decode_snapshot(encode_snapshot(c.s)).value());
  auto append = [&](std::uint32_t level, const command::body& what) {
    command::command entry{{.level = level, .at = c.clock, .by = {node_name{"n1"}, {}}}, what};
    for (const auto& piece : command::cut(command::encode(entry), 100)) CHECK(replay.add({piece}).empty());
    auto refused = apply(c.s, c.s.index().next(), entry).answer.refused;
    CHECK(replay.content().content() == c.s.content());
    return refused;
  };
  command::config_set change{c.s.version_of(configuration_key{}), with_migrate_in_seconds(c.s.config().value)};
  CHECK_FALSE(command::can_encode(change, 8));
  CHECK(append(8, command::level_set{9}) == refusal::none);
  command::report in_flight{node_name{"n1"}, c.session("n1"), c.node("n1").reports + 1, {}};
  CHECK(append(8, in_flight) == refusal::none); // proposed before the raise was applied
  CHECK(append(9, change) == refusal::none);
  CHECK(replay.content().config().value.resources[0].migrate == 90s);
}

TEST_CASE("a genesis is stored in the encoding of its level") {
  genesis g{lineage_id{mark(1)}, stamp{1000s}, three_nodes(), {{node_name{"n1"}, journal_id{1}}}, 9};
  SUBCASE("level 8") {
    g.level = 8;
  }
  SUBCASE("level 9") {}
  SUBCASE("level 9 with a new setting") {
    g.configuration = with_migrate_in_seconds(g.configuration);
    auto too_low = g;
    too_low.level = 8;
    CHECK_FALSE(why_not(too_low).empty());
  }
  auto stored = formation::encode_genesis(g);
  CHECK(has_canonical_marker(stored) == (g.level == 9));
  CHECK(formation::decode_genesis(stored).value() == g);
  formation::message sent = formation::form{g, true};
  CHECK(formation::decode(formation::encode(sent)).value() == sent);
}

} // namespace troupe::cluster::raise_level_test
