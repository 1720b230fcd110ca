#include "actors/supervisor/node_loss/election.hpp"

#include "actors/cluster/reports/trouble_attributes.hpp"
#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

#include <bit>

namespace troupe::election_test {

using namespace supervisor;
using cluster::test::script;
using namespace std::chrono_literals;

voter v(const char* node, std::uint64_t journal) {
  return {node_name{node}, journal_id{journal}};
}

config::cluster nodes(std::initializer_list<const char*> names) {
  auto c = cluster::test::three_nodes();
  auto pattern = c.nodes[0];
  c.nodes.clear();
  for (auto name : names) {
    pattern.name = node_name{name};
    c.nodes.push_back(pattern);
  }
  return c;
}

// All have joined; the first three vote, with the journals 1, 2 and 3.
script cluster_of(std::initializer_list<const char*> names) {
  script c(nodes(names));
  for (auto name : names) REQUIRE(c.join(name) == refusal::none);
  return c;
}

using voters = std::vector<voter>;
const voters formed{v("n1", 1), v("n2", 2), v("n3", 3)};

TEST_CASE("who votes stays, unless there is a reason") {
  auto c = cluster_of({"n1", "n2", "n3", "n4"});
  CHECK(wanted_voters(c.s, {}) == formed);
  CHECK(wanted_voters(c.s, voters{v("n4", 4)}) == formed); // a fourth would bear no loss more
}

TEST_CASE("a voter that is back with another journal votes with that one") {
  auto c = cluster_of({"n1", "n2", "n3"});
  CHECK(wanted_voters(c.s, voters{v("n3", 33)}) == voters{v("n1", 1), v("n2", 2), v("n3", 33)});
  c.lose("n3");
  CHECK(wanted_voters(c.s, voters{v("n3", 33)}) == formed); // not while it is lost
}

TEST_CASE("the target of a requested fencing gives up its vote exactly if quorum would end") {
  for (const std::size_t total : {3U, 5U})
    for (std::size_t offline = 0; 2 * offline < total; ++offline) {
      auto c = total == 3 ? cluster_of({"n1", "n2", "n3"}) : cluster_of({"n1", "n2", "n3", "n4", "n5"});
      voters all = formed;
      if (total == 5) all.insert(all.end(), {v("n4", 4), v("n5", 5)});
      c.say(command::voters_elected{all});
      for (const auto& each : all)
        for (const auto* resource : {"db", "redis"}) c.probe(each.node.text.c_str(), resource);
      for (std::size_t i = total - offline; i < total; ++i)
        REQUIRE(c.say(command::node_left{all[i].node, c.session(all[i].node.text.c_str())}, all[i].node.text.c_str()) ==
                refusal::none);
      const command::fence_attempt attempt{node_name{"n2"}, c.node("n2").boot, node_name{"n1"}, c.session("n1"), 1};
      REQUIRE(c.operator_says(command::directive{
                  .kind = command::directive_kind::fence, .subject = "n2", .boot = attempt.boot}) == refusal::none);
      const auto next = wanted_voters(c.s, {});
      const auto staying = total - offline - 1;
      CAPTURE(total);
      CAPTURE(offline);
      CHECK((next == all) == (2 * staying > total));
      CHECK(2 * staying > next.size());
      CHECK(cluster::fence_conflict_or_delay(c.s, attempt, c.clock).has_value() == (next != all));
      if (next == all) continue;
      c.say(command::voters_elected{next});
      CHECK_FALSE(cluster::fence_conflict_or_delay(c.s, attempt, c.clock));
      CHECK(wanted_voters(c.s, voters{v("n2", 2)}) == next);
    }
}

TEST_CASE("the target of a requested fencing keeps its vote while a lost voter may still return") {
  auto configuration = nodes({"n1", "n2", "n3"});
  configuration.boot_grace = 60s;
  script c(configuration);
  c.assemble();
  c.lose("n3");
  REQUIRE(c.operator_says(command::directive{
              .kind = command::directive_kind::fence, .subject = "n2", .boot = c.node("n2").boot}) == refusal::none);
  CHECK(wanted_voters(c.s, {}) == formed);
  CHECK(cluster::next_deadline(c.s) == c.clock + 60s);
  c.clock += 60s;
  c.say(command::tick{});
  CHECK(wanted_voters(c.s, {}) == voters{v("n1", 1)});
}

TEST_CASE("a node that may still be powered off gets no vote while a voter is offline") {
  auto c = cluster_of({"n1", "n2", "n3", "n4", "n5"});
  const voters candidates{v("n4", 4), v("n5", 5)};
  c.lose("n4");
  REQUIRE(c.attempt("n4", "n1") == refusal::none);
  REQUIRE(c.join("n4", 2) == refusal::none);
  CHECK(wanted_voters(c.s, candidates).size() == 5);
  c.lose("n3");
  CHECK(wanted_voters(c.s, candidates) == formed);
}

TEST_CASE("the cluster grows by two voters at a time") {
  auto c = cluster_of({"n1", "n2", "n3", "n4", "n5"});
  CHECK(wanted_voters(c.s, {}) == formed);
  CHECK(wanted_voters(c.s, voters{v("n4", 4)}) == formed);
  CHECK(wanted_voters(c.s, voters{v("n4", 4), v("n5", 5)}) ==
        voters{v("n1", 1), v("n2", 2), v("n3", 3), v("n4", 4), v("n5", 5)});
}

TEST_CASE("whoever goes stays until his successor has come") {
  auto c = cluster_of({"n1", "n2", "n3", "n4"});
  auto next = nodes({"n1", "n2", "n3", "n4"});
  next.nodes[2].voter = false; // n3
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), next}) == refusal::none);
  CHECK(wanted_voters(c.s, {}) == formed);
  CHECK(wanted_voters(c.s, voters{v("n4", 4)}) == voters{v("n1", 1), v("n2", 2), v("n4", 4)});
}

