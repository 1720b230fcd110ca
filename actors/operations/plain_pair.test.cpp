// Requests in a pair whose addresses have `pair-failover`.
#include "actors/cluster/testing/pair_script.hpp"
#include "actors/operations/request_warnings.hpp"
#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations::plain_pair_test {

using namespace test;
using command::directive_kind;

struct pair_stage : stage {
  explicit pair_stage(const config::cluster& c = cluster::test::plain_pair()) {
    static_cast<script&>(*this) = cluster::test::running_pair("n1", c);
  }
  [[nodiscard]] bool warns_of_peer(command::body what) const {
    command::command asked;
    asked.from.at = clock;
    asked.from.level = known_level;
    asked.from.by = {n1, "alice (1000)"};
    asked.what = std::move(what);
    return std::ranges::any_of(warnings_for(s, asked, {.self = n1, .now = clock}), [](const auto& each) {
      return each.what.kind == cause_kind::peer_misses_change && each.what.node == n2;
    });
  }
};

TEST_CASE("a stop, ban, standby or removal warns if the peer misses it") {
  pair_stage c;
  auto emptied = c.s.config().value;
  emptied.resources.clear();
  const std::vector<command::body> missed{
      command::directive{.kind = directive_kind::target_role, .subject = "vip", .role = config::role::stopped},
      command::directive{.kind = directive_kind::ban, .subject = "vip", .node = n2},
      command::directive{.subject = "n2"}, command::config_set{c.s.version_of(cluster::configuration_key{}), emptied}};
  for (const auto& each : missed) CHECK_FALSE(c.warns_of_peer(each));
  c.lose("n2");
  for (const auto& each : missed) CHECK(c.warns_of_peer(each));
  CHECK_FALSE(c.warns_of_peer(command::directive{.subject = "n1"}));
}

TEST_CASE("a lost node of a pair is removed only after a confirmation") {
  pair_stage c;
  c.lose("n2");
  CHECK(c.refusal_of(remove_node{n2}) == cause_kind::node_unclean);
  const command::fence_proof confirmed{n2, c.node("n2").boot, config::proof_kind::operator_word, {}, "unplugged"};
  REQUIRE(c.operator_says(confirmed) == refusal::none);
  CHECK(c.refusal_of(remove_node{n2}).empty());
}

TEST_CASE("a rolling update may take the only voter offline if no resource needs quorum") {
  const auto refusal_in = [](const config::cluster& config) {
    const pair_stage c(config);
    const record operation{};
    const auto found = preview({c.s, operation, {.self = n1, .now = c.clock}}, rolling_update{},
                               rolling_update_progress{.remaining = {n2, n1}});
    return found.refusal ? found.refusal->kind : "";
  };
  CHECK(refusal_in(cluster::test::plain_pair()).empty());
  CHECK(refusal_in(cluster::test::plain_pair({cluster::test::three_nodes().resources.front()})) ==
        cause_kind::only_voter);
}

} // namespace troupe::operations::plain_pair_test
