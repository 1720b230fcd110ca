// Clones that are `ordered`: one instance after the other.
#include "actors/supervisor/testing/planned.hpp"
#include "messages/config/model.hpp"
#include "messages/types/random.hpp"

namespace troupe::supervisor::ready_test {

static config::resource in_turn(const char* name, bool interleave = false) {
  auto r = plain(name);
  r.clone = config::clone_options{};
  r.clone->ordered = true;
  r.clone->interleave = interleave;
  return r;
}

static std::string who_is_first(planned& c, const char* r) {
  c.ready.take(c.s);
  for (auto& w : c.ready.waiting().at(resource_name{r}))
    if (w.why == hold::turn) return w.other.text;
  return "";
}

TEST_CASE("an ordered clone starts one instance after the other and stops them in the inverse order") {
  planned c(of({in_turn("cache"), plain("db")}));
  c.assign("cache", {"n1", "n2", "n3"});
  c.assign("db", {"n3"});
  CHECK(c.go() == lines{"start cache n1", "start db n3"}); // nobody else is held up
  CHECK(c.go().empty());
  CHECK(who_is_first(c, "cache") == "n1");
  c.end("cache", "n1");
  CHECK(c.go() == lines{"start cache n2"});
  c.end("cache", "n2");
  CHECK(c.go() == lines{"start cache n3"});
  c.end("cache", "n3");
  CHECK(c.go().empty());
  c.assign("cache", {});
  CHECK(c.go() == lines{"stop cache n3"});
  CHECK(c.go().empty());
  CHECK(who_is_first(c, "cache") == "n3");
  CHECK(c.settle() == lines{"stop cache n2", "stop cache n1"});
}

TEST_CASE("the instances of an ordered clone are promoted one after the other, too") {
  auto galera = in_turn("galera");
  galera.promotable = config::promotable_options{.max = 3};
  planned c(of({galera}));
  c.assign("galera", {"n1", "n2", "n3"});
  c.settle();
  c.assign("galera", {"n1", "n2", "n3"}, role::promoted);
  CHECK(c.go() == lines{"promote galera n1"});
  CHECK(c.go().empty());
  CHECK(who_is_first(c, "galera") == "n1");
  c.end("galera", "n1");
  CHECK(c.go() == lines{"promote galera n2"});
  c.end("galera", "n2", command::act_end::failed); // who has failed is not waited for
  CHECK(c.go() == lines{"demote galera n2", "promote galera n3"});
}

TEST_CASE("one that is not ordered starts and stops everywhere at once") {
  auto cache = in_turn("cache");
  cache.clone->ordered = false;
  planned c(of({cache}));
  c.assign("cache", {"n1", "n2", "n3"});
  CHECK(c.go() == lines{"start cache n1", "start cache n2", "start cache n3"});
}

TEST_CASE("of two starts that were thought of one after the other, and on their way together, one is refused") {
  planned c(of({in_turn("cache")}));
  auto maintenance = [&](bool lifted) {
    c.operator_says(
        command::directive{.kind = command::directive_kind::maintenance, .subject = "n1", .lifted = lifted});
    c.note();
  };
  maintenance(false);
  c.assign("cache", {"n1", "n2"});
  auto first = c.ready.take(c.s);
  maintenance(true);
  c.probe("n1", "cache");
  c.note();
  auto second = c.ready.take(c.s);
  REQUIRE(first.at(0).steps.size() == 1);
  REQUIRE(second.at(0).steps.size() == 1);
  CHECK(second[0].steps[0].at.node == node_name{"n1"});
  CHECK(c.say(second[0].steps[0].what) == refusal::none);
  CHECK(c.say(first[0].steps[0].what) == refusal::stale_if);
}

TEST_CASE("who comes later waits for the start that is under way, whatever its node is called") {
  planned c(of({in_turn("cache")}));
  c.assign("cache", {"n2"});
  CHECK(c.go() == lines{"start cache n2"});
  c.assign("cache", {"n1", "n2"});
  CHECK(c.go().empty());
  c.end("cache", "n2");
  CHECK(c.settle() == lines{"start cache n1"});
}

TEST_CASE("other parameters: all stop, the last one first; then all start") {
  planned c(of({in_turn("cache")}));
  c.assign("cache", {"n1", "n2", "n3"});
  c.settle();
  auto changed = c.s.config().value;
  changed.resources[0].params = {{"port", "2"}};
  c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), changed});
  c.note();
  CHECK(c.settle() ==
        lines{"stop cache n3", "stop cache n2", "stop cache n1", "start cache n1", "start cache n2", "start cache n3"});
}

