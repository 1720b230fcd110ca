#include "actors/alerts/news.hpp"

#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/address_steps.hpp"
#include "actors/cluster/testing/script.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/published.hpp"

#include <doctest/doctest.h>

namespace troupe::news_test {

using namespace alerts;
using command::act_end;
using enum config::alert_event;
using facts = std::map<std::string, std::string>;

config::cluster with_alerts() {
  auto c = cluster::test::three_nodes();
  c.alerts.push_back({.name = config::alert_name{"all"},
                      .program = "/a",
                      .url = {},
                      .recipients = {},
                      .events = {node, fencing, resource, attribute},
                      .params = {},
                      .timestamp_format = {},
                      .timeout = std::chrono::seconds{1}});
  c.alerts.push_back(c.alerts.front());
  c.alerts.back().name = config::alert_name{"nodes"};
  c.alerts.back().events = {node};
  return c;
}

struct listener : cluster::test::script {
  news reader;

  listener()
    : script(with_alerts()) {
    reader.configure(s.config().value);
    assemble();
  }
  // Of the last command, as a node sees it that has only a snapshot.
  [[nodiscard]] std::vector<event> heard() const {
    auto restored = cluster::decode_snapshot(cluster::encode_snapshot(s)).value();
    const auto* kept = restored.find(cluster::news_key{s.index()});
    return kept != nullptr ? reader.of(s.index(), kept->value) : std::vector<event>{};
  }
  [[nodiscard]] event one() const {
    auto all = heard();
    REQUIRE(all.size() == 1);
    return all[0];
  }
  void has_told(const char* alert) {
    say(command::attributes{
        {{{}, command::lifetime::forever, std::string("alerts/") + alert, std::to_string(s.index().value)}}});
  }
  [[nodiscard]] const cluster::table<cluster::news_key>& kept() const { return s.all<cluster::news_key>(); }
};

TEST_CASE("the expiry of a lease is sent as a failed monitor of each address, and a lapse is not sent") {
  listener l;
  auto c = with_alerts();
  c.resources.push_back(cluster::test::address_resource());
  REQUIRE(l.operator_says(command::config_set{l.s.version_of(cluster::configuration_key{}), c}) == refusal::none);
  for (const auto* name : {"n1", "n2", "n3"}) l.probe(name, "vip");
  l.run("vip", "n1");
  cluster::test::lapse(l, "n1", "n2");
  CHECK(l.heard().empty());
  cluster::test::lapse(l, "n1", "n3");
  const auto e = l.one();
  CHECK(e.kind == resource);
  CHECK(e.node == "n1");
  CHECK(e.text == "monitor of vip failed on n1: the address lease expired");
  CHECK(e.facts.at("rc") == "7");
}

TEST_CASE("nodes come and go") {
  listener l;
  l.lose("n2");
  auto e = l.one();
  CHECK(e.text == "Node n2 is lost: silent");
  CHECK(e.kind == node);
  CHECK(e.facts == facts{{"desc", "lost"}, {"nodeid", "2"}});
  l.join("n2");
  CHECK(l.one().facts.at("desc") == "member");
}

TEST_CASE("the loss after which services keep off a node says so") {
  listener l;
  for (unsigned boot : {2U, 3U}) {
    l.lose("n2");
    CHECK(l.one().text == "Node n2 is lost: silent");
    l.join("n2", boot);
  }
  l.lose("n2");
  CHECK(l.one().text ==
        "Node n2 is lost: silent. This is its third loss within an hour, so resources avoid it for one hour");
  l.lose("n3");
  CHECK(l.one().text == "Node n3 is lost: silent");
}

TEST_CASE("an operation is told with the words of its act") {
  listener l;
  l.start("db", "n1");
  CHECK(l.heard().empty());
  l.report("n1",
           {command::act_done{resource_name{"db"}, 0, l.open_act("db", "n1"), act_end::failed, 5, "no database"}});
  auto e = l.one();
  CHECK(e.text == "start of db failed on n1: no database");
  CHECK(e.node == "n1");
  CHECK(e.facts.at("task") == "start");
  CHECK(e.facts.at("rc") == "5");
  CHECK(e.facts.at("status") == "4");
  CHECK(e.facts.at("target_rc") == "0");

  l.run("redis", "n1");
  CHECK(l.one().facts.at("desc") == "ok");
  l.start("redis", "n2");
  l.done("redis", "n2", act_end::not_run);
  CHECK(l.heard().empty());
  l.start("redis", "n3"); // its agent has refused, and left nothing to stop
  l.report("n3",
           {command::act_done{resource_name{"redis"}, 0, l.open_act("redis", "n3"), act_end::not_run, 6, "no ip"}});
  CHECK(l.one().text == "start of redis failed on n3: no ip");
  l.stop("db", "n1");
  l.done("db", "n1", act_end::stuck);
  CHECK(l.one().text == "stop of db failed on n1: Timed Out");
}

TEST_CASE("a monitor tells when its answer changes") {
  listener l;
  l.run("db", "n1");
  l.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "it is gone"}});
  CHECK(l.one().text == "monitor of db failed on n1: it is gone");
  CHECK(l.one().facts.at("task") == "monitor");
  l.clock += std::chrono::seconds{1};
  l.say(command::tick{});
  CHECK(l.one().text == "Outage 1: db is down. Cause: db failed on n1: it is gone");
}

