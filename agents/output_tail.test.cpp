#include "agents/output_tail.hpp"

#include "messages/types/utf8.hpp"

#include <doctest/doctest.h>

namespace troupe::output_tail_test {

using namespace agents;

TEST_CASE("the tail has both streams, without colors, blank lines or passwords") {
  CHECK(output_tail({}).empty());
  CHECK(output_tail({1, false, "\x1b[1;31mout\x1b[0m\r\n\n", "+ db --password=abc\nocf-exit-reason:failed\x1b["}) ==
        "out\n+ db --password=(secret)\nfailed\n");
}

TEST_CASE("the tail of binary output is bounded and valid UTF-8") {
  auto line = std::string(3000, '\xff') + "\n";
  auto tail = output_tail({1, false, line, line + line + "cause"});
  CHECK(tail.size() <= max_tail_bytes);
  CHECK(valid_utf8(tail));
  CHECK(tail.ends_with("\ncause\n"));
}

} // namespace troupe::output_tail_test
