#include "tools/client/screens/screen.hpp"

#include "actors/console/findings/testing.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace troupe::screen_test {

using namespace troupe::console;
using namespace std::chrono_literals;
using screens::errand, screens::extent, screens::key, screens::known, screens::page, screens::press, screens::screen;
using texts = std::vector<std::string>;

service_line service(const char* name, std::vector<const char*> nodes, service_state now, const char* group = "") {
  service_line s;
  s.resource = resource_name{name};
  s.group = group;
  s.wanted = config::role::started;
  for (const auto* n : nodes) s.places.push_back({node_name{n}, 0, config::role::started});
  s.now = now;
  return s;
}
holder_line held(const char* r, const char* n, phase now = phase::running) {
  return {resource_name{r}, 0, node_name{n}, now, config::role::started, 0, {}};
}
member_line member(const char* name, presence here) {
  member_line m;
  m.node = node_name{name};
  m.here = here;
  m.session = session_id{4};
  m.boot = log_index{4};
  return m;
}
event event_at(std::uint64_t index, const char* what, std::vector<std::uint64_t> causes = {}, const char* user = "") {
  event e{log_index{index},
          stamp{12h + std::chrono::seconds{index}},
          "n1",
          user,
          reason::placement,
          what,
          refusal::none,
          {},
          {}};
  for (auto c : causes) e.causes.push_back(log_index{c});
  return e;
}

known healthy() {
  cluster_status c;
  c.name = "shop";
  c.index = log_index{40};
  c.fencing = config::fencing_policy::devices;
  c.members = {member("n1", presence::joined), member("n2", presence::joined), member("n3", presence::joined)};
  for (const auto* n : {"n1", "n2", "n3"}) c.voters.push_back({node_name{n}, standing::votes});
  c.services = {service("db", {"n2"}, service_state::good), service("vip", {"n1"}, service_state::good, "front"),
                service("haproxy", {"n1"}, service_state::good, "front")};
  c.holders = {held("db", "n2"), held("haproxy", "n1"), held("vip", "n1")};
  known k;
  k.status = node_status{};
  k.status->node = node_name{"n2"};
  k.status->session = session_id{4};
  c.survives = console::survival{1};
  k.status->cluster = c;
  k.status->replica = {part::follower, node_name{"n1"}, slot_number{30}, slot_number{30}, {}};
  k.hear(event_list{{event_at(30, "standby n3", {}, "alice (1000)"), event_at(31, "assigned: db -> n2", {30}),
                     event_at(32, "start db on n2", {31})}});
  return k;
}

// n3 is lost, and db was on it.
known troubled() {
  auto k = healthy();
  auto& c = *k.status->cluster;
  c.members[2] = member("n3", presence::lost);
  c.members[2].since = stamp{12h};
  c.survives.emplace().obstacle.emplace().resources = {resource_name{"db"}};
  c.members[2].evidence = "no answer for 2.1s";
  c.services[0] = service("db", {"n2"}, service_state::waits);
  c.holders = {held("db", "n3", phase::unknown), held("haproxy", "n1"), held("vip", "n1")};
  c.waits = {
      {resource_name{"db"}, 0, node_name{"n2"}, console::wait_reason::unclean, "db on n2 waits until n3 is fenced"}};
  c.proofs = {{node_name{"n3"}, log_index{4}, false, false, false, {}, "", {resource_name{"db"}}, 0}};
  console::test::blame(c.services[0], diagnosis::blocker_kind::node_unclean, node_name{"n3"});
  return k;
}

known judged(known k) {
  if (k.status) k.status = console::test::judged(*k.status);
  return k;
}

std::string shown(const screen& s, const known& k, extent size) {
  std::string out = "\n";
  for (auto& l : screens::draw(s, judged(k), size)) {
    CHECK(screens::columns_of(l) == size.columns);
    auto text = screens::text_of(l);
    text.erase(text.find_last_not_of(' ') + 1);
    out += text + "\n";
  }
  return out;
}

void type(screen& s, const known& k, const std::string& letters) {
  for (char c : letters) press(s, judged(k), {key::is::text, std::string(1, c)}, {});
}
screens::reaction hit(screen& s, const known& k, key::is what, extent size = {}) {
  return press(s, judged(k), {what, {}}, size);
}

