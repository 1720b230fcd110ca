// Sites in the configuration, the kernel and the leader's cores.
#include "actors/diagnosis/forecast.hpp"
#include "actors/supervisor/node_loss/election.hpp"
#include "actors/supervisor/node_loss/failing_nodes.hpp"
#include "conf/validate/validate.hpp"
#include "messages/config/sites.hpp"
#include "tests/simulated/site_clusters.hpp"

namespace troupe::sites_test {

using namespace std::chrono_literals;
using as_written::lines;
using command::directive_kind;

struct scripted : as_written::world {
  explicit scripted(const config::cluster& c)
    : world(c) {
    elect();
    go();
  }
  explicit scripted(const layout& l)
    : scripted(cluster_of(l)) {}

  // Every node offers a journal. A second election must change nothing.
  std::string elect() {
    auto wanted = [this] {
      std::vector<voter> candidates;
      journal_id journal{100};
      for (const auto& n : s.config().value.nodes) {
        ++journal.value;
        if (std::ranges::count(s.constitution().voters, n.name, &voter::node) == 0)
          candidates.push_back({n.name, journal});
      }
      return supervisor::wanted_voters(s, candidates);
    };
    REQUIRE(say(command::voters_elected{wanted()}, "b1") == refusal::none);
    CHECK(wanted() == s.constitution().voters);
    return voters_in(s);
  }
  void lose_all(std::initializer_list<const char*> names) {
    for (const auto* name : names) REQUIRE(lose(name) == refusal::none);
  }
  [[nodiscard]] bool braked(const char* name) const { return cluster::is_braked(s, node(name)); }
};

lines findings_of(const config::cluster& c, conf::severity level) {
  lines keys;
  for (const auto& f : conf::validate(c, {}))
    if (f.level == level) keys.push_back(f.key.text());
  return keys;
}

TEST_CASE("sites: with a witness, no site ever gets half of the votes") {
  for (int a = 1; a <= 6; ++a)
    for (int b = 1; b <= 6; ++b) {
      auto c = cluster_of({a, b});
      auto votes = config::votes_by_domain(c, config::voters(c));
      const auto each = static_cast<std::size_t>(std::min({a, b, 3}));
      CHECK(votes == decltype(votes){{{"a", {}}, each}, {{"b", {}}, each}, {{"c", {}}, 1}});
    }
}

TEST_CASE("sites: votes without a witness, with `voter`, and with a mere attribute") {
  CHECK(listed(config::electors(cluster_of({4, 2, false}))) == "a1 a2 b1 b2");
  CHECK(listed(config::electors(cluster_of({2, 1, false}))) == "a1 a2 b1");
  CHECK(listed(config::electors(cluster_of({1, 1, false}))) == "a1 b1");
  CHECK(listed(config::electors(cluster_of({.at_a = 4, .at_b = 4, .declared = false}))) == "a1 a2 a3 a4 b1 b2 b3");
  auto c = cluster_of({4, 4});
  c.nodes.back().site.clear();
  c.nodes[0].voter = false;
  CHECK(listed(config::voters(c)) == "a2 a3 a4 b1 b2 b3 w9");
  c.nodes[4].restricted = true;
  CHECK(listed(config::voters(c)) == "a2 a3 a4 b2 b3 b4 w9");
  c.nodes[0].voter = c.nodes[7].voter = true;
  CHECK(listed(config::voters(c)) == "a1 b4 w9");
}

TEST_CASE("sites: check") {
  using enum conf::severity;
  const lines both{"node.a1.site", "node.b1.site"};
  const auto good = cluster_of({.at_a = 4, .at_b = 4, .watchdogs = true});
  CHECK(findings_of(good, warning).empty());
  CHECK(findings_of(cluster_of({}), warning) == both);
  CHECK(findings_of(cluster_of({.of_devices = "site = 'c'\n"}), warning).empty());
  CHECK(findings_of(cluster_of({.witness = false, .watchdogs = true}), warning) == both);
  CHECK(findings_of(cluster_of({.declared = false}), warning) == lines{"node.a1.attributes"});
  auto after = [&](conf::severity level, auto change) {
    auto c = good;
    change(c);
    return findings_of(c, level);
  };
  CHECK(after(warning, [](auto& c) { c.nodes.back().site = "a"; }) == lines{"node.a1.site"});
  CHECK(after(warning, [](auto& c) { c.nodes[1].site = ""; }) == lines{"node.a2"});
  CHECK(after(warning, [](auto& c) { c.devices[0].site = "typo"; }) == lines{"fence.power-a.site"});
  CHECK(after(error, [](auto& c) { c.nodes[0].site = "b1"; }) == lines{"node.a1.site"});
  CHECK(after(error, [](auto& c) { c.nodes[0].attributes["site"] = "b"; }) == lines{"node.a1.site"});
  CHECK(after(error, [](auto& c) { c.nodes.back().site = "w9"; }).empty());
}

TEST_CASE("sites: the key is an attribute for placement") {
  scripted c(as_written::read_text(text_of({1, 1}) + as_written::dummy("db") +
                                   "[[location]]\nresource = 'db'\nwhere = 'site == b'\nscore = 100\n"));
  CHECK(c.at({"db"}) == "b1");
}

TEST_CASE("sites: a node of the same site votes for one that is offline") {
  scripted c(layout{4, 4});
  c.lose_all({"a1", "b2"});
  CHECK(c.elect() == "a2 a3 a4 b1 b3 b4 w9");
  c.lose_all({"b4"});
  c.join("a1", 2);
  CHECK(c.elect() == "a1 a2 a3 b1 b3 b4 w9");
  c.join("b2", 2);
  CHECK(c.elect() == "a1 a2 a3 b1 b2 b3 w9");
}

TEST_CASE("sites: without the witness both sites have half of the votes, also after one has returned") {
  auto no_devices = cluster_of({});
  no_devices.devices.clear();
  no_devices.fencing = config::fencing_policy::none;
  scripted c(no_devices);
  c.lose_all({"w9"});
  CHECK(c.elect() == "a1 a2 a3 b1 b2 b3");
  const auto& all = c.s.constitution().voters;
  c.say(command::voters_elected{{all.begin() + 3, all.end()}});
  CHECK(c.elect() == "a1 a2 a3 b1 b2 b3");
}

TEST_CASE("sites: the brake counts sites") {
  auto three = cluster_of({4, 4});
  three.nodes[7].site = "d";
  scripted c(three);
  c.lose_all({"a1", "b1", "a2", "a3", "a4", "b4"});
  CHECK_FALSE(c.braked("a4"));
  CHECK(c.braked("b4"));
}

TEST_CASE("an expired lease frees the resources of a suspected node, which must then rejoin and is not fenced") {
  scripted c(layout{.watchdogs = true, .declared = false});
  const node_name a3{"a3"};
  auto renew = [&] { return c.say(command::lease{a3, c.session("a3"), c.s.index(), 12s}, "a3"); };
  auto lift = [&] { return c.say(command::suspected{a3, c.session("a3"), true, ""}); };
  auto expire = [&] {
    return c.say(command::fence_proof{a3, c.node("a3").boot, config::proof_kind::watchdog, {}, ""});
  };
  REQUIRE(renew() == refusal::none);
  c.lose_all({"a1", "a2", "a3"});
  CHECK(renew() == refusal::not_joined);
  c.clock += 12s - 1ms;
  CHECK(expire() == refusal::proof_not_accepted);
  c.clock += 1ms;
  SUBCASE("it answers first") {
    CHECK(lift() == refusal::none);
    CHECK(expire() == refusal::proof_not_accepted);
  }
  SUBCASE("the proof comes first") {
    CHECK(expire() == refusal::none);
    CHECK(c.at({"on-a3"}) == "-");
    CHECK(lift() == refusal::not_joined);
    CHECK(c.attempt("a3", "b1") == refusal::no_need);
    CHECK(c.join("a3") == refusal::none);
    CHECK(cluster::not_inventoried(c.s, resource_name{"on-a3"}, a3));
  }
}

TEST_CASE("a resource that was assigned to a node, but not started before it was suspected, goes elsewhere") {
  scripted c(layout{.declared = false});
  c.say(command::assigned{{{resource_name{"on-a1"}, {{node_name{"a3"}, 0, config::role::started}}}}});
  c.lose_all({"a1", "a2", "a3"});
  c.go();
  CHECK(c.at({"on-a1"}).front() == 'b');
  CHECK(c.at({"on-a3"}) == "a3");
}

TEST_CASE("sites: a silent node gets no actions just after a loss at its site") {
  scripted c(layout{});
  auto held_back = [&](const char* silent, std::chrono::seconds later = 0s) {
    std::vector<node_name> responding;
    for (const auto& n : c.s.config().value.nodes)
      if (n.name.text != silent) responding.push_back(n.name);
    return supervisor::failing_nodes(c.s, node_name{"b1"}, responding, c.clock + later).contains(node_name{silent});
  };
  CHECK_FALSE(held_back("a2"));
  c.lose_all({"a1"});
  CHECK(held_back("a2"));
  CHECK_FALSE(held_back("b2"));
  CHECK_FALSE(held_back("a2", 21s));
}

TEST_CASE("sites: standby") {
  scripted c(layout{2, 1});
  c.direct(directive_kind::standby, "a");
  CHECK(c.go() == lines{"stop on-a1 on a1 + stop on-a2 on a2", "start on-a1 on b1 + start on-a2 on b1"});
  c.lift(directive_kind::standby, "a1");
  c.lift(directive_kind::standby, "a");
  CHECK(c.s.all<cluster::directive_key>().empty());
  CHECK(c.operator_says(command::directive{.subject = "a", .lifted = true}) == refusal::no_directive);
  CHECK(c.operator_says(command::directive{.subject = "x"}) == refusal::unknown_node);
}

TEST_CASE("sites: a plan loses the fence devices with the last node, and sbd resets nodes that lose their disk") {
  const node_name a1{"a1"}, a2{"a2"}, b1{"b1"};
  scripted c(layout{2, 2});
  auto obstacle = [&](const supervisor::plan_question& asked) {
    return diagnosis::failover_obstacle_of(c.s, diagnosis::census(c.s), supervisor::make_plan(c.s, asked, b1));
  };
  CHECK_FALSE(obstacle({.failing = {a1, b1}}));
  CHECK(obstacle({.failing = {a1, a2}}).value().kind == console::obstacle_kind::fence_device_lost);
  CHECK(obstacle({.failing_sites = {"a"}}) == obstacle({.failing = {a1, a2}}));
  CHECK_FALSE(supervisor::make_plan(c.s, {.failing_sites = {"x"}}, b1).refused.empty());
  auto with_sbd = c.s.config().value;
  with_sbd.devices[1].agent = "sbd";
  with_sbd.devices[1].site = "a";
  CHECK(listed(obstacle({.configuration = with_sbd, .failing_sites = {"a"}}).value().lost) == "a1 a2 b1 b2");
}

} // namespace troupe::sites_test
