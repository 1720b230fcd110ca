#include "actors/alerts/delivery_queue.hpp"

#include <doctest/doctest.h>

#include <set>

namespace troupe::delivery_queue_test {

using namespace alerts;
using namespace std::chrono_literals;
using numbers = std::vector<std::uint64_t>;

struct recipient {
  delivery_queue queue;
  instant now{};
  bool down = false, refuses = true;
  std::set<std::uint64_t> rejects;
  numbers got;
  std::size_t calls = 0;

  void drain() {
    while (auto e = queue.next(now)) {
      REQUIRE(++calls < 10'000);
      bool fails = down || rejects.contains(e->at.value);
      if (!fails) got.push_back(e->at.value);
      queue.ended(now, {fails ? "failed" : "", fails && refuses});
    }
  }
  void send(const numbers& all) {
    for (auto at : all) {
      queue.push(std::make_shared<const event>(event{.at = log_index{at}}));
      drain();
    }
  }
  void wait(duration span) {
    for (auto end = now + span; queue.next_deadline().value_or(end) < end; drain()) now = *queue.next_deadline();
  }
};

TEST_CASE("an event that always fails does not delay later ones") {
  for (bool refuses : {true, false}) {
    recipient r;
    r.refuses = refuses;
    r.rejects = {1, 2};
    r.send({1, 2, 3, 4, 5});
    CHECK(r.got == numbers{3, 4, 5});
    CHECK(r.queue.take_dropped() == (refuses ? 2 : 0));
  }
}

TEST_CASE("a refused event is dropped soon after a later one was accepted") {
  recipient r;
  r.rejects = {1};
  r.send({1, 2});
  r.wait(retry_refused_for + longest_pause);
  CHECK(r.queue.take_dropped() == 1);
  CHECK_FALSE(r.queue.first_logged());
}

TEST_CASE("a recipient that was down gets everything in order") {
  recipient r;
  r.down = true;
  r.send({1, 2, 3, 4, 5});
  r.wait(10h);
  CHECK(r.calls < 300); // two in each round
  CHECK(r.queue.lasting_failure() == "failed");
  r.down = false;
  SUBCASE("at the next retry") {
    r.wait(2 * longest_pause);
    CHECK(r.got.size() == 5);
  }
  SUBCASE("with the next event") {}
  r.send({6});
  CHECK(r.got == numbers{1, 2, 3, 4, 5, 6});
}

TEST_CASE("an event that met an outage is retried behind a refused one") {
  recipient r;
  r.rejects = {1};
  r.down = true;
  r.send({1, 2, 3});
  r.down = false;
  r.wait(1min);
  CHECK(r.got == numbers{3, 2});
}

} // namespace troupe::delivery_queue_test
