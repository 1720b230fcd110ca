#include "actors/cluster/ledger/contact_gap.hpp"

#include <doctest/doctest.h>

namespace troupe::contact_gap_test {

using namespace std::chrono_literals;

TEST_CASE("contact gap: a join carries the begin of the latest time without a leader") {
  cluster::contact_gap gap(stamp{100s}, instant{}, stamp{200s});
  CHECK(gap.last_contact(instant{1s}, false) == stamp{100s});
  CHECK(gap.last_contact(instant{1s}, true) == stamp{}); // a light node writes no log
  gap.note(true, instant{2s}, stamp{202s});
  gap.note(false, instant{3s}, stamp{203s}); // too short to join
  CHECK(gap.last_contact(instant{4s}, false) == stamp{100s});
  gap.note(true, instant{5s}, stamp{205s});
  CHECK(gap.last_contact(instant{1h}, false) == stamp{});
  gap.note(false, instant{2h}, stamp{300s});
  gap.note(false, instant{3h}, stamp{400s});
  CHECK(gap.last_contact(instant{4h}, true) == stamp{300s});
}

TEST_CASE("contact gap: a new leader logs each time without a leader once") {
  using command::quorum_regained;
  cluster::contact_gap gap(stamp{100s}, instant{}, stamp{200s});
  gap.note(true, instant{2s}, stamp{202s});
  gap.note(false, instant{3s}, stamp{203s}); // that leader has logged nothing
  gap.note(true, instant{5s}, stamp{9h});    // the clock was set meanwhile
  CHECK(gap.as_command(instant{5s}) == quorum_regained{105s, 100s, true});
  gap.note_logged();
  gap.note(false, instant{6s}, stamp{9h});
  CHECK(gap.as_command(instant{10s}) == quorum_regained{4s, 0s, false});
}

} // namespace troupe::contact_gap_test
