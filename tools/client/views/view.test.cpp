#include "tools/client/views/view.hpp"

#include "actors/console/findings/testing.hpp"
#include "messages/findings/kinds.hpp"
#include "tools/client/views/status/status_text.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace troupe::view_test {

using namespace troupe::console;
using cli::health, cli::selection, cli::service_row;

service_line service(const std::string& name, const char* node, service_state now = service_state::good) {
  service_line s;
  s.resource = resource_name{name};
  s.places = {{node_name{node}, 0, config::role::started}};
  s.now = now;
  return s;
}
holder_line held(const std::string& name, const char* node, phase now = phase::running) {
  return {resource_name{name}, 0, node_name{node}, now, config::role::started, 0, {}};
}

// r000 to r099 on n1, n2, n3 in turn; r050 waits.
node_status hundred() {
  cluster_status c;
  c.name = "shop";
  c.survives = survival{1};
  for (const auto* n : {"n1", "n2", "n3"}) {
    member_line m;
    m.node = node_name{n};
    m.here = presence::joined;
    c.members.push_back(m);
    c.voters.push_back({m.node, standing::votes});
  }
  for (int i = 0; i < 100; ++i) {
    auto name = "r" + std::to_string(1000 + i).substr(1);
    auto node = "n" + std::to_string(1 + i % 3);
    c.services.push_back(service(name, node.c_str(), i == 50 ? service_state::waits : service_state::good));
    if (i != 50) c.holders.push_back(held(name, node.c_str()));
  }
  node_status s;
  s.node = node_name{"n1"};
  s.session = session_id{1};
  s.cluster = c;
  s.replica = {part::leader, node_name{"n1"}, {}, {}, {}};
  return s;
}

TEST_CASE("a node has what it holds; what a lost one held may still run there") {
  auto s = hundred();
  auto& c = *s.cluster;
  c.members[2].here = presence::lost;
  c.holders[0].role = config::role::promoted;
  c.holders[3].open = config::action::stop;
  auto rows = cli::view_of(console::test::judged(s)).nodes;
  REQUIRE(rows[0].holds.size() == 34);
  CHECK(rows[0].holds[0] == cli::held_row{"r000", 0, "promoted", health::good});
  CHECK(rows[0].holds[1] == cli::held_row{"r003", 0, "stopping", health::busy});
  CHECK(rows[2].holds[0] == cli::held_row{"r002", 0, "unknown", health::bad});
}

TEST_CASE("the headline counts what is wrong, and knows when nobody leads") {
  cli::cluster_view v;
  v.name = "shop";
  v.led = true;
  v.problems = {{{}, {}, urgency::notice}};
  CHECK(cli::headline_of(v) == cli::headline{"OK", health::good});
  v.problems.push_back({{}, {}, urgency::progress});
  CHECK(cli::headline_of(v) == cli::headline{"IN PROGRESS", health::busy});
  v.problems.push_back({{}, {{}, {}}, urgency::warning});
  CHECK(cli::headline_of(v) == cli::headline{"WARNING: 1 problem", health::bad});
  v.problems.push_back({{}, {}, urgency::danger});
  CHECK(cli::headline_of(v) == cli::headline{"CRITICAL: 2 problems", health::danger});
  v.no_quorum = true;
  CHECK(cli::headline_of(v) == cli::headline{"CRITICAL: no quorum", health::danger});
}

TEST_CASE("a hundred services fit on a screen: what is well is folded, what is not comes first") {
  auto all = cli::service_rows(*hundred().cluster);
  REQUIRE(all.size() == 100);
  CHECK(cli::folded(all, 100) == all);
  auto few = cli::folded(all, 10);
  REQUIRE(few.size() == 4);
  CHECK(few[0].name == "r050");
  CHECK(few[0].is == health::bad);
  CHECK(few[1].name == "34 resources");
  CHECK(few[1].runs_on == "n1");
  CHECK(few[1].state == "running");
  CHECK(few[1].folded == 34);
  CHECK(few[3].name == "32 resources");
  auto one = cli::folded(all, 2);
  REQUIRE(one.size() == 2);
  CHECK(one[1].name == "99 resources");
  CHECK(one[1].runs_on == "on 3 nodes");

  auto text = cli::status_text(hundred(), {.lines = 24});
  CHECK(std::ranges::count(text, '\n') <= 23);
  CHECK(text.find("r050") != std::string::npos);
  CHECK(text.find("troupe status --all") != std::string::npos);
  CHECK(std::ranges::count(cli::status_text(hundred()), '\n') > 100);
}

