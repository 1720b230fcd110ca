// Whose turn it is; in which order a lone node stops; when it knows that it is alone.
#include "actors/cluster/testing/script.hpp"
#include "actors/resource/bench.hpp"
#include "actors/resource/contact_watch.hpp"
#include "actors/resource/lone_stop.hpp"
#include "messages/config/model.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::order_test {

using namespace test;

namespace {

instance named(const std::string& name) {
  return {resource_name{name}, 0};
}

} // namespace

namespace {

struct plan {
  config::cluster c;
  lone_stop core;

  std::string stops(const std::vector<std::string>& here) {
    std::vector<holding> held;
    for (auto& name : here) held.push_back({named(name), blueprint_of(definition_of(name.c_str()))});
    c.resources.clear();
    for (auto name : {"a", "b", "c", "db", "haproxy", "log", "vip", "web"}) c.resources.push_back(definition_of(name));
    core = lone_stop(held, config::model(c));
    return next();
  }
  std::string next() {
    std::string out;
    for (auto& h : core.next()) out += (out.empty() ? "" : " ") + h.what.resource.text;
    return out;
  }
  std::string then(const std::string& ended) {
    core.ended(named(ended));
    return next();
  }
  void order(const char* first, const char* second, config::order_kind kind = config::order_kind::mandatory) {
    config::order o;
    o.first = first;
    o.then = second;
    o.kind = kind;
    c.orders.push_back(o);
  }
  void group(const char* name, std::vector<const char*> members) {
    config::group g{config::group_name{name}, {}, {}};
    for (auto m : members) g.members.emplace_back(m);
    c.groups.push_back(g);
  }
};

} // namespace

TEST_CASE("alone: later members of a group, and what is ordered after, stop first") {
  plan p;
  p.group("front", {"vip", "haproxy"});
  p.order("db", "front");
  p.order("log", "web", config::order_kind::optional);
  CHECK(p.stops({"db", "haproxy", "log", "vip", "web"}) == "haproxy web");
  CHECK(p.then("web") == "log");
  CHECK(p.then("haproxy") == "vip");
  CHECK_FALSE(p.core.finished());
  CHECK(p.then("vip") == "db");
  CHECK(p.then("db") == "");
  CHECK(p.then("log") == "");
  CHECK(p.core.finished());
}

TEST_CASE("alone: an order holds through what is not here; a circle is cut") {
  plan p;
  p.order("a", "b");
  p.order("b", "c");
  CHECK(p.stops({"a", "c"}) == "c");
  CHECK(p.then("c") == "a");
  p.order("c", "a");
  CHECK(p.stops({"a", "c"}) == "a");
  CHECK(p.then("a") == "c");
}

TEST_CASE("without quorum: every alternative stops after the dependent") {
  plan p;
  p.order("a", "c");
  p.c.orders[0].or_first = {"b"};
  CHECK(p.stops({"a", "b", "c"}) == "c");
  CHECK(p.then("c") == "a b");
}

TEST_CASE("without quorum: an optional order does not hold through an inactive resource") {
  plan p;
  p.order("a", "b");
  p.order("b", "c", config::order_kind::optional);
  CHECK(p.stops({"a", "c"}) == "a c");
}

TEST_CASE("without quorum: the resources of a serial order stop one at a time") {
  plan p;
  p.order("b", "a", config::order_kind::serial);
  CHECK(p.stops({"a", "b"}) == "b");
  CHECK(p.then("b") == "a");
}

TEST_CASE("without quorum: the dependency of an unmanaged resource keeps running, unless time alone releases it") {
  auto config = cluster::test::three_nodes();
  config.orders.push_back({.first = "db", .then = "redis"});
  std::size_t stopped = 0;
  SUBCASE("it needs fencing") {}
  SUBCASE("it accepts the watchdog") {
    config.resources[0].accepts.insert(config::proof_kind::watchdog);
    stopped = 1;
  }
  SUBCASE("it needs a ticket") {
    config.tickets.push_back({"site", "db"});
    stopped = 1;
  }
  cluster::test::script c(config);
  c.assemble();
  c.operator_says(command::ticket_set{"site", command::ticket_state::granted});
  c.run("db", "n1");
  c.run("redis", "n1");
  c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "redis"});
  node_view view{node_name{"n1"}, boot_id{cluster::test::mark(1)}};
  view.take(c.s);
  CHECK(view.to_stop_alone().size() == stopped);
  CHECK(view.to_stop_alone(true).size() == 1);
}

