#include "actors/consensus/log_readers.hpp"

#include <doctest/doctest.h>

namespace troupe::consensus::log_readers_test {

const node_name member{"n1"}, removed{"n4"};
const message asks_for_log{journal_id{1}, learn{slot_number{1}}};
const message asks_for_snapshot{journal_id{1}, snapshot_ask{slot_number{1}, 0}};

TEST_CASE("only a member may fetch the log or a snapshot") {
  log_readers readers;
  readers.set_members({member});
  readers.applied(slot_number{5});
  for (const auto& question : {asks_for_log, asks_for_snapshot}) {
    CHECK(readers.admit(member, question, slot_number{5}));
    CHECK_FALSE(readers.admit(removed, question, slot_number{5}));
  }
  CHECK(readers.admit(removed, {journal_id{1}, learned{}}, slot_number{5})); // a seed may send the log
}

TEST_CASE("a question for the log waits until all chosen entries are applied") {
  log_readers readers;
  readers.set_members({member, removed});
  readers.applied(slot_number{5});
  CHECK_FALSE(readers.admit(removed, asks_for_log, slot_number{7}));
  readers.applied(slot_number{6});
  CHECK(readers.take_ready(slot_number{7}).empty());
  SUBCASE("and is then answered once") {
    readers.applied(slot_number{7});
    CHECK(readers.take_ready(slot_number{7}).contains(removed));
    CHECK(readers.take_ready(slot_number{7}).empty());
  }
  SUBCASE("and is dropped if one of them removes the sender") {
    readers.set_members({member});
    readers.applied(slot_number{7});
    CHECK(readers.take_ready(slot_number{7}).empty());
  }
}

} // namespace troupe::consensus::log_readers_test
