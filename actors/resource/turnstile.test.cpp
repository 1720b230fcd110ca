#include "actors/resource/turnstile.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::turnstile_test {

using namespace std::chrono_literals;

instance named(const std::string& name) {
  return {resource_name{name}, 0};
}

struct queue {
  explicit queue(std::size_t slots)
    : core(slots) {}

  void ask(const std::string& name, urgency how, std::int32_t priority = 0, bool recovery = false) {
    core.ask(named(name), {how, recovery}, priority, now);
  }
  void ask_many(const std::string& prefix, int count, urgency how) {
    for (int i = 0; i < count; ++i) ask(prefix + std::to_string(i), how);
  }
  std::string next(bool acts_may = true) {
    std::string out;
    for (const auto& t : core.next(acts_may, now)) out += (out.empty() ? "" : " ") + t.who.resource.text;
    return out;
  }
  std::string sample(const std::set<instance>& busy = {}) {
    now += sample_interval;
    if (!core.begin_sample(now).empty()) core.sampled(busy);
    return next();
  }
  // Every operation falls asleep, until no further one may begin.
  void let_all_sleep() {
    for (next(); core.next_deadline();) sample();
  }

  turnstile core;
  instant now{1000s};
};

TEST_CASE("turns: acts first, each in the order of asking") {
  queue t(4);
  t.ask("m", urgency::monitor);
  t.ask("p", urgency::probe);
  t.ask("b", urgency::act);
  t.ask("a", urgency::act);
  CHECK(t.next() == "b a m p");
  t.ask("n", urgency::monitor);
  t.ask("c", urgency::act);
  CHECK(t.next() == "");
  t.core.give_back(named("a"));
  CHECK(t.next() == "c");
}

TEST_CASE("turns: what is to run is looked for before what is not") {
  queue t(4);
  for (auto each : {"a", "b", "c", "d"}) t.ask(each, urgency::probe);
  t.ask("wanted", urgency::awaited);
  CHECK(t.next() == "wanted a b");
}

TEST_CASE("turns: however many probes wait, what runs is looked after") {
  queue t(8);
  for (int i = 0; i < 100; ++i) t.ask("p" + std::to_string(i), urgency::awaited);
  CHECK(t.next() == "p0 p1 p2 p3 p4 p5");
  for (auto each : {"m0", "m1", "m2"}) t.ask(each, urgency::monitor);
  for (auto each : {"p0", "p1", "p2"}) t.core.give_back(named(each));
  CHECK(t.next() == "m0 m1 p6");
  t.ask("told", urgency::notice);
  t.core.give_back(named("p3"));
  CHECK(t.next() == "told");
}

TEST_CASE("turns: while acts take all places, monitors go on, one at a time") {
  queue t(4);
  for (auto each : {"a", "b", "c", "d", "e"}) t.ask(each, urgency::act);
  CHECK(t.next() == "a b c d");
  for (auto each : {"m0", "m1"}) t.ask(each, urgency::monitor);
  CHECK(t.next() == "m0");
  t.core.give_back(named("m0"));
  CHECK(t.next() == "m1");
  t.core.give_back(named("m1"));
  CHECK(t.next() == "");
  t.core.give_back(named("a"));
  CHECK(t.next() == "e");
}

TEST_CASE("turns: while acts take all places, notices go on, one at a time") {
  queue t(4);
  for (auto each : {"a", "b", "c", "d", "e"}) t.ask(each, urgency::act);
  for (auto each : {"n0", "n1"}) t.ask(each, urgency::notice);
  CHECK(t.next() == "a b c d n0");
  t.core.give_back(named("n0"));
  CHECK(t.next() == "n1");
}

TEST_CASE("turns: not even the first notice takes the last place of acts") {
  queue t(4);
  for (auto each : {"p0", "p1", "p2"}) t.ask(each, urgency::probe);
  CHECK(t.next() == "p0 p1 p2");
  t.ask("n", urgency::notice);
  CHECK(t.next() == "");
}

