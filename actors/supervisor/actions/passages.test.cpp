// Several that are ordered, and move while they run.
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::ready_test {

// a, b and c in this order, which run on n1 and are wanted on n2.
class convoy : public planned {
public:
  convoy(std::string_view migrating, bool grouped)
    : planned(chain(migrating, grouped)) {
    for (const auto* r : {"a", "b", "c"}) assign(r, {"n1"});
    settle();
    for (const auto* r : {"a", "b", "c"}) assign(r, {"n2"});
  }

  void migrates(const char* r) {
    REQUIRE(go() == lines{std::string("stop ") + r + " n1"});
    REQUIRE(cluster::arrival_of(s, resource_name{r}));
    CHECK(go().empty());
    end(r, "n1");
    REQUIRE(go() == lines{std::string("start ") + r + " n2"});
    CHECK(go().empty());
    end(r, "n2");
  }

  void stops(const char* r) {
    REQUIRE(go() == lines{std::string("stop ") + r + " n1"});
    CHECK_FALSE(cluster::arrival_of(s, resource_name{r}));
    end(r, "n1");
  }

private:
  static config::cluster chain(std::string_view migrating, bool grouped) {
    auto all = of({plain("a"), plain("b"), plain("c")});
    for (auto& r : all.resources)
      if (migrating.find(r.name.text) != std::string_view::npos) r.migrate = 5min;
    if (grouped)
      all.groups = {{config::group_name{"g"}, {resource_name{"a"}, resource_name{"b"}, resource_name{"c"}}, {}}};
    else
      all.orders = {ordered("a", "b"), ordered("b", "c")};
    return all;
  }
};

TEST_CASE("a convoy: one after the other, and none is stopped") {
  for (bool grouped : {true, false}) {
    convoy c("abc", grouped);
    for (const auto* r : {"a", "b", "c"}) c.migrates(r);
    CHECK(c.go().empty());
  }
}

TEST_CASE("a convoy: who only likes to come after it, and stays where it is, does not break it up") {
  auto all = of({plain("a"), plain("b"), plain("c")});
  all.resources[0].migrate = all.resources[1].migrate = 5min;
  all.orders = {ordered("a", "b"), ordered("b", "c")};
  all.orders[1].kind = config::order_kind::optional;
  planned c(all);
  for (const auto* r : {"a", "b"}) c.assign(r, {"n1"});
  c.assign("c", {"n2"});
  c.settle();
  for (const auto* r : {"a", "b"}) c.assign(r, {"n2"});
  CHECK(c.settle() == lines{"stop a n1", "start a n2", "stop b n1", "start b n2"});
}

TEST_CASE("a convoy: who is in maintenance does not break it up") {
  convoy c("abc", false);
  c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "c"});
  c.note();
  for (const auto* r : {"a", "b"}) c.migrates(r);
  CHECK(c.go().empty());
}

TEST_CASE("a convoy: who is to stay after all is stopped before the one ahead has come") {
  convoy c("abc", false);
  c.migrates("a");
  REQUIRE(c.go() == lines{"stop b n1"});
  c.end("b", "n1");
  c.assign("c", {"n1"});
  c.stops("c");
  CHECK(c.settle() == lines{"start b n2", "start c n1"});
}

TEST_CASE("a convoy: it sets out when what cannot follow has stopped") {
  for (bool grouped : {true, false}) {
    convoy c("ab", grouped);
    c.stops("c");
    for (const auto* r : {"a", "b"}) c.migrates(r);
    CHECK(c.settle() == lines{"start c n2"});
  }
}

TEST_CASE("a convoy: none passes what has to be stopped") {
  for (bool grouped : {true, false}) {
    convoy c("ac", grouped);
    for (const auto* r : {"c", "b"}) c.stops(r);
    c.migrates("a");
    CHECK(c.settle() == lines{"start b n2", "start c n2"});
  }
}

TEST_CASE("a convoy: when migrate_to of the first one fails, all keep running") {
  for (bool grouped : {true, false}) {
    convoy c("abc", grouped);
    REQUIRE(c.go() == lines{"stop a n1"});
    c.end("a", "n1", command::act_end::not_run, 1);
    auto all = c.go();
    for (const auto* r : {"a", "b", "c"}) c.assign(r, {"n1"});
    c.probe("n1", "a", command::finding::started);
    c.note();
    for (auto& later : c.settle()) all.push_back(std::move(later));
    CHECK(all == lines{"stop a n2"});
  }
}

TEST_CASE("a convoy: when the first one fails, all are stopped in order and started there") {
  for (bool grouped : {true, false}) {
    convoy c("abc", grouped);
    REQUIRE(c.go() == lines{"stop a n1"});
    c.end("a", "n1", command::act_end::failed, 1);
    auto all = c.settle();
    CHECK(std::erase(all, "stop a n2") == 1);
    CHECK(all == lines{"stop c n1", "stop b n1", "stop a n1", "start a n2", "start b n2", "start c n2"});
  }
}

} // namespace troupe::supervisor::ready_test
