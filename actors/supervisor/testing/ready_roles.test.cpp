// Orders that name a role: "promote db, then start site" is more than "start db, then start site".
#include "actors/scheduler/native/explain.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::ready_test {

// db has one promoted instance; `then` is what it has to precede.
planned behind_a_promotion(action then) {
  auto db = plain("db"), site = plain("site");
  db.promotable = config::promotable_options{};
  if (then == action::promote) site.promotable = config::promotable_options{};
  auto config = of({db, site});
  config.orders = {ordered("db", "site")};
  config.orders[0].first_action = action::promote;
  config.orders[0].then_action = then;
  return planned(config);
}

TEST_CASE("who comes after a promotion does not come after the start") {
  auto c = behind_a_promotion(action::start);
  c.assign("db", {"n1"}, role::promoted);
  c.assign("site", {"n2"});
  CHECK(c.go() == lines{"start db n1"});
  c.end("db", "n1");
  CHECK(c.go() == lines{"promote db n1"});
  CHECK(c.waits("site") == hold::predecessor);
  c.end("db", "n1");
  CHECK(c.go() == lines{"start site n2"});
}

TEST_CASE("who comes after a promotion stops before the demotion") {
  auto c = behind_a_promotion(action::start);
  c.assign("db", {"n1"}, role::promoted);
  c.assign("site", {"n2"});
  c.settle();
  c.assign("db", {"n1"});
  CHECK(c.settle() == lines{"stop site n2", "demote db n1"});
  c.assign("db", {"n1"}, role::promoted);
  CHECK(c.settle() == lines{"promote db n1", "start site n2"});
}

TEST_CASE("a stop that is ordered after something else waits for that, if both are due") {
  auto db = plain("db");
  db.clone = config::clone_options{};
  db.promotable = config::promotable_options{};
  auto config = of({plain("address"), db});
  config.orders = {ordered("db", "address")};
  auto& order = config.orders[0];
  order.then_action = action::stop;
  auto moved = [&](std::vector<const char*> db_to) {
    planned c(config);
    c.assign("db", {"n1"}, role::promoted);
    c.assign("address", {"n1"});
    c.settle();
    c.assign("address", {});
    c.assign("db", std::move(db_to));
    lines steps; // of which no two begin at once
    for (lines now; !(now = c.go()).empty();) {
      steps.push_back(now.front() + (now.size() > 1 ? ", and more" : ""));
      for (auto* r : {"address", "db"})
        for (auto* n : {"n1", "n2"})
          if (auto* h = c.held(r, n); h && h->open) c.end(r, n);
    }
    return steps;
  };
  SUBCASE("a demotion") {
    order.first_action = action::demote;
    CHECK(moved({"n1"}) == lines{"demote db n1", "stop address n1"});
  }
  SUBCASE("a stop") {
    order.first_action = action::stop;
    CHECK(moved({}) == lines{"demote db n1", "stop db n1", "stop address n1"});
    CHECK(moved({"n1"}) == lines{"stop address n1, and more"});
  }
  SUBCASE("a start") {
    order.first_action = action::start;
    CHECK(moved({"n1", "n2"}).back() == "stop address n1");
  }
  SUBCASE("a start that has to wait for a stop itself") {
    config.resources[1].clone.reset(), config.resources[1].promotable.reset();
    planned c(config);
    for (auto* r : {"address", "db"}) c.assign(r, {"n1"});
    c.settle();
    for (auto* r : {"address", "db"}) c.assign(r, {"n2"});
    CHECK(c.settle() == lines{"stop db n1", "start db n2", "stop address n1", "start address n2"});
  }
  SUBCASE("not a start that needs this very stop") {
    config.resources[1].clone.reset(), config.resources[1].promotable.reset();
    config.colocations = {{"address", {}, "db", {}, score::minus_infinity()}};
    planned c(config);
    c.assign("address", {"n1"});
    c.settle();
    c.assign("address", {});
    c.assign("db", {"n1"});
    CHECK(c.settle() == lines{"stop address n1", "start db n1"});
  }
  SUBCASE("a promotion that comes after a demotion") {
    order.first_action = action::promote;
    planned c(config);
    auto promote = [&](const char* node) {
      command::assignment a{resource_name{"db"}, {}};
      for (std::string n : {"n1", "n2"})
        a.places.push_back({node_name{n}, 0, n == node ? role::promoted : role::started});
      c.say(command::assigned{{a}});
      c.note();
    };
    promote("n1");
    c.assign("address", {"n1"});
    c.settle();
    promote("n2");
    c.assign("address", {});
    CHECK(c.settle() == lines{"demote db n1", "promote db n2", "stop address n1"});
  }
  SUBCASE("not where another order says the opposite") {
    order.first_action = action::stop;
    config.orders.push_back(ordered("db", "address"));
    CHECK(moved({}) == lines{"stop address n1", "demote db n1", "stop db n1"});
  }
}

