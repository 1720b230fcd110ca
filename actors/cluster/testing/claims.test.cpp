#include "actors/cluster/testing/claim_script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::claims_test {

using namespace std::chrono_literals;
using test::claim_script;
using origins = claim_script::origins;
using kind = command::directive_kind;
using origin = command::origin_kind;
using config::role;

const command::directive_origin of_operation{.kind = origin::operation, .operation = log_index{7}};

void claim_for_operation(claim_script& c, const directive_key& key, directive claim = {}) {
  transaction t(c.s, c.s.index().next(), c.s.now(), {});
  rules::put_claim(t, key, of_operation, std::move(claim));
  t.commit();
}

TEST_CASE("claims: each expires by itself") {
  for (const std::string expiring : {"a", "n1"}) {
    claim_script c;
    c.set(kind::standby, expiring == "a" ? "n1" : "a");
    c.operator_says(command::directive{.kind = kind::standby, .subject = expiring, .expires = c.clock + 3s});
    CHECK(c.claims(kind::standby, "n1") == origins{origin::operator_request, origin::site});
    CHECK(c.survives_snapshot());
    CHECK(next_deadline(c.s) == c.clock + 3s);
    c.clock += 3s;
    c.say(command::tick{});
    CHECK(c.claims(kind::standby, "n1") == origins{expiring == "a" ? origin::operator_request : origin::site});
  }
}

TEST_CASE("claims: the end of a site's standby leaves that of a node") {
  claim_script c;
  c.set(kind::standby, "n1");
  c.set(kind::standby, "a");
  CHECK(c.lift(kind::standby, "a") == refusal::none);
  CHECK(c.claims(kind::standby, "n1") == origins{origin::operator_request});
  CHECK(c.claims(kind::standby, "n2").empty());
  CHECK(c.lift(kind::standby, "a") == refusal::no_directive);
}

TEST_CASE("claims: an operator's lifts end one tier each, and never an operation's claim") {
  claim_script c;
  c.run("db", "n1");
  c.set(kind::standby, "a");
  c.fail("db", "n1", config::consequence::standby);
  c.set(kind::standby, "n1");
  claim_for_operation(c, {kind::standby, "n1"});
  for (origins left{origin::operator_request, origin::failure_policy, origin::site, origin::operation};
       left.size() > 1;) {
    CHECK(c.claims(kind::standby, "n1") == left);
    CHECK(c.lift(kind::standby, "n1") == refusal::none);
    left.erase(left.begin());
  }
  CHECK(c.lift(kind::standby, "n1") == refusal::act_open);
  CHECK(c.claims(kind::standby, "n1") == origins{origin::operation});
}

TEST_CASE("claims: a node ends only its own standby") {
  claim_script c;
  c.say(command::directive{.kind = kind::standby, .subject = "n2"}, "n2");
  c.set(kind::standby, "n2");
  CHECK(leaves_alone(c.s, node_name{"n2"}));
  const command::directive own_lift{.kind = kind::standby, .subject = "n2", .lifted = true};
  CHECK(c.say(own_lift, "n2") == refusal::none);
  CHECK(c.say(own_lift, "n2") == refusal::no_directive);
  CHECK(c.claims(kind::standby, "n2") == origins{origin::operator_request});
}

TEST_CASE("claims: a stop after a failure outlasts an operator's temporary stop, and a start ends it") {
  claim_script c;
  c.run("db", "n1");
  c.operator_says(command::directive{.kind = kind::target_role, .subject = "db", .expires = c.clock + 1s});
  c.fail("db", "n1", config::consequence::stop);
  c.clock += 1s;
  c.say(command::tick{});
  CHECK(c.claims(kind::target_role, "db") == origins{origin::failure_policy});
  c.set(kind::target_role, "db", role::started);
  CHECK(c.claims(kind::target_role, "db").empty());
}

TEST_CASE("claims: the start of a group ends the automatic stops of its members") {
  claim_script c;
  c.run("db", "n1");
  c.fail("db", "n1", config::consequence::stop);
  REQUIRE(c.claims(kind::target_role, "db") == origins{origin::failure_policy});
  c.set(kind::target_role, "shop", role::started);
  CHECK(c.claims(kind::target_role, "db").empty());
}

TEST_CASE("claims: a stop wins over a start, and an operation's move over an operator's") {
  claim_script c;
  c.set(kind::target_role, "db");
  claim_for_operation(c, {kind::target_role, "db"}, {.role = role::started});
  CHECK(c.s.find(directive_key{kind::target_role, "db"})->value.role == role::stopped);
  claim_for_operation(c, {kind::move, "db"}, {.to = node_name{"n3"}});
  c.operator_says(command::directive{.kind = kind::move, .subject = "db", .to = node_name{"n2"}});
  CHECK(c.s.find(directive_key{kind::move, "db"})->value.to.text == "n3");
  transaction t(c.s, c.s.index().next(), c.s.now(), {});
  rules::drop_claims_of(t, of_operation);
  CHECK(c.s.find(directive_key{kind::move, "db"})->value.to.text == "n2");
}

} // namespace troupe::cluster::claims_test