TEST_CASE("an instance that cannot start holds up no other") {
  SUBCASE("it fails: the first retry is its turn, then the others go first") {
    planned c(of({in_turn("cache")}));
    c.assign("cache", {"n1", "n2", "n3"});
    CHECK(c.go() == lines{"start cache n1"});
    c.end("cache", "n1", command::act_end::failed, 1);
    CHECK(c.go() == lines{"stop cache n1"});
    CHECK(c.go().empty());
    c.end("cache", "n1");
    CHECK(c.go() == lines{"start cache n1"});
    c.end("cache", "n1", command::act_end::failed, 1);
    CHECK(c.go() == lines{"stop cache n1", "start cache n2"});
    c.end("cache", "n1");
    c.end("cache", "n2");
    CHECK(c.go() == lines{"start cache n3"});
    c.end("cache", "n3");
    CHECK(c.settle() == lines{"start cache n1"});
  }
  SUBCASE("it waits for something else") {
    auto config = of({in_turn("cache", true), in_turn("disk")});
    config.orders = {ordered("disk", "cache")};
    planned c(config);
    c.assign("disk", {"n2", "n3"});
    c.assign("cache", {"n1", "n2", "n3"});
    CHECK(c.settle() == lines{"start disk n2", "start cache n2", "start disk n3", "start cache n3"});
    CHECK(c.waits("cache") == hold::predecessor);
  }
  SUBCASE("its node is lost while it starts") {
    planned c(of({in_turn("cache")}));
    c.assign("cache", {"n1", "n2"});
    CHECK(c.go() == lines{"start cache n1"});
    c.tell(&script::lose, "n1");
    CHECK(c.go() == lines{"start cache n2"});
  }
  SUBCASE("it is left alone") {
    planned c(of({in_turn("cache")}));
    c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "n1", .note = "disk"});
    c.note();
    c.assign("cache", {"n1", "n2"});
    CHECK(c.settle() == lines{"start cache n2"});
  }
}

TEST_CASE("an instance that cannot stop holds up no other") {
  planned c(of({in_turn("cache")}));
  c.assign("cache", {"n1", "n2", "n3"});
  c.settle();
  c.assign("cache", {});
  CHECK(c.go() == lines{"stop cache n3"});
  c.end("cache", "n3", command::act_end::failed, 1);
  CHECK(c.settle() == lines{"stop cache n2", "stop cache n1"});
}

TEST_CASE("of a cloned group an instance is all of its members") {
  auto config = of({plain("a"), plain("b"), plain("c")});
  config::clone_options clone;
  clone.ordered = true;
  config.groups = {{config::group_name{"g"}, {resource_name{"a"}, resource_name{"b"}, resource_name{"c"}}, clone}};
  planned c(config);
  for (auto r : {"a", "b", "c"}) c.assign(r, {"n1", "n2"});
  CHECK(c.settle() == lines{"start a n1", "start b n1", "start c n1", "start a n2", "start b n2", "start c n2"});
  for (auto r : {"a", "b", "c"}) c.assign(r, {});
  CHECK(c.settle() == lines{"stop c n2", "stop b n2", "stop a n2", "stop c n1", "stop b n1", "stop a n1"});
}