TEST_CASE("a promotion after a promotion: both start at once") {
  auto c = behind_a_promotion(action::promote);
  c.assign("db", {"n1"}, role::promoted);
  c.assign("site", {"n2"}, role::promoted);
  CHECK(c.settle() == lines{"start db n1", "start site n2", "promote db n1", "promote site n2"});
  c.assign("db", {"n1"});
  CHECK(c.settle() == lines{"demote site n2", "demote db n1"});
}

TEST_CASE("the members of a group are promoted in its order, and demoted in the inverse one; one may have no role") {
  auto disk = plain("z-disk"), log = plain("a-log");
  disk.promotable = log.promotable = config::promotable_options{};
  auto config = of({disk, log, plain("mount"), plain("site")});
  config.groups = {{config::group_name{"stack"},
                    {resource_name{"z-disk"}, resource_name{"mount"}, resource_name{"a-log"}},
                    config::clone_options{}}};
  auto after = ordered("stack", "site");
  after.first_action = action::promote;
  config.orders = {after};
  planned c(config);
  auto want = [&](role as) {
    c.assign("z-disk", {"n1"}, as);
    c.assign("a-log", {"n1"}, as);
    c.assign("mount", {"n1"});
  };
  want(role::promoted);
  c.assign("site", {"n2"});
  CHECK(c.settle() == lines{"start z-disk n1", "start mount n1", "promote z-disk n1", "start a-log n1",
                            "promote a-log n1", "start site n2"});
  want(role::started);
  CHECK(c.settle() == lines{"stop site n2", "demote a-log n1", "demote z-disk n1"});
}

// place() and ready() as a leader has them, on a cluster of three primaries with an address that is where one of them
// is.
struct primaries : planned {
  static config::cluster made() {
    auto db = plain("db"), address = plain("address");
    db.clone = config::clone_options{.max = {}, .interleave = true, .ordered = true};
    db.promotable = config::promotable_options{.max = 3, .score = 5};
    db.target = role::promoted;
    auto c = of({db, address});
    c.colocations = {{.what = "address", .what_role = {}, .with = "db", .with_role = role::promoted}};
    auto after = ordered("db", "address");
    after.first_action = action::promote;
    after.then_action = action::start;
    c.orders = {after};
    return c;
  }
  primaries()
    : planned(made()) {
    while (place() || !settle().empty()) {
    }
  }
  bool place() {
    auto news = scheduler::changed(scheduler::place_cluster(s, scheduler::outlook::as_it_is).items, s);
    if (news.empty()) return false;
    CHECK(say(command::assigned{news}) == refusal::none);
    note();
    return true;
  }
  std::string holds_address() const {
    for (auto n : {"n1", "n2", "n3"})
      if (held("address", n)) return n;
    return "";
  }
};

TEST_CASE("an address leaves a primary that hangs at once, and does not wait until that is demoted") {
  primaries c;
  auto hangs = c.holds_address();
  REQUIRE(!hangs.empty());
  c.monitor_fails("db", hangs.c_str());
  CHECK(c.place());
  CHECK(c.go() == lines{"stop address " + hangs});
  c.end("address", hangs.c_str());
  auto next = c.go();
  REQUIRE(next.size() == 2); // its start elsewhere, and the demotion, which takes as long as it takes
  CHECK(next[0].starts_with("start address "));
  CHECK(next[1] == "demote db " + hangs);
  c.end("address", c.holds_address().c_str());
  CHECK(c.held("db", hangs.c_str())->open);
}

} // namespace troupe::supervisor::ready_test
