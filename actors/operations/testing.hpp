// For tests of the cores: a cluster whose leader, scheduler and agents are played by the test.
#pragma once

#include "actors/cluster/testing/script.hpp"
#include "actors/operations/evaluation.hpp"
#include "messages/promotion.hpp"

#include <doctest/doctest.h>

namespace troupe::operations::test {

using namespace std::chrono_literals;

inline const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};

struct stage : cluster::test::script {
  cluster::node_faults faults;
  std::optional<std::map<check_request, check_answer>> checks; // unset: every instance stays up

  explicit stage(config::cluster c = cluster::test::three_nodes(), std::uint32_t level = known_level)
    : script(std::move(c), level) {
    assemble();
  }

  void score(const char* name) {
    say(command::attributes{{{node_name{name}, command::lifetime::reboot, promotion_attribute(resource_name{"redis"}),
                              "5"}}},
        name);
  }
  // Everything that the cluster would do succeeds.
  void settle() { s = supervisor::make_plan(s, {}, n1).after; }

  log_index request(operations::request what, duration timeout = {}) {
    REQUIRE(operator_says(command::operation_requested{std::move(what), "", timeout}) == refusal::none);
    return s.index();
  }
  [[nodiscard]] const record& operation(log_index id) const { return *cluster::find_operation(s, id); }
  [[nodiscard]] evaluation evaluation_of(log_index id) const {
    observations seen{.self = n1, .now = clock, .faults = faults, .assumes_stability = !checks};
    if (checks) seen.checks = *checks;
    return evaluate(s, id, seen);
  }
  [[nodiscard]] std::optional<command::operation_advanced> decision_on(log_index id) const {
    return evaluation_of(id).advance;
  }
  // Until the operation waits or has ended.
  const record& advance(log_index id) {
    for (int steps = 0; !operation(id).result; ++steps) {
      REQUIRE(steps < 10);
      const auto step = decision_on(id);
      if (!step) break;
      REQUIRE(say(*step) == refusal::none);
    }
    return operation(id);
  }
  // Empty: it was admitted.
  std::string refusal_of(operations::request what) {
    const auto& r = advance(request(std::move(what)));
    return r.result && r.result->how == ending::refused ? r.result->why.kind : "";
  }
  [[nodiscard]] bool in_standby(const node_name& node) const {
    return s.find(cluster::directive_key{command::directive_kind::standby, node.text}) != nullptr;
  }
};

} // namespace troupe::operations::test
