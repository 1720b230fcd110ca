// The golden log: commands of every kind, as bytes, and the digest of the state after each. A change in what a command
// means, or in how it is written, shows here; it needs a new level, not a new line. Lines are only ever added.
#include "actors/cluster/testing/script.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/types/digest.hpp"
#include "messages/types/random.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::golden_test {

using namespace test;

std::vector<command::body> story(const script& c, std::size_t step) {
  using command::directive_kind;
  auto n = [](const char* name) { return node_name{name}; };
  auto db = resource_name{"db"}, redis = resource_name{"redis"};
  auto join = [&](const char* name) {
    return command::node_joined{n(name), machine_id{mark(unsigned(name[1]))}, boot_id{mark(1)}, {}, 12};
  };
  auto looked = [&](const char* name, std::uint64_t number) {
    return command::report{n(name), c.session(name), number,
                           {command::probed{db, 0, command::finding::not_held, 7},
                            command::probed{redis, 0, command::finding::not_held, 7}}};
  };
  switch (step) {
  case 0: return {join("n1"), join("n2"), join("n3")};
  case 1: return {looked("n1", 1), looked("n2", 1), looked("n3", 1)};
  case 2:
    return {command::assigned{{{db, {{n("n1")}}}, {redis, {{n("n1")}, {n("n2"), 0, config::role::promoted}}}}},
            command::act{script::cell("db", "n1"), config::action::start, c.session("n1"), {}},
            command::act{script::cell("redis", "n2"),
                         config::action::start,
                         c.session("n2"),
                         {{command::relies_on::what::standby, {}, 0, n("n2"), log_index{}}}}};
  case 3:
    return {command::report{n("n1"), c.session("n1"), 2, {command::act_done{db, 0, c.open_act("db", "n1")}}},
            command::withdraw{script::cell("redis", "n2"), c.open_act("redis", "n2")},
            command::directive{.kind = directive_kind::standby, .subject = "n3", .note = "disk", .expires = c.clock + 1min},
            command::suspected{n("n3"), c.session("n3"), false, "no acknowledgement"},
            command::node_lost{n("n1"), c.session("n1"), "no acknowledgement, suspected by n2"},
            command::fence_attempt{n("n1"), c.node("n1").boot, n("n2"), c.session("n2"), 1}};
  case 4:
    return {command::fence_failed{n("n1"), c.attempt_id("n1"), "no route"}, command::tick{},
            command::cleanup{db, n("n1")},
            command::fence_proof{n("n1"), c.node("n1").boot, config::proof_kind::operator_word, {}, "pulled the plug"},
            command::config_set{c.s.version_of(configuration_key{}), three_nodes()},
            command::detach{n("n2"), c.session("n2"), c.clock + 5min}, command::level_set{13}};
  case 5:
    return {command::attributes{{{n("n3"), command::lifetime::reboot, "master-redis", "10"},
                                 {{}, command::lifetime::forever, "primary", "n3"},
                                 {n("n2"), command::lifetime::forever, "site", std::nullopt}}},
            command::notice_begun{
                redis, config::action::promote, {{{n("n1")}}, {{n("n2")}}, {{n("n2"), 1}}, {{n("n3"), 0, config::role::promoted}}}}};
  case 6:
    return {command::report{n("n2"), c.session("n2"), 2,
                            {command::notified{redis, 0, c.s.index(), command::notice_stage::before}}},
            command::notice_turned{redis, c.s.index(), command::notice_stage::acting}};
  default: return {};
  }
}

TEST_CASE("the golden log") {
  script c(three_nodes(), 12);
  std::string said = "\n"; // digest of the command, of the state after it, outcome
  for (std::size_t step = 0; step < 7; ++step) {
    for (auto& body : story(c, step)) {
      command::command written;
      written.from.at = c.clock;
      written.from.level = 12;
      written.from.by.node = node_name{"n1"};
      if (auto* j = std::get_if<command::node_joined>(&body)) written.from.by.node = j->node;
      if (auto* r = std::get_if<command::report>(&body)) written.from.by.node = r->node;
      if (std::holds_alternative<command::fence_proof>(body)) written.from.by.user = "alice (1000)";
      written.from.why = reason::operator_request;
      written.what = body;
      auto bytes = command::encode(written);
      auto read = command::decode(bytes);
      REQUIRE(read);
      CHECK(*read == written);
      auto done = apply(c.s, c.s.index().next(), *read);
      said += to_hex(byte_view(digest_of({bytes})).first(4)) + " " + to_hex(byte_view(c.s.content()).first(4)) + " " +
              std::string(name_of(done.answer.refused)) + "\n";
    }
    c.clock += 1s;
  }
  CHECK(said == R"(
870f2e1c f53a34d8 applied
1da66b3b e23a6684 applied
c58a8f86 b666de96 applied
593368b2 c888d82a applied
cfdc39ba 442cfb64 applied
ad04a29a dd43e912 applied
0b4aa432 62f77420 applied
17449d81 56a560b4 applied
1bb4772a da81f6cd applied
645d4f7b be95f81d applied
56ebceb3 0b5ce797 applied
d3cfc113 fc19bfc8 applied
30c443a6 64b2bbcf applied
61ac017d 2cb968cb applied
ec07c759 f712bed9 applied
578a2af6 d4cf5baf applied
3cc53aef be48adbd applied
862a9f28 ab2df41a applied
7602ac69 dc66e67a applied
610fd5c2 c6f3f697 applied
4846cade 0cde8462 only the node itself may say that
3dc7b0bc 99174ce8 not every member knows that level
d5ae67be 5abc58b7 applied
464bc1b4 bee37c4f applied
1f97a5c7 f40c2c16 applied
1fae6a53 31446bc5 applied
)");
}

