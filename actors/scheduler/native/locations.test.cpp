// Locations with conditions: what nodes say, and what the calendar shows.
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/scheduler/native/fixture.hpp"
#include "actors/scheduler/native/standing_placement.hpp"
#include "messages/config/ticket.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::locations_test {

using namespace native_fixture;

config::location where(const char* what, const char* condition, std::int64_t weight) {
  config::location l;
  l.what = what;
  l.where = condition;
  l.weight = score{weight};
  return l;
}

void says(world& w, const char* node, const char* name, std::optional<std::string> value) {
  w.log.say(command::attributes{{{node_name{node}, command::lifetime::reboot, name, std::move(value)}}});
}

TEST_CASE("a service goes where its condition holds, and follows what agents say") {
  auto c = cluster_of(3, {plain("vip")});
  c.locations = {where("vip", "not pingd or pingd <= 0", -score::limit), where("vip", "site == berlin", 10)};
  c.nodes[2].attributes = {{"site", "Berlin"}};
  world w(c);
  CHECK(w.at("vip") == "-"); // nobody has told of connections
  for (auto n : {"n1", "n2"}) says(w, n, "pingd", "1000");
  CHECK(w.at("vip") == "n1");
  w.commit();
  says(w, "n3", "pingd", "2000");
  CHECK(w.at("vip") == "n3"); // by its configured site
  auto why = lines_of(w.why("vip"));
  CHECK(why.at(1).find("location of vip where") == std::string::npos);
  CHECK(why.at(3).find("location of vip where site == berlin: 10") != std::string::npos);
  w.commit();
  says(w, "n3", "site", "paris"); // an agent's word goes before the configuration's
  says(w, "n3", "pingd", "0");
  CHECK(w.at("vip") != "n3");
}

TEST_CASE("an opt-in node gets only the resources that a location assigns to it") {
  auto c = cluster_of(2, {plain("a"), plain("b")});
  c.groups = {{config::group_name{"g"}, {resource_name{"a"}, resource_name{"b"}}, config::clone_options{}}};
  c.nodes[1].opt_in = true;
  c.nodes[1].attributes = {{"role", "compute"}};
  auto places_with = [&](const config::location& l) {
    c.locations = {l};
    return world(c).places("a b");
  };
  CHECK(places_with(where("g", "node == n1", 5)) == "n1, n1");
  CHECK(places_with(where("g", "node == n2", -5)) == "n1, n1");
  CHECK(places_with(where("g", "hour in 0-23", 5)) == "n1, n1");
  CHECK(places_with(where("g", "role == compute", 0)) == "n1 n2, n1 n2");
  c.groups[0].clone.reset();
  CHECK(places_with(where("b", "node == n2", 5)) == "n2, n2");
}

TEST_CASE("who needs a ticket runs, or is promoted, only while it is granted") {
  auto db = plain("db");
  db.promotable = config::promotable_options{.max = 1, .node_max = 1, .score = 1};
  db.target = config::role::promoted;
  auto c = cluster_of(2, {plain("vip"), db});
  c.tickets = {{"berlin", "vip"}, {"berlin", "db", true}};
  world w(c);
  auto says = [&](std::optional<std::string> is) {
    w.log.say(command::attributes{{{{}, command::lifetime::forever, "ticket:berlin", std::move(is)}}});
  };
  CHECK(w.places("vip db") == "-, n1 n2");
  CHECK(lines_of(w.why("vip")).at(1).find("not allowed (ticket berlin is not granted") != std::string::npos);
  CHECK(cluster::missed_tickets(w.log.s).size() == 2);
  says("granted");
  CHECK(w.places("vip db") == "n1, n1* n2");
  CHECK(cluster::missed_tickets(w.log.s).empty());
  for (auto no : {"standby", "revoked"}) {
    says(no);
    CHECK(w.places("vip db") == "-, n1 n2");
  }
  CHECK(cluster::spoken_of({config::ticket_as_location({"berlin", "vip", false, config::ticket_loss::fence})}) ==
        std::set<std::string>{"ticket:berlin"});
}

TEST_CASE("an attribute may say how much; a node without it has nothing to offer") {
  auto c = cluster_of(3, {plain("vip")});
  c.locations = {where("vip", "anywhere", 0)};
  c.locations[0].score_of = "pingd";
  world w(c);
  CHECK(w.at("vip") == "-");
  says(w, "n1", "pingd", "100");
  says(w, "n2", "pingd", "300");
  CHECK(w.at("vip") == "n2");
}

config::resource redis_of(std::optional<std::uint32_t> max = {}) {
  auto r = plain("redis");
  r.promotable = config::promotable_options{.max = 1, .node_max = 1, .score = 1};
  r.clone = config::clone_options{.max = max};
  r.target = config::role::promoted;
  return r;
}

TEST_CASE("where it is promoted may be wished for apart from where it runs") {
  auto c = cluster_of(3, {redis_of()});
  config::location l{"redis", node_name{"n3"}, score{50}};
  l.promoted = true;
  c.locations = {l};
  CHECK(world(c).at("redis") == "n1 n2 n3*");
  c.locations[0] = where("redis", "node != n2", -score::limit);
  c.locations[0].promoted = true;
  CHECK(world(c).at("redis") == "n1 n2* n3");
}

TEST_CASE("with the unpromoted, or apart from them") {
  auto c = cluster_of(3, {plain("exporter"), redis_of(2)});
  c.locations = {{"redis", node_name{"n3"}, score::minus_infinity()}, {"redis", node_name{"n1"}, score{5}}};
  c.colocations = {{"exporter", {}, "redis", config::role::unpromoted, score::infinity()}};
  world w(c);
  CHECK(w.places("redis exporter") == "n1* n2, n2");
}

TEST_CASE("what hangs on the calendar is looked at when its time comes") {
  auto c = cluster_of(2, {plain("report")});
  c.locations = {where("report", "hour in 8-17 and node == n1", 100),
                 where("report", "hour in -7 and node == n2", 100)};
  world w(c);
  standing_placement places;
  auto at = [&](std::chrono::hours hour) { // of the next day
    w.log.clock = std::chrono::floor<std::chrono::days>(w.log.clock) + std::chrono::days{1} + hour;
    w.log.say(command::tick{});
    auto news = places.place(w.log.s);
    CHECK(news == changed(w.placed().items, w.log.s));
    if (!news.empty()) w.log.say(command::assigned{news});
    return world::text(w.log.s.find(cluster::assignment_key{resource_name{"report"}})->value.places);
  };
  CHECK(at(3h) == "n2");
  CHECK(cluster::next_deadline(w.log.s) == stamp{std::chrono::floor<std::chrono::hours>(w.log.s.now()) + 1h});
  CHECK(at(9h) == "n1");
  CHECK(at(17h) == "n1");
  CHECK(at(4h) == "n2");
}

} // namespace troupe::scheduler::locations_test
