#include "actors/alerts/repeat_filter.hpp"

#include <doctest/doctest.h>

namespace troupe::repeat_filter_test {

using namespace alerts;
using namespace std::chrono_literals;
using agents::alert::event_type;

// "7x3": event 7 stands for three repeats.
std::string text_of(const repeat_filter::events& all) {
  std::string out;
  for (const auto& e : all) out += std::to_string(e->at.value) + "x" + std::to_string(e->repeats) + " ";
  return out;
}

struct bench {
  repeat_filter filter;
  std::uint64_t last = 0;

  std::string take(event_type type, const char* task = "", const char* resource = "db") {
    event e{.at = log_index{++last}, .node = "n1", .facts = {{"rsc", resource}, {"task", task}}, .type = type};
    e.facts["exec_time"] = std::to_string(last);
    return text_of(filter.take(instant{}, 10min, std::make_shared<const event>(e)));
  }
};

TEST_CASE("repeats are counted and sent as one summary") {
  bench b;
  std::string sent;
  for (int i = 0; i < 30; ++i) {
    sent += b.take(event_type::action_failed, "start");
    sent += b.take(event_type::action_succeeded, "stop");
  }
  CHECK(sent == "1x0 2x0 ");
  CHECK(b.take(event_type::action_failed, "start", "web") == "61x0 ");
  CHECK(b.filter.first_held()->at == log_index{59});
  SUBCASE("when the window closes") {
    CHECK(b.filter.close_due(instant{9min}, 10min).empty());
    CHECK(text_of(b.filter.close_due(instant{10min}, 10min)) == "59x29 60x29 ");
    CHECK(b.filter.close_due(instant{20min}, 10min).empty());
    CHECK_FALSE(b.filter.next_deadline(10min));
  }
  SUBCASE("before a new event about the same resource") {
    CHECK(b.take(event_type::action_succeeded, "start") == "59x29 60x29 62x0 ");
  }
  SUBCASE("when folding is switched off") {
    CHECK(text_of(b.filter.close_due(instant{}, 0s)) == "59x29 60x29 ");
    CHECK_FALSE(b.filter.next_deadline(0s));
  }
}

TEST_CASE("the loss of a node is never folded") {
  bench b;
  CHECK(b.take(event_type::node_lost) == "1x0 ");
  CHECK(b.take(event_type::node_lost) == "2x0 ");
}

} // namespace troupe::repeat_filter_test