TEST_CASE("of those who are to go the ones stay that can vote") {
  auto c = cluster_of({"n1", "n2", "n3", "n4", "n5"});
  auto next = nodes({"n1", "n2", "n3", "n4", "n5"});
  next.nodes[0].voter = next.nodes[3].voter = next.nodes[4].voter = true;
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), next}) == refusal::none);
  CHECK(wanted_voters(c.s, voters{v("n4", 4)}) == voters{v("n1", 1), v("n2", 2), v("n4", 4)}); // n5 is awaited
  CHECK(wanted_voters(c.s, voters{v("n2", 22), v("n4", 4)}) == voters{v("n1", 1), v("n2", 22), v("n4", 4)});
  c.lose("n2");
  CHECK(wanted_voters(c.s, voters{v("n4", 4)}) == voters{v("n1", 1), v("n3", 3), v("n4", 4)});
}

// n1 leads at slot 1000.
following heard(std::initializer_list<std::pair<const char*, std::uint64_t>> applied) {
  following f{node_name{"n1"}, slot_number{1000}, instant{1h}, {}};
  for (auto& [name, slot] : applied) f.members.push_back({node_name{name}, f.now - 100ms, slot_number{slot}});
  return f;
}

TEST_CASE("a newcomer is elected when it is heard and has the log") {
  voters next{v("n1", 1), v("n2", 2), v("n3", 33)};
  CHECK(may_be_elected(next, formed, heard({{"n2", 1000}, {"n3", 990}}), 300ms));
  CHECK(!may_be_elected(next, formed, heard({{"n2", 1000}, {"n3", 100}}), 300ms));
  CHECK(!may_be_elected(next, formed, heard({{"n2", 1000}}), 300ms));
  CHECK(!may_be_elected(next, formed, heard({{"n2", 1000}, {"n3", 990}}), 50ms)); // silent for 100 ms
}

TEST_CASE("no election leaves less to lose than there was, unless all who would vote are well") {
  voters five{v("n1", 1), v("n2", 2), v("n3", 3), v("n4", 4), v("n5", 5)};
  auto all = heard({{"n2", 1000}, {"n3", 1000}, {"n4", 1000}, {"n5", 1000}});
  CHECK(may_be_elected(formed, five, all, 300ms));
  CHECK(!may_be_elected(formed, five, heard({{"n2", 1000}, {"n4", 1000}, {"n5", 1000}}), 300ms)); // n3 is away
  CHECK(may_be_elected({v("n1", 1)}, formed, heard({{"n2", 1000}}), 300ms));  // as much as before: nothing
  CHECK(!may_be_elected({v("n3", 3)}, formed, heard({{"n2", 1000}}), 300ms)); // nobody would lead
  all.members[0].learner = true; // n2 answers, and has lost the journal that votes
  CHECK(!may_be_elected(formed, five, all, 300ms));
}

