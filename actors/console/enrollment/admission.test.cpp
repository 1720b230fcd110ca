#include "actors/console/enrollment/admission.hpp"

#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"
#include "actors/console/inquiry/listings.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/config/node_kinds.hpp"
#include "transport/endpoint.hpp"

#include <doctest/doctest.h>

namespace troupe::console::admission_test {

using namespace std::chrono_literals;
using command::node_role;
using transport::enrollment::verdict;

public_key key_of(const std::string& name) {
  return {digest_of({view_of(name)})};
}

struct scene : cluster::test::script {
  command::token_id id = command::id_of_token(key_of("token"));

  refusal commit(const command::body& what) {
    auto decoded = command::decode(command::encode({{}, what})).value().what;
    CHECK(decoded == what);
    return operator_says(decoded);
  }
  refusal create(const command::token_grant& grant = {}, const std::string& name = "token") {
    return commit(command::token_created{key_of(name), grant, 1h});
  }
  [[nodiscard]] auto decide(const char* name, node_role role, const char* sponsor = "n1") const {
    transport::pinned_node joining{node_name{name}, key_of(name), {*transport::parse_endpoint("10.0.0.9:5410")}};
    return decide_admission(s, clock, node_name{sponsor}, {{}, {}, key_of("token"), {joining, role, "", known_level}});
  }
  [[nodiscard]] command::config_set change(const char* name, node_role role = node_role::full) const {
    return std::get<command::config_set>(decide(name, role));
  }
  [[nodiscard]] verdict answer(const char* name, node_role role = node_role::full) const {
    return std::get<join_reply>(decide(name, role)).result;
  }
};

TEST_CASE_FIXTURE(scene, "a token for one name replaces that node once, after it has been fenced") {
  assemble();
  run("db", "n3");
  lose("n3");
  attempt("n3");
  prove("n3");
  create({.node = node_name{"n3"}});
  CHECK(answer("n3", node_role::witness) == verdict::unsuitable);
  auto expected = s.config().value;
  expected.nodes[2].key = key_of("n3");
  expected.nodes[2].addresses = {{"10.0.0.9", 5410}};
  CHECK(commit(change("n3")) == refusal::none);
  CHECK(s.config().value == expected);
  CHECK(answer("n3") == verdict::admitted);

  expected.nodes[2].key = key_of("another");
  CHECK(commit(command::config_set{s.version_of(cluster::configuration_key{}), expected}) == refusal::none);
  CHECK(answer("n3") == verdict::name_taken);
}

TEST_CASE_FIXTURE(scene, "an API token admits no node, and a join token is no API token") {
  assemble();
  CHECK(create({.api = "ci"}) == refusal::none);
  CHECK(create({}, "join") == refusal::none);
  CHECK(answer("n4") == verdict::retry);
  command::config_set join{s.version_of(cluster::configuration_key{}), s.config().value};
  join.token = id;
  CHECK(commit(join) == refusal::not_allowed);
  CHECK(find_api_token(s, clock, key_of("token")).tokens.size() == 1);
  CHECK(find_api_token(s, clock, key_of("join")).tokens.empty());
  auto same_id = key_of("token");
  same_id.bytes.back() ^= std::byte{1};
  CHECK(find_api_token(s, clock, same_id).tokens.empty());
}

TEST_CASE_FIXTURE(scene, "an API token lasts up to a year, and has no limits of a join") {
  assemble();
  const command::token_created longest{key_of("a"), {.api = "ci"}, command::max_api_token_lifetime};
  CHECK(commit(longest) == refusal::none);
  CHECK(commit(command::token_created{key_of("b"), {.api = "ci"}, longest.lifetime + 1ms}) == refusal::too_large);
  CHECK(commit(command::token_created{key_of("b"), {}, longest.lifetime}) == refusal::too_large);
  CHECK(create({.max_uses = 1, .api = "ci"}) == refusal::bad_config);
}

TEST_CASE_FIXTURE(scene, "a token from before a node was fenced does not replace it") {
  assemble();
  run("db", "n3");
  lose("n3");
  create({.node = node_name{"n3"}});
  CHECK(answer("n3") == verdict::name_taken);
  attempt("n3");
  prove("n3");
  CHECK(answer("n3") == verdict::name_taken);
}

TEST_CASE_FIXTURE(scene, "a join can be repeated after its token has expired, but not with another role") {
  create();
  CHECK(commit(change("a", node_role::light)) == refusal::none);
  clock += 1h;
  CHECK(answer("a", node_role::light) == verdict::admitted);
  CHECK(answer("a") == verdict::unsuitable);
}

TEST_CASE_FIXTURE(scene, "a token that ends between the decision and the commit adds no node") {
  create();
  auto decided = change("a");
  SUBCASE("expired") {
    clock += 1h;
    CHECK(answer("a") == verdict::token_expired);
  }
  SUBCASE("revoked") {
    CHECK(commit(command::token_revoked{id}) == refusal::none);
    CHECK(create() == refusal::nothing_changes);
    CHECK(answer("a") == verdict::token_revoked);
  }
  CHECK(commit(decided) == refusal::not_allowed);
}

TEST_CASE_FIXTURE(scene, "simultaneous joins neither overwrite each other nor exceed the token's uses") {
  create({.max_uses = 2});
  auto first = change("a"), second = change("b");
  CHECK(commit(first) == refusal::none);
  CHECK(commit(second) == refusal::stale_config);
  CHECK(commit(change("b")) == refusal::none);
  CHECK(s.config().value.nodes.size() == 5);
  s = cluster::decode_snapshot(cluster::encode_snapshot(s)).value();
  CHECK(answer("c") == verdict::token_used);
}

TEST_CASE_FIXTURE(scene, "a token's holder gets only the granted role and name, and cannot sponsor others") {
  create({node_role::witness, node_name{"w"}});
  CHECK(answer("w") == verdict::not_granted);
  CHECK(answer("w", node_role::light) == verdict::not_granted);
  CHECK(answer("x", node_role::witness) == verdict::not_granted);
  REQUIRE(commit(change("w", node_role::witness)) == refusal::none);
  CHECK(config::find_node(s.config().value, node_name{"w"})->restricted);
  CHECK(std::get<join_reply>(decide("w", node_role::witness, "w")).result == verdict::retry);
  CHECK(admission_reply(s, node_name{"n1"}, node_name{"x"}).seeds.size() == 3);
}

TEST_CASE_FIXTURE(scene, "a join needs a valid name that is free, even if its owner is offline") {
  create();
  CHECK(answer("n2") == verdict::name_taken);
  CHECK(answer("") == verdict::unsuitable);
  CHECK(answer("../n") == verdict::unsuitable);
}

TEST_CASE_FIXTURE(scene, "only an unusable token makes room for a new one") {
  for (std::size_t i = 0; i < command::max_tokens; ++i) CHECK(create({}, std::to_string(i)) == refusal::none);
  CHECK(create() == refusal::too_large);
  clock += 1h;
  CHECK(create() == refusal::none);
  CHECK(s.all<cluster::token_key>().size() == command::max_tokens);
}

} // namespace troupe::console::admission_test
