// Which migrations are given up does not hang on which agent is faster.
#include "actors/supervisor/testing/planned.hpp"
#include "messages/types/random.hpp"

#include <fmt/format.h>

namespace troupe::supervisor::ready_test {

// All run on n1, and are wanted on n2.
class evacuation : public planned {
public:
  explicit evacuation(const config::cluster& all)
    : planned(all) {
    for (const auto& r : all.resources) assign(r.name.text.c_str(), {"n1"});
    settle();
    for (const auto& r : all.resources) assign(r.name.text.c_str(), {"n2"});
  }

  // One act ends at a time, by lot. Those that have moved while they ran.
  std::string finish(random_source lot) {
    std::set<std::string> live;
    for (;;) {
      while (!go().empty()) {
      }
      std::vector<cluster::holder_key> open;
      for (const auto& [key, h] : s.all<cluster::holder_key>()) {
        if (h.value.open) open.push_back(key);
        if (cluster::arrives(h.value)) live.insert(key.resource.text);
      }
      if (open.empty()) break;
      const auto& next = open[lot.below(open.size())];
      end(next.resource.text.c_str(), next.node.text.c_str());
    }
    CHECK(ready.waiting().empty());
    return fmt::format("{}", fmt::join(live, " "));
  }
};

static config::resource migrating(const char* name) {
  auto r = plain(name);
  r.migrate = 5min;
  return r;
}

static config::cluster drawn_orders(random_source lot) {
  std::vector names{"a", "b", "c", "d", "e", "f", "g"};
  auto all = of({});
  for (const auto* name : names) all.resources.push_back(lot.below(4) == 0 ? plain(name) : migrating(name));
  lot.shuffle(names);
  for (std::size_t then = 1; then < names.size(); ++then)
    for (std::size_t first = 0; first < then; ++first) {
      if (lot.below(3) != 0) continue;
      auto& o = all.orders.emplace_back(ordered(names[first], names[then]));
      if (lot.below(3) == 0) o.kind = config::order_kind::optional;
      o.symmetrical = lot.below(4) != 0;
    }
  return all;
}

TEST_CASE("a standstill: the same ones migrate, whichever agent ends first") {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    CAPTURE(seed);
    auto all = drawn_orders(random_source{seed});
    auto first = evacuation(all).finish(random_source{0});
    for (std::uint64_t lot = 1; lot <= 3; ++lot) CHECK(evacuation(all).finish(random_source{lot}) == first);
  }
}

TEST_CASE("a standstill: there is none while a sibling that cannot follow is being stopped") {
  auto all = of({migrating("db"), plain("proxy"), migrating("web")});
  all.orders = {ordered("db", "web"), ordered("db", "proxy")};
  CHECK(evacuation(all).finish(random_source{1}) == "db web");
}

TEST_CASE("a standstill: all that are in the way of what they need stop at once, and not one after the other") {
  auto all = of({plain("disk"), migrating("vm1"), migrating("vm2"), migrating("vm3")});
  all.orders = {ordered("disk", "vm1"), ordered("disk", "vm2"), ordered("disk", "vm3")};
  CHECK(evacuation(all).go() == lines{"stop vm1 n1", "stop vm2 n1", "stop vm3 n1"});
}

TEST_CASE("a standstill: who waits behind one is not stopped for it") {
  auto all = of({migrating("app"), plain("disk"), migrating("vm")});
  all.orders = {ordered("disk", "app"), ordered("disk", "vm")};
  all.orders[0].symmetrical = false;
  CHECK(evacuation(all).finish(random_source{1}) == "app");
}

TEST_CASE("a standstill: a start that has failed is not waited for again") {
  auto all = of({plain("disk"), migrating("vm")});
  all.orders = {ordered("disk", "vm")};
  all.orders[0].symmetrical = false;
  evacuation c(all);
  REQUIRE(c.go() == lines{"stop disk n1"});
  c.end("disk", "n1");
  REQUIRE(c.go() == lines{"start disk n2"});
  c.end("disk", "n2", command::act_end::failed, 1);
  REQUIRE(c.go() == lines{"stop disk n2"});
  c.end("disk", "n2");
  CHECK(c.go() == lines{"start disk n2", "stop vm n1"});
}

} // namespace troupe::supervisor::ready_test