// Each can be proved dead by a device.
script two_nodes() {
  auto c = nodes({"n1", "n2"});
  config::fence_device d;
  d.name = device_name{"ipmi"};
  d.agent = "fence_x";
  d.targets = {node_name{"n1"}, node_name{"n2"}};
  c.devices = {d};
  c.fencing = config::fencing_policy::devices;
  script s(c);
  for (auto name : {"n1", "n2"}) {
    REQUIRE(s.join(name) == refusal::none);
    for (const auto* resource : {"db", "redis"}) s.probe(name, resource);
  }
  return s;
}

command::directive own_standby(const char* node) {
  command::directive d;
  d.kind = command::directive_kind::standby;
  d.subject = node;
  return d;
}

TEST_CASE("both of two nodes vote where each can be proved dead") {
  auto c = two_nodes();
  REQUIRE(c.operator_says(command::voters_elected{{v("n1", 1)}}) == refusal::none);
  CHECK(wanted_voters(c.s, voters{v("n2", 2)}) == voters{v("n1", 1), v("n2", 2)});
  auto without = c.s.config().value;
  without.devices[0].targets.pop_back();
  CHECK(config::electors(without) == config::voters(without));
}

// n3 is the witness of the two.
script two_nodes_and_a_witness(bool can_be_proved) {
  auto c = nodes({"n1", "n2", "n3"});
  c.nodes[2].witness = true;
  config::fence_device d;
  d.name = device_name{"ipmi"};
  d.agent = "fence_x";
  d.targets = {node_name{"n1"}};
  if (can_be_proved) d.targets.push_back(node_name{"n2"});
  c.devices = {d};
  script s(c);
  return s;
}

TEST_CASE("a witness that is lost gives up its vote where the others can be proved dead, and has it again when it is back") {
  auto c = two_nodes_and_a_witness(true);
  CHECK(wanted_voters(c.s, {}) == formed); // nobody has joined yet
  for (auto name : {"n1", "n2", "n3"}) REQUIRE(c.join(name) == refusal::none);
  CHECK(wanted_voters(c.s, {}) == formed);
  c.lose("n3");
  const voters both{v("n1", 1), v("n2", 2)};
  CHECK(wanted_voters(c.s, {}) == both);
  CHECK(may_be_elected(both, formed, heard({{"n2", 1000}}), 300ms));
  REQUIRE(c.operator_says(command::voters_elected{both}) == refusal::none);
  CHECK(wanted_voters(c.s, {}) == both);
  c.join("n3");
  CHECK(wanted_voters(c.s, voters{v("n3", 3)}) == formed);

  auto d = two_nodes_and_a_witness(false);
  for (auto name : {"n1", "n2", "n3"}) REQUIRE(d.join(name) == refusal::none);
  d.lose("n3");
  CHECK(wanted_voters(d.s, {}) == formed);
}

// The first nodes of n1 to n5 and perhaps the witness w. All have joined, and the node `away` is lost.
struct gap {
  std::size_t nodes = 0;
  bool witness = false, fenceable = false, sites = false;
  std::string away;

  [[nodiscard]] config::cluster configuration() const {
    auto c = election_test::nodes({"n1", "n2", "n3", "n4", "n5"});
    c.nodes.resize(nodes);
    config::fence_device power;
    power.name = device_name{"power"};
    for (auto& n : c.nodes) power.targets.push_back(n.name);
    if (!fenceable) power.targets.erase(power.targets.begin());
    c.devices = {power};
    c.fencing = config::fencing_policy::devices;
    if (witness) {
      c.nodes.push_back(c.nodes.back());
      c.nodes.back().name = node_name{"w"};
      c.nodes.back().witness = true;
    }
    for (std::size_t i = 0; sites && i < c.nodes.size(); ++i) c.nodes[i].site = c.nodes[i].witness ? "c" : i % 2 ? "a" : "b";
    return c;
  }

