// States that are hard to hold still in a real cluster. tests/takeover compares the output with Pacemaker's.
#include "messages/config/secret_reference.hpp"
#include "tools/agent_commands/drbd_handlers.hpp"
#include "tools/agent_commands/testing.hpp"

namespace troupe::pacemaker_commands_test {

using namespace agent_commands;
using namespace std::chrono_literals;

bool mentions(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

TEST_CASE("an unsupported call fails, prints no answer and changes nothing") {
  fake_cluster c;
  c.add("web", "n1");
  for (std::string line : {"crm_mon -1 -o",
                           "crm_mon -1 --include weather",
                           "crm_mon -1 --include operations",
                           "crm_mon -1 --node n9",
                           "crm_mon -1 stray",
                           "crm_mon -d -h file -E program",
                           "crm_mon -m 7",
                           "crm_resource -W -r web -N n2",
                           "crm_resource -W -r web:1",
                           "crm_resource -C -r web -n monitor",
                           "crm_resource -C --resource=",
                           "crm_resource -B -r web -u 5m",
                           "crm_resource -B -r web --promoted",
                           "crm_resource -M -r web -N n1",
                           "crm_resource -r web -m -p target-role -v Promoted",
                           "crm_resource -r web -m -p colour -v red",
                           "crm_resource -r web -m -p priority -v high",
                           "crm_resource -r web -p state",
                           "crm_resource -r web --force-start",
                           "cibadmin -Q -o nothing",
                           "cibadmin -Q -o tags",
                           "cibadmin -Q -E",
                           "crm_attribute -n batch-limit -G -d 30",
                           "crm_attribute -n a -N n9 -G -d 0",
                           "crm_attribute -N n1 -n maintenance-mode -v true",
                           "crm_attribute -n maintenance -v true",
                           "crm_attribute -l reboot -n fail-count-web -D",
                           "crm_attribute -P a -D",
                           "crm_attribute -G -P (",
                           "crm_attribute -n dc-version -v 3",
                           "crm_failcount -G -r web -n start",
                           "crm_node -R n2",
                           "crm_attribute --node= -n a -v 1",
                           "attrd_updater --node= -n a -U 1",
                           "crm_ticket -t none -g -f",
                           "stonith_admin -H n1 --cleanup",
                           "stonith_admin -Q power",
                           "crm_simulate -L -d n1",
                           "crm_verify -x file"}) {
    CAPTURE(line);
    auto done = c.run(line);
    CHECK(done.code != ok);
    CHECK(done.out.empty());
    CHECK_FALSE(done.err.empty());
    REQUIRE(c.changes.empty());
  }
}

TEST_CASE("the frequent calls of agents cost at most one request") {
  for (std::string line :
       {"crm_master -l reboot -v 5", "crm_attribute -N n2 -l forever -n a -G -q", "attrd_updater -n a -D",
        "crm_attribute -t crm_config -n a -G", "crm_node -n", "crm_node -p"}) {
    fake_cluster c;
    c.caller = {"n1", "db", "n1"};
    c.run(line);
    CHECK_MESSAGE(c.requests <= 1, line);
  }
}

TEST_CASE("--locate prints one word for the role, which DRBD's agent understands") {
  fake_cluster c;
  c.add("db", "n2", config::role::promoted).clone_id = "ms_db";
  CHECK(c.out("crm_resource -W -r ms_db") == "resource ms_db is running on: n2 Promoted\n");
  CHECK(c.run("crm_resource -W -r db-clone").code == no_such);
  c.caller = {"n1", "db:0", "n1", "drbd"};
  CHECK(c.out("crm_resource --resource db:0 --locate") == "resource db:0 is running on: n2 Master\n");
}

TEST_CASE("a node without quorum does not report its old state as current") {
  fake_cluster c;
  c.add("web", "n1");
  c.status.replica.leader = {};
  c.status.cluster->limits.tolerate = 2s;
  c.status.unled = 1s;
  CHECK(c.out("crm_resource -WQ -r web") == "n1\n");
  c.status.unled = 10s;
  CHECK(c.run("crm_resource -WQ -r web").code != ok);
  CHECK(c.out("crm_node -p") == "n1 \n");
  CHECK(mentions(c.out("crm_mon -1"), "Node n2: UNCLEAN (offline)"));
  CHECK(mentions(c.out("crm_mon -X"), "active=\"false\""));
  CHECK(c.run("crm_mon -s").code == 1);
}

TEST_CASE("a secret is neither printed nor passed off as a value") {
  fake_cluster c;
  c.add("db").params["password"] = config::secret_reference("db");
  c.attributes.items = {{node_name{"n1"}, command::lifetime::forever, "secret/db", "(sealed)"}};
  CHECK(c.run("crm_resource -r db -g password").code == not_permitted);
  CHECK_FALSE(mentions(c.out("cibadmin -Q") + c.out("crm_mon -1A"), "secret"));
}

TEST_CASE("ISO 8601 durations") {
  CHECK(parse_iso_duration("PT5M") == 5min);
  CHECK(parse_iso_duration("P1W2DT3H4M5S") == 219h + 245s);
  for (const auto* bad : {"", "P", "PT0S", "P5M", "P1Y", "5M", "PT5", "PT-5M", "PT5Mx", "P4000000000W"})
    CHECK_FALSE(parse_iso_duration(bad));
}

TEST_CASE("a node is fenced again only for a failure of its current boot") {
  auto fences = [](const std::string& options, bool first_boot = false) {
    fake_cluster c;
    const node_name n3{"n3"};
    c.status.cluster->members[2].boot = log_index{20};
    if (!first_boot)
      c.history.events.push_back(
          {.index = log_index{10}, .at = stamp{900s}, .data = {.kind = console::event_kind::fenced, .node = n3}});
    c.history.events.push_back(
        {.index = log_index{20}, .at = stamp{950s}, .data = {.kind = console::event_kind::node_joined, .node = n3}});
    auto code = c.run("stonith_admin --fence n3 --timeout 1ms " + options).code;
    CHECK(code == (c.changes.empty() ? ok : timed_out));
    return !c.changes.empty();
  };
  CHECK_FALSE(fences("--failed-at 890"));
  CHECK_FALSE(fences("--failed-at 905"));
  CHECK(fences("--failed-at 950"));
  CHECK(fences("--failed-at 905", true));
  CHECK_FALSE(fences("--tolerance 120s"));
  CHECK(fences("--tolerance 60s"));
  CHECK(fences(""));
}

TEST_CASE("DRBD hosts outside the cluster get no mark, and a misnamed node cannot outdate its peers") {
  fake_cluster c;
  std::map<std::string, std::string> environment{{"DRBD_RESOURCE", "r0"},  {"UP_TO_DATE_NODES", "0x1"},
                                                 {"DRBD_MY_NODE_ID", "0"}, {"DRBD_NODE_ID_0", "n1"},
                                                 {"DRBD_NODE_ID_1", "n2"}, {"DRBD_NODE_ID_2", "tiebreaker"}};
  auto s = c.connect();
  auto fence_peer = [&] { return drbd_fence_peer(s, [&](const std::string& name) { return environment[name]; }); };
  CHECK(fence_peer() == 4);
  CHECK(std::get<command::attributes>(std::get<console::order>(c.changes.at(0)).what).items ==
        std::vector<command::attribute_item>{{node_name{"n2"}, command::lifetime::forever, "drbd-outdated-r0", "n1"}});
  environment["UP_TO_DATE_NODES"] = "0x3";
  CHECK(fence_peer() == 4);
  environment["DRBD_NODE_ID_0"] = "n1.example.org";
  CHECK(fence_peer() == 1);
  CHECK(c.changes.size() == 1);
}

TEST_CASE("a call asks only for the records that it needs") {
  using console::status_scope;
  using requests = std::vector<console::request>;
  const auto asked_by = [](const std::string& line) {
    fake_cluster c;
    c.caller = {"n1", "db", "n1"};
    c.add("db", "n1");
    c.out(line);
    return c.asked;
  };
  for (std::string line : {"crm_node -q", "crm_node -l", "crmadmin -D", "crm_standby -G -N n2", "crm_verify -L"})
    CHECK_MESSAGE((asked_by(line) == requests{console::ask_status{.scope = status_scope::nodes, .caller = "db"}}),
                  line);

  const console::request records =
      console::ask_status{.scope = status_scope::records, .resource = "db", .caller = "db"};
  const console::request excerpt = console::ask_config{.resource = "db", .caller = "db"};
  CHECK((asked_by("crm_resource -W -r db") == requests{records, excerpt}));
  CHECK((asked_by("crm_resource -r db -m -g is-managed") == requests{excerpt, records}));
  CHECK((asked_by("crm_failcount -G -r db") == requests{excerpt, records}));
  CHECK((asked_by("crm_mon -1").at(0) ==
         console::request{console::ask_status{.scope = status_scope::records, .caller = "db"}}));
}

TEST_CASE("a whole status is fetched once") {
  fake_cluster c;
  c.add("db", "n1");
  c.status.cluster->services.push_back({.resource = resource_name{"db"}});
  auto s = c.connect();
  CHECK(s.nodes().members.size() == 3);
  CHECK(s.cluster().holders.size() == 1);
  CHECK(c.requests == 1);
}

} // namespace troupe::pacemaker_commands_test
