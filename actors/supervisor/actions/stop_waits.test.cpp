// An order holds through an inactive resource. testing/all_orders.test.cpp checks all small graphs.
#include "actors/scheduler/native/fixture.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::stop_waits_test {

using namespace ready_test;

// fs and db run, and vip in between does not.
struct with_gap : planned {
  explicit with_gap(config::cluster c, const char* db_node = "n1")
    : planned(std::move(c)) {
    for (const auto* r : {"fs", "vip"}) assign(r, {"n1"});
    assign("db", {db_node});
    run("fs", "n1");
    run("db", db_node);
    ready.begin(s);
  }
};

config::cluster as_group() {
  auto c = of({plain("fs"), plain("vip"), plain("db")});
  c.groups = {scheduler::native_fixture::group("g", {"fs", "vip", "db"})};
  return c;
}

config::cluster as_chain() {
  auto c = of({plain("fs"), plain("vip"), plain("db")});
  c.orders = {ordered("fs", "vip"), ordered("vip", "db")};
  return c;
}

TEST_CASE("a group that moves after its middle member is gone stops in order") {
  with_gap c(as_group());
  for (const auto* r : {"fs", "vip", "db"}) c.assign(r, {"n2"});
  CHECK(c.go() == lines{"stop db n1"});
  CHECK(c.waits("fs") == hold::ordered_stop);
  c.end("db", "n1");
  CHECK(c.settle() == lines{"stop fs n1", "start fs n2", "start vip n2", "start db n2"});
}

TEST_CASE("a stop waits for an unclean dependent behind an inactive resource, and a start does not") {
  with_gap c(as_chain(), "n2");
  c.tell(&script::lose, "n2");
  SUBCASE("stop") {
    c.assign("fs", {});
    CHECK(c.go().empty());
    c.tell(&script::attempt, "n2", "n3");
    c.tell(&script::prove, "n2", "n3");
    CHECK(c.go() == lines{"stop fs n1"});
  }
  SUBCASE("start") {
    c.stop("fs", "n1");
    c.end("fs", "n1");
    CHECK(c.go() == lines{"start fs n1"});
  }
}

TEST_CASE("an optional order does not delay a recovery once the fencing of the dependent's node has failed") {
  auto all = of({plain("db"), plain("fs")});
  all.orders = {ordered("fs", "db", config::order_kind::optional)};
  planned c(all);
  c.assign("fs", {"n1"});
  c.assign("db", {"n2"});
  c.settle();
  c.tell(&script::lose, "n2");
  c.assign("db", {"n3"});
  c.monitor_fails("fs", "n1");
  c.tell(&script::attempt, "n2", "n3");
  CHECK(c.go().empty());
  REQUIRE(c.say(command::fence_failed{node_name{"n2"}, c.attempt_id("n2"), "no answer"}, "n3") == refusal::none);
  c.note();
  CHECK(c.settle() == lines{"stop fs n1", "start fs n1"});
}

TEST_CASE("the drain of a rebooted node does not wait for the dependent that awaits its fencing") {
  for (const auto kind : {config::order_kind::mandatory, config::order_kind::optional})
    for (const bool migrates : {false, true}) {
      CAPTURE(migrates);
      auto all = of({plain("db"), plain("fs")});
      all.resources[0].accepts = {config::proof_kind::power};
      if (migrates) all.resources[1].migrate = 5min;
      all.orders = {ordered("fs", "db", kind)};
      planned c(all);
      for (const auto* r : {"fs", "db"}) c.assign(r, {"n1"});
      c.settle();
      c.join("n1", 2);
      for (const auto* r : {"fs", "db"}) c.probe("n1", r);
      c.ready.begin(c.s);
      REQUIRE(c.settle() == lines{"start fs n1"});
      for (const auto* r : {"fs", "db"}) c.assign(r, {"n2"});
      CHECK(c.settle() == lines{"stop fs n1", "start fs n2"});
      CHECK(c.waits("db") == hold::unclean);
    }
}

TEST_CASE("a stop waits for a dependent behind an unmanaged resource only if that dependent stops too") {
  planned c(as_chain());
  for (const auto* r : {"fs", "vip", "db"}) c.assign(r, {"n1"});
  c.settle();
  c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "vip"});
  c.note();
  c.monitor_fails("fs", "n1");
  CHECK(c.settle() == lines{"stop fs n1", "start fs n1"});
  for (const auto* r : {"fs", "db"}) c.assign(r, {});
  CHECK(c.go() == lines{"stop db n1"});
}

void maintain(planned& c, const char* subject, bool lifted = false) {
  c.operator_says(
      command::directive{.kind = command::directive_kind::maintenance, .subject = subject, .lifted = lifted});
  c.note();
}

