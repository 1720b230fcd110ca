#include "messages/outages/text.hpp"

#include <doctest/doctest.h>

namespace troupe::outages::text_test {

using namespace std::chrono_literals;

const node_name n1{"n1"}, n2{"n2"};
const resource_name web{"web"};

// web was down for 37 s, and serves on n2.
record moved_to_n2(cause why, step only) {
  return {.why = std::move(why),
          .downtime = 37s,
          .resources = {{web, n1, n2, service_state::serving}},
          .affected = 1,
          .steps = {std::move(only)}};
}

TEST_CASE("outage text: the loss of a daemon is the loss of its node, with an upper bound of the downtime") {
  auto o = moved_to_n2(
      {cause_kind::daemon_lost, n1},
      {.kind = step_kind::fencing, .node = n1, .result = step_result::done, .proof = config::proof_kind::power});
  o.doubt = uncertainty::served_until_fenced;
  CHECK(story_text(o) == "n1 stopped responding (trouped was down) and was fenced; service resumed on n2");
  CHECK(downtime_text({o}) == "down up to 37s");
  CHECK(notice_text({.kind = notice_kind::ended, .about = {o}}).contains("web was down for up to 37s; now on n2."));
}

TEST_CASE("outage text: an action that took most of a long downtime is named") {
  auto o = moved_to_n2({.kind = cause_kind::switchover, .resource = web},
                       {step_kind::action, n1, web, config::action::stop, stamp{}, stamp{34s}, step_result::done});
  CHECK(story_text(o) == "planned: switchover of web; the stop of web on n1 took 34s; service resumed on n2");
  SUBCASE("but not a smaller part") {
    o.steps[0].to = stamp{18s};
  }
  SUBCASE("but not in a short outage") {
    o.downtime = 5s;
    o.steps[0].to = stamp{4s};
  }
  CHECK(story_text(o) == "planned: switchover of web; service resumed on n2");
}

} // namespace troupe::outages::text_test
