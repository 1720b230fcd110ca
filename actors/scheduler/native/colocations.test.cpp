// Who is placed with whom, and who apart.
#include "actors/scheduler/native/fixture.hpp"
#include "messages/types/random.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::native_colocations_test {

using namespace native_fixture;
using config::role;

TEST_CASE("colocations that run in a circle: what must be apart is, and what must be together") {
  auto c = cluster_of(3, {plain("a"), plain("b"), plain("c")});
  c.colocations = {with("a", "b", 39), with("b", "c"), with("c", "a", -score::limit)};
  world w(c);
  CHECK(w.at("c") == "n1"); // the last one of the chain that begins with a
  CHECK(w.places("b a") == "n1, n2");
  CHECK(lines_of(w.why("a"))[1] == "  n1: not allowed (must not run with c, which is on n1)");
  w.commit();
  CHECK_FALSE(w.commit());
  c.colocations = {with("a", "b", 39), with("b", "c"), with("c", "a")};
  c.locations = {prefers("a", "n2", 1000), prefers("c", "n1", 5000)};
  world v(c);
  CHECK(v.places("c b a") == "n1, n1, n1");
  CHECK(lines_of(v.why("a"))[2] == "  n2: not allowed (location of a on n2: 1000; must run with c, which is on n1)");
}

TEST_CASE("in a circle, where the one that is placed first would also have liked to be forbids nobody else that node") {
  auto c = cluster_of(3, {plain("s1"), plain("s2"), plain("s3"), plain("s4"), plain("s5"), plain("s6"), plain("s8")});
  c.resources[0].priority = 5; // it is placed first, and so what it must be with, and all that hangs on that
  c.resources[6].stickiness = score{7};
  c.colocations = {with("s3", "s8"), with("s5", "s2", 175), with("s1", "s4"),
                   with("s6", "s2"), with("s4", "s3", 31),  with("s8", "s4", -score::limit)};
  c.locations = {prefers("s2", "n1", 31), prefers("s1", "n1", -score::limit), prefers("s5", "n1", 276),
                 prefers("s8", "n1", -score::limit), prefers("s8", "n3", 196)};
  world w(c);
  auto is = [](const char* what, const char* node) {
    return command::assignment{resource_name{what}, {{node_name{node}}}};
  };
  w.log.say(command::assigned{{is("s1", "n2"), is("s2", "n2"), is("s3", "n3"), is("s4", "n2"), is("s5", "n1"),
                               is("s6", "n2"), is("s8", "n3")}});
  CHECK(w.places("s1 s4") == "n2, n2");
  CHECK(w.places("s3 s8") == "n3, n3");
}

// Each depends on the next. At least one of these is a mere wish, so what binds can be kept.
static config::cluster circle_with_a_wish(random_source& random) {
  const std::vector<const char*> names{"a", "b", "c", "d", "e"}, nodes{"n1", "n2", "n3"};
  auto any = [&](std::initializer_list<std::int64_t> of) { return of.begin()[random.below(of.size())]; };
  auto count = 2 + random.below(4), wish = random.below(count);
  std::vector<config::resource> resources;
  for (std::size_t i = 0; i < count; ++i) {
    resources.push_back(plain(names[i]));
    resources.back().stickiness = score{any({0, 1, 150})};
    resources.back().priority = static_cast<std::int32_t>(any({0, 0, 5}));
  }
  auto c = cluster_of(3, resources);
  for (std::size_t i = 0; i < count; ++i) {
    auto weight = i == wish ? any({37, -37}) : any({score::limit, score::limit, -score::limit, 37});
    c.colocations.push_back(with(names[i], names[(i + 1) % count], weight));
    for (const auto* node : nodes)
      if (random.below(4) == 0) c.locations.push_back(prefers(names[i], node, any({-score::limit, 20, 500})));
  }
  return c;
}

TEST_CASE("a circle that cannot be kept whole gives way at its wish, and comes to rest") {
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    CAPTURE(seed);
    random_source random(seed);
    auto c = circle_with_a_wish(random);
    world w(c);
    w.direct(directive_kind::standby, "n1");
    w.direct(directive_kind::standby, "n2");
    for (const char* back : {"", "n1", "n2"}) {
      if (*back != 0) w.lift(directive_kind::standby, back);
      w.commit();
      CHECK_FALSE(w.commit());
      for (auto& k : c.colocations) {
        auto here = w.at(k.what.c_str()), there = w.at(k.with.c_str());
        if (here != "-" && k.weight.must()) CHECK(here == there);
        if (here != "-" && k.weight.must_not()) CHECK(here != there);
      }
    }
  }
}