TEST_CASE("the golden log of elections") {
  script c(three_nodes(), 12);
  command::command election{
      {.level = 12, .at = c.clock, .why = reason::node_joined, .by = {node_name{"n1"}, {}}},
      command::voters_elected{{{node_name{"n1"}, journal_id{1}}, {node_name{"n3"}, journal_id{33}}}}};
  auto bytes = command::encode(election);
  CHECK(*command::decode(bytes) == election);
  apply(c.s, c.s.index().next(), election);
  CHECK(to_hex(byte_view(digest_of({bytes})).first(4)) == "d3073a43");
  CHECK(to_hex(byte_view(c.s.content()).first(4)) == "d5794804");
}

TEST_CASE("the golden log of calendars") {
  script c(three_nodes(), 12);
  command::command compared{
      {.level = 12, .at = c.clock, .why = reason::result, .by = {node_name{"n1"}, {}}},
      command::calendars{-90min, {{node_name{"n2"}, 2h}, {node_name{"n3"}, -24h * 365 * 60}}}};
  auto bytes = command::encode(compared);
  CHECK(*command::decode(bytes) == compared);
  apply(c.s, c.s.index().next(), compared);
  CHECK(to_hex(byte_view(digest_of({bytes})).first(4)) == "268f4c3d");
  CHECK(to_hex(byte_view(c.s.content()).first(4)) == "7b444393");
}

TEST_CASE("the golden log of leases") {
  script c(three_nodes(), 12);
  c.join("n1");
  command::command renewed{{.level = 12, .at = c.clock, .why = reason::result, .by = {node_name{"n1"}, {}}},
                           command::lease{node_name{"n1"}, c.session("n1"), c.s.index(), 12500ms}};
  auto bytes = command::encode(renewed);
  CHECK(*command::decode(bytes) == renewed);
  apply(c.s, c.s.index().next(), renewed);
  CHECK(to_hex(byte_view(digest_of({bytes})).first(4)) == "b8f95f38");
  CHECK(to_hex(byte_view(c.s.content()).first(4)) == "998d2dce");
}

TEST_CASE("the golden log of what a user had no right to") {
  script c(three_nodes(), 12);
  command::command denied{
      {.level = 12, .at = c.clock, .why = reason::operator_request, .by = {node_name{"n1"}, "alice (1000)"}},
      command::denied{"standby n2"}};
  auto bytes = command::encode(denied);
  CHECK(*command::decode(bytes) == denied);
  CHECK(apply(c.s, c.s.index().next(), denied).answer.refused == refusal::not_allowed);
  CHECK(to_hex(byte_view(digest_of({bytes})).first(4)) == "fc7d3697");
  CHECK(to_hex(byte_view(c.s.content()).first(4)) == "c5e0e50b");
  denied.what = command::denied{"standby n2", true};
  CHECK(*command::decode(command::encode(denied)) == denied);
  CHECK(apply(c.s, c.s.index().next(), denied).answer.refused == refusal::lapsed);
}

TEST_CASE("what is no command is refused, whatever was changed in one that is") {
  script c;
  c.assemble();
  command::command good{{.at = c.clock, .by = {node_name{"n1"}, "alice"}, .client = client_id{5}, .sequence = 1},
                        command::config_set{c.s.version_of(configuration_key{}), three_nodes()}};
  auto bytes = command::encode(good);
  random_source random{7};
  int refused = 0;
  for (int i = 0; i < 5000; ++i) {
    auto bad = bytes;
    for (auto flips = 1 + random.below(4); flips > 0; --flips)
      bad[random.below(bad.size())] = static_cast<std::byte>(random.below(256));
    auto read = command::decode(bad);
    if (!read) {
      CHECK(read.error().text.starts_with("malformed message: "));
      ++refused;
      continue;
    }
    auto copy = c.s;
    apply(copy, copy.index().next(), *read); // whatever it says, it is total
  }
  CHECK(refused > 500);
}

} // namespace troupe::cluster::golden_test
