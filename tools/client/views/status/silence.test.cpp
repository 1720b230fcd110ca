#include "tools/client/views/status/silence.hpp"

#include <doctest/doctest.h>

namespace troupe::silence_test {

using namespace std::chrono_literals;
using answers = std::vector<console::answer>;

TEST_CASE("a daemon with a pulse may have nothing to say; one without is told of once, until it is back") {
  const console::answer status = console::node_status{.node = node_name{"n1"}};
  const console::answer silent = console::failed{cli::silence_text};
  cli::silence_watch watch(instant{0s});
  CHECK(watch.hear({status}, instant{0s}) == answers{status});
  CHECK(watch.hear({console::noted{}}, instant{2s}).empty());
  CHECK(watch.hear({}, instant{4s}).empty());
  CHECK(watch.deadline() == instant{5s});
  CHECK(watch.hear({}, instant{5s}) == answers{silent});
  CHECK(watch.hear({}, instant{9s}).empty());
  CHECK_FALSE(watch.deadline());
  CHECK(watch.hear({console::noted{}}, instant{10s}) == answers{status});
  CHECK(watch.hear({console::noted{}}, instant{60s}).empty()); // who watches was stopped himself
}

} // namespace troupe::silence_test