  // The voters after all elections, if only the nodes in `mask` vote at first and the others follow the log.
  [[nodiscard]] std::size_t final_voters(unsigned mask) const {
    const auto config = configuration();
    script c(config);
    voters online, first;
    for (const auto& n : config.nodes) {
      REQUIRE(c.join(n.name.text.c_str()) == refusal::none);
      if (n.name.text == away) continue;
      online.push_back({n.name, journal_id{100 + online.size()}});
      if ((mask >> (online.size() - 1) & 1U) != 0) first.push_back(online.back());
    }
    REQUIRE(c.lose(away.c_str()) == refusal::none);
    for (auto next = first; next != c.s.constitution().voters;) {
      REQUIRE(c.operator_says(command::voters_elected{next}) == refusal::none);
      auto candidates = online;
      std::erase_if(candidates, [&](const voter& each) { return std::ranges::count(next, each) > 0; });
      next = wanted_voters(c.s, candidates);
      REQUIRE(c.s.index().value < 50); // the elections end
    }
    return c.s.constitution().voters.size();
  }
};

TEST_CASE("while a configured voter is down, the nodes that return get the votes that help") {
  const std::vector<std::pair<gap, std::size_t>> expected{
      {{2, true, true, false, "w"}, 2},   {{4, true, true, false, "w"}, 4},  // as after the loss of the witness
      {{2, true, true, true, "w"}, 2},    {{4, true, true, true, "w"}, 4},   // also across two sites
      {{2, true, false, true, "w"}, 2},   {{4, true, false, true, "w"}, 4},  // where an operator can confirm
      {{3, false, true, false, "n3"}, 2},                                    // as in a two-node cluster
      {{2, true, false, false, "w"}, 1},  {{4, true, false, false, "w"}, 3}, // n1 cannot be fenced
      {{3, false, false, false, "n3"}, 1},
      {{2, true, true, false, "n2"}, 1},  {{4, true, true, false, "n4"}, 3}, // nor can the witness
      {{5, false, true, false, "n5"}, 3}};                                   // three need no fencing for quorum
  for (const auto& row : expected) {
    const auto& g = row.first;
    const auto online = g.nodes + (g.witness ? 1 : 0) - 1;
    for (unsigned mask = 1; mask < 1U << online; ++mask) {
      if (static_cast<std::size_t>(std::popcount(mask)) > row.second) continue;
      if (g.witness && g.away != "w" && mask == 1U << (online - 1)) continue; // a witness never votes alone
      INFO(g.nodes, " nodes, witness ", g.witness, ", fenceable ", g.fenceable, ", sites ", g.sites, ", mask ", mask);
      CHECK(g.final_voters(mask) == row.second);
    }
  }
}

TEST_CASE("a node that is lost keeps its vote beside a witness: it has the newer log from there when it is back") {
  auto c = two_nodes_and_a_witness(true);
  for (auto name : {"n1", "n2", "n3"}) REQUIRE(c.join(name) == refusal::none);
  c.lose("n2");
  CHECK(wanted_voters(c.s, {}) == formed);
}

TEST_CASE("who leaves in order gives up his vote first, where the others bear no fewer losses without it") {
  auto c = two_nodes();
  REQUIRE(c.operator_says(command::voters_elected{{v("n1", 1), v("n2", 2)}}) == refusal::none);
  REQUIRE(c.say(own_standby("n2"), "n2") == refusal::none);
  CHECK(wanted_voters(c.s, {}) == voters{v("n1", 1)});

  auto d = cluster_of({"n1", "n2", "n3"});
  REQUIRE(d.say(own_standby("n2"), "n2") == refusal::none);
  CHECK(wanted_voters(d.s, {}) == formed);
}

TEST_CASE("of two, nobody leaves his vote to one at whom a shot may still land") {
  auto c = two_nodes();
  REQUIRE(c.operator_says(command::voters_elected{{v("n1", 1), v("n2", 2)}}) == refusal::none);
  REQUIRE(c.say(command::late_power_off{node_name{"n2"}}, "n1") == refusal::none);
  auto opens = c.s.now() + c.s.config().value.late_margin;
  CHECK(cluster::member_of(c.s, node_name{"n2"})->acts_from == opens);
  REQUIRE(c.say(own_standby("n1"), "n1") == refusal::none);
  CHECK(wanted_voters(c.s, {}) == voters{v("n1", 1), v("n2", 2)});
  c.clock = cluster::member_of(c.s, node_name{"n2"})->acts_from;
  REQUIRE(c.say(command::tick{}, "n1") == refusal::none);
  CHECK(wanted_voters(c.s, {}) == voters{v("n2", 2)});
}

