// For tests: the duties of n2 beside a kernel. The test answers the jobs, and commits what n2 says.
#pragma once

#include "actors/cluster/testing/plug_script.hpp"
#include "actors/fencing/duties.hpp"

#include <doctest/doctest.h>

#include <utility>

namespace troupe::fencing::test {

using namespace std::chrono_literals;
using agents::fence::power;

struct executor_scene {
  explicit executor_scene(config::cluster c = cluster::test::on_one_pdu(), std::uint32_t level = known_level)
    : log(std::move(c), level) {
    restart_actor();
  }

  void restart_actor() {
    core = duties{n2};
    jobs.clear();
    take(core.whole(log.s, false));
    take(core.session_is(log.session("n2")));
  }

  refusal commit(command::command c) {
    c.from.at = log.clock;
    c.from.level = log.s.constitution().level;
    log.last = cluster::apply(log.s, log.s.index().next(), c);
    return follow();
  }
  refusal follow() {
    take(core.changed({log.s.index(), log.s.now(), cluster::changes_of(log.s, log.last.touched), {}}, false));
    return log.last.answer.refused;
  }
  // Returns the first refusal.
  refusal commit_said() {
    auto first = refusal::none;
    for (const auto& c : std::exchange(said, {}))
      if (const auto refused = commit(c); first == refusal::none) first = refused;
    return first;
  }

  void request_fencing(bool lifted = false) {
    log.operator_says(command::directive{
        .kind = command::directive_kind::fence, .subject = "n1", .lifted = lifted, .boot = log.node("n1").boot});
    REQUIRE(follow() == refusal::none);
  }
  void open_attempt(reason why = reason::operator_request) {
    REQUIRE(commit({{.why = why, .by = {n2}},
                    command::fence_attempt{n1, log.node("n1").boot, n2, log.session("n2"), 1}}) == refusal::none);
  }

  // Ends the oldest job. `is`: the power that its device read last.
  void answer(power is, bool only_read = false) {
    REQUIRE_FALSE(jobs.empty());
    const auto next = jobs.front();
    jobs.erase(jobs.begin());
    const bool reached = next.what.what == aim::on || is == power::off;
    take(core.over(next.device, {.what = next.what,
                                 .reached = reached,
                                 .called = true,
                                 .note = reached ? "" : "no",
                                 .opposite_state = is == power::on && next.what.what == aim::confirm_off,
                                 .was_off = next.what.what == aim::off && next.what.just_read == power::off,
                                 .only_read = only_read}));
  }
  void answer_all(power is) {
    for (auto left = jobs.size(); left > 0; --left) answer(is);
  }

  void take(const duties::outputs& all) {
    for (const auto& each : all) {
      if (const auto* order = std::get_if<orders::order>(&each)) jobs.push_back(*order);
      if (const auto* word = std::get_if<orders::say>(&each)) said.push_back(word->what);
      if (const auto* asked = std::get_if<orders::listen>(&each)) listen = *asked;
    }
  }

  [[nodiscard]] duration gate_closed_for() const {
    return std::max<duration>(log.node("n1").acts_from - log.s.now(), {});
  }

  const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  cluster::test::plug_script log;
  duties core{n2};
  std::vector<orders::order> jobs;
  std::vector<command::command> said;
  std::optional<orders::listen> listen;
};

} // namespace troupe::fencing::test
