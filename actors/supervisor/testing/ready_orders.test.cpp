// What waits for what: groups, orders, clones, and what must be apart.
#include "actors/supervisor/testing/planned.hpp"
#include "messages/config/model.hpp"

namespace troupe::supervisor::ready_test {

TEST_CASE("a group starts in its order, stops in the inverse one, and recovers from its failed member on") {
  auto config = of({plain("a"), plain("b"), plain("c")});
  config.groups = {{config::group_name{"g"}, {resource_name{"a"}, resource_name{"b"}, resource_name{"c"}}, {}}};
  planned c(config);
  for (auto r : {"a", "b", "c"}) c.assign(r, {"n1"});
  CHECK(c.settle() == lines{"start a n1", "start b n1", "start c n1"});
  c.monitor_fails("b", "n1");
  CHECK(c.settle() == lines{"stop c n1", "stop b n1", "start b n1", "start c n1"});
  for (auto r : {"a", "b", "c"}) c.assign(r, {"n2"});
  CHECK(c.settle() == lines{"stop c n1", "stop b n1", "stop a n1", "start a n2", "start b n2", "start c n2"});
}

TEST_CASE("a mandatory order holds across nodes and both ways; an optional one only while both move") {
  SUBCASE("mandatory") {
    auto config = of({plain("db"), plain("web")});
    config.orders = {ordered("db", "web")};
    planned c(config);
    c.assign("web", {"n2"});
    CHECK(c.go().empty());
    CHECK(c.waits("web") == hold::predecessor);
    c.assign("db", {"n1"});
    CHECK(c.settle() == lines{"start db n1", "start web n2"});
    c.monitor_fails("db", "n1");
    CHECK(c.settle() == lines{"stop web n2", "stop db n1", "start db n1", "start web n2"});
    c.assign("db", {});
    CHECK(c.settle() == lines{"stop web n2", "stop db n1"});
  }
  SUBCASE("without its inverse") {
    auto config = of({plain("db"), plain("web")});
    config.orders = {ordered("db", "web")};
    config.orders[0].symmetrical = false;
    planned c(config);
    c.assign("db", {"n1"});
    c.assign("web", {"n2"});
    c.settle();
    c.monitor_fails("db", "n1");
    CHECK(c.settle() == lines{"stop db n1", "start db n1"});
  }
  SUBCASE("optional") {
    auto config = of({plain("db"), plain("web")});
    config.orders = {ordered("db", "web", config::order_kind::optional)};
    planned c(config);
    c.assign("db", {"n1"});
    c.assign("web", {"n2"});
    CHECK(c.settle() == lines{"start db n1", "start web n2"});
    c.monitor_fails("db", "n1");
    CHECK(c.settle() == lines{"stop db n1", "start db n1"}); // web stays
    c.assign("db", {});
    c.settle();
    c.monitor_fails("web", "n2");
    CHECK(c.settle() == lines{"stop web n2", "start web n2"}); // db is nowhere: it is not waited for
  }
}

// db's node is lost and proved dead; web, which needs it, runs on another one.
planned bereft() {
  auto config = of({plain("db"), plain("web")});
  config.orders = {ordered("db", "web")};
  planned c(config);
  c.assign("db", {"n1"});
  c.assign("web", {"n3"});
  c.settle();
  c.tell(&script::lose, "n1");
  c.tell(&script::attempt, "n1", "n2");
  c.tell(&script::prove, "n1", "n2");
  return c;
}

TEST_CASE("what was lost starts again when all that ran on it has stopped, so that this starts anew") {
  SUBCASE("on another node") {
    auto c = bereft();
    c.assign("db", {"n2"});
    CHECK(c.go() == lines{"stop web n3"});
    CHECK(c.waits("db") == hold::ordered_stop);
    c.end("web", "n3");
    CHECK(c.settle() == lines{"start db n2", "start web n3"});
  }
  SUBCASE("nobody waits for what must not be touched") {
    auto c = bereft();
    c.operator_says(
        command::directive{.kind = command::directive_kind::maintenance, .subject = "web", .note = "why not"});
    c.note();
    c.assign("db", {"n2"});
    CHECK(c.settle() == lines{"start db n2"});
  }
  SUBCASE("nor for a stop that has failed") {
    auto c = bereft();
    c.go();
    c.end("web", "n3", command::act_end::failed, 1);
    c.assign("db", {"n2"});
    CHECK(c.settle() == lines{"start db n2"});
  }
}

TEST_CASE("what runs behind one that cannot be stopped starts anew as well, whichever report comes first") {
  auto config = of({plain("db"), plain("app"), plain("web"), plain("proxy")});
  config.orders = {ordered("db", "app"), ordered("app", "web"), ordered("web", "proxy")};
  planned c(config);
  c.assign("db", {"n1"});
  c.assign("app", {"n2"});
  c.assign("web", {"n3"});
  c.assign("proxy", {"n3"});
  c.settle();
  c.tell(&script::lose, "n1");
  c.tell(&script::attempt, "n1", "n3");
  c.tell(&script::prove, "n1", "n3");
  c.tell(&script::lose, "n2");
  c.assign("db", {"n3"});
  CHECK(c.go() == lines{"stop proxy n3"});
  c.end("proxy", "n3");
  CHECK(c.go() == lines{"stop web n3"});
  c.end("web", "n3");
  CHECK(c.go() == lines{"start db n3"});
}

TEST_CASE("a dependent of a clone needs one instance to stay, and all that were not tried in vain to start") {
  auto cache = plain("cache");
  cache.clone = config::clone_options{};
  auto config = of({cache, plain("web")});
  config.orders = {ordered("cache", "web")};
  planned c(config);
  c.assign("cache", {"n1", "n2", "n3"});
  c.assign("web", {"n1"});
  c.go();
  c.end("cache", "n1");
  CHECK(c.go().empty());
  c.end("cache", "n2");
  c.end("cache", "n3", command::act_end::failed, 1);
  CHECK(c.go() == lines{"stop cache n3", "start web n1"});
  c.settle();
  c.monitor_fails("cache", "n1");
  CHECK(c.settle() == lines{"stop cache n1", "start cache n1"});
}

TEST_CASE("interleaved clones wait for the instance on their own node") {
  auto cache = plain("cache"), api = plain("api");
  cache.clone = config::clone_options{};
  api.clone = config::clone_options{};
  api.clone->interleave = true;
  auto config = of({cache, api});
  config.orders = {ordered("cache", "api")};
  planned c(config);
  c.assign("cache", {"n1", "n2"});
  c.assign("api", {"n1", "n2"});
  CHECK(c.go() == lines{"start cache n1", "start cache n2"});
  c.end("cache", "n2");
  CHECK(c.go() == lines{"start api n2"});
  c.settle();
  c.monitor_fails("cache", "n1");
  CHECK(c.settle() == lines{"stop api n1", "stop cache n1", "start cache n1", "start api n1"});
}

// A broker on every node, and the address of one; with `more` beside them.
config::cluster brokers(std::vector<config::resource> more = {}) {
  auto broker = plain("broker");
  broker.clone = config::clone_options{};
  more.push_back(broker);
  more.push_back(plain("address"));
  auto config = of(more);
  config.orders = {ordered("broker", "address")};
  config.colocations = {{.what = "address", .what_role = {}, .with = "broker", .with_role = {}}};
  return config;
}

TEST_CASE("who must be with a clone and comes after it needs the instance beside it") {
  planned c(brokers());
  c.assign("broker", {"n1", "n2", "n3"});
  c.assign("address", {"n2"});
  CHECK(c.go() == lines{"start broker n1", "start broker n2", "start broker n3"});
  c.end("broker", "n1");
  CHECK(c.go().empty()); // not beside another one
  CHECK(c.waits("address") == hold::predecessor);
  c.end("broker", "n2");
  CHECK(c.go() == lines{"start address n2"}); // n3 may take hours
  c.end("address", "n2");
  c.end("broker", "n3");
  c.monitor_fails("broker", "n1");
  CHECK(c.settle() == lines{"stop broker n1", "start broker n1"});
  c.monitor_fails("broker", "n2");
  CHECK(c.go() == lines{"stop address n2"});
  c.assign("address", {"n3"});
  c.end("address", "n2");
  CHECK(c.go() == lines{"start address n3", "stop broker n2"});
}

TEST_CASE("so do a group with it, who is with it by way of others, and a clone that does not interleave") {
  auto proxy = plain("proxy");
  proxy.clone = config::clone_options{};
  auto config = brokers({proxy, plain("disk"), plain("web")});
  config.groups = {{config::group_name{"site"}, {resource_name{"address"}, resource_name{"web"}}, {}}};
  config.colocations = {{.what = "site", .what_role = {}, .with = "proxy", .with_role = {}},
                        {.what = "proxy", .what_role = {}, .with = "broker", .with_role = {}}};
  config.orders = {ordered("broker", "proxy"), ordered("proxy", "site"), ordered("broker", "disk")};
  planned c(config);
  for (auto r : {"broker", "proxy"}) c.assign(r, {"n1", "n2"});
  for (auto r : {"address", "web"}) c.assign(r, {"n1"});
  c.assign("disk", {"n1"}); // it comes after any broker
  c.settle();
  c.monitor_fails("broker", "n1");
  CHECK(c.settle() == lines{"stop web n1", "stop address n1", "stop proxy n1", "stop broker n1", "start broker n1",
                            "start proxy n1", "start address n1", "start web n1"});
}

TEST_CASE("the address of who is promoted follows that one, and goes while its own instance is down") {
  auto config = brokers();
  auto& broker = config.resources[1];
  broker.promotable = config::promotable_options{.max = 2};
  config.colocations[0].with_role = role::promoted;
  config.orders[0].first_action = action::promote;
  planned c(config);
  command::assignment a{resource_name{"broker"},
                        {{node_name{"n1"}, 0, role::promoted}, {node_name{"n2"}, 0, role::promoted}}};
  c.say(command::assigned{{a}});
  c.note();
  c.assign("address", {"n1"});
  CHECK(c.settle() ==
        lines{"start broker n1", "start broker n2", "promote broker n1", "promote broker n2", "start address n1"});
  c.monitor_fails("broker", "n2");
  CHECK(c.settle() == lines{"demote broker n2", "stop broker n2", "start broker n2", "promote broker n2"});
  c.monitor_fails("broker", "n1");
  CHECK(c.go() == lines{"stop address n1"});
}

config::cluster db_and_web_apart() {
  auto c = of({plain("db"), plain("web")});
  config::colocation k;
  k.what = "db";
  k.with = "web";
  k.weight = score::minus_infinity();
  c.colocations = {k};
  return c;
}

TEST_CASE("of two that must be apart, and are assigned to one node for a moment, the kernel lets one start") {
  planned c(db_and_web_apart());
  c.assign("db", {"n1"});
  c.assign("web", {"n1"});
  auto db = advise(c.s, resource_name{"db"}), web = advise(c.s, resource_name{"web"});
  CHECK(c.say(db.steps.at(0).what) == refusal::none);
  CHECK(c.say(web.steps.at(0).what) == refusal::stale_if);
}

TEST_CASE("a stop is void when somebody who needs it is found beside it meanwhile") {
  auto config = of({plain("db"), plain("web")});
  config.orders = {ordered("db", "web")};
  planned c(config);
  c.assign("db", {"n1"});
  c.assign("web", {"n1"});
  c.settle();
  c.probe("n3", "db", finding::started);
  auto stop = advise(c.s, resource_name{"db"}).steps.at(0).what;
  c.probe("n3", "web", finding::started);
  CHECK(c.say(stop) == refusal::stale_if);
}

TEST_CASE("what must be apart waits until the other one has gone") {
  planned c(db_and_web_apart());
  c.assign("db", {"n1"});
  c.assign("web", {"n2"});
  c.settle();
  c.assign("db", {"n3"});
  c.assign("web", {"n1"});
  CHECK(c.go() == lines{"stop db n1", "stop web n2"});
  c.end("web", "n2");
  CHECK(c.go().empty());
  CHECK(c.waits("web") == hold::kept_apart);
  c.end("db", "n1");
  CHECK(c.settle() == lines{"start db n3", "start web n1"});
}

TEST_CASE("what must be apart waits until the other one was looked for there: the system may have started it") {
  planned c(db_and_web_apart());
  c.assign("db", {"n2"});
  c.settle();
  c.lose("n1");
  c.join("n1", 2);
  c.note();
  c.probe("n1", "web");
  c.note();
  c.assign("web", {"n1"});
  CHECK(c.go().empty());
  CHECK(c.waits("web") == hold::not_probed);
  c.probe("n1", "db");
  c.note();
  CHECK(c.settle() == lines{"start web n1"});
}

TEST_CASE("whoever waits for the stop of one that need not stop any more goes on at once") {
  auto config = of({plain("b"), plain("c"), plain("d"), plain("e")});
  config.orders = {ordered("b", "c", config::order_kind::optional), ordered("d", "c"), ordered("c", "e")};
  planned c(config);
  c.assign("b", {"n1"});
  c.assign("c", {"n2"});
  c.assign("d", {"n1"});
  c.assign("e", {"n3"});
  c.settle();
  c.monitor_fails("d", "n1");
  CHECK(c.go() == lines{"stop e n3"}); // then c, then d
  c.monitor_fails("b", "n1");
  CHECK(c.go().empty());
  CHECK(c.waits("b") == hold::ordered_stop); // for c
  c.monitor_is_well_again("d", "n1");
  CHECK(c.go() == lines{"stop b n1"}); // c stays
}

TEST_CASE("one of many behind the same concerns that one, not the others") {
  for (auto kind : {config::order_kind::mandatory, config::order_kind::optional}) {
    auto config = of({plain("a"), plain("b"), plain("c"), plain("hub")});
    for (auto leaf : {"a", "b", "c"}) config.orders.push_back(ordered("hub", leaf, kind));
    ordering known(config::model{config});
    CHECK(known.concerned({resource_name{"b"}}) == std::vector{resource_name{"b"}, resource_name{"hub"}});
    CHECK(known.concerned({resource_name{"hub"}}).size() == 4);
  }
}

TEST_CASE("who needs a clone that is up is left alone while its only instance is demoted") {
  auto cache = plain("cache");
  cache.promotable = config::promotable_options{};
  auto config = of({cache, plain("site")});
  config.orders = {ordered("cache", "site")};
  planned c(config);
  c.assign("cache", {"n1"}, role::promoted);
  c.assign("site", {"n1"});
  c.settle();
  command::assignment a{resource_name{"cache"}, {{node_name{"n1"}}, {node_name{"n2"}, 0, role::promoted}}};
  c.say(command::assigned{{a}});
  c.note();
  CHECK(c.go() == lines{"demote cache n1", "start cache n2"});
  CHECK(c.settle() == lines{"promote cache n2"});
}

} // namespace troupe::supervisor::ready_test
