#include "tools/client/views/failovers.hpp"

#include "actors/history/describe.hpp"

#include <doctest/doctest.h>

namespace troupe::failovers_test {

using namespace troupe::command;
using std::chrono::milliseconds;
using how = cli::failover_step::how;

// Events as a daemon makes them of commands, so that none of their words can change unseen.
struct story {
  std::deque<console::event> events;

  log_index add(int at, body what, std::vector<log_index> causes = {}) {
    log_index index{events.size() + 1};
    troupe::command::command c;
    c.from.at = stamp{milliseconds{at}};
    c.from.by.node = node_name{"n2"};
    c.from.causes = std::move(causes);
    c.what = std::move(what);
    auto e = history::event_of(index, c, refusal::none);
    e.what = console::text_of(e); // as answers have it
    e.parts.clear();
    events.push_back(e);
    return index;
  }
};

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const resource_name db{"db"}, site{"site"};

body started(const resource_name& r, log_index act, act_end end = act_end::ok) {
  return report{n1, {}, 1, {act_done{r, 0, act, end, end == act_end::ok ? 0 : 1, ""}}};
}

TEST_CASE("a failover has its stages: silence, the proof, and what starts because of it") {
  story s;
  s.add(1'000, act{{site, 0, n1}, config::action::start, {}, {}}); // from before
  auto lost = s.add(10'000, node_lost{n3, {}, "no answer for 2.05s; n1 finds it faulty"});
  auto attempt = s.add(10'010, fence_attempt{.target = n3, .executor = n1}, {lost});
  s.add(12'000, fence_proof{n3, log_index{3}, config::proof_kind::power, attempt, ""});
  auto placed = s.add(12'005, assigned{{{db, {{n1}}}}}, {lost});
  auto start = s.add(12'010, act{{db, 0, n1}, config::action::start, {}, {}}, {placed});
  auto told = cli::failovers_of(s.events);
  REQUIRE(told.size() == 1);
  CHECK_FALSE(told[0].over);
  CHECK(text_of(told[0]) == "n3 was lost: this is not made up for yet");
  REQUIRE(told[0].steps.size() == 3);
  CHECK(told[0].steps[2].end == how::under_way);

  s.add(13'500, started(db, start));
  told = cli::failovers_of(s.events);
  auto at = [](int ms) { return stamp{milliseconds{ms}}; };
  CHECK(told[0].node == "n3");
  CHECK(told[0].over);
  CHECK(told[0].from == at(7'950));
  CHECK(told[0].to == at(13'500));
  CHECK(told[0].steps == std::vector<cli::failover_step>{{"n3 is silent", at(7'950), at(10'000), how::done},
                                                         {"it is proved dead", at(10'000), at(12'000), how::done},
                                                         {"db starts on n1", at(12'010), at(13'500), how::done}});
  CHECK(text_of(told[0]) == "n3 was lost: what it ran was back after 5.55s");
}

TEST_CASE("a start that fails is told; what comes after the node's return is another story") {
  story s;
  auto lost = s.add(1'000, node_lost{n3, {}, "no answer for 500ms"});
  auto first = s.add(1'010, act{{db, 0, n1}, config::action::start, {}, {}}, {lost});
  s.add(1'500, started(db, first, act_end::failed));
  s.add(2'000, node_joined{.node = n3});
  s.add(2'100, act{{db, 0, n3}, config::action::start, {}, {}}, {lost});
  s.add(5'000, node_lost{n1, {}, ""});
  s.add(5'001, fence_proof{n1, log_index{1}, config::proof_kind::assumed, {}, ""});
  auto told = cli::failovers_of(s.events);
  REQUIRE(told.size() == 2);
  CHECK(told[0].steps.back().what == "it is taken for dead");
  CHECK(text_of(told[0]) == "n1 was lost: nothing had to start elsewhere");
  CHECK(text_of(told[1]) == "n3 was lost: this is not made up for yet");
  CHECK(told[0].node == "n1"); // the newest first
  CHECK(told[1].from == stamp{milliseconds{500}});
  REQUIRE(told[1].steps.size() == 3);
  CHECK(told[1].steps[2] ==
        cli::failover_step{"db starts on n1", stamp{milliseconds{1'010}}, stamp{milliseconds{1'500}}, how::failed});
}

} // namespace troupe::failovers_test
