#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::addresses_test {

using namespace test;
using address::protection;

config::cluster with_address() {
  auto c = three_nodes();
  c.fencing = config::fencing_policy::none;
  auto vip = c.resources.front();
  vip.name = resource_name{"vip"};
  vip.agent = config::address_agent();
  vip.params = {{"ip", "10.0.0.200/24"}};
  c.resources.push_back(vip);
  return c;
}

struct address_script : script {
  address_script()
    : script(with_address()) {
    assemble();
    for (const auto* name : {"n1", "n2", "n3"}) probe(name, "vip");
  }
  [[nodiscard]] const entry<address::lease_record>* lease(const char* name = "n1") const {
    return s.find(address_lease_key{node_name{name}});
  }
  [[nodiscard]] protection how(const char* name = "n1") const { return lease(name)->value.addresses.at(0).how; }
  refusal tell(const char* name, address::report_body what) {
    return say(command::address_report{node_name{name}, session(name), std::move(what)}, name);
  }
  refusal lapse(const char* voter, bool withdrawn = false) {
    return tell(voter, address::lease_lapsed{node_name{"n1"}, lease()->value.id, withdrawn});
  }
  refusal confirm() { return tell("n1", address::lease_confirmed{lease()->version}); }
  void maintain(bool on) {
    REQUIRE(operator_says(command::directive{command::directive_kind::maintenance, "n1", !on}) == refusal::none);
  }
};

TEST_CASE("lapses at a majority of the voters free a node's addresses and nothing else") {
  address_script c;
  c.run("vip", "n1");
  c.run("db", "n1");
  CHECK(c.lapse("n2") == refusal::none);
  CHECK(c.lapse("n2") == refusal::none);
  CHECK(c.start("vip", "n2") == refusal::would_run_twice);
  CHECK(c.lapse("n3") == refusal::none);
  CHECK(c.start("vip", "n1") == refusal::stale_if);
  CHECK(c.start("vip", "n2") == refusal::none);
  CHECK(c.start("db", "n2") == refusal::would_run_twice);
  CHECK(decode_snapshot(encode_snapshot(c.s)).value().content() == c.s.content());
}

TEST_CASE("a withdrawn lapse, or one for another lease, session or node, does not count") {
  address_script c;
  c.run("vip", "n1");
  c.lapse("n2");
  c.lapse("n2", true);
  c.lapse("n3");
  const address::lease_lapsed vote{node_name{"n1"}, c.lease()->value.id};
  CHECK(c.tell("n2", address::lease_lapsed{node_name{"n1"}, log_index{1}}) == refusal::stale_if);
  CHECK(c.say(command::address_report{node_name{"n2"}, session_id{1}, vote}, "n2") == refusal::stale_session);
  CHECK(c.say(command::address_report{node_name{"n2"}, c.session("n2"), vote}, "n3") == refusal::not_its_own);
  CHECK(c.held("vip", "n1") != nullptr);
}

TEST_CASE("a node gets addresses again when it has confirmed the expiry, under a new lease id") {
  address_script c;
  c.run("vip", "n1");
  const auto first = c.lease()->value.id;
  c.lapse("n2");
  c.lapse("n3");
  c.lose("n1");
  CHECK(c.confirm() == refusal::not_joined);
  c.join("n1");
  c.probe("n1", "vip");
  CHECK(has_expired_lease(c.s, node_name{"n1"}));
  CHECK(c.confirm() == refusal::none);
  CHECK(c.lease() == nullptr);
  c.run("vip", "n1");
  CHECK(c.lease()->value.id > first);
  c.stop("vip", "n1");
  c.done("vip", "n1");
  CHECK(c.lease() == nullptr);
}

