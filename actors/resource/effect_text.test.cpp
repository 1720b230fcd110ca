#include "actors/resource/effect_text.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::effect_text_test {

using command::act_end;
using command::finding;

TEST_CASE("what an instance decides, in words") {
  const resource_name db{"db"};
  const lifecycle::activity start{"start (act 12)", {}, "a monitor"};
  auto text = [&](const effect& e) { return text_of(e, start); };
  CHECK(text(ask_turn{urgency::monitor}) == "queued: a monitor");
  CHECK(text(run_program{}) == "start (act 12)");
  CHECK(text(tell{command::act_done{db, 0, log_index{12}, act_end::ok, 0, {}}}) == "result: action 12 succeeded");
  CHECK(text(tell{command::act_done{db, 0, log_index{12}, act_end::failed, 1, "no disk"}}) ==
        "result: action 12 failed (exit code 1): no disk");
  CHECK(text(tell{command::probed{db, 0, finding::not_held, 7}}) == "result: stopped (exit code 7)");
  CHECK(text(tell{command::monitored{db, 0, false, 7, "not running"}}) ==
        "result: monitor failed (exit code 7): not running");
  CHECK(text(lone_stop_ended{false, "timed out"}) == "failed to stop: timed out");
  CHECK(text(give_turn_back{}).empty());
}

} // namespace troupe::resource::effect_text_test