TEST_CASE("without quorum: the orders of an earlier configuration apply, unless the active one contradicts them") {
  auto next = cluster::test::three_nodes();
  next.orders.push_back({.first = "db", .then = "redis"});
  cluster::test::script c(next);
  c.assemble();
  c.run("db", "n1");
  c.run("redis", "n1");
  node_view view{node_name{"n1"}, boot_id{cluster::test::mark(1)}};
  view.take(c.s);
  next.orders.clear();
  std::string first = "redis";
  bool restarts = false;
  SUBCASE("the resources are removed") {
    next.resources.clear();
  }
  SUBCASE("the order is removed") {}
  SUBCASE("the order is removed, and db restarts") {
    restarts = true;
    first = "db redis";
  }
  SUBCASE("the order is reversed") {
    next.orders.push_back({.first = "redis", .then = "db"});
    first = "db";
  }
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), next}) == refusal::none);
  view.take(cluster::delta{c.s.index(), c.s.now(), cluster::changes_of(c.s, c.last.touched), {}});
  if (restarts) {
    c.stop("db", "n1");
    c.done("db", "n1");
    c.run("db", "n1");
    view.take(c.s);
  }
  plan p{next, lone_stop(view.to_stop_alone(), view.model(), view.ended_orders())};
  CHECK(p.next() == first);
}

TEST_CASE("alone: a leader is heard again, the rest stays") {
  plan p;
  p.order("a", "b");
  p.stops({"a", "b"});
  p.core.no_more();
  CHECK(p.then("b") == "");
  CHECK(p.core.finished());
}

TEST_CASE("contact: asked when something hangs on it, and only then") {
  instant start{100s};
  contact_watch c(1s, start);
  CHECK_FALSE(c.ask_at({}, start)); // policy freeze, nothing waits
  CHECK(c.fresh(start + 1s));
  CHECK_FALSE(c.fresh(start + 1001ms));
  CHECK(c.ask_at({true, false}, start) == start + 1s + duration{1});
  c.stop_after(4s);
  CHECK(c.ask_at({}, start) == start + 4s);
  CHECK_FALSE(c.alone());

  c.asked(start + 4s);
  CHECK_FALSE(c.ask_at({}, start + 4s));
  CHECK_FALSE(c.alone()); // not before the answer
  SUBCASE("heard meanwhile") {
    c.told(start + 3950ms);
    CHECK_FALSE(c.alone());
    CHECK(c.ask_at({}, start + 4s) == start + 7950ms);
  }
  SUBCASE("not heard") {
    c.told(start);
    CHECK(c.alone());
    CHECK(c.ask_at({false, true}, start + 4s) == start + 5s);
    c.asked(start + 5s);
    c.told(start + 4900ms);
    CHECK_FALSE(c.alone());
  }
  SUBCASE("a search for a proof has just ended well: an election has its time, once in a silence") {
    c.told(start, false, start + 3500ms);
    CHECK_FALSE(c.alone());
    c.asked(start + 5499ms);
    c.told(start, false, start + 5s);
    CHECK_FALSE(c.alone());
    c.asked(start + 5500ms);
    c.told(start, false, start + 5s);
    CHECK(c.alone());
    c.asked(start + 10s);
    c.told(start + 6s, false, start + 9s);
    CHECK_FALSE(c.alone());
  }
  SUBCASE("the replica says nothing") {
    c.unanswered();
    CHECK(c.alone());
  }
}

TEST_CASE("contact: an act that waits has it asked, but not all the time") {
  instant start{100s};
  contact_watch c(1s, start);
  auto later = start + 10s;
  CHECK(c.ask_at({true, false}, later) == later);
  c.asked(later);
  c.told(start + 1s);
  CHECK_FALSE(c.fresh(later));
  CHECK(c.ask_at({true, false}, later) == later + 250ms);
}

} // namespace troupe::resource::order_test