TEST_CASE("a healthy resource does not stop below a running dependent that is unmanaged") {
  auto config = as_group();
  SUBCASE("in a group") {}
  SUBCASE("by orders") {
    config = as_chain();
  }
  planned c(config);
  for (const auto* r : {"fs", "vip", "db"}) c.assign(r, {"n1"});
  c.settle();
  maintain(c, "db");
  for (const auto* r : {"fs", "vip"}) c.assign(r, {});
  CHECK(c.go().empty());
  const auto waiting = c.ready.waiting().at(resource_name{"vip"}).front();
  CHECK(waiting.resource.text == "db");
  CHECK(waiting.for_unmanaged);
  maintain(c, "db", true);
  CHECK(c.settle() == lines{"stop db n1", "stop vip n1", "stop fs n1"});
}

TEST_CASE("an unmanaged dependent does not delay a recovery") {
  planned c(as_chain());
  for (const auto* r : {"fs", "vip", "db"}) c.assign(r, {"n1"});
  c.settle();
  maintain(c, "db");
  c.monitor_fails("fs", "n1");
  CHECK(c.settle() == lines{"stop vip n1", "stop fs n1", "start fs n1", "start vip n1"});
}

TEST_CASE("an unmanaged dependent does not delay the stop of a resource that has lost its ticket") {
  auto config = as_chain();
  config.tickets.push_back({"site", "fs"});
  planned c(config);
  c.operator_says(command::ticket_set{"site", command::ticket_state::granted});
  c.note();
  for (const auto* r : {"fs", "vip", "db"}) c.assign(r, {"n1"});
  c.settle();
  maintain(c, "db");
  c.operator_says(command::ticket_set{"site", command::ticket_state::revoked});
  c.note();
  c.assign("fs", {});
  CHECK(c.settle() == lines{"stop vip n1", "stop fs n1"});
}

TEST_CASE("an instance that others could replace still waits for a leaving dependent on its node") {
  auto config = of({plain("app"), plain("data"), plain("spare")});
  config.orders = {ordered("data", "app")};
  const char* other = "spare";
  SUBCASE("an alternative") {
    config.orders[0].or_first = {"spare"};
  }
  SUBCASE("an instance of a clone") {
    config.resources[1].clone.emplace();
    other = "data";
  }
  planned c(config);
  c.run(other, "n2");
  for (const auto* r : {"data", "app"}) c.run(r, "n1");
  c.assign("data", {});
  c.assign(other, {"n2"});
  c.assign("app", {"n2"});
  c.ready.begin(c.s);
  CHECK(c.go() == lines{"stop app n1"});
  c.end("app", "n1");
  CHECK(std::ranges::count(c.settle(), "stop data n1") == 1);
}

TEST_CASE("a stop is refused if a dependent is found behind an inactive resource in the meantime") {
  with_gap c(as_group());
  c.stop("db", "n1");
  c.done("db", "n1");
  c.assign("fs", {});
  const auto stop = advise(c.s, resource_name{"fs"}).steps.at(0).what;
  c.probe("n1", "db", finding::started);
  CHECK(c.say(stop) == refusal::stale_if);
}

TEST_CASE("an adopted resource waits for the probe of a dependent behind an inactive one") {
  planned c(of({}));
  c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), as_group()});
  c.note();
  for (const auto* n : {"n1", "n2", "n3"}) c.tell(&script::probe, n, "vip", finding::not_held);
  c.tell(&script::probe, "n1", "fs", finding::started);
  c.assign("fs", {});
  CHECK(c.go().empty());
  CHECK(c.waits("fs") == hold::not_probed);
  c.tell(&script::probe, "n1", "db", finding::not_held);
  CHECK(c.go() == lines{"stop fs n1"});
}

TEST_CASE("a live migration waits for a dependent behind an inactive resource") {
  auto config = as_chain();
  std::ranges::find(config.resources, resource_name{"fs"}, &config::resource::name)->migrate = 5min;
  with_gap c(config);
  c.assign("fs", {"n2"});
  CHECK(c.go() == lines{"stop db n1"});
  c.end("db", "n1");
  CHECK(c.go() == lines{"stop fs n1"});
  CHECK(c.held("fs", "n2") != nullptr);
}

TEST_CASE("a dependent of a clone does not wait for an instance that an order keeps down") {
  auto config = of({plain("db"), plain("proxy"), plain("app")});
  for (auto& r : config.resources)
    if (r.name.text != "app") r.clone.emplace().interleave = true;
  config.orders = {ordered("db", "proxy"), ordered("proxy", "app")};
  planned c(config);
  c.assign("db", {"n1", "n2"});
  c.assign("proxy", {"n1", "n2"});
  c.assign("app", {"n1"});
  c.go();
  c.end("db", "n1");
  REQUIRE(c.go() == lines{"start proxy n1"});
  c.end("proxy", "n1");
  CHECK(c.go().empty());
  c.assign("db", {"n1"});
  CHECK(std::ranges::count(c.go(), "start app n1") == 1);
}

} // namespace troupe::supervisor::stop_waits_test
