#include "actors/fencing/silence_check.hpp"

#include <doctest/doctest.h>

namespace troupe::silence_check_test {

using namespace fencing;
using namespace std::chrono_literals;

constexpr instant read_at{100s};

struct scene {
  std::optional<silence> look(duration heard, duration leader_heard) {
    const std::vector<consensus::member_contact> contacts{
        {.node = node_name{"n3"}, .heard = read_at + heard, .applied = {}}};
    return check.look(contacts, read_at + leader_heard, 2s);
  }
  silence_check check{node_name{"n3"}, read_at, 300ms};
};

TEST_CASE("a lost node is silent at the first look") {
  CHECK(scene{}.look(-2500ms, 0ms) == silence::already_silent);
}

TEST_CASE("an online node is silent when it has missed five heartbeats") {
  scene c;
  for (auto at = 0ms; at < 800ms; at += 200ms) CHECK_FALSE(c.look(-200ms, at));
  CHECK(c.look(-200ms, 800ms) == silence::fell_silent);
}

TEST_CASE("a node that keeps answering is reported within two seconds") {
  scene c;
  for (auto at = 0ms; at < 1600ms; at += 200ms) CHECK_FALSE(c.look(at, at));
  CHECK(c.look(1600ms, 1600ms) == silence::still_answers);
}

TEST_CASE("old packets that are read after a pause are no answer") {
  scene c;
  CHECK_FALSE(c.look(0s, 0s));
  CHECK_FALSE(c.look(30s, 30s));
  CHECK(c.look(30s, 31s) == silence::fell_silent);
}

TEST_CASE("without a quorum, ten silent looks decide") {
  scene c;
  for (int i = 0; i < 10; ++i) CHECK_FALSE(c.look(0s, 0s));
  CHECK(c.look(0s, 0s) == silence::fell_silent);
}

TEST_CASE("one answer confirms a plug that a test has read as off") {
  scene c{{node_name{"n3"}, read_at, {}, true}};
  CHECK_FALSE(c.look(-100ms, 0ms));
  CHECK(c.look(100ms, 200ms) == silence::still_answers);
}

} // namespace troupe::silence_check_test
