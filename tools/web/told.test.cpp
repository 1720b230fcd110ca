#include "tools/web/told.hpp"

#include "actors/console/findings/testing.hpp"
#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>

namespace troupe::web_told_test {

using namespace troupe::console;
using nlohmann::ordered_json;

ordered_json page_of(screens::known k) {
  if (k.status) k.status = console::test::judged(*k.status);
  return web::cluster_json(k);
}

screens::known two_nodes() {
  cluster_status c;
  c.name = "shop";
  for (const auto* n : {"n1", "n2"}) {
    member_line m;
    m.node = node_name{n};
    m.here = presence::joined;
    c.members.push_back(m);
    c.voters.push_back({m.node, standing::votes});
  }
  service_line db, mail;
  db.resource = resource_name{"db"};
  db.now = service_state::good;
  mail.resource = resource_name{"mail"};
  mail.now = service_state::nowhere;
  console::test::blame(mail, diagnosis::blocker_kind::no_node);
  c.services = {db, mail};
  c.holders = {{db.resource, 0, node_name{"n2"}, phase::running, config::role::started, 0, {}}};
  node_status s;
  s.node = node_name{"n1"};
  s.session = session_id{1};
  s.cluster = c;
  s.replica = {part::leader, node_name{"n1"}, {}, {}, {}};
  screens::known k;
  k.hear(s);
  return k;
}

TEST_CASE("the page is told the state of each replica") {
  auto k = two_nodes();
  const node_name n1{"n1"}, n2{"n2"};
  k.status->cluster->sync_sets = {{.resource = resource_name{"db"},
                                   .members = {n2},
                                   .primary = n2,
                                   .instances = {n1, n2},
                                   .copies = {{n1, "copying", 45}}}};
  CHECK(page_of(k)["replicas"].dump() == R"([["db","n1","no","copying 45%"]])");
}

TEST_CASE("the page is told how well each thing is, by the words of its style") {
  auto told = page_of(two_nodes());
  CHECK(told["name"] == "shop");
  CHECK(told["leader"] == "n1");
  CHECK(told["is"] == "danger");
  CHECK(told["services"][0]["is"] == "good");
  CHECK(told["services"][0]["runs_on"] == "n2");
  CHECK(told["services"][0]["nowhere"] == false);
  CHECK(told["services"][1]["state"] == "STOPPED (no eligible node)");
  CHECK(told["services"][1]["nowhere"] == true);
  CHECK(told["nodes"][1]["holds"] ==
        ordered_json::array({{{"service", "db"}, {"ordinal", 0}, {"how", "running"}, {"is", "good"}}}));
}

TEST_CASE("the page shows a lost node as one problem, with nothing running on it") {
  auto k = two_nodes();
  k.status->cluster->services.pop_back();
  k.status->cluster->members[1].here = presence::lost;
  console::test::blame(k.status->cluster->services[0], diagnosis::blocker_kind::node_unclean, node_name{"n2"});
  auto told = page_of(k);
  CHECK(told["headline"] == "CRITICAL: 1 problem");
  CHECK(told["findings"][0]["kind"] == "node-unclean");
  CHECK(told["services"][0]["runs_on"] == "-");
  CHECK(told["nodes"][1]["holds"][0]["how"] == "unknown");
}

std::vector<std::string> buttons(const screens::known& k, const std::string& subject) {
  std::vector<std::string> out;
  for (const auto& a : web::actions_json(k, subject)) {
    if (a["in_api"] == false) continue;
    auto& text = out.emplace_back();
    for (const auto& word : a["words"]) text += (text.empty() ? "" : " ") + word.get<std::string>();
    for (const auto& node : a["nodes"]) text += " [" + node.get<std::string>() + "]";
  }
  return out;
}

TEST_CASE("buttons follow the state, and are limited to the commands of the API") {
  using texts = std::vector<std::string>;
  auto k = two_nodes();
  auto& c = *k.status->cluster;
  c.services[0].wanted = config::role::started;
  CHECK(buttons(k, "db") == texts{"stop db", "restart db", "switchover db [n1]", "move db [n1]", "ban db [n2] [n1]",
                                  "cleanup db", "maintenance on db"});
  CHECK(buttons(k, "n1") == texts{"standby n1", "maintenance on n1"});
  CHECK(web::actions_json(k, "n1").back()["words"] == texts{"fence", "n1"});
  CHECK(web::actions_json(k, "nothing").empty());

  using command::directive_kind;
  c.services[0].wanted = config::role::stopped;
  c.holders.clear();
  c.directives = {{.kind = directive_kind::target_role, .subject = "db", .role = config::role::stopped},
                  {.kind = directive_kind::ban, .subject = "db", .node = node_name{"n2"}},
                  {.kind = directive_kind::standby, .subject = "n1"}};
  CHECK(buttons(k, "db") ==
        texts{"start db", "move db [n2] [n1]", "unban db n2", "ban db [n2] [n1]", "cleanup db", "maintenance on db"});
  CHECK(buttons(k, "n1") == texts{"unstandby n1", "maintenance on n1"});

  c.directives[2].origin.kind = command::origin_kind::operation;
  const auto requests = page_of(k)["requests"];
  CHECK(requests[0]["undo"]["words"] == texts{"start", "db"});
  CHECK(requests[1]["what"] == "banned from n2");
  CHECK(requests[1]["undo"]["words"] == texts{"unban", "db", "n2"});
  CHECK(requests[2]["undo"].is_null());
}

TEST_CASE("only virtual IPs have an IP on the page") {
  config::cluster c;
  const auto add = [&](const char* name, config::agent_ref agent, config::parameters params) {
    auto& r = c.resources.emplace_back();
    r.name = resource_name{name};
    r.agent = std::move(agent);
    r.params = std::move(params);
  };
  add("vip", {"troupe", "", "address"}, {{"ip", "10.0.0.200/24"}});
  add("old", {"ocf", "heartbeat", "IPaddr2"}, {{"ip", "10.0.0.201"}});
  add("six", {"ocf", "heartbeat", "IPv6addr"}, {{"ipv6addr", "fd00::9"}});
  add("target", {"ocf", "heartbeat", "portblock"}, {{"ip", "10.0.0.202"}});
  CHECK(web::addresses_json(c) == ordered_json::array({{{"resource", "vip"}, {"ip", "10.0.0.200"}},
                                                       {{"resource", "old"}, {"ip", "10.0.0.201"}},
                                                       {{"resource", "six"}, {"ip", "fd00::9"}}}));
}

TEST_CASE("who cannot be reached is told as trouble, with what was known before") {
  screens::known k;
  k.trouble = "cannot reach the daemon";
  CHECK(page_of(k) == ordered_json{{"trouble", "cannot reach the daemon"}});
  auto before = two_nodes();
  before.hear(failed{"it ends"});
  auto told = page_of(before);
  CHECK(told["trouble"] == "it ends");
  CHECK(told["name"] == "shop");
}

TEST_CASE("an event of the stream is one line, whatever a text has in it") {
  event e{log_index{7}, {}, "n1", "eve (1000)", reason::operator_request, "standby n1: a\n\ndata: {}\xff<b>",
          {},           {}, {}};
  auto text = web::event_text("events", web::events_json({e}, false));
  CHECK(text.starts_with("event: events\ndata: {\"anew\":false,"));
  CHECK(text.find('\n', 14) == text.size() - 2);
  auto back = ordered_json::parse(text.substr(text.find("data: ") + 6));
  CHECK(back["events"][0]["what"] == "standby n1: a\n\ndata: {}\xef\xbf\xbd<b>");
  CHECK(back["events"][0]["user"] == "eve");
}

TEST_CASE("what nodes say of themselves has its judgement with it") {
  screens::known k;
  ask_node links{{}, about::links, {}, 0}, devices{{}, about::devices, {}, 0};
  node_facts facts;
  facts.silent = {node_name{"n3"}};
  facts.paths = {{node_name{"n1"}, node_name{"n2"}, true, true, std::chrono::microseconds{300}, 10, 0},
                 {node_name{"n1"}, node_name{"n3"}, false, false, {}, 0, 0}};
  facts.devices = {{node_name{"n1"}, device_name{"power"}, {node_name{"n2"}}, false, "no route", {}, ""}};
  CHECK(web::facts_json(k, links, {}) == ordered_json{{"about", "links"}, {"why_not", ""}});
  k.hear(links, facts);
  k.hear(devices, facts);
  auto told = web::facts_json(k, links, {});
  CHECK(told["silent"] == "n3");
  CHECK(told["nodes"] == ordered_json::array({"n1", "n2", "n3"}));
  CHECK(told["paths"][0]["text"] == "0.3ms");
  CHECK(told["paths"][1]["up"] == false);
  told = web::facts_json(k, devices, {});
  CHECK(told["devices"][0]["is"] == "bad");
  CHECK(told["devices"][0]["notes"][0]["text"] == "cannot be used from n1: no route");
  CHECK(told["seen"][0]["when"] == "not checked yet");
}

TEST_CASE("the worst finding about a resource, node or device is its label") {
  auto k = two_nodes();
  const node_name n1{"n1"}, n2{"n2"};
  const device_name power{"power"};
  const ask_node devices{{}, about::devices, {}, 0};
  k.hear(devices, node_facts{.devices = {{n1, power, {n2}, true, "", std::chrono::seconds{3}, ""}}});
  const auto labels_with = [&](const finding& f) {
    const std::vector<problem> problems{{describe({.kind = finding_kind::other}), {describe(f)}, urgency::critical}};
    k.status->health = health_report{problems};
    const auto cluster = page_of(k);
    const auto facts = web::facts_json(k, devices, problems);
    CHECK(facts["devices"][0]["is"] == facts["seen"][0]["is"]);
    return std::vector<std::string>{cluster["services"][0]["is"], cluster["nodes"][1]["is"], facts["seen"][0]["is"]};
  };
  using texts = std::vector<std::string>;
  const resource_name db{"db"};
  CHECK(labels_with({.kind = finding_kind::fence_target_failing, .node = n2, .device = power}) ==
        texts{"good", "good", "bad"});
  CHECK(labels_with({.kind = finding_kind::node_avoided, .node = n2, .resource = db}) == texts{"bad", "good", "good"});
  CHECK(labels_with({.kind = finding_kind::disk_space_low, .node = n2}) == texts{"good", "bad", "good"});
  CHECK(labels_with({.kind = finding_kind::not_monitored, .resources = {db}}) == texts{"good", "good", "good"});
}

TEST_CASE("an outage that lasts is named after the resources that are still down") {
  auto k = two_nodes();
  auto& o = k.status->cluster->outages.emplace_back().what;
  o.resources = {{.resource = resource_name{"db"}, .is = outages::service_state::serving},
                 {.resource = resource_name{"mail"}, .is = outages::service_state::down}};
  o.affected = 2;
  o.down = 1;
  CHECK(web::failovers_json(k)[0]["resources"] == "mail");
  o.resources[1].is = outages::service_state::serving;
  o.down = 0;
  CHECK(web::failovers_json(k)[0]["resources"] == "db, mail");
}

} // namespace troupe::web_told_test