TEST_CASE("how a service is, the worst first") {
  cluster_status c;
  c.services = {service("db", "n1")};
  c.holders = {held("db", "n1")};
  auto is = [&] { return cli::service_rows(c)[0].is; };
  CHECK(is() == health::good);
  c.holders[0].now = phase::stop_failed;
  c.services[0].now = service_state::waits;
  CHECK(is() == health::bad);
  c.holders[0].open = config::action::stop;
  c.services[0].now = service_state::under_way;
  CHECK(is() == health::busy);
  c.services[0].now = service_state::due;
  CHECK(is() == health::busy);
  c.services[0].again = stamp{};
  CHECK(is() == health::bad);
  c.services[0].too_many = true;
  CHECK(is() == health::danger);
  c.services[0] = service("db", "n1", service_state::stopped);
  c.holders.clear();
  CHECK(is() == health::off);
}

TEST_CASE("what somebody wants to see") {
  auto s = hundred();
  auto names = [&](const selection& of) {
    std::vector<std::string> out;
    for (const auto& row : cli::service_rows(cli::only(of, *s.cluster))) out.push_back(row.name);
    return out;
  };
  CHECK(names({}).size() == 100);
  CHECK(names({.state = "wrong"}) == std::vector<std::string>{"r050"});
  CHECK(names({.state = "running"}).size() == 99);
  CHECK(names({.state = "waits"}) == std::vector<std::string>{"r050"});
  CHECK(names({.node = "n2"}).size() == 33);
  CHECK(names({.name = "r00?"}).size() == 10);
  CHECK(names({.node = "n1", .name = "r00?"}) == std::vector<std::string>{"r000", "r003", "r006", "r009"});
  s.cluster->services[7].group = "front";
  CHECK(names({.name = "fr*"}) == std::vector<std::string>{"r007"});
  auto json = cli::status_json(s, {.node = "n1", .name = "r00?"});
  CHECK(json["cluster"]["services"].size() == 4);
  CHECK(json["cluster"]["holders"].size() == 4);
  CHECK(json["cluster"]["members"].size() == 1);
  CHECK(json["survives"] == "survives the loss of any one node"); // of the whole
  CHECK(cli::state_words().front() == "wrong");
  CHECK(cli::state_words().back() == "not-promoted");
}

TEST_CASE("the view lists the first bans and counts the others") {
  auto s = hundred();
  auto& all = s.cluster->directives;
  all = {{.kind = command::directive_kind::standby, .subject = "n1"},
         {.kind = command::directive_kind::ban, .subject = "r000", .node = node_name{"n2"}}};
  CHECK(cli::view_of(console::test::judged(s)).bans == std::vector<std::string>{"r000 is banned from n2"});
  all.back().role = config::role::promoted;
  all.resize(7, console::directive_line{all.back()});
  const auto bans = cli::view_of(console::test::judged(s)).bans;
  REQUIRE(bans.size() == 4);
  CHECK(bans.front() == "r000 is banned from promotion on n2");
  CHECK(bans.back().starts_with("3 more bans"));
}

TEST_CASE("the view's one sentence, also where nobody leads or there is no cluster") {
  auto s = hundred();
  CHECK(cli::view_of(console::test::judged(s)).survives == "Failover: survives the loss of any one node");
  CHECK(cli::view_of(console::test::judged(s)).nodes[0].running == 34);
  s.replica.leader = {};
  s.unled = std::chrono::milliseconds{11'200};
  CHECK(cli::view_of(console::test::judged(s)).survives == "NO QUORUM: the data shown may be out of date");
  s.cluster.reset();
  s.replica = {};
  CHECK(cli::view_of(console::test::judged(s)).problems.at(0).cause.kind == finding_kind::no_cluster);
  CHECK(cli::view_of(console::test::judged(s)).nodes.empty());
}

TEST_CASE("colours are around words, and on a terminal alone") {
  auto s = hundred();
  CHECK(cli::status_text(s).find('\x1b') == std::string::npos);
  auto text = cli::status_text(s, {.only = {.name = "r05*"}, .colours = true});
  CHECK(text.find("\x1b[31m  r050      -        waiting\x1b[0m\n") != std::string::npos);
  CHECK(text.find("\n  r051      n1       running\n") != std::string::npos);
}

} // namespace troupe::view_test
