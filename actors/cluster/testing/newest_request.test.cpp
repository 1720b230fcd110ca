#include "actors/cluster/testing/claim_script.hpp"
#include "messages/config/numbered.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::newest_request_test {

using namespace std::chrono_literals;
using config::role;
using test::claim_script;
using kind = command::directive_kind;

role wanted(const state& s, const resource_name& r) {
  return wanted_role(s, *definition_of(s, r, standing_of(s, r)->defined_at), group_of(s, r));
}

config::cluster with_numbered_clone() {
  auto c = test::three_nodes();
  auto shop = c.resources.front();
  shop.name = resource_name{"shop"};
  shop.clone = config::clone_options{.max = 2};
  config::add_numbered(c, shop);
  return c;
}

// By the manual, the newest request that names a resource or its group decides.
void try_all_sequences(const claim_script& before, const std::map<resource_name, role>& expected,
                       const std::string& sequence, int steps) {
  if (steps == 0) return;
  for (const auto& subject : {std::string("shop"), expected.begin()->first.text, expected.rbegin()->first.text})
    for (const auto asked : {role::stopped, role::started}) {
      auto c = before;
      auto roles = expected;
      const auto commands = sequence + (asked == role::stopped ? "stop " : "start ") + subject + "; ";
      CAPTURE(commands);
      REQUIRE(c.set(kind::target_role, subject.c_str(), asked) == refusal::none);
      bool as_configured = true;
      for (auto& [r, newest] : roles) {
        if (subject == "shop" || subject == r.text) newest = asked;
        REQUIRE(wanted(c.s, r) == newest);
        as_configured = as_configured && definition_of(c.s, r, {})->target == asked;
      }
      if (asked == role::started && as_configured && subject == "shop") REQUIRE(c.s.all<directive_key>().empty());
      if (asked == role::started && as_configured && c.claims(kind::target_role, "shop").empty())
        REQUIRE(c.claims(kind::target_role, subject.c_str()).empty());
      try_all_sequences(c, roles, commands, steps - 1);
    }
}

TEST_CASE("newest request: every short sequence of starts and stops") {
  auto one_disabled = test::with_site_and_group();
  one_disabled.resources.front().target = role::stopped;
  for (const auto& configuration : {test::with_site_and_group(), one_disabled, with_numbered_clone()}) {
    const claim_script c(configuration);
    std::map<resource_name, role> configured;
    for (const auto& r : configuration.groups.front().members) configured[r] = wanted(c.s, r);
    try_all_sequences(c, configured, "", 4);
  }
}

TEST_CASE("newest request: a member's stop outlasts a temporary stop of its group") {
  claim_script c;
  c.set(kind::target_role, "app");
  c.operator_says(command::directive{.kind = kind::target_role, .subject = "shop", .expires = c.clock + 3s});
  c.clock += 3s;
  c.say(command::tick{});
  CHECK(wanted(c.s, resource_name{"db"}) == role::started);
  CHECK(wanted(c.s, resource_name{"app"}) == role::stopped);
}

TEST_CASE("newest request: a start that has left nothing can still be cancelled") {
  claim_script c;
  c.set(kind::target_role, "db");
  CHECK(c.lift(kind::target_role, "shop") == refusal::no_directive);
  c.set(kind::target_role, "db", role::started);
  CHECK(c.lift(kind::target_role, "db") == refusal::none);
  CHECK(c.lift(kind::target_role, "nosuch") == refusal::no_directive);
}

TEST_CASE("newest request: a move ends the contrary moves within its group") {
  const auto after = [](const config::cluster& configuration, const char* older, const char* newer) {
    claim_script c(configuration);
    c.operator_says(command::directive{.kind = kind::move, .subject = older, .to = node_name{"n1"}});
    c.operator_says(command::directive{.kind = kind::move, .subject = newer, .to = node_name{"n2"}});
    return c.s.all<directive_key>().size();
  };
  CHECK(after(test::with_site_and_group(), "db", "shop") == 1);
  CHECK(after(test::with_site_and_group(), "shop", "db") == 1);
  CHECK(after(test::with_site_and_group(), "app", "db") == 1);
  CHECK(after(test::with_site_and_group(), "redis", "db") == 2);
  CHECK(after(with_numbered_clone(), "shop:0", "shop") == 1);
  CHECK(after(with_numbered_clone(), "shop:0", "shop:1") == 2);
}

} // namespace troupe::cluster::newest_request_test
