#include "tools/client/views/since.hpp"

#include "tools/client/views/show.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::since_test {

TEST_CASE("--since reads ages and dates") {
  const auto now = *parse_since("2026-03-01 12:00", {});
  const auto read = [&](const char* text) { return text_of(parse_since(text, now).value()); };
  CHECK(read("90m") == "2026-03-01 10:30:00.000Z");
  CHECK(read("10d") == "2026-02-19 12:00:00.000Z");
  CHECK(read("yesterday") == "2026-02-28 00:00:00.000Z");
  CHECK(read("2026-01-31 14:05:06.789Z") == "2026-01-31 14:05:06.789Z");
  CHECK(read("2026-01-31T14:05:06+02:00") == "2026-01-31 12:05:06.000Z");
  for (const auto* text : {"", "5", "-5m", "2026-02-30", "2026-01-31 24:00", "2026-01-31 x", "99999999999999999999d"})
    CHECK_FALSE(parse_since(text, now));
}

} // namespace troupe::cli::since_test