TEST_CASE("all is well") {
  CHECK(shown({}, healthy(), {80, 24}) == R"(
 shop  OK                                            leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links
 ● No problems

 RESOURCES
 ● db              n2               running
   front (group)
 ●   vip           n1               running
 ●   haproxy       n1               running

 NODES
 ● n1              online           voter, leader  2 resources
 ● n2              online           voter          1 resource
 ● n3              online           voter          0 resources
   Quorum: yes (3 of 3 votes)    Fencing: OK
   Failover: survives the loss of any one node

 RECENT EVENTS
 12:00:32  start db on n2
 12:00:31  assigned: db -> n2
 12:00:30  alice: standby n3


 Enter open  m move  s stop  c cleanup  t maint.  / filter  ? help  q quit
)");
}

TEST_CASE("what is wrong comes first, with its way out") {
  CHECK(shown({}, troubled(), {80, 24}) == R"(
 shop  CRITICAL: 1 problem                           leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links
 PROBLEMS
 ! n3 cannot be fenced: no fence device is configured for it
   db is blocked until n3 is fenced.
   Power n3 off, then run `troupe fence n3 --confirmed-off --reason TEXT`.
   - n3 is offline and unclean: no answer for 2.1s
   - Quorum at risk: 2 of 3 votes, 2 needed

 RESOURCES
 ! db              -                BLOCKED (last on n3; waiting for fencing)
   front (group)
 ●   vip           n1               running
 ●   haproxy       n1               running

 NODES
 ● n1              online           voter, leader  2 resources
 ● n2              online           voter          0 resources
 ! n3              UNCLEAN          voter          1 resource    no answer for …
   Quorum: yes (2 of 3 votes)    Fencing: DEGRADED
   Failover: not assured: db is not running as configured. See `troupe why db`.


 Enter open  w suggested command  / filter  ? help  q quit
)");
}

