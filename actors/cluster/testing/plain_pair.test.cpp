#include "actors/cluster/addresses/plain_pair.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/address_steps.hpp"
#include "actors/cluster/testing/pair_script.hpp"

namespace troupe::cluster::plain_pair_test {

using namespace test;
using command::directive_kind;

const node_name n1{"n1"}, n2{"n2"};
const resource_name vip{"vip"}, other{"other"};

// `vip` has the key. `db` and the address `other` do not.
config::cluster with_key(std::size_t nodes = 2) {
  auto second = address_resource();
  second.name = other;
  second.params = {{"ip", "10.0.0.201/24"}};
  auto c = address_cluster({three_nodes().resources.front(), second});
  c.resources.back().pair_failover = true;
  c.nodes.resize(nodes);
  c.tolerate = 2s;
  return c;
}

using address::gap_cause;

address::served_address after_gaps(std::vector<address::service_gap> gaps) {
  return {.resource = vip, .gaps = std::move(gaps)};
}

struct pair_script : script {
  explicit pair_script(const config::cluster& c = with_key()) {
    std::vector<voter> voters;
    for (const auto& n : c.nodes)
      if (voters.empty() || c.nodes.size() > 2) voters.push_back({n.name, journal_id{voters.size() + 1}});
    s = form({lineage_id{mark(1)}, stamp{1000s}, c, voters, known_level});
    for (const auto& n : c.nodes) boot(n.name.text.c_str(), 1);
  }
  void boot(const char* name, unsigned number) {
    REQUIRE(join(name, number) == refusal::none);
    for (const auto* resource : {"db", "other", "vip"}) probe(name, resource);
  }
  void reboot_voter(stamp::duration since_last_write) {
    REQUIRE(say(command::quorum_regained{since_last_write, {}, true}) == refusal::none);
    REQUIRE(say(command::node_joined{n1, node("n1").machine, boot_id{mark(2)}, session("n1"), known_level,
                                     clock - since_last_write}) == refusal::none);
    for (const auto* resource : {"db", "other", "vip"}) probe("n1", resource);
  }
  refusal serves(const char* author, const node_name& holder, std::vector<address::served_address> addresses) {
    const address::addresses_served what{holder, std::move(addresses)};
    return say(command::address_report{node_name{author}, session(author), what}, author);
  }
  [[nodiscard]] outages::span longest_downtime() const {
    const auto& a = s.find(availability_key{vip})->value;
    return a.planned.downtime + a.unplanned.downtime + a.correction;
  }
  [[nodiscard]] std::vector<outages::record> outages() const {
    std::vector<outages::record> all;
    for (const auto& [key, each] : s.all<outage_key>()) all.push_back(each.value);
    return all;
  }
};

TEST_CASE("the log adopts a stand-in's address from an unfenced node, and frees nothing else") {
  pair_script c;
  for (const auto* resource : {"db", "other", "vip"}) c.run(resource, "n2");
  c.lose("n2");
  CHECK(c.serves("n1", n1, {{other}}) == refusal::stale_if);
  CHECK(c.serves("n1", n1, {{resource_name{"db"}}}) == refusal::stale_if);
  CHECK(c.serves("n2", n2, {{vip}}) == refusal::not_joined);
  REQUIRE(c.serves("n1", n1, {{vip}}) == refusal::none);
  CHECK(c.held("vip", "n1") != nullptr);
  CHECK(c.held("vip", "n2") == nullptr);
  CHECK(c.s.all<failure_key>().empty());
  CHECK(c.start("db", "n1") == refusal::would_run_twice);
  CHECK(c.start("other", "n1") == refusal::would_run_twice);
  CHECK_FALSE(has_expired_lease(c.s, n2));
  CHECK(decode_snapshot(encode_snapshot(c.s)).value().content() == c.s.content());
}

TEST_CASE("a holder is not replaced in maintenance, nor in a larger cluster") {
  pair_script two;
  two.run("vip", "n2");
  REQUIRE(two.operator_says(command::directive{directive_kind::maintenance, "n2"}) == refusal::none);
  CHECK(two.serves("n1", n1, {{vip}}) == refusal::stale_if);

  two.boot("n2", 2); // its holder is gone, and an overridden stand-in has served since
  CHECK(two.serves("n1", n1, {{vip}}) == refusal::none);

  pair_script three(with_key(3));
  three.run("vip", "n2");
  CHECK(three.serves("n1", n1, {{vip}}) == refusal::stale_if);
  CHECK(three.serves("n1", n2, {{vip}}) == refusal::not_its_own);
}

TEST_CASE("the voter's takeover forgets the track results of its silent peer") {
  pair_script c;
  c.run("vip", "n2");
  const auto link = conditions_of(c.s.config().value.resources.back()).front().id;
  const address::tracking_results fit{{{link, address::verdict::holds}}};
  REQUIRE(c.say(command::address_report{n2, c.session("n2"), fit}, "n2") == refusal::none);
  REQUIRE(result_of(c.s, n2, link) != nullptr);
  REQUIRE(c.serves("n1", n1, {{vip}}) == refusal::none);
  CHECK(result_of(c.s, n2, link) == nullptr);
}

TEST_CASE("a report of a lasting gap makes no holder") {
  pair_script c;
  c.run("vip", "n1");
  REQUIRE(c.serves("n2", n2, {{vip, {}, false}}) == refusal::none);
  CHECK(c.held("vip", "n1") != nullptr);
  CHECK(c.held("vip", "n2") == nullptr);
}

TEST_CASE("the stand-in's report dates the outage of a voter that was off for an hour") {
  pair_script c;
  c.run("vip", "n1");
  c.clock += 2h;
  c.reboot_voter(1h + 5s);
  confirm_lease(c, "n1");
  REQUIRE(c.start("vip", "n1") == refusal::none);
  REQUIRE(c.serves("n2", n2, {after_gaps({{1h, 1h - 2100ms}})}) == refusal::none);
  CHECK(c.held("vip", "n1") == nullptr);
  const auto all = c.outages();
  REQUIRE(all.size() == 1);
  CHECK(all[0].is_over());
  CHECK(all[0].downtime == 2100ms);
  CHECK(all[0].began == c.clock - 1h);
  CHECK(all[0].doubt == outages::uncertainty::none);
  CHECK(c.longest_downtime() == 2100ms);
}

TEST_CASE("the time before the stand-in's boot counts as downtime, and the time in which it served does not") {
  pair_script c;
  c.run("vip", "n1");
  c.clock += 2h;
  c.reboot_voter(1h);
  const auto began = c.outages().at(0).began;
  REQUIRE(c.serves("n2", n2, {after_gaps({{50min, 50min - 10s, gap_cause::unknown}})}) == refusal::none);
  CHECK(c.outages().at(0).began == began);
  CHECK(c.outages().at(0).downtime == c.clock - 50min - began + 10s);
}

TEST_CASE("a holder that was not heard since the voter's restart may have been down for all that time") {
  pair_script c;
  c.run("vip", "n2");
  c.clock += 2h;
  c.reboot_voter(1h);
  REQUIRE(c.stop("vip", "n2") == refusal::none);
  c.clock += 3s;
  REQUIRE(c.serves("n1", n1, {after_gaps({{3s, 0s, gap_cause::unknown}})}) == refusal::none);
  CHECK(c.longest_downtime() >= 1h + 3s);
  CHECK_FALSE(c.outages().back().is_planned());
}

TEST_CASE("the record names the stand-in that has ended the outage") {
  pair_script c;
  c.run("vip", "n2");
  c.clock += 2h;
  c.reboot_voter(1h);
  REQUIRE(c.serves("n1", n1, {after_gaps({{3s, 0s, gap_cause::unknown}})}) == refusal::none);
  CHECK(c.outages().back().resources.at(0).to == n1);
}

TEST_CASE("the voter's observation of a lost peer ends with the voter's daemon") {
  pair_script c;
  c.run("vip", "n2");
  REQUIRE(c.serves("n1", n2, {{vip}}) == refusal::none);
  c.lose("n2");
  c.clock += 2h;
  c.reboot_voter(1h);
  REQUIRE(c.serves("n1", n2, {}) == refusal::none);
  CHECK(c.longest_downtime() >= 1h);
}

TEST_CASE("a stand-in's late report corrects the outage that the voter's observation has ended") {
  pair_script c;
  c.run("vip", "n1");
  c.clock += 2h;
  c.reboot_voter(1h);
  REQUIRE(c.serves("n1", n2, {{vip}}) == refusal::none);
  REQUIRE(c.outages().at(0).is_over());
  CHECK(c.outages().at(0).downtime >= 1h);
  c.clock += 1min;
  for (int repeated = 0; repeated < 2; ++repeated) {
    REQUIRE(c.serves("n2", n2, {after_gaps({{61min, 61min - 3s}})}) == refusal::none);
    REQUIRE(c.outages().size() == 1);
    CHECK(c.outages()[0].is_over());
    CHECK(c.outages()[0].downtime == 3s);
    CHECK(c.longest_downtime() == 3s);
  }
}

TEST_CASE("a start that a cut-off node confirms an hour later does not make the outage last an hour") {
  pair_script c;
  c.run("vip", "n1");
  c.clock += 1h;
  c.stop("vip", "n1");
  c.done("vip", "n1");
  REQUIRE(c.start("vip", "n2") == refusal::none);
  c.clock += 1h;
  c.done("vip", "n2");
  REQUIRE(c.serves("n2", n2, {after_gaps({{1h, 1h - 3s}})}) == refusal::none);
  REQUIRE(c.outages().size() == 1);
  CHECK(c.outages()[0].downtime == 3s);
  CHECK(c.longest_downtime() == 3s);
}

TEST_CASE("a holder's own gap is recorded with its length") {
  pair_script c;
  c.run("vip", "n2");
  c.clock += 2h;
  REQUIRE(c.serves("n2", n2, {after_gaps({{10min, 10min - 5s, gap_cause::no_quorum}})}) == refusal::none);
  REQUIRE(c.outages().size() == 1);
  CHECK(c.outages()[0].downtime == 5s);
  CHECK(c.outages()[0].began == c.clock - 10min);
}

TEST_CASE("each gap on the survivor is an outage with its own cause") {
  pair_script c;
  c.run("vip", "n1");
  c.clock += 2h;
  c.reboot_voter(1h);
  REQUIRE(c.serves("n2", n2, {after_gaps({{1h, 1h - 3s}, {30min, 30min - 15s, gap_cause::unfit}})}) == refusal::none);
  const auto all = c.outages();
  REQUIRE(all.size() == 2);
  CHECK(all[0].downtime == 3s);
  CHECK(all[0].why.node == n1);
  CHECK(all[1].downtime == 15s);
  CHECK(all[1].why == outages::cause{outages::cause_kind::address_unfit, n2, vip});
  CHECK(c.longest_downtime() == 18s);
}

TEST_CASE("a handover that the log has is not recorded again with the survivor's reboot") {
  pair_script c;
  c.run("vip", "n2");
  c.clock += 30s;
  REQUIRE(c.say(command::quorum_regained{30s, {}, true}) == refusal::none);
  c.boot("n2", 2);
  REQUIRE(c.serves("n2", n2, {after_gaps({{30s + 10ms, 30s - 5ms}, {24s, 12s, gap_cause::restart}})}) == refusal::none);
  REQUIRE(c.outages().size() == 1);
  CHECK(c.outages()[0].downtime == 12s);
  CHECK(c.outages()[0].began == c.clock - 24s);
  CHECK(c.outages()[0].affected == 1);
  CHECK(c.outages()[0].why.kind == outages::cause_kind::node_rebooted);
}

TEST_CASE("a restart of the survivor's daemon is not recorded as a reboot") {
  pair_script c;
  c.run("vip", "n2");
  c.clock += 30s;
  REQUIRE(c.say(command::quorum_regained{30s, {}, true}) == refusal::none);
  c.join("n2");
  REQUIRE(c.serves("n2", n2, {after_gaps({{30s + 10ms, 30s - 5ms}, {24s, 12s, gap_cause::restart}})}) == refusal::none);
  REQUIRE(c.outages().size() == 1);
  CHECK(c.outages()[0].why.kind == outages::cause_kind::daemon_lost);
}

TEST_CASE("a gap on the survivor is no relapse of a failure on the voter") {
  pair_script c;
  c.run("vip", "n1");
  c.report("n1", {command::monitored{vip, 0, false, 1, "no carrier"}});
  c.clock += 40s;
  c.reboot_voter(40s);
  REQUIRE(c.serves("n2", n2, {after_gaps({{40s, 37s}, {25s, 10s, gap_cause::unfit}})}) == refusal::none);
  REQUIRE(c.outages().size() == 2);
  CHECK(c.outages()[1].why.node == n2);
  CHECK(c.outages()[1].downtime == 15s);
}

TEST_CASE("an address that the voter sees on its lost peer has no outage until that ends") {
  pair_script c;
  c.run("vip", "n2");
  c.clock += 1h;
  REQUIRE(c.serves("n1", n2, {{vip}}) == refusal::none);
  c.lose("n2");
  CHECK(is_observed(c.s, {vip, 0, n2, c.node("n2").boot}));
  CHECK(c.outages().empty());
  c.clock += 1h;
  REQUIRE(c.serves("n1", n2, {}) == refusal::none);
  REQUIRE(c.outages().size() == 1);
  CHECK_FALSE(c.outages()[0].is_over());
  CHECK(c.outages()[0].began == c.clock - 2s);
}

TEST_CASE("an observed address stays assigned to its node when that rejoins") {
  pair_script c;
  c.run("vip", "n2");
  REQUIRE(c.serves("n1", n2, {{vip}}) == refusal::none);
  c.lose("n2");
  REQUIRE(c.say(command::assigned{{{vip, {command::placement{n1}}}}}) == refusal::none);
  REQUIRE(c.join("n2") == refusal::none);
  CHECK(c.s.find(assignment_key{vip})->value.places == std::vector{command::placement{n2}});
}

TEST_CASE("a lost node that holds nothing in the log is not removable if it may stand in") {
  for (const bool has_key : {false, true}) {
    auto only_vip = with_key();
    only_vip.resources = {only_vip.resources.back()};
    only_vip.resources[0].pair_failover = has_key;
    pair_script c(only_vip);
    c.lose("n2");
    CHECK(is_lost_and_removable(c.s, n2) != has_key);
  }
}

TEST_CASE("a stop, a ban, maintenance and an operator's standby forbid a stand-in") {
  pair_script c;
  c.run("vip", "n1");
  CHECK(prohibitions_on(c.s, n2).empty());
  command::directive request;
  prohibition expected{};
  SUBCASE("stop") {
    request = {.kind = directive_kind::target_role, .subject = "vip", .role = config::role::stopped};
    expected = prohibition::stopped;
  }
  SUBCASE("ban") {
    request = {.kind = directive_kind::ban, .subject = "vip", .node = n2};
    expected = prohibition::banned;
  }
  SUBCASE("maintenance of the holder") {
    request = {directive_kind::maintenance, "n1"};
    expected = prohibition::maintenance;
  }
  SUBCASE("standby") {
    request = {directive_kind::standby, "n2"};
    expected = prohibition::standby;
  }
  REQUIRE(c.operator_says(request) == refusal::none);
  CHECK(prohibitions_on(c.s, n2) == std::map<resource_name, prohibition>{{vip, expected}});
}

TEST_CASE("the report of a stand-in does not reverse a move that has begun") {
  auto c = running_pair("n2");
  REQUIRE(c.say(command::assigned{{{vip, {{n1}}}}}) == refusal::none);
  REQUIRE(c.stop("vip", "n2") == refusal::none);
  const address::addresses_served stands_in{n2, {{vip}}};
  REQUIRE(c.say(command::address_report{n2, c.session("n2"), stands_in}, "n2") == refusal::none);
  CHECK(c.s.find(assignment_key{vip})->value.places.at(0).node == n1);
}

TEST_CASE("a placement that was computed before the adoption of a stand-in does not undo it") {
  auto c = running_pair("n1");
  SUBCASE("the address was assigned to the voter") {}
  SUBCASE("it was assigned to the stand-in, which has rebooted") {
    c = running_pair("n2");
    REQUIRE(c.join("n2", 2) == refusal::none);
  }
  const auto place_on_n1 = [&](log_index planned_at) {
    const command::relies_on before{.kind = command::relies_on::what::assignment, .version = planned_at};
    return c.say(command::assigned{{{resource_name{"vip"}, {{node_name{"n1"}}}, std::nullopt, before}}});
  };
  const auto planned_at = c.s.index();
  const address::addresses_served stands_in{node_name{"n2"}, {{resource_name{"vip"}}}};
  REQUIRE(c.say(command::address_report{node_name{"n2"}, c.session("n2"), stands_in}, "n2") == refusal::none);
  CHECK(place_on_n1(planned_at) == refusal::stale_if);
  CHECK(place_on_n1(c.s.index()) == refusal::none);
}

} // namespace troupe::cluster::plain_pair_test
