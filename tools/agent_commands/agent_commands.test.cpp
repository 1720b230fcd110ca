#include "tools/agent_commands/attribute_order.hpp"
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/resource_text.hpp"
#include "tools/agent_commands/testing.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <iterator>
#include <regex>
#include <sstream>

namespace troupe::agent_commands_test {

using namespace agent_commands;
using command::lifetime;

const surroundings on_n1{"n1", "redis:0"};

std::vector<std::string> words_of(const std::string& line) {
  std::istringstream in(line);
  return {std::istream_iterator<std::string>(in), {}};
}

// "set NODE LIFETIME NAME=VALUE", "delete ...", "query ...", or what is wrong.
std::string told(const result<attribute_order>& order) {
  if (!order) return "wrong: " + order.error().text;
  static constexpr const char* verbs[] = {"query ", "set ", "delete ", "nothing "};
  auto& item = order->item;
  if (order->instead) {
    if (auto* shot = std::get_if<console::fence>(&*order->instead)) return "fence " + shot->target.text;
    auto& d = std::get<command::directive>(std::get<console::order>(*order->instead).what);
    static constexpr const char* kinds[] = {"standby", "maintenance"};
    auto kind = static_cast<std::size_t>(d.kind);
    return (d.lifted ? "lift " : "order ") + std::string(kind < 2 ? kinds[kind] : "fence") + " " + d.subject;
  }
  return verbs[static_cast<int>(order->wanted)] + (item.node.empty() ? "cluster" : item.node.text) +
         (item.lasts == lifetime::reboot ? " reboot " : " forever ") + item.name +
         (item.value ? "=" + *item.value : "") + (order->otherwise ? " else " + *order->otherwise : "");
}
std::string attribute(const char* line) {
  return told(read_crm_attribute(words_of(line), on_n1));
}
std::string master(const char* line) {
  return told(read_crm_master(words_of(line), on_n1));
}
std::string updater(const char* line) {
  return told(read_attrd_updater(words_of(line), on_n1));
}

TEST_CASE("as existing agents call them") {
  CHECK(master("-N n2 -l reboot -G --quiet") == "query n2 reboot master-redis");
  CHECK(master("-N n1 -l reboot -v 1000") == "set n1 reboot master-redis=1000");
  CHECK(master("-l reboot -D") == "delete n1 reboot master-redis");
  CHECK(attribute("-n master-redis --lifetime forever -N n1 -l reboot -v 5") == "set n1 reboot master-redis=5");
  CHECK(attribute("--type crm_config --name redis_REPL_INFO -s redis_replication --query -q") ==
        "query cluster forever redis_REPL_INFO");
  CHECK(attribute("--type crm_config --name redis_REPL_INFO -s redis_replication -v n3 -q") ==
        "set cluster forever redis_REPL_INFO=n3");
  CHECK(attribute("-N n2 -l reboot --name db-last-committed --quiet") == "query n2 reboot db-last-committed");
  CHECK(attribute("-N n2 -l reboot --name db-last-committed -v -1") == "set n2 reboot db-last-committed=-1");
  CHECK(attribute("-p -N n2 -v 100") == "set n2 reboot master-redis=100");
  CHECK(attribute("--promotion -v 10") == "set n1 reboot master-redis=10");
  CHECK(attribute("--promotion=pg -D") == "delete n1 reboot master-pg");
  CHECK(attribute("-p -v -INFINITY") == "set n1 reboot master-redis=-INFINITY");
  CHECK(attribute("-l forever -N n1 -n pg-data-status -v STREAMING|SYNC") ==
        "set n1 forever pg-data-status=STREAMING|SYNC");
  CHECK(attribute("--node n2 -l forever --name redis-tunnel-port --query -q -d 0") ==
        "query n2 forever redis-tunnel-port else 0");
  CHECK(updater("-p -n db-gtid -U 0-1-7") == "set n1 reboot db-gtid=0-1-7");
  CHECK(updater("-p -N n2 -n db-gtid -Q") == "query n2 reboot db-gtid");
  CHECK(updater("-d 5 -S status -n machines -v 3") == "set n1 reboot machines=3");
  CHECK(updater("-D -n ping") == "delete n1 reboot ping");
  CHECK(updater("--private --lifetime reboot --name lsn-db --query --node n2") == "query n2 reboot lsn-db");
  CHECK(updater("-n db --update-delay --delay 0") == "nothing n1 reboot db");
  CHECK(master("--lifetime forever --quiet --get-value --node n2") == "query n2 forever master-redis");
}

// What the agent ocf:heartbeat:rabbitmq-cluster asks to find whom to join; it cuts the values out with grep and sed.
TEST_CASE("cibadmin: attributes of members, by XPath") {
  console::node_status s;
  s.replica.leader = node_name{"n1"};
  s.cluster.emplace();
  for (auto name : {"n1", "n2", "n3"}) {
    console::member_line m;
    m.node = node_name{name};
    m.configured = true;
    m.here = name == std::string("n3") ? console::presence::lost : console::presence::joined;
    s.cluster->members.push_back(m);
  }
  const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  console::attribute_list attributes{{{{}, lifetime::forever, "primary", "n2"},
                                      {n1, lifetime::reboot, "rmq-node-attr-rabbit", "rabbit@n1"},
                                      {n1, lifetime::forever, "rmq-node-attr-last-known-rabbit", "rabbit@n1"},
                                      {n2, lifetime::reboot, "rmq-node-attr-rabbit", "rabbit@n2 <&\""},
                                      {n3, lifetime::reboot, "rmq-node-attr-rabbit", "rabbit@n3"}},
                                     0};
  fake_cluster cluster;
  cluster.status = s;
  cluster.attributes = attributes;
  auto got = [&](const char* xpath) {
    auto found = cluster.run(std::string("cibadmin -Q --xpath ") + xpath);
    return found.code == usage ? "wrong: " + found.err.substr(found.err.find(' ') + 1) : found.code == no_such ? "(none)" : found.out;
  };
  CHECK(got("//node_state[@crmd='online']//nvpair[@name='rmq-node-attr-rabbit']") ==
        "<xpath-query>\n"
        "  <nvpair id=\"status-n1-rmq-node-attr-rabbit\" name=\"rmq-node-attr-rabbit\" value=\"rabbit@n1\"/>\n"
        "  <nvpair id=\"status-n2-rmq-node-attr-rabbit\" name=\"rmq-node-attr-rabbit\" value=\"rabbit@n2 "
        "&lt;&amp;&quot;\"/>\n"
        "</xpath-query>\n");
  CHECK(got("//node_state[@uname='n3']//nvpair") ==
        "<nvpair id=\"status-n3-rmq-node-attr-rabbit\" name=\"rmq-node-attr-rabbit\" value=\"rabbit@n3\"/>\n");
  CHECK(got("//nodes/node[@uname='n1']//nvpair") ==
        "<nvpair id=\"nodes-n1-rmq-node-attr-last-known-rabbit\" name=\"rmq-node-attr-last-known-rabbit\" "
        "value=\"rabbit@n1\"/>\n");
  CHECK(got("//crm_config//*[@name='primary']/@value") == "<nvpair id=\"cluster-primary\" name=\"primary\" value=\"n2\"/>\n");
  CHECK(got("//primitive") == "(none)");
  CHECK(got("//node[").substr(0, 33) == "wrong: '//node[' is not an XPath ");
  CHECK(got("count(//node)").substr(0, 6) == "wrong:");
}

TEST_CASE("what is not understood is said") {
  CHECK(attribute("-v 5") == "wrong: --name is required");
  CHECK(attribute("-n a -l sometimes") == "wrong: 'sometimes' is not a valid lifetime: use reboot or forever");
  CHECK(attribute("-n a -t tickets -G") == "wrong: attributes of type 'tickets' are not supported");
  CHECK(attribute("-n a -v") == "wrong: -v needs a value");
  CHECK(attribute("-n a --frobnicate") == "wrong: unknown option --frobnicate");
  CHECK(attribute("-n a -G --quiet=1") == "wrong: --quiet takes no value");
  CHECK(told(read_crm_master({"-G"}, {"n1", ""})) ==
        "wrong: a promotion score needs a resource: name one, or call this command from an agent");
}

TEST_CASE("what means something to Pacemaker is not set as an attribute that does nothing") {
  CHECK(attribute("-N n2 -n standby -v sometimes") ==
        "wrong: standby has no effect as an attribute in Troupe: `troupe standby n2`, `troupe unstandby n2`");
  CHECK(attribute("-n maintenance-mode -v true") == "order maintenance ");
  CHECK(attribute("-t crm_config -n no_quorum_policy -v ignore") ==
        "wrong: no_quorum_policy has no effect as an attribute in Troupe: no-quorum = \"stop\" or \"freeze\" in [cluster]");
  CHECK(attribute("-n stonith-enabled -v false") ==
        "wrong: stonith-enabled has no effect as an attribute in Troupe: a [fence.NAME] for each fence device, or "
        "fencing = \"off\" in [cluster]");
  CHECK(attribute("-n symmetric-cluster -v false") ==
        "wrong: symmetric-cluster is not supported: a node is allowed unless a [[location]] with score = "
        "\"-infinity\" forbids it");
  CHECK(attribute("-n stop-all-resources -v true") ==
        "wrong: stop-all-resources has no effect as an attribute in Troupe: `troupe stop NAME` for each resource");
}

TEST_CASE("what an operator orders of a node, an agent may order so") {
  CHECK(attribute("-t nodes -N n2 -n standby -v on --lifetime=forever") == "order standby n2");
  CHECK(attribute("-t nodes -N n2 -n standby -v off --lifetime=forever") == "lift standby n2");
  CHECK(attribute("-N n2 -n standby -D") == "lift standby n2");
  CHECK(attribute("-N n2 -l reboot -n maintenance -v true") == "order maintenance n2");
  CHECK(attribute("-t status -N n1 -n terminate -v 1") == "fence n1");
  CHECK(updater("-N n2 -n terminate -U false") == "lift fence n2");
}

TEST_CASE("such an attribute can be asked for: agents do; and a name that only resembles one is free") {
  CHECK(attribute("--type=crm_config --name=stonith-enabled --query --quiet --default=true") ==
        "query cluster forever stonith-enabled else true");
  CHECK(attribute("--type=crm_config --name=no-quorum-policy --query") == "query cluster forever no-quorum-policy");
  CHECK(attribute("-N n2 -n standby -G") == "query n2 forever standby");
  CHECK(attribute("-N n2 -n standby-since -v 5") == "set n2 forever standby-since=5");
  CHECK(updater("-n #health-cpu -U red -d 30s") == "set n1 reboot #health-cpu=red");
}

TEST_CASE("attrd_updater passes its delay on") {
  auto delay_in = [](const char* line) { return read_attrd_updater(words_of(line), on_n1)->delay; };
  CHECK(delay_in("-n a -v 1 -d 5") == std::chrono::seconds{5});
  CHECK(delay_in("-n a -B 1 --delay 2min") == std::chrono::minutes{2});
  CHECK(delay_in("-D -n a -d 500ms") == std::chrono::milliseconds{500});
  for (auto line : {"-n a -U 1", "-n a -U 1 -d 0", "-n a -U 1 -d soon", "-n a -U 1 -d 5 --private"})
    CHECK(delay_in(line) == duration{});
}

TEST_CASE("an update may count up") {
  CHECK(read_crm_attribute(words_of("-n a -v value++"), on_n1)->adds == 1);
  CHECK(read_attrd_updater(words_of("-n a -U value+=5"), on_n1)->adds == 5);
  CHECK_FALSE(read_attrd_updater(words_of("-n a -U value"), on_n1)->adds);
  CHECK(increased({}, 1) == "1");
  CHECK(increased("41", 1) == "42");
  CHECK(increased("red", 5) == "5");
}

TEST_CASE("a query's answer, as each command prints it") {
  CHECK(text_of(*read_crm_master(words_of("-G -q"), on_n1), "5") == "5\n");
  CHECK(text_of(*read_crm_attribute(words_of("-p -G"), on_n1), "5") == "scope=status  name=master-redis value=5\n");
  CHECK(text_of(*read_attrd_updater(words_of("-n a -Q"), on_n1), "x") == "name=\"a\" host=\"n1\" value=\"x\"\n");
}

console::node_status some_status() {
  console::node_status s;
  s.replica.leader = node_name{"n2"};
  s.cluster.emplace();
  auto add = [&](const char* name, console::presence here) {
    console::member_line m;
    m.node = node_name{name};
    m.here = here;
    s.cluster->members.push_back(m);
  };
  add("n1", console::presence::joined);
  add("n2", console::presence::joined);
  add("n3", console::presence::lost);
  console::service_line redis;
  redis.resource = resource_name{"redis"};
  redis.wanted = config::role::promoted;
  s.cluster->services.push_back(redis);
  s.cluster->holders = {
      {resource_name{"redis"}, 0, node_name{"n1"}, console::phase::running, config::role::promoted, 0, {}},
      {resource_name{"redis"}, 0, node_name{"n2"}, console::phase::running, config::role::promoted, 0,
       config::action::promote}};
  return s;
}

// The line that agents look for: case is ignored, and the order of attributes is what their expressions have.
bool greps(const std::string& text, const std::string& expression) {
  return std::regex_search(text, std::regex(expression, std::regex::icase | std::regex::extended));
}

TEST_CASE("agents find the promoted instance, and the nodes, with grep") {
  auto s = some_status();
  fake_cluster cluster;
  cluster.status = s;
  cluster.add("redis").promotable.emplace();
  auto xml = cluster.out("crm_mon -1 --output-as=xml");
  std::istringstream lines(xml);
  int promoted = 0;
  for (std::string line; std::getline(lines, line);)
    promoted += greps(line, "resource.*id=\"redis\".* role=\"(Promoted|Master)\".* active=\"true\".* "
                            "orphaned=\"false\".* failed=\"false\"");
  CHECK(promoted == 1); // on n2 it is not promoted yet
  CHECK(greps(xml, "<resource id=\"redis\" .* role=\"(Promoted|Master)\"")); // as pgsql asks
  CHECK(greps(xml, "<node name=\"n1\" .* online=\"true\""));
  CHECK(greps(xml, "<node name=\"n3\" .* online=\"false\".* unclean=\"true\""));
  CHECK(partition_of(s) == std::vector<std::string>{"n1", "n2"});
  CHECK(cluster.out("crm_resource -W -r redis") ==
        "resource redis is running on: n1 Promoted\nresource redis is running on: n2\n");
  CHECK(cluster.run("crm_resource -W -r nobody").code == no_such);
  cluster.configuration.groups = {{config::group_name{"stack"}, {resource_name{"redis"}}, config::clone_options{}}};
  CHECK(cluster.out("crm_resource -WQ -r stack") == "n1\nn2\n");
  CHECK(cluster.out("crm_resource -O -N n1") ==
        "redis\t(ocf:heartbeat:Dummy):\t Promoted: redis_promote_0 (node=n1, call=1, rc=0): complete\n");
  CHECK(cluster.out("crm_resource -O -N n2").ends_with("redis_promote_0 (node=n2, call=-1, rc=0): pending\n"));
  cluster.status.cluster.reset();
  CHECK(cluster.run("crm_mon -X").code == disconnected);
}

TEST_CASE("a node's number stays with it, whoever comes or goes") {
  auto s = some_status();
  auto number_of = [&](const char* name) {
    auto all = numbers_of(s);
    REQUIRE(all);
    auto found = std::ranges::find(*all, std::string(name), &numbered::name);
    return found == all->end() ? 0U : found->number;
  };
  auto n2 = number_of("n2");
  CHECK(n2 != 0);
  CHECK(n2 != number_of("n1"));
  auto& members = s.cluster->members;
  members.erase(members.begin());
  CHECK(number_of("n2") == n2);
  members.push_back(members.front());
  CHECK(numbers_of(s).error().text.starts_with("n2 and n2 have the same node ID"));
}

TEST_CASE("what an agent asks of its own configuration") {
  config::cluster c;
  c.nodes.resize(3);
  for (std::size_t i = 0; i < 3; ++i) c.nodes[i].name = node_name{"n" + std::to_string(i + 1)};
  config::resource db, member;
  db.name = resource_name{"db"};
  db.params["pgdata"] = "/srv/db";
  db.clone = config::clone_options{.max = {}, .notify = true};
  db.promotable = config::promotable_options{};
  member.name = resource_name{"web"};
  c.resources = {db, member};
  c.groups = {{config::group_name{"front"}, {member.name}, config::clone_options{.max = 2}}};
  CHECK(meta_of(c, "db", "notify") == "true");
  CHECK(meta_of(c, "db", "master-max") == "1");
  CHECK(meta_of(c, "db", "clone_max") == "3");
  fake_cluster cluster;
  cluster.configuration = c;
  CHECK(cluster.out("crm_resource -r db -m -g target-role") == "Unpromoted\n");
  CHECK(cluster.out("crm_resource -r web -m -g target-role") == "Started\n");
  CHECK(meta_of(c, "web", "notify") == "false");
  CHECK(meta_of(c, "web", "clone-max") == "2");
  CHECK_FALSE(meta_of(c, "web", "promoted-max"));
  CHECK_FALSE(meta_of(c, "gone", "notify"));
  CHECK(cluster.out("crm_resource -r db -g pgdata") == "/srv/db\n");
  CHECK(cluster.out("crm_resource -r db -g port").empty());
}

} // namespace troupe::agent_commands_test