TEST_CASE("no expiry frees an address from the beginning of maintenance until its gate is confirmed") {
  address_script c;
  c.run("vip", "n1");
  c.maintain(true);
  CHECK(c.how() == protection::pinned);
  c.lapse("n2");
  c.lapse("n3");
  c.maintain(false);
  CHECK(c.how() == protection::unguarded);
  c.lapse("n2", true);
  const address::lease_confirmed late{c.lease()->version};
  c.maintain(true);
  c.maintain(false);
  CHECK(c.tell("n1", late) == refusal::stale_if);
  CHECK(c.confirm() == refusal::none);
  CHECK(c.how() == protection::guarded);
  c.lapse("n2");
  CHECK(c.held("vip", "n1") == nullptr);
}

TEST_CASE("an address that a probe finds is unguarded, and a second one is surplus") {
  address_script c;
  c.probe("n1", "vip", command::finding::started);
  CHECK(c.how() == protection::unguarded);
  c.confirm();
  c.say(command::assigned{{{resource_name{"vip"}, {{node_name{"n1"}}}}}});
  c.probe("n2", "vip", command::finding::started);
  CHECK(c.how() == protection::guarded);
  CHECK(c.how("n2") == protection::surplus);
}

TEST_CASE("after an election the expiry needs both sets of voters, until the holder has confirmed the new one") {
  address_script c;
  c.run("vip", "n1");
  c.say(command::voters_elected{{{node_name{"n2"}, journal_id{2}}}});
  REQUIRE(c.lease()->value.terms.size() == 2);
  c.lapse("n2");
  CHECK(c.held("vip", "n1") != nullptr);
  c.lapse("n2", true);
  c.confirm();
  CHECK(c.lapse("n3") == refusal::stale_if);
  c.lapse("n2");
  CHECK(c.held("vip", "n1") == nullptr);
}

TEST_CASE("a holder stays its own voter when a node that has left is removed") {
  address_script c;
  c.run("vip", "n1");
  c.lose("n2");
  REQUIRE(c.say(command::node_left{node_name{"n3"}, c.session("n3")}, "n3") == refusal::none);
  const std::vector alone{node_name{"n1"}};
  REQUIRE(c.lease()->value.terms.back().voters == alone);
  auto next = with_address();
  next.nodes.pop_back();
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next}) == refusal::none);
  CHECK(c.lease()->value.terms.back().voters == alone);
}

TEST_CASE("too many unconfirmed elections leave the addresses unguarded") {
  address_script c;
  c.run("vip", "n1");
  for (std::size_t i = 0; i < address::max_lease_terms; ++i)
    c.say(command::voters_elected{{{node_name{i % 2 == 0 ? "n2" : "n3"}, journal_id{i % 2 + 2}}}});
  CHECK(c.lease()->value.terms.size() == 1);
  CHECK(c.how() == protection::unguarded);
}

TEST_CASE("an address does not wait for the probe of a lost node") {
  address_script c;
  c.join("n3");
  CHECK(c.start("vip", "n1") == refusal::would_run_twice);
  c.lose("n3");
  CHECK(c.start("vip", "n1") == refusal::none);
  CHECK(c.start("db", "n1") == refusal::would_run_twice);
}

TEST_CASE("an address that was released waits for the probe of a lost node, until it is found elsewhere") {
  address_script c;
  const auto configure = [&](config::cluster next) {
    REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), std::move(next)}) ==
            refusal::none);
  };
  c.run("vip", "n2");
  auto without = with_address();
  without.resources.pop_back();
  without.on_removal = config::removal_policy::release;
  configure(without);
  c.lose("n3");
  configure(with_address());
  c.probe("n1", "vip");
  SUBCASE("no online node has it") {
    c.probe("n2", "vip");
    CHECK(c.start("vip", "n1") == refusal::would_run_twice);
  }
  SUBCASE("it is found") {
    c.probe("n2", "vip", command::finding::started);
    REQUIRE(c.stop("vip", "n2") == refusal::none);
    c.done("vip", "n2");
    CHECK(c.start("vip", "n1") == refusal::none);
  }
}

TEST_CASE("any voters that can grant overlap any that can prove the expiry") {
  for (std::size_t voters = 1; voters <= max_voters; ++voters)
    CHECK(votes_to_grant(voters) + votes_to_expire(voters) == voters + 1);
}

} // namespace troupe::cluster::addresses_test