TEST_CASE("of two, a leaving node keeps its vote while its peer is being fenced") {
  auto c = two_nodes();
  const voters both{v("n1", 1), v("n2", 2)};
  REQUIRE(c.operator_says(command::voters_elected{both}) == refusal::none);
  REQUIRE(c.operator_says(command::directive{
              .kind = command::directive_kind::fence, .subject = "n2", .boot = c.node("n2").boot}) == refusal::none);
  REQUIRE(c.attempt("n2", "n1") == refusal::none);
  REQUIRE(c.say(own_standby("n1"), "n1") == refusal::none);
  CHECK(wanted_voters(c.s, {}) == both);
}

TEST_CASE("who is away for a planned restart is not elected, although its standby was lifted") {
  auto c = two_nodes();
  REQUIRE(c.operator_says(command::voters_elected{{v("n1", 1)}}) == refusal::none);
  std::array second{v("n2", 2)};
  CHECK(wanted_voters(c.s, second) == voters{v("n1", 1), v("n2", 2)});
  REQUIRE(c.say(command::detach{node_name{"n2"}, c.session("n2"), c.s.now() + 1min}, "n2") == refusal::none);
  CHECK(wanted_voters(c.s, second) == voters{v("n1", 1)});
}

TEST_CASE("of four, who is lost keeps his vote only while a device would prove his death") {
  auto config = nodes({"n1", "n2", "n3", "n4"});
  config::fence_device power;
  power.name = device_name{"power"};
  for (auto& n : config.nodes) n.voter = true, power.targets.push_back(n.name);
  config.devices = {power};
  script c(config);
  for (auto name : {"n1", "n2", "n3", "n4"}) REQUIRE(c.join(name) == refusal::none);
  const voters all{v("n1", 1), v("n2", 2), v("n3", 3), v("n4", 4)};
  REQUIRE(c.operator_says(command::voters_elected{all}) == refusal::none);
  const node_name n4{"n4"};
  REQUIRE(c.lose("n4") == refusal::none);
  REQUIRE(c.attempt("n4", "n1") == refusal::none);
  CHECK(wanted_voters(c.s, {}) == all);

  SUBCASE("his board does not answer; he votes again when he is back") {
    REQUIRE(c.say(command::fence_failed{n4, c.attempt_id("n4"), "no answer"}, "n1") == refusal::none);
    CHECK(wanted_voters(c.s, {}) == formed);
    REQUIRE(c.operator_says(command::voters_elected{formed}) == refusal::none);
    REQUIRE(c.join("n4", 2) == refusal::none);
    CHECK(wanted_voters(c.s, voters{v("n4", 4)}) == all);
  }
  SUBCASE("only an operator could tell") {
    REQUIRE(c.operator_says(command::fence_proof{n4, c.node("n4").boot, config::proof_kind::operator_word, {}, "dark"}) ==
            refusal::none);
    CHECK(wanted_voters(c.s, {}) == formed);
  }
  SUBCASE("his board told, and was unplugged later") {
    REQUIRE(c.say(command::fence_proof{n4, c.node("n4").boot, config::proof_kind::power, c.attempt_id("n4"), {}}, "n1") ==
            refusal::none);
    auto trouble = std::string(cluster::fence_trouble_attribute) + "power";
    for (auto name : {"n1", "n2", "n3"}) {
      CHECK(wanted_voters(c.s, {}) == all);
      REQUIRE(c.say(command::attributes{{{node_name{name}, command::lifetime::reboot, trouble, "no route"}}}, name) ==
              refusal::none);
    }
    CHECK(wanted_voters(c.s, {}) == formed);
  }
}

TEST_CASE("an operator's standby takes no vote") {
  auto c = two_nodes();
  REQUIRE(c.operator_says(command::voters_elected{{v("n1", 1), v("n2", 2)}}) == refusal::none);
  REQUIRE(c.operator_says(own_standby("n2")) == refusal::none);
  CHECK(wanted_voters(c.s, {}) == voters{v("n1", 1), v("n2", 2)});
}

} // namespace troupe::election_test
