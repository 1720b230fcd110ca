#include "actors/cluster/ledger/calendar_watch.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::calendar_watch_test {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

// A cluster whose members' calendars are so far ahead of cluster time; what is proposed is applied.
struct clocks {
  explicit clocks(std::size_t voters = 3) {
    c.assemble();
    std::vector<voter> all{
        {node_name{"n1"}, journal_id{1}}, {node_name{"n2"}, journal_id{2}}, {node_name{"n3"}, journal_id{3}}};
    all.resize(voters);
    c.say(command::voters_elected{all});
  }
  // What is written; empty: nothing.
  std::string show(std::map<std::string, milliseconds> ahead) {
    std::vector<consensus::calendar_shown> shown;
    for (auto& [name, by] : ahead) shown.push_back({node_name{name}, c.clock + by});
    auto next = other_calendars(c.s, c.clock, shown);
    if (!next) return {};
    CHECK(c.say(*next) == refusal::none);
    auto text = std::to_string(next->ahead.count());
    for (auto& off : next->off) text += " " + off.node.text + ":" + std::to_string(off.by.count());
    return text;
  }
  cluster::test::script c;
};

TEST_CASE("a minority that is wrong is named, and moves nobody's dates") {
  clocks c;
  CHECK(c.show({{"n1", 10ms}, {"n2", -20ms}, {"n3", 900ms}}).empty());
  CHECK(c.show({{"n1", 10ms}, {"n2", 2h}, {"n3", 0ms}}) == "0 n2:7199990");
  CHECK(c.show({{"n1", 10ms}, {"n2", 2h + 800ms}, {"n3", 0ms}}).empty());
  CHECK(c.show({{"n1", 10ms}, {"n2", 600ms}, {"n3", 0ms}}) == "0 n2:590"); // nearly right, and known to be off
  CHECK(c.show({{"n1", 10ms}, {"n2", 400ms}, {"n3", 0ms}}) == "0");
  CHECK(c.show({{"n1", 10ms}, {"n2", 600ms}, {"n3", 0ms}}).empty());
  CHECK(c.show({{"n1", 10ms}, {"n2", 0ms}, {"n3", -24h * 365 * 100}}) == "0 n3:-3153600000000");
}

TEST_CASE("the middle one is what people's clocks show") {
  clocks c;
  CHECK(c.show({{"n1", 3h}, {"n2", 3h + 5ms}, {"n3", 3h + 20ms}}) == "10800005");
  CHECK(c.show({{"n1", 3h}, {"n2", 3h + 5ms}, {"n3", 3h + 900ms}}).empty());
  CHECK(c.show({{"n1", 3h + 1001ms}, {"n2", 3h + 1004ms}, {"n3", 3h + 900ms}}).empty());
  CHECK(c.show({{"n1", 3h + 2s}, {"n2", 3h + 2s}}) == "10802000"); // two of three are enough
  CHECK(c.show({{"n1", 5h}}).empty());                             // one is not
}

TEST_CASE("of two that differ neither is believed more; what was so stays") {
  clocks c(2);
  CHECK(c.show({{"n1", 0ms}, {"n2", 2h}}) == "0 n2:7200000");
  CHECK(c.show({{"n1", -2h}, {"n2", 0ms}}) == "0 n1:-7200000");
  CHECK(c.show({{"n1", 1h}, {"n2", 2h}}) == "3600000 n2:3600000");
}

TEST_CASE("who was not heard yet stays named as long as it is here") {
  clocks c;
  CHECK(c.show({{"n1", 0ms}, {"n2", 0ms}, {"n3", 1min}}) == "0 n3:60000");
  CHECK(c.show({{"n1", 0ms}, {"n2", 0ms}}).empty());
  c.c.lose("n3");
  CHECK(c.show({{"n1", 0ms}, {"n2", 0ms}}) == "0");
}

} // namespace troupe::cluster::calendar_watch_test
