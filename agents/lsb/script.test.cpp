#include "agents/lsb/script.hpp"

#include <doctest/doctest.h>

namespace troupe::agents::lsb_test {

using namespace lsb;

static int said(const char* action, int code) {
  exited how;
  how.status = code;
  return std::get<exited>(as_ocf(how, action)).status;
}

TEST_CASE("an init script's answers in OCF's words") {
  CHECK(path_of("o2cb") == "/etc/init.d/o2cb");
  CHECK(word_for("monitor") == "status");
  CHECK(word_for("stop") == "stop");
  struct {
    int lsb, status, start, stop;
  } cases[] = {{0, 0, 0, 0}, {1, 7, 1, 1}, {2, 7, 1, 1}, {3, 7, 1, 1},
               {4, 1, 4, 4}, {5, 1, 5, 5}, {7, 1, 1, 0}, {150, 1, 1, 1}};
  for (auto& c : cases) {
    CAPTURE(c.lsb);
    CHECK(said("monitor", c.lsb) == c.status);
    CHECK(said("start", c.lsb) == c.start);
    CHECK(said("stop", c.lsb) == c.stop);
  }
  exited late;
  late.status = 143;
  late.timed_out = true;
  CHECK(std::get<exited>(as_ocf(late, "monitor")).timed_out);
  CHECK(std::holds_alternative<not_started>(as_ocf(not_started{2, "x"}, "start")));
}

TEST_CASE("a script is in /etc/init.d, or where its path says") {
  CHECK(path_of("exim4") == "/etc/init.d/exim4");
  CHECK(path_of("/opt/shop/init") == "/opt/shop/init");
}

} // namespace troupe::agents::lsb_test
