#include "actors/consensus/restricted.hpp"

#include <doctest/doctest.h>

namespace troupe::consensus::restricted_test {

const node_name trusted{"n1"}, witness{"w"}, light{"x"};
const restricted_nodes restricted{{witness, light}, {trusted, witness}};

std::optional<message_body> admitted(const node_name& from, const message_body& body) {
  peer_message incoming{message{journal_id{1}, body}};
  if (!restricted.admit(from, {}, incoming)) return std::nullopt;
  return std::get<message>(incoming.body).body;
}

TEST_CASE("a restricted node cannot lead, and relays only if it votes") {
  tick own, relayed;
  own.number.proposer = journal_id{1};
  relayed.number.proposer = journal_id{2};
  CHECK(admitted(witness, relayed).has_value());
  CHECK_FALSE(admitted(light, relayed).has_value());
  for (const auto& body : std::vector<message_body>{prepare{}, accept{}, own}) {
    CHECK(admitted(trusted, body).has_value());
    CHECK_FALSE(admitted(witness, body).has_value());
  }
  CHECK(std::get<ack>(admitted(light, ack{{}, {}, {{trusted, {}}}}).value()).wards.empty());
  peer_message fork{fork_notice{.can_lead = true}};
  CHECK(restricted.admit(light, {}, fork));
  CHECK_FALSE(std::get<fork_notice>(fork.body).can_lead);
}

TEST_CASE("the log of a restricted node counts only if the node votes") {
  for (const auto& body : std::vector<message_body>{promise{}, refusal{}, learned{}, snapshot_chunk{}}) {
    CHECK(admitted(witness, body).has_value());
    CHECK_FALSE(admitted(light, body).has_value());
  }
  CHECK(std::get<pre_vote>(admitted(light, pre_vote{.chosen = slot_number{9}}).value()).chosen == slot_number{});
}

} // namespace troupe::consensus::restricted_test
