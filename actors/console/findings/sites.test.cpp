#include "messages/console/sites.hpp"

#include "messages/causes/kinds.hpp"

#include <doctest/doctest.h>

namespace troupe::console::site_steps_test {

const node_name a1{"a1"}, b1{"b1"}, b2{"b2"};

TEST_CASE("site confirmation: nodes are confirmed once they are lost, and none while one is alive") {
  node_status s{.node = a1, .session = session_id{1}};
  s.replica.leader = a1;
  auto& members = s.cluster.emplace().members;
  members = {{.node = a1, .here = presence::joined, .site = "a"},
             {.node = b1, .here = presence::lost, .boot = log_index{4}, .site = "b"},
             {.node = b2, .here = presence::joined, .site = "b"}};
  fence asked{.target = node_name{"b"}, .note = "no power", .site = site_confirmation{nodes_of_site(*s.cluster, "b")}};
  const auto refusal = [&] { return next_site_step(s, asked).refusal.value().cause; };

  SUBCASE("one after the other") {
    CHECK(next_site_step(s, asked).confirm == fence{b1, log_index{4}, "no power"});
    members[1].boot_is_dead = true;
    CHECK_FALSE(next_site_step(s, asked).confirm);
    CHECK(next_site_step(s, asked).remaining == std::vector{b2});
    members[2].here = presence::left;
    CHECK(next_site_step(s, asked).remaining.empty());
  }
  SUBCASE("a node still counts as online") {
    asked.site->dry_run = true;
    CHECK(refusal() == because(refusal_kind::node_online, {{"site", "b"}, {"node", "b2"}}));
  }
  SUBCASE("a node has returned") {
    members[2].session = session_id{9};
    CHECK(refusal().is(refusal_kind::node_online));
    CHECK_FALSE(next_site_step(s, asked).confirm);
  }
  SUBCASE("the site has a new node") {
    members.push_back({.node = node_name{"b3"}, .site = "b"});
    CHECK(refusal().is(refusal_kind::conflict));
  }
}

} // namespace troupe::console::site_steps_test