TEST_CASE("turns: monitors take half of the places, with probes three quarters; acts find the rest") {
  queue t(8);
  for (int i = 0; i < 8; ++i) t.ask("m" + std::to_string(i), urgency::monitor);
  CHECK(t.next() == "m0 m1 m2 m3");
  for (int i = 0; i < 4; ++i) t.ask("p" + std::to_string(i), urgency::probe);
  CHECK(t.next() == "p0 p1");
  for (int i = 0; i < 3; ++i) t.ask("a" + std::to_string(i), urgency::act);
  CHECK(t.next() == "a0 a1");
  t.core.give_back(named("a1"));
  CHECK(t.next() == "a2");
  CHECK(t.core.under_way() == 8);
  CHECK(t.core.waiting() == 6);
}

TEST_CASE("turns: no act without contact; what asks again moves up; what is gone has no place") {
  queue t(4);
  t.ask("a", urgency::act);
  t.ask("m", urgency::monitor);
  CHECK(t.next(false) == "m");
  CHECK(t.core.acts_wait());
  CHECK(t.next() == "a");
  t.ask("x", urgency::monitor);
  t.ask("y", urgency::monitor);
  t.ask("y", urgency::act);
  CHECK(t.next() == "y x");
  t.core.forget(named("a"));
  t.core.forget(named("y"));
  CHECK(t.core.under_way() == 2);
}

TEST_CASE("turns: an operation that sleeps in two samples gives up its slot, and a busy one keeps it") {
  queue t(4);
  t.ask_many("m", 4, urgency::monitor);
  CHECK(t.next() == "m0 m1");
  CHECK(t.sample({named("m0")}) == "");
  CHECK(t.sample() == "m2");
  CHECK(t.sample({named("m0"), named("m2")}) == "");
  CHECK(t.sample({named("m2")}) == "");
  CHECK(t.sample({named("m2")}) == "m3");
  CHECK(t.core.under_way() == 4);
  CHECK_FALSE(t.core.next_deadline()); // nothing is sampled while nothing waits
}

TEST_CASE("turns: recovery goes first, then priority") {
  queue t(4);
  t.ask_many("busy", 4, urgency::act);
  t.next();
  t.now += head_start;
  t.ask("low", urgency::act, -5);
  t.ask("plain", urgency::act);
  t.ask("high", urgency::act, 100);
  t.ask("crashed", urgency::monitor, -9, true);
  t.ask("failed", urgency::act, 0, true);
  CHECK(t.next() == "failed"); // although all slots are taken
  std::string order;
  for (const auto* done : {"failed", "crashed", "busy0", "high", "plain"}) {
    t.core.give_back(named(done));
    order += t.next() + ",";
  }
  CHECK(order == "crashed,,high,plain,low,");
}

TEST_CASE("turns: a higher priority has a head start") {
  queue t(8);
  t.ask_many("vm", 2, urgency::act);
  t.ask("ip", urgency::act, 1000);
  CHECK(t.next() == "ip");
  CHECK(t.core.next_deadline() == t.now + head_start);
  SUBCASE("until its time is over") {
    t.now += head_start;
  }
  SUBCASE("until it ends") {
    t.core.give_back(named("ip"));
  }
  CHECK(t.next() == "vm0 vm1");
}

TEST_CASE("turns: sleeping operations count towards the hard limit, which keeps room for probes and actions") {
  queue t(8);
  t.core.set_hard_limit(16);
  t.ask_many("m", 100, urgency::monitor);
  const auto asked = t.now;
  t.let_all_sleep();
  CHECK(t.core.under_way() == 12);
  CHECK(t.core.monitors_waiting_since(asked).size() == 88);
  CHECK(t.core.monitors_waiting_since(asked - 1s).empty());
  t.ask_many("p", 100, urgency::probe);
  t.let_all_sleep();
  CHECK(t.core.under_way() == 14);
  t.ask_many("a", 100, urgency::act);
  t.let_all_sleep();
  CHECK(t.core.under_way() == 16);
}

} // namespace troupe::resource::turnstile_test
