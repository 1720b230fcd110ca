#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::promotion_orders_test {

using namespace ready_test;

constexpr std::array<const char*, 4> chain{"a", "b", "c", "d"};

// Each bit of `promotions` turns one end of one order into a promotion.
config::cluster chain_with(unsigned promotions) {
  auto c = of({plain("a"), plain("b"), plain("c"), plain("d")});
  for (auto& r : c.resources) r.promotable.emplace();
  for (std::size_t i = 1; i < chain.size(); ++i, promotions /= 4) {
    auto& order = c.orders.emplace_back(ordered(chain[i - 1], chain[i]));
    if ((promotions & 1U) != 0) order.first_action = action::promote;
    if ((promotions & 2U) != 0) order.then_action = action::promote;
  }
  return c;
}

// An action is refused and repeated if another one of its wave has changed its predecessor.
lines actions_of(planned& c) {
  auto all = c.settle();
  std::erase_if(all, [](const auto& line) { return line.ends_with("refused"); });
  return all;
}

lines expected_for_stop(const config::cluster& c) {
  lines out{"demote a n1", "stop a n1"};
  bool stopped = true;
  for (const auto& order : c.orders) {
    if (!stopped && order.first_action == action::start) break;
    stopped = order.then_action == action::start;
    if (stopped) out.insert(out.begin(), "stop " + order.then + " n1");
    out.insert(out.begin(), "demote " + order.then + " n1");
  }
  return out;
}

TEST_CASE("a stop passes through every chain of starts and promotions") {
  for (unsigned promotions = 0; promotions < 64; ++promotions) {
    CAPTURE(promotions);
    planned c(chain_with(promotions));
    for (const auto* name : chain) c.assign(name, {"n1"}, role::promoted);
    REQUIRE(actions_of(c).size() == 2 * chain.size());
    c.assign("a", {});
    const auto expected = expected_for_stop(c.s.config().value);
    CHECK(actions_of(c) == expected);
    c.assign("a", {"n1"}, role::promoted);
    CHECK(actions_of(c).size() == expected.size());
    c.monitor_fails("a", "n1");
    CHECK(actions_of(c).size() == 2 * expected.size());
    CHECK(c.ready.waiting().empty());
  }
}

TEST_CASE("a promotion may depend on a resource that starts after the same instance") {
  auto config = of({plain("db"), plain("link"), plain("vip")});
  config.resources[0].promotable.emplace();
  config.orders = {ordered("db", "link"), ordered("link", "db"), ordered("db", "vip")};
  config.orders[1].then_action = config.orders[2].first_action = action::promote;
  planned c(config);
  c.assign("db", {"n1"}, role::promoted);
  for (const auto* name : {"link", "vip"}) c.assign(name, {"n1"});
  REQUIRE(actions_of(c) == lines{"start db n1", "start link n1", "promote db n1", "start vip n1"});
  lines expected{"stop vip n1", "demote db n1", "stop link n1"};
  SUBCASE("that resource stops") {
    c.assign("link", {});
  }
  SUBCASE("the instance stops") {
    c.assign("db", {});
    expected.emplace_back("stop db n1");
  }
  CHECK(actions_of(c) == expected);
}

} // namespace troupe::supervisor::promotion_orders_test