TEST_CASE("nobody is told of our own notes") {
  listener l;
  l.say(command::attributes{
      {{{}, command::lifetime::forever, "alerts/mail", "12"}, {node_name{"n1"}, {}, "master-db", "10"}}});
  CHECK(l.one().facts == facts{{"attribute_name", "master-db"}, {"attribute_value", "10"}});
}

TEST_CASE("fencing, and not the machine that has booted anew") {
  listener l;
  l.run("db", "n3");
  l.lose("n3");
  l.attempt("n3");
  l.say(command::fence_failed{node_name{"n3"}, l.attempt_id("n3"), ""});
  CHECK(l.one().facts.at("rc") == "1");
  l.attempt("n3");
  l.prove("n3");
  CHECK(l.one().text == "Fencing of n3 succeeded: off, read back as off");
  l.join("n1", 2);
  CHECK(l.one().kind == node);
  l.lose("n2");
  const node_name n2{"n2"};
  l.operator_says(command::fence_proof{n2, l.node("n2").boot, config::proof_kind::operator_word, {}, "burnt"});
  CHECK(l.one().text == "An operator confirmed that n2 is off (reason: burnt)");
}

TEST_CASE("a death that is only assumed is told as no fencing") {
  listener l;
  auto unfenced = with_alerts();
  unfenced.devices.clear();
  unfenced.fencing = config::fencing_policy::off;
  REQUIRE(l.say(command::config_set{l.s.version_of(cluster::configuration_key{}), unfenced}) == refusal::none);
  l.lose("n3");
  l.say(command::fence_proof{node_name{"n3"}, l.node("n3").boot, config::proof_kind::assumed, {}, ""});
  CHECK(l.one().text == "Node n3 is assumed to be off, because fencing is disabled");
  CHECK(l.one().kind == node);
}

TEST_CASE("news stay until all who want them have told them") {
  listener l;
  l.run("db", "n1");
  CHECK(l.kept().size() == 4);
  l.has_told("all");
  CHECK(l.kept().size() == 3); // the joins
  l.has_told("nodes");
  CHECK(l.kept().empty());
}

TEST_CASE("beyond their limit the oldest go, and the gap is marked") {
  listener l;
  auto more = [&] { l.say(command::attributes{{{node_name{"n1"}, {}, "count", std::to_string(l.s.index().value)}}}); };
  while (l.kept().size() < cluster::max_kept_news) more();
  CHECK_FALSE(l.kept().begin()->second.value.after_gap);
  more();
  CHECK(l.kept().size() == cluster::max_kept_news);
  CHECK(l.kept().begin()->second.value.after_gap);
}

TEST_CASE("a fence device is reported when it fails and when it works again") {
  listener l;
  auto fenced = with_alerts();
  fenced.fencing = config::fencing_policy::devices;
  auto& power = fenced.devices.emplace_back();
  power.name = device_name{"power"};
  power.agent = "fence_x";
  power.targets = {node_name{"n2"}};
  power.timeout = power.budget = std::chrono::seconds{20};
  REQUIRE(l.say(command::config_set{l.s.version_of(cluster::configuration_key{}), fenced}) == refusal::none);
  auto note = [&](std::optional<std::string> cause) {
    command::findings_changed change{node_name{"n1"}, l.session("n1"), command::finding_source::devices};
    (cause ? change.raised : change.cleared)
        .push_back(console::to_published(
            {.kind = console::finding_kind::fence_device_failing, .device = power.name, .cause = cause.value_or("")}));
    l.say(change);
  };
  note("no route");
  CHECK(l.one().type == agents::alert::event_type::device_unusable);
  note("no login");
  CHECK(l.heard().empty());
  note({});
  CHECK(l.one().type == agents::alert::event_type::device_usable);
}

TEST_CASE("a warning is sent when it begins and when it ends, and a notice never") {
  listener l;
  const node_name n2{"n2"};
  auto report = [&](console::finding_kind kind, const char* cause, bool raised) {
    command::findings_changed change{n2, l.session("n2")};
    (raised ? change.raised : change.cleared)
        .push_back(console::to_published({.kind = kind, .node = n2, .cause = cause}));
    REQUIRE(l.say(change, "n2") == refusal::none);
  };
  report(console::finding_kind::history_not_written, "no space", true);
  CHECK(l.one().type == agents::alert::event_type::warning_raised);
  CHECK(l.one().node == "n2");
  CHECK(l.one().facts.at("finding") == "history-not-written");
  report(console::finding_kind::history_not_written, "read-only", true);
  CHECK(l.heard().empty());
  report(console::finding_kind::disk_slow, "", true);
  CHECK(l.heard().empty());
  report(console::finding_kind::history_not_written, "read-only", false);
  CHECK(l.one().type == agents::alert::event_type::warning_cleared);
}

} // namespace troupe::news_test
