#include "messages/config/condition.hpp"

#include <doctest/doctest.h>

#include <map>

namespace troupe::condition_test {

using namespace config;
using namespace std::chrono;

// Thursday, 2026-12-24 18:30:00 UTC.
constexpr stamp eve = sys_days{year{2026} / 12 / 24} + hours{18} + minutes{30};

bool says(const std::string& text, const std::map<std::string, std::string>& attributes = {}, stamp date = eve) {
  auto read = read_condition(text);
  REQUIRE_MESSAGE(read, text, ": ", (read ? "" : read.error().text));
  auto find = [&](const std::string& name) {
    auto found = attributes.find(name);
    return found == attributes.end() ? nullptr : &found->second;
  };
  // What is written means the same when it is read again.
  auto again = read_condition(text_of(*read));
  REQUIRE_MESSAGE(again, text_of(*read));
  CHECK_MESSAGE(text_of(*again) == text_of(*read), text);
  CHECK(holds(*again, {find, date}) == holds(*read, {find, date}));
  return holds(*read, {find, date});
}

TEST_CASE("attributes: as numbers, as text, as versions; what nobody has set equals nothing") {
  struct {
    const char* text;
    bool with_9, with_10, unset;
  } cases[] = {
      {"a > 9.5", false, true, false},
      {"a < 10", true, false, false},
      {"a == 10", false, true, false},
      {"a != 9", false, true, true},
      {"a <= '10'", false, true, false},
      {"a", true, true, false},
      {"not a", false, false, true},
      {"a >= version 9.1", false, true, false},
      {"a == '9' or not a", true, false, true},
      {"(a == 9 or a == 10) and a != 9", false, true, false},
      {"anywhere", true, true, true},
  };
  for (auto& c : cases) {
    CAPTURE(c.text);
    CHECK(says(c.text, {{"a", "9"}}) == c.with_9);
    CHECK(says(c.text, {{"a", "10"}}) == c.with_10);
    CHECK(says(c.text) == c.unset);
  }
  CHECK(says("site == berlin", {{"site", "Berlin"}}));
  CHECK(says("a < 5", {{"a", "+4"}}));
  CHECK_FALSE(says("a < 5", {{"a", "lots"}})); // no number: compared as text
  CHECK(says("`hour` == 'it''s'", {{"hour", "it's"}}));
}

TEST_CASE("dates and the calendar, and when they turn") {
  struct {
    const char* text;
    bool now;
    std::optional<stamp> turns;
  } cases[] = {
      {"hour in 18-20", true, eve + minutes{30}},
      {"hour in 9-17", false, eve + minutes{30}},
      {"weekday in 4 and month in 12", true, sys_days{year{2026} / 12 / 25}},
      {"weekday in 5-", false, sys_days{year{2026} / 12 / 25}},
      {"minute in 0-29", false, eve + minutes{1}},
      {"date < '2026-12-24 18:31'", true, eve + minutes{1}},
      {"date >= 2026-12-25", false, sys_days{year{2026} / 12 / 25}},
      {"date > '2020-01-01T00:00:00Z'", true, std::nullopt},
      {"pingd > 0", false, std::nullopt},
  };
  for (auto& c : cases) {
    CAPTURE(c.text);
    CHECK(says(c.text) == c.now);
    CHECK(changes_after(*read_condition(c.text), eve) == c.turns);
    CHECK((may_hang_on_time(c.text) || !c.turns));
  }
}

TEST_CASE("what cannot be read says why") {
  std::pair<const char*, const char*> cases[] = {
      {"", "the condition ends where an attribute name is expected, as in `pingd > 0`"},
      {"pingd >", "nothing to compare 'pingd' with; write a value"},
      {"pingd > 0 and", "the condition ends where an attribute name is expected, as in `pingd > 0`"},
      {"pingd > 0 site", "'site' is unexpected here; join conditions with `and` or `or`"},
      {"(pingd > 0", "a '(' is not closed; add ')'"},
      {"pingd = 0", "'=' is not allowed here; put text in quotes"},
      {"a == 'x", "a quote (') is not closed; add the closing quote"},
      {"hour > 5", "write `hour in 1-5`, or for an attribute with that name `` `hour` ``"},
      {"hour in x", "'x' is not an integer"},
      {"date < yesterday", "'yesterday' is not a valid date; write '2030-12-24 18:00' (UTC)"},
      {"date < 2026-02-30", "'2026-02-30' is not a valid date; write '2030-12-24 18:00' (UTC)"},
  };
  for (auto& one : cases) {
    auto& text = one.first;
    auto read = read_condition(text);
    REQUIRE_MESSAGE(!read, text);
    CHECK(read.error().text == one.second);
  }
  CHECK_FALSE(read_condition(std::string(max_condition_depth, '(') + "a" + std::string(max_condition_depth, ')')));
  CHECK_FALSE(read_condition(std::string(max_condition + 1, 'a')));
  CHECK(attributes_in(*read_condition("a > 1 and (not b or hour in 5)")) == std::set<std::string>{"a", "b"});
}

} // namespace troupe::condition_test
