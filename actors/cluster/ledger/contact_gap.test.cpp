#include "actors/cluster/ledger/contact_gap.hpp"

#include <doctest/doctest.h>

namespace troupe::contact_gap_test {

using namespace std::chrono_literals;

TEST_CASE("contact gap: a join carries the begin of the latest time without a leader") {
  cluster::contact_gap gap(stamp{100s}, instant{}, stamp{200s});
  CHECK(gap.last_contact(instant{1s}, false) == stamp{100s});
  CHECK(gap.last_contact(instant{1s}, true) == stamp{}); // a light node writes no log
  gap.regained(instant{2s});
  gap.lost(instant{3s}, instant{3s}, stamp{203s}); // too short to join
  CHECK(gap.last_contact(instant{4s}, false) == stamp{100s});
  gap.regained(instant{5s});
  CHECK(gap.last_contact(instant{1h}, false) == stamp{});
  gap.lost(instant{2h}, instant{2h}, stamp{300s});
  gap.lost(instant{3h}, instant{3h}, stamp{400s});
  CHECK(gap.last_contact(instant{4h}, true) == stamp{300s});
}

TEST_CASE("contact gap: a new leader logs each time without a leader once") {
  using command::quorum_regained;
  cluster::contact_gap gap(stamp{100s}, instant{}, stamp{200s});
  gap.regained(instant{2s});
  gap.lost(instant{3s}, instant{3s}, stamp{203s}); // that leader has logged nothing
  gap.regained(instant{5s});
  CHECK(gap.as_command(instant{5s}) == quorum_regained{105s, 100s, true});
  gap.note_logged();
  gap.lost(instant{6s}, instant{6s}, stamp{9h});
  CHECK(gap.as_command(instant{10s}) == quorum_regained{4s, 0s, false});
}

TEST_CASE("contact gap: it begins at the last contact, and includes what cluster time has lost") {
  using command::quorum_regained;
  cluster::contact_gap gap(stamp{100s}, instant{}, stamp{100s});
  gap.regained(instant{1s});
  gap.note_clock_set_back(5s, instant{20s}); // long before
  gap.note_clock_set_back(1ms, instant{30s});
  gap.lost(instant{60s}, instant{70s}, stamp{170s});
  CHECK(gap.last_contact(instant{70s}, false) == stamp{160s});
  CHECK(gap.as_command(instant{70s}) == quorum_regained{10s, 0s, false});
  gap.note_clock_set_back(15s, instant{70s}); // two commands that have waited
  gap.note_clock_set_back(-3s, instant{70s});
  CHECK(gap.as_command(instant{70s}) == quorum_regained{12s, 12s, false});
}

TEST_CASE("contact gap: a daemon that starts and ends without quorum does not move its begin") {
  cluster::contact_gap first(stamp{100s}, instant{}, stamp{200s});
  REQUIRE(first.mark(instant{}, 3s) == stamp{100s});
  cluster::contact_gap second(stamp{260s}, instant{}, stamp{300s}); // the first one has written meanwhile
  second.restore(stamp{100s});
  CHECK(second.last_contact(instant{1s}, false) == stamp{100s});
  second.regained(instant{5s});
  CHECK(second.as_command(instant{5s}).missing == 205s);
  second.note_logged();
  CHECK_FALSE(second.mark(instant{5s}, 3s));
}

TEST_CASE("contact gap: a pause is marked until the contact after it has lasted") {
  cluster::contact_gap gap(stamp{100s}, instant{}, stamp{100s});
  gap.regained(instant{1s});
  gap.interrupted(instant{60s}, instant{70s}, stamp{170s});
  CHECK(gap.mark(instant{70s}, 2s) == stamp{160s});
  CHECK_FALSE(gap.mark(instant{80s}, 2s));
  gap.lost(instant{70s}, instant{73s}, stamp{173s}); // the heartbeats were old
  CHECK(gap.mark(instant{80s}, 2s) == stamp{160s});
}

} // namespace troupe::contact_gap_test