TEST_CASE("nothing is promoted while another instance is still to start") {
  auto redis = in_turn("redis");
  redis.promotable = config::promotable_options{};
  planned c(of({redis}));
  command::assignment a{resource_name{"redis"}, {{node_name{"n1"}, 0, role::promoted}, {node_name{"n2"}}}};
  c.say(command::assigned{{a}});
  c.note();
  CHECK(c.settle() == lines{"start redis n1", "start redis n2", "promote redis n1"});
}

TEST_CASE("one that has failed to start does not hide another that is still to start") {
  auto redis = in_turn("redis");
  redis.promotable = config::promotable_options{};
  planned c(of({redis}));
  command::assignment a{resource_name{"redis"},
                        {{node_name{"n1"}, 0, role::promoted}, {node_name{"n2"}}, {node_name{"n3"}}}};
  c.say(command::assigned{{a}});
  c.note();
  CHECK(c.go() == lines{"start redis n1"});
  c.end("redis", "n1");
  CHECK(c.go() == lines{"start redis n2"});
  c.end("redis", "n2", command::act_end::failed, 1);
  CHECK(c.go() == lines{"stop redis n2"});
  c.end("redis", "n2");
  CHECK(c.settle() == lines{"start redis n2", "start redis n3", "promote redis n1"});
}

// Who is first may have to stop before, and wait for its turn to do that.
static bool leads_to_an_act(planned& c, wait w) {
  for (int steps = 0; steps < 3; ++steps) {
    for (auto& [key, found] : c.s.all<cluster::holder_key>())
      if (key.node == w.other && found.value.open) return true;
    std::vector<wait> all; // of each part of the instance
    auto& known = c.s.model().action_order();
    for (auto& part : *known.in_turn(w.at.resource))
      if (auto found = c.ready.waiting().find(part); found != c.ready.waiting().end())
        all.insert(all.end(), found->second.begin(), found->second.end());
    auto next = std::ranges::find_if(all, [&](auto& o) { return o.at.node == w.other && o.why == hold::turn; });
    if (next == all.end()) return false;
    w = *next;
  }
  return false;
}

// Whatever happens: whoever waits for its turn waits for something that is under way.
TEST_CASE("nobody waits for a turn that nobody takes") {
  random_source random{5};
  const char *names[] = {"a", "b", "c", "d", "e"}, *nodes[] = {"n1", "n2", "n3"};
  std::size_t waited = 0;
  for (int drawn = 0; drawn < 40; ++drawn) {
    auto config =
        of({in_turn("a", true), in_turn("b", random.below(2) == 0), plain("c"), plain("d"), in_turn("e", true)});
    config::clone_options clone;
    clone.ordered = true;
    config.groups = {{config::group_name{"g"}, {resource_name{"c"}, resource_name{"d"}}, clone}};
    const char* subjects[] = {"a", "b", "g", "e"};
    for (std::size_t first = 0; first < std::size(subjects); ++first)
      for (auto then = first + 1; then < std::size(subjects); ++then)
        if (random.below(2) == 0) config.orders.push_back(ordered(subjects[first], subjects[then]));
    planned c(config);
    for (int i = 0; i < 100; ++i) {
      std::vector<const char*> at;
      for (auto n : nodes)
        if (random.below(3) != 0) at.push_back(n);
      c.assign(names[random.below(5)], at);
      std::vector<cluster::holder_key> open;
      for (auto& [key, found] : c.s.all<cluster::holder_key>())
        if (found.value.open) open.push_back(key);
      for (auto& key : open)
        if (random.below(2) == 0)
          c.end(key.resource.text.c_str(), key.node.text.c_str(),
                random.below(4) == 0 ? command::act_end::failed : command::act_end::ok);
      while (!c.go().empty()) {
      }
      for (auto& [name, waits] : c.ready.waiting())
        for (auto& w : waits) {
          if (w.why != hold::turn) continue;
          ++waited;
          CHECK_MESSAGE(leads_to_an_act(c, w), text_of(w));
        }
    }
  }
  CHECK(waited > 1000);
}

} // namespace troupe::supervisor::ready_test