TEST_CASE("a wide screen has room aside") {
  CHECK(shown({}, troubled(), {120, 16}) == R"(
 shop  CRITICAL: 1 problem                                                                   leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links
 PROBLEMS                                                               │ SELECTED
 ! n3 cannot be fenced: no fence device is configured for it            │ n3 cannot be fenced: no fence device is
   db is blocked until n3 is fenced.                                    │ configured for it
   Power n3 off, then run `troupe fence n3 --confirmed-off --reason     │ db is blocked until n3 is fenced.
   TEXT`.                                                               │ Power n3 off, then run `troupe fence n3
   - n3 is offline and unclean: no answer for 2.1s                      │ --confirmed-off --reason TEXT`.
   - Quorum at risk: 2 of 3 votes, 2 needed                             │ - n3 is offline and unclean: no answer for
 RESOURCES                                                              │ 2.1s
 ! db              -                BLOCKED (last on n3; waiting for fe…│ - Quorum at risk: 2 of 3 votes, 2 needed
 ● 2 resources     n1               running                             │
 NODES                                                                  │ RECENT EVENTS
 ● n1              online           voter, leader  2 resources          │ 12:00:32  start db on n2

 Enter open  w suggested command  / filter  ? help  q quit
)");
}

TEST_CASE("before the daemon has answered, and when it is away") {
  known k;
  CHECK(shown({}, k, {50, 6}) == R"(
 troupe  Connecting to the daemon ...
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 …



 / filter  ? help  q quit
)");
  k = healthy();
  k.trouble = "the daemon has ended the conversation";
  CHECK(shown({}, k, {80, 6}).find(" shop  the daemon has ended the conversation") != std::string::npos);
}

TEST_CASE("no terminal is too small") {
  for (std::size_t columns : {1, 5, 20, 80})
    for (std::size_t lines : {1, 2, 4, 5}) {
      screen s;
      shown(s, troubled(), {columns, lines});
      for (auto p : {page::timeline, page::fencing, page::actors, page::links, page::service, page::node, page::help}) {
        s.trail.push_back({p, "db"});
        shown(s, troubled(), {columns, lines});
      }
    }
}

TEST_CASE("Enter opens what is chosen, Escape goes back") {
  auto k = troubled();
  screen s;
  hit(s, k, key::is::enter); // the first line of what is wrong
  CHECK(s.here().at == page::node);
  CHECK(s.here().subject == "n3");
  hit(s, k, key::is::escape);
  hit(s, k, key::is::down);
  CHECK(s.here().chosen == "service/db");
  hit(s, k, key::is::enter);
  CHECK(s.here().at == page::service);
  k.why = explanation{
      "db", {"db runs nowhere"}, {k.events[2]}, {}, false, {"db: on n2"}, {}, k.status->cluster->waits, {}, {}};
  k.hear(
      ask_node{{}, about::outputs, "db", 0},
      node_facts{.outputs = {{node_name{"n2"}, resource_name{"db"}, 0, "monitor", 3s, 7, "no pid file\nnot running"}}});
  CHECK(shown(s, k, {80, 24}) == R"(
 shop  CRITICAL: 1 problem                           leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links   › db
 ! db  -  BLOCKED (last on n3; waiting for fencing)
   db runs nowhere

 WAITING
   db on n2 waits until n3 is fenced

 AGENT OUTPUT
   monitor on n2, 3s ago: exit code 7, not running
     no pid file
     not running

 PLACEMENT
   db: on n2

 HISTORY
 12:00:32  start db on n2





 Enter open  m move  s stop  c cleanup  t maint.  ? help  q back
)");
  type(s, k, "q");
  CHECK(s.here().at == page::overview);
  CHECK(s.here().chosen == "service/db"); // as it was left
  CHECK(press(s, judged(k), {key::is::text, "q"}, {}).quit);
}

TEST_CASE("an action shows its command first, and runs it when it is told to") {
  auto k = healthy();
  screen s;
  CHECK(screens::questions_of(s.here(), k).empty());
  hit(s, k, key::is::down);
  hit(s, k, key::is::up);
  CHECK(s.here().chosen == "service/db");
  type(s, k, "s");
  CHECK(
      shown(s, k, {80, 5}).ends_with(" Edit the command if needed. Enter runs it, Esc cancels.\n $ troupe stop db\n"));
  type(s, k, " --reason 'new disk'");
  auto run = hit(s, k, key::is::enter).run;
  REQUIRE(run);
  CHECK(run->arguments == texts{"stop", "db", "--reason", "new disk"});
  type(s, k, "s");
  CHECK_FALSE(hit(s, k, key::is::escape).run);
  CHECK_FALSE(s.asks);
  screens::hear_errand(s, *run, 0, "db is to be stopped (command 44)\n");
  CHECK(s.message == "db is to be stopped (command 44)");
  k.status->cluster->directives = {{command::directive_kind::target_role, "db"}};
  CHECK(screens::command_for("s", s, k) == "troupe start db --as-configured");
  CHECK(screens::command_for("m", s, k) == "troupe move db ");
  s.trail.back().chosen = "node/n1";
  CHECK(screens::command_for("b", s, k) == "troupe standby n1");
  CHECK(screens::command_for("m", s, k).empty());
}

TEST_CASE("a node is switched off by who types its name") {
  auto k = healthy();
  screen s;
  s.trail.back().chosen = "node/n1";
  type(s, k, "F");
  CHECK_FALSE(hit(s, k, key::is::enter).run);
  REQUIRE(s.asks);
  type(s, k, "n2");
  CHECK_FALSE(hit(s, k, key::is::enter).run);
  CHECK(s.message == "Not confirmed. Nothing was changed.");
  type(s, k, "F");
  hit(s, k, key::is::enter);
  type(s, k, "n1");
  auto run = hit(s, k, key::is::enter).run;
  REQUIRE(run);
  CHECK(run->arguments == texts{"fence", "n1"});
  CHECK(run->input == "n1\n");
}

TEST_CASE("a way out is a key away") {
  auto k = troubled();
  screen s;
  hit(s, k, key::is::down);
  hit(s, k, key::is::up);
  CHECK(s.here().chosen.starts_with("finding/no-fence-device/n3"));
  type(s, k, "w");
  REQUIRE(s.asks);
  CHECK(s.asks->text == "troupe fence n3 --confirmed-off --reason TEXT");
}

TEST_CASE("readonly has no actions") {
  auto k = healthy();
  screen s;
  s.readonly = true;
  for (const auto* c : {"s", ":", "F", "m", "w"}) {
    type(s, k, c);
    CHECK_FALSE(s.asks);
    CHECK(s.message == "Actions are disabled by --readonly");
  }
  CHECK(shown(s, k, {80, 24}).find("s stop") == std::string::npos);
}

TEST_CASE("a long answer has a page") {
  screen s;
  screens::hear_errand(s, {{"plan", "--fail", "n1"}, {}}, 1, "one\ntwo\x1b[2J\n");
  CHECK(s.here().at == page::said);
  auto text = shown(s, healthy(), {40, 10});
  CHECK(text.find("\n troupe plan --fail n1\n\n one\n two?[2J\n") != std::string::npos);
}

TEST_CASE("words of a command") {
  CHECK(*screens::words_of("troupe stop  db --reason 'a \"b\" $(c)' \"\"") ==
        texts{"troupe", "stop", "db", "--reason", "a \"b\" $(c)", ""});
  CHECK(screens::words_of("a 'b").error().text == "Missing closing quote: '");
  CHECK(screens::words_of("  ")->empty());
}

TEST_CASE("the timeline: who did what, and what followed") {
  auto k = healthy();
  screen s;
  type(s, k, "2");
  CHECK(shown(s, k, {60, 9}) == R"(
 shop  OK                        leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links
 1970-01-01
 12:00:32  start db on n2
 12:00:31  assigned: db -> n2
 12:00:30  alice: standby n3


 Enter open  / filter  ? help  q back
)");
  hit(s, k, key::is::down);
  hit(s, k, key::is::enter);
  CHECK(shown(s, k, {60, 15}) == R"(
 shop  OK                        leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links   › …
 EVENT 31
 assigned: db -> n2
 1970-01-01 12:00:31Z n1 (placement)

 CAUSES
 12:00:30  alice: standby n3

 EFFECTS
 12:00:32  start db on n2



 Enter open  ? help  q back
)");
  hit(s, k, key::is::escape);
  type(s, k, "/standby");
  hit(s, k, key::is::enter);
  CHECK(shown(s, k, {60, 9}).find("assigned") == std::string::npos);
  hit(s, k, key::is::escape);
  CHECK(s.here().filter.empty());
}

TEST_CASE("actors of any node, and the messages that one is sent") {
  auto k = healthy();
  screen s;
  type(s, k, "4");
  auto asked = screens::questions_of(s.here(), k);
  REQUIRE(asked.size() == 1);
  CHECK(asked[0] == ask_node{node_name{"n2"}, about::actors, "", 0});
  hit(s, k, key::is::right);
  CHECK(s.here().subject == "n3");
  k.hear(asked[0], node_facts{.actors = {{"node/ledger", "ledger", 1, 1234, {}}, {"node/links", "links", 7, 99, 3s}}});
  CHECK(shown(s, k, {80, 8}) == R"(
 shop  OK                                            leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links
 ACTORS OF n3                              WAITING      HANDLED    BUSY FOR
 node/ledger                                     1         1234           -
 node/links                                      7           99          3s


 Enter open  ← → node  / filter  ? help  q back
)");
  hit(s, k, key::is::enter);
  CHECK(s.here().at == page::actor);
  asked = screens::questions_of(s.here(), k);
  CHECK(asked[0] == ask_node{node_name{"n3"}, about::actors, "node/ledger", 0});
  k.hear(asked[0],
         node_facts{.actors = {{"node/ledger", "ledger", 1, 1234, {}}},
                    .passed = {{1, "", "troupe::env::wake", 2s}, {2, "node/links", "troupe::links::delivered", 1s}}});
  CHECK(shown(s, k, {80, 12}) == R"(
 shop  OK                                            leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links   › node/ledger
 node/ledger
 ledger: 1 waiting, 1234 handled

 MESSAGES, NEWEST FIRST
        2 troupe::links::delivered  from node/links
        1 troupe::env::wake



 ? help  q back
)");
}

TEST_CASE("fence devices with their last rehearsal") {
  auto k = healthy();
  screen s;
  type(s, k, "3");
  node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  k.hear(screens::questions_of(s.here(), k)[0],
         node_facts{.silent = {n3},
                    .devices = {{n1, device_name{"power"}, {n1, n2}, true, "", 8min, ""},
                                {n2, device_name{"power"}, {n1, n2}, false, "no route to 10.0.0.9", 3s, "off n1"}}});
  CHECK(shown(s, k, {80, 12}) == R"(
 shop  OK                                            leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links
 DEVICES
 ! power for n1, n2  checked from n1 8min ago, n2 3s ago
     in progress on n2: off n1
     cannot be used from n2: no route to 10.0.0.9
 No answer from n3

 FENCING HISTORY


 ? help  q back
)");
}

TEST_CASE("who hears whom") {
  auto k = healthy();
  screen s;
  type(s, k, "5");
  node_name n1{"n1"}, n2{"n2"};
  k.hear(screens::questions_of(s.here(), k)[0],
         node_facts{.silent = {node_name{"n3"}},
                    .paths = {{n1, n2, true, true, 300us, 20, 0}, {n2, n1, true, true, 400us, 20, 3}}});
  CHECK(shown(s, k, {80, 12}) == R"(
 shop  OK                                            leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links
 FROM / TO             n1         n2
 n1                     ·      0.3ms
 n2              15% lost          ·

 Round-trip times are measured once a second while this page is open.
 No answer from n3



 Enter open  b standby  t maint.  F fence  ? help  q back
)");
  k.facts[about::links].paths.push_back({n2, node_name{"n3"}, false, false, {}, 0, 0});
  CHECK(shown(s, k, {40, 12}).find(" ! n2 to n3: down\n") != std::string::npos); // no room for a table
}

TEST_CASE("a hundred services fit") {
  auto k = healthy();
  auto& c = *k.status->cluster;
  for (int i = 100; i < 200; ++i) {
    auto name = "web-" + std::to_string(i);
    c.services.push_back(service(name.c_str(), {i % 2 == 0 ? "n1" : "n2"}, service_state::good));
    c.holders.push_back(held(name.c_str(), i % 2 == 0 ? "n1" : "n2"));
  }
  std::ranges::sort(c.holders, {}, &holder_line::resource);
  c.services[50].now = service_state::nowhere;
  console::test::blame(c.services[50], diagnosis::blocker_kind::no_node);
  screen s;
  CHECK(shown(s, k, {80, 24}) == R"(
 shop  CRITICAL: 1 problem                           leader n1, connected to n2
  1 Overview  2 Timeline  3 Fencing  4 Actors  5 Links
 PROBLEMS
 ! web-147 is stopped: no node is eligible
   Run `troupe why web-147` to see the reason for each node.
 RESOURCES
 ! web-147         n2               STOPPED (no eligible node)
 ● 52 resources    n1               running
 ● 50 resources    n2               running
 NODES
 ● n1              online           voter, leader  52 resources
 ● n2              online           voter          51 resources
 ● n3              online           voter          0 resources
   Quorum: yes (3 of 3 votes)    Fencing: OK
   Failover: survives the loss of any one node
 RECENT EVENTS
 12:00:32  start db on n2
 12:00:31  assigned: db -> n2
 12:00:30  alice: standby n3




 Enter open  w suggested command  / filter  ? help  q quit
)");
  type(s, k, "f");
  hit(s, k, key::is::end);
  CHECK(shown(s, k, {80, 24}).find("online") != std::string::npos); // the last line that can be chosen is seen
  CHECK(s.here().top > 80);
  hit(s, k, key::is::home);
  CHECK(s.here().top == 0);
}

TEST_CASE("questions are asked again only for another page") {
  auto k = healthy();
  screens::place node{page::node, "n1"};
  CHECK(screens::questions_of(node, k).size() == 2);
  CHECK(screens::explained_subject(node) == "n1");
  CHECK(screens::explained_subject({page::timeline}).empty());
}

} // namespace troupe::screen_test
