#include "tools/web/told.hpp"

#include <doctest/doctest.h>

namespace troupe::web_told_test {

using namespace troupe::console;
using nlohmann::ordered_json;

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

TEST_CASE("the page is told how well each thing is, by the words of its style") {
  auto told = web::cluster_json(two_nodes());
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
  CHECK_FALSE(told.contains("folded"));
}

TEST_CASE("the page shows a lost node as one problem, with nothing running on it") {
  auto k = two_nodes();
  k.status->cluster->services.pop_back();
  k.status->cluster->members[1].here = presence::lost;
  auto told = web::cluster_json(k);
  CHECK(told["headline"] == "CRITICAL: 1 problem");
  CHECK(told["findings"][0]["kind"] == "node-unclean");
  CHECK(told["services"][0]["runs_on"] == "-");
  CHECK(told["nodes"][1]["holds"][0]["how"] == "unknown");
}

TEST_CASE("who cannot be reached is told as trouble, with what was known before") {
  screens::known k;
  k.trouble = "cannot reach the daemon";
  CHECK(web::cluster_json(k) == ordered_json{{"trouble", "cannot reach the daemon"}});
  auto before = two_nodes();
  before.hear(failed{"it ends"});
  auto told = web::cluster_json(before);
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
  CHECK(web::facts_json(k, links) == ordered_json{{"about", "links"}, {"why_not", ""}});
  k.hear(links, facts);
  k.hear(devices, facts);
  auto told = web::facts_json(k, links);
  CHECK(told["silent"] == "n3");
  CHECK(told["nodes"] == ordered_json::array({"n1", "n2", "n3"}));
  CHECK(told["paths"][0]["text"] == "0.3ms");
  CHECK(told["paths"][1]["is"] == "bad");
  told = web::facts_json(k, devices);
  CHECK(told["devices"][0]["is"] == "bad");
  CHECK(told["devices"][0]["notes"][0]["text"] == "cannot be used from n1: no route");
  CHECK(told["seen"][0]["when"] == "not checked yet");
}

} // namespace troupe::web_told_test
