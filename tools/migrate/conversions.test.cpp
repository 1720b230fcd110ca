#include "tools/migrate/conversions.hpp"

#include "actors/cluster/requests/removed_requests.hpp"
#include "actors/cluster/testing/claim_script.hpp"

#include <doctest/doctest.h>

namespace troupe::migrate::conversions_test {

using namespace cluster;
using command::directive_kind, command::origin_kind;

const node_name n1{"n1"};
const resource_name db{"db"}, redis{"redis"};

// The kernel no longer writes the old records, so the tests put them into the state directly.
struct old_state : test::claim_script {
  using claim_script::claim_script;

  void in_one_entry(const std::function<void(transaction&)>& write) {
    transaction t(s, s.index().next(), clock, {});
    write(t);
    t.commit();
  }
  void put_standby(const std::vector<std::string>& nodes) {
    in_one_entry([&](transaction& t) {
      for (const auto& name : nodes) t.put(directive_key{directive_kind::standby, name}, {.owner = "alice"});
    });
  }
  void convert(std::uint32_t from_level) {
    in_one_entry([&](transaction& t) { t.update(charter_key{}, [&](charter& c) { c.level = from_level; }); });
    convert_snapshot(s);
    convert_to_known_level(s, clock);
  }
};

TEST_CASE("conversions: the standby of a site can be lifted as a whole") {
  old_state c;
  c.put_standby({"n1", "n2"});
  c.convert(9);
  CHECK(c.claims(directive_kind::standby, "n2") == std::vector{origin_kind::site});
  CHECK(c.lift(directive_kind::standby, "a") == refusal::none);
  CHECK(c.s.all<directive_key>().empty());
}

TEST_CASE("conversions: other standby requests stay the operator's") {
  old_state c;
  SUBCASE("one request for each node") {
    c.put_standby({"n1"});
    c.put_standby({"n2"});
    c.convert(9);
  }
  SUBCASE("a level that stores origins") {
    c.put_standby({"n1", "n2"});
    c.convert(10);
  }
  CHECK(c.claims(directive_kind::standby, "n2") == std::vector{origin_kind::operator_request});
}

TEST_CASE("conversions: the freeze of a ticket becomes its claim, which a grant ends") {
  auto ticketed = test::three_nodes();
  ticketed.tickets = {{"a", "db", false, config::ticket_loss::freeze}};
  old_state c(ticketed);
  const directive_key frozen{directive_kind::maintenance, "db"};
  c.in_one_entry([&](transaction& t) {
    t.put(frozen, {.note = "ticket a was taken back", .ticket = "a", .origin = {origin_kind::ticket, "a"}});
  });
  c.convert(9);
  CHECK(c.s.all<directive_key>().at(frozen).value.ticket.empty());
  CHECK(c.s.all<directive_key>().at(frozen).value.note == "ticket a was revoked");
  c.operator_says(command::ticket_set{"a", command::ticket_state::granted});
  CHECK(c.s.all<directive_key>().empty());
}

TEST_CASE("conversions: the records of a removed resource go, and a rollback restores its stop") {
  old_state c;
  const auto before = c.s.version_of(configuration_key{});
  REQUIRE(c.remove("redis") == refusal::none);
  const attribute_key score{n1, command::lifetime::forever, "master-redis"};
  const attribute_key other{n1, command::lifetime::forever, "master-weight"};
  c.in_one_entry([&](transaction& t) {
    for (const auto& key : {score, other}) t.put(key, {"1001"});
    t.put(directive_key{directive_kind::target_role, "redis"}, {.role = config::role::stopped});
    t.put(failure_key{redis, n1}, {.count = 1});
  });
  c.convert(8);
  CHECK(c.s.find(score) == nullptr);
  CHECK(c.s.find(other) != nullptr);
  CHECK(c.s.all<directive_key>().empty());
  CHECK(c.s.all<failure_key>().empty());
  CHECK(requests_for_rollback(c.s, before).size() == 1);
}

TEST_CASE("conversions: the first failure of a running resource is an outage") {
  old_state c(test::three_nodes());
  c.run("db", "n1");
  c.in_one_entry([](transaction& t) { t.erase(availability_key{db}); });
  c.convert(11);
  c.lose("n1");
  CHECK(c.s.all<outage_key>().size() == 1);
}

} // namespace troupe::migrate::conversions_test
