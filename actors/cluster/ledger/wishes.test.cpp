#include "actors/cluster/ledger/wishes.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::wishes_test {

using namespace std::chrono_literals;

const instant start{1h};
constexpr client_id alice{7};

wishes::order order(std::uint64_t read_to, duration patience = 2s, client_id client = alice) {
  return {client, 1, patience, log_index{read_to}};
}

TEST_CASE("an order is proposed when its desk has read a proof that came after it, and brings it once more") {
  wishes w;
  CHECK_FALSE(w.next_proof(start)); // nobody wants anything
  CHECK_FALSE(w.brought(order(10), start));
  CHECK(w.next_proof(start) == 1);
  CHECK_FALSE(w.next_proof(start));               // one at a time
  CHECK_FALSE(w.brought(order(10), start + 1ms)); // impatient
  w.proof_chosen(1, log_index{12});
  CHECK_FALSE(w.next_proof(start));
  CHECK(w.brought(order(12), start + 5ms));
  CHECK(w.size() == 0);
}

TEST_CASE("without a majority nothing is proposed but one proof") {
  wishes w;
  for (auto now = start; now < start + 1min; now += 1s) {
    CHECK_FALSE(w.brought(order(10), now));
    CHECK(w.next_proof(now).has_value() == (now == start));
  }
}

TEST_CASE("a proof that was proposed before the order came proves nothing for it") {
  wishes w;
  w.brought(order(10), start);
  REQUIRE(w.next_proof(start) == 1);
  CHECK_FALSE(w.brought(order(10, 2s, client_id{8}), start + 1ms)); // while the first is under way
  w.proof_chosen(1, log_index{12});
  CHECK_FALSE(w.brought(order(12, 2s, client_id{8}), start + 2ms));
  CHECK(w.next_proof(start + 2ms) == 2);
  w.proof_chosen(2, log_index{13});
  CHECK(w.brought(order(13, 2s, client_id{8}), start + 3ms));
}

TEST_CASE("a copy that lay in a slow stream is not taken for a second bringing") {
  wishes w;
  w.brought(order(10), start);
  w.next_proof(start);
  w.proof_chosen(1, log_index{12});
  CHECK_FALSE(w.brought(order(10), start + 30s));
  CHECK_FALSE(w.brought(order(11), start + 30s));
}

TEST_CASE("what comes when its caller may have gone is too late, by our own clock; it may come again") {
  wishes w;
  w.brought(order(10), start);
  w.next_proof(start + 1s);
  w.proof_chosen(1, log_index{12});
  CHECK_FALSE(w.brought(order(12, 500ms), start + 1500ms)); // said at an unknown time after start + 1 s
  CHECK(w.next_proof(start + 2s) == 2);                     // slow, perhaps, and not gone
  w.proof_chosen(2, log_index{14});
  CHECK(w.brought(order(14, 400ms), start + 2399ms));
}

TEST_CASE("a desk that says nothing of itself is believed when it comes again") {
  wishes w;
  wishes::order old{alice, 1, {}, {}};
  CHECK_FALSE(w.brought(old, start));
  w.next_proof(start);
  CHECK_FALSE(w.brought(old, start + 1s));
  w.proof_chosen(1, log_index{12});
  CHECK(w.brought(old, start + 2s));
}

TEST_CASE("a leadership that ends forgets its wishes, and a lost proof is followed by another") {
  wishes w;
  w.brought(order(10), start);
  CHECK(w.next_proof(start) == 1);
  w.proof_lost();
  CHECK(w.next_proof(start) == 2);
  w.proof_chosen(1, log_index{12}); // after all: it is not the one that is waited for
  CHECK_FALSE(w.brought(order(12), start));
  w.forget();
  CHECK(w.size() == 0);
  w.proof_chosen(2, log_index{13});
  CHECK_FALSE(w.brought(order(13), start));
}

TEST_CASE("beyond the limit the oldest is forgotten") {
  wishes w;
  for (std::uint64_t i = 0; i <= wishes::max_wishes; ++i) w.brought(order(10, 2s, client_id{100 + i}), start);
  CHECK(w.size() == wishes::max_wishes);
  w.next_proof(start);
  w.proof_chosen(1, log_index{12});
  CHECK_FALSE(w.brought(order(12, 2s, client_id{100}), start));
  CHECK(w.brought(order(12, 2s, client_id{102}), start));
}

} // namespace troupe::cluster::wishes_test
