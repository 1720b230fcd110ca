#include "actors/consensus/replay_contact.hpp"

#include <doctest/doctest.h>

namespace troupe::consensus::replay_contact_test {

TEST_CASE("answers during a replay count for a limited time, until the peer has taken part again") {
  using namespace std::chrono_literals;
  const node_name n2{"n2"}, n3{"n3"};
  const instant began{10s};
  const auto late = began + max_excused_replay + 1ms;
  replay_contacts contacts;
  CHECK(contacts.counts(n2, began));
  CHECK(contacts.counts(n2, began + max_excused_replay));
  CHECK(!contacts.counts(n2, late));
  CHECK(contacts.counts(n3, late));
  contacts.replay_ended(n2);
  CHECK(contacts.counts(n2, late));
}

} // namespace troupe::consensus::replay_contact_test
