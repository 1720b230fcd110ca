#include "actors/alerts/mark.hpp"

#include <doctest/doctest.h>

namespace troupe::mark_test {

using namespace alerts;

TEST_CASE("each recipient is where it is noted, and no one behind all") {
  mark m{log_index{12}, true, {{key_of("me"), log_index{40}}}};
  CHECK(key_of("boss").size() == 16);
  CHECK(position_of(m, "me") == log_index{40});
  CHECK(position_of(m, "boss") == log_index{12});
}

} // namespace troupe::mark_test
