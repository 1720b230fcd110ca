// Looking, unasked, for what this node does not hold.
#include "actors/resource/glances.hpp"

#include "actors/cluster/testing/script.hpp"
#include "actors/resource/bench.hpp"
#include "actors/resource/node_view.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::glances_test {

using namespace test;

TEST_CASE("the pauses between rounds of glances grow to a quarter of an hour") {
  glances rounds;
  std::vector<int> at;
  for (int second = 0; second < 2300; ++second)
    if (rounds.due(instant{100s} + second * 1s)) at.push_back(second);
  CHECK(at == std::vector{5, 25, 105, 425, 1325, 2225});
}

TEST_CASE("a glance tells only that it runs, and gives way to an act") {
  bench b;
  b.w.glance = true;
  CHECK(b.want() == "turn? monitor");
  CHECK(b.turn(urgency::monitor) == "run glance-7.1.1 monitor");
  SUBCASE("it runs") {
    CHECK(b.ends(exit_of(0)) == "probed started 0; turn back");
  }
  SUBCASE("its agent fails") {
    CHECK(b.ends(exit_of(1)) == "turn back");
    CHECK(b.core.at_rest());
  }
  SUBCASE("it is to start") {
    b.w.glance = false;
    CHECK(b.act(12, action::start) == "end glance-7.1.1");
    CHECK(b.ends(exit_of(0)) == "turn back; turn? act");
  }
}

struct n1_follows : cluster::test::script {
  n1_follows() {
    assemble();
    view.take(s);
    view.session_is(session("n1"));
  }
  void follow() { view.take(cluster::delta{s.index(), s.now(), cluster::changes_of(s, last.touched), {}}); }
  // What it glances at, one after the other, until it is done.
  std::string round() {
    std::string all;
    for (bool more = true; std::exchange(more, false);)
      for (auto& p : view.changes()) {
        if (!p.now.glance) continue;
        all += p.what.resource.text + " ";
        view.rests(p.what);
        more = true;
      }
    return all;
  }
  node_view view{node_name{"n1"}, boot_id{cluster::test::mark(1)}};
};

TEST_CASE("a round glances at what is neither here nor to come, and a cleanup at what it is about") {
  n1_follows c;
  CHECK(c.round().empty());
  c.view.glance_at_all();
  CHECK(c.round() == "db redis ");
  c.operator_says(command::cleanup{resource_name{"redis"}, {}});
  c.follow();
  CHECK(c.round() == "redis ");
  c.start("redis", "n1");
  c.follow();
  c.operator_says(command::cleanup{});
  c.follow();
  CHECK(c.round() == "db ");
  c.say(command::assigned{{{resource_name{"db"}, {{node_name{"n1"}}}}}});
  c.follow();
  c.view.glance_at_all();
  CHECK(c.round().empty());
}

TEST_CASE("what a glance finds is a stray instance") {
  n1_follows c;
  c.run("db", "n2");
  c.probe("n1", "db", command::finding::failed);
  CHECK(c.held("db", "n1") == nullptr);
  c.probe("n1", "db", command::finding::started);
  CHECK(cluster::is_stray(c.s, {resource_name{"db"}, 0, node_name{"n1"}, c.node("n1").boot}));
  c.probe("n2", "db", command::finding::not_held); // nobody has asked: it frees nothing
  CHECK(c.held("db", "n2") != nullptr);
  c.view.glance_at_all();
  CHECK_FALSE(c.round().empty());
}

TEST_CASE("a suspected resource is probed once, unless this node holds it") {
  n1_follows c;
  c.start("redis", "n1");
  c.follow();
  c.round();
  for (const auto* name : {"db", "redis"}) c.view.glance_now(resource_name{name});
  CHECK(c.round() == "db ");
  CHECK(c.round().empty());
}

} // namespace troupe::resource::glances_test