TEST_CASE("who must be with a resource has a word before who merely dislikes it") {
  auto c = cluster_of(3, {plain("base"), plain("rival"), plain("top")});
  c.resources[0].stickiness = score{184};
  c.locations = {prefers("top", "n3", -score::limit), prefers("rival", "n1", 26), prefers("rival", "n2", 210)};
  for (bool last : {false, true}) {
    c.colocations = {with("top", "base"), with("rival", "base", -score::limit)};
    if (last) std::swap(c.colocations[0], c.colocations[1]);
    world w(c);
    w.log.say(command::assigned{
        {{resource_name{"base"}, {{node_name{"n3"}}}}, {resource_name{"rival"}, {{node_name{"n2"}}}}}});
    CHECK(w.at("base") == "n1"); // not where top can never be
    CHECK(w.places("top rival") == "n1, n2");
  }
}

TEST_CASE("a mere wish forbids no node") {
  SUBCASE("of who would like to be there and may not") {
    auto c = cluster_of(3, {plain("a"), plain("b"), plain("service"), plain("top")});
    c.groups = {group("g", {"a", "b"})};
    c.colocations = {with("service", "g", 2), with("top", "g")};
    c.locations = {prefers("service", "n1", -score::limit), prefers("service", "n2", -score::limit),
                   prefers("top", "n3", -score::limit)};
    world w(c);
    CHECK(w.places("top a service") == "n1, n1, n3");
  }
  SUBCASE("of who would like to be with what is nowhere, or away from it") {
    auto c = cluster_of(3, {plain("a"), plain("b"), plain("top")});
    c.resources[1].target = role::stopped;
    c.colocations = {with("a", "b", 5), with("top", "a")};
    c.locations = {prefers("a", "n3", 7), prefers("top", "n3", -score::limit)};
    world w(c);
    CHECK(w.at("top") != "-");
    c.resources[1].target = role::started;
    c.locations = {prefers("b", "n1", 1), prefers("top", "n3", -score::limit), prefers("top", "n2", -score::limit)};
    c.colocations[0].weight = score{-20};
    world v(c);
    CHECK(v.places("top a") == "n1, n1");
  }
  SUBCASE("of what is wished for, by who must be with the wisher") {
    auto c = cluster_of(3, {plain("db"), plain("x"), plain("top")});
    c.colocations = {with("x", "db", 2), with("top", "x")};
    c.locations = {prefers("db", "n3", 100), prefers("top", "n3", -score::limit)};
    world w(c);
    CHECK(w.at("db") == "n3");
    CHECK(w.at("top") != "-");
  }
  SUBCASE("it still counts") {
    auto c = cluster_of(3, {plain("a"), plain("b")});
    c.colocations = {with("b", "a", -20)};
    c.locations = {prefers("a", "n1", 1), prefers("b", "n1", 10), prefers("b", "n3", 1)};
    world w(c);
    CHECK(w.at("b") == "n3");
  }
}

TEST_CASE("a group is on one node, in the place that suits all of it") {
  auto c = cluster_of(3, {plain("a"), plain("b"), plain("c")});
  c.groups = {group("g", {"c", "a", "b"})};
  c.locations = {prefers("b", "n1", -score::limit), prefers("g", "n3", 20)};
  world w(c);
  for (auto r : {"a", "b", "c"}) CHECK(w.at(r) == "n3");
}

TEST_CASE("with a clone: where it has an instance; apart from a resource: not where that is") {
  auto c = cluster_of(3, {cloned("api", 1), plain("vip"), plain("web")});
  c.locations = {prefers("api", "n2", 50), prefers("vip", "n1", 10), prefers("web", "n2", 10)};
  c.colocations = {with("vip", "api"), with("web", "vip", -score::limit)};
  world w(c);
  CHECK(w.at("vip") == "n2");
  CHECK(w.at("web") != "n2");
  CHECK(w.at("web") != "-");
}

} // namespace troupe::scheduler::native_colocations_test
