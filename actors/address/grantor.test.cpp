#include "actors/address/grantor.hpp"

#include <doctest/doctest.h>

namespace troupe::address::grantor_test {

using namespace std::chrono_literals;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const log_index lease_id{10};

struct voter_n2 {
  grantor core{n2};
  lease_record lease{lease_id, {{{n1, n2, n3}, 2s}}};
  instant now = instant{} + 100s;
  log_index applied{20};

  voter_n2() { apply(); }
  void apply() { core.follow({{n1, lease}}, applied = applied.next(), now); }
  bool grants(log_index id = lease_id) { return core.answer(n1, {id, 1, 2s}, now).granted; }
  lease_lapsed lapse() {
    now = core.next_deadline().value();
    const auto votes = core.due(now);
    REQUIRE(votes.size() == 1);
    return votes.front();
  }
  void commit(const lease_lapsed& vote) {
    lease.lapsed_at = vote.withdrawn ? std::vector<node_name>{} : std::vector{n2};
    core.decided(vote, applied.next());
    apply();
  }
};

TEST_CASE("a voter honours a grant for longer than the holder's timer can run") {
  voter_n2 v;
  v.now += 1s;
  CHECK(v.grants());
  CHECK(v.core.next_deadline() == v.now + 2110ms);
  CHECK(v.core.due(v.now + 2109ms).empty());
  CHECK(v.lapse() == lease_lapsed{n1, lease_id, false});
}

TEST_CASE("a new daemon assumes that its predecessor has just granted the longest lease") {
  voter_n2 v;
  v.lease.terms = {{{n1, n2, n3}, 20s}, {{n1, n2, n3}, 2s}};
  v.apply();
  CHECK(v.core.next_deadline() == v.now + 21010ms);
}

TEST_CASE("a voter does not grant from its lapse until it has applied the withdrawal") {
  voter_n2 v;
  const auto vote = v.lapse();
  CHECK_FALSE(v.grants());
  v.core.not_submitted(vote, v.now);
  CHECK_FALSE(v.grants());
  CHECK(v.lapse() == vote);
  v.core.decided(vote, v.applied.next()); // the outcome arrives before the state
  CHECK_FALSE(v.grants());
  v.lease.lapsed_at = {n2};
  v.apply();
  CHECK_FALSE(v.grants());
  const lease_lapsed withdrawal{n1, lease_id, true};
  CHECK(v.core.due(v.now) == std::vector{withdrawal});
  CHECK_FALSE(v.grants());
  v.commit(withdrawal);
  CHECK(v.core.due(v.now).empty());
  CHECK(v.grants());
}

TEST_CASE("a request that only tests the voter neither extends the lease nor ends a lapse") {
  voter_n2 v;
  v.commit(v.lapse());
  CHECK_FALSE(v.core.answer(n1, {lease_id, 2, 0s}, v.now).granted);
  CHECK(v.core.due(v.now).empty());
}

TEST_CASE("a voter refuses a lease that has ended, and honours one that it does not know yet") {
  voter_n2 v;
  CHECK_FALSE(v.grants(log_index{9}));
  v.lease.revoked = true;
  v.apply();
  CHECK_FALSE(v.grants());
  v.lease.revoked = false;
  v.lease.expired = true;
  v.apply();
  CHECK_FALSE(v.grants());
  CHECK_FALSE(v.core.next_deadline());

  CHECK(v.core.answer(n1, {log_index{30}, 1, 10s}, v.now).granted);
  v.lease = {log_index{30}, {{{n1, n2, n3}, 2s}}};
  v.applied = log_index{30};
  v.apply();
  CHECK(v.core.next_deadline() == v.now + 10510ms);
}

TEST_CASE("a voter that was paused reads its messages before it lapses") {
  voter_n2 v;
  v.now += 5s;
  CHECK(v.core.due(v.now).empty());
  CHECK(v.core.next_deadline() == v.now + 400ms);
  CHECK(v.core.due(v.now + 5s).size() == 1);
}

TEST_CASE("a node that is no voter of the lease never lapses") {
  voter_n2 v;
  v.lease.terms = {{{n1}, 2s}};
  v.apply();
  CHECK_FALSE(v.core.next_deadline());
}

} // namespace troupe::address::grantor_test
