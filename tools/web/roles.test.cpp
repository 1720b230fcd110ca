#include "tools/web/roles.hpp"

#include "tools/client/views/status/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::web::roles_test {

using namespace std::chrono_literals;
using status_test::healthy, status_test::held, status_test::service;
using statuses = std::pair<int, int>; // of /running and /promoted

constexpr statuses down{503, 503}, replica{200, 503}, primary{200, 200}, no_such_name{404, 404};

statuses answers(const console::node_status& s, const std::string& name) {
  const role_table table(s);
  return {table.http_status({name, false}), table.http_status({name, true})};
}

TEST_CASE("a role URL names one resource and one role") {
  CHECK(role_question_in("/v1/resources/db/running") == role_question{"db", false});
  CHECK(role_question_in("/v1/resources/a.b:1/promoted") == role_question{"a.b:1", true});
  for (const std::string path :
       {"/", "/v1/resources/", "/v1/resources/db", "/v1/resources/db/stopped", "/v1/resources/a/b/running"})
    CHECK_MESSAGE(!role_question_in(path), path);
}

TEST_CASE("role URLs answer for their own node") {
  auto s = healthy();
  CHECK(answers(s, "db") == down);
  CHECK(answers(s, "redis") == replica);
  CHECK(answers(s, "front") == replica);
  CHECK(answers(s, "other") == no_such_name);
  s.node = status_test::n2;
  CHECK(answers(s, "db") == replica);
  CHECK(answers(s, "redis") == primary);
  CHECK(answers(s, "front") == down);
}

TEST_CASE("a replica that is being repaired, or cannot follow, gets no clients") {
  auto s = healthy();
  s.cluster->sync_sets = {{.resource = resource_name{"redis"}, .copies = {{.node = s.node, .kept = {"/old"}}}}};
  auto& copy = s.cluster->sync_sets[0].copies[0];
  CHECK(answers(s, "redis") == replica);
  SUBCASE("copying") {
    copy.activity = "copying";
  }
  SUBCASE("blocked") {
    copy.obstacle = "the disk is full";
  }
  CHECK(answers(s, "redis") == down);
}

TEST_CASE("without quorum or a session, only an address that the node sees itself serve is running") {
  auto s = healthy();
  s.session.reset();
  s.replica.leader = {};
  auto& own = *std::ranges::find(s.cluster->holders, s.node, &console::holder_line::node);
  CHECK(answers(s, own.resource.text) == down);
  own.observed = true;
  CHECK(answers(s, own.resource.text) == replica);
  CHECK(answers(s, "other") == down);
}

TEST_CASE("an instance that is not ready is down, and so is its group") {
  auto s = healthy();
  auto& member = s.cluster->holders.at(1);
  member.role = config::role::promoted;
  s.cluster->services.at(2).promotable = true;
  REQUIRE(answers(s, "front") == primary);
  SUBCASE("failed") {
    member.now = console::phase::failed;
  }
  SUBCASE("starting") {
    member.now = console::phase::starting;
  }
  SUBCASE("waiting for its check") {
    member.unready = true;
  }
  SUBCASE("being stopped") {
    member.open = config::action::stop;
  }
  SUBCASE("being demoted") {
    member.open = config::action::demote;
  }
  CHECK(answers(s, "haproxy") == down);
  CHECK(answers(s, "front") == down);
  CHECK(answers(s, "vip") == replica);
}

TEST_CASE("a numbered clone runs where any of its instances does") {
  auto s = healthy();
  s.cluster->services = {service("ip:0", {"n1"}, console::service_state::good, "ip"),
                         service("ip:1", {"n2"}, console::service_state::good, "ip")};
  s.cluster->holders = {held("ip:0", "n1"), held("ip:1", "n2")};
  CHECK(answers(s, "ip") == replica);
  CHECK(answers(s, "ip:1") == down);
}

TEST_CASE("a node whose state may be stale answers 503 to every role URL") {
  auto s = healthy();
  SUBCASE("no quorum") {
    s.replica.leader = {};
  }
  SUBCASE("not joined") {
    s.session.reset();
  }
  SUBCASE("the state is older than the join") {
    s.session = session_id{5};
  }
  SUBCASE("suspected") {
    s.cluster->members.at(0).here = console::presence::suspected;
  }
  SUBCASE("halted") {
    s.cluster->halted = "a newer level";
  }
  SUBCASE("no cluster") {
    s.cluster.reset();
  }
  CHECK(answers(s, "vip") == down);
  CHECK(answers(s, "other") == down);
}

TEST_CASE("a short election changes no role URL") {
  auto s = healthy();
  s.replica.leader = {};
  s.links = {{status_test::n2, true, true}};
  s.unled = 1s;
  CHECK(answers(s, "vip") == replica);
  s.unled = 3s;
  CHECK(answers(s, "vip") == down);
}

TEST_CASE("a list that was cut proves neither an unknown name nor a complete group") {
  auto s = healthy();
  s.cluster->services.resize(console::max_rows, service("filler", {}, console::service_state::stopped));
  s.cluster->left_out = 1;
  CHECK(answers(s, "vip") == replica);
  CHECK(answers(s, "front") == down);
  CHECK(answers(s, "other") == down);
}

} // namespace troupe::web::roles_test
