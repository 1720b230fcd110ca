// The placement of random small clusters, compared with an exhaustive search.
//
// TROUPE_PLACEMENT_SEEDS=FIRST..LAST replaces the seeds of the first test.
#include "actors/supervisor/testing/brute_force/generator.hpp"
#include "actors/supervisor/testing/brute_force/shrink.hpp"
#include "actors/supervisor/testing/brute_force/trial.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

namespace troupe::supervisor::brute_force::placement_test {

inline constexpr unsigned max_shrunk = 20; // further failures print one line each

using feature_counts = std::map<std::string, unsigned>;

void count_resources(const config::cluster& c, feature_counts& count) {
  for (std::size_t i = 0; i < c.resources.size(); ++i) {
    const auto& r = c.resources[i];
    const auto clone = clone_of(c, i);
    const bool in_group = group_of(c, i) && !r.numbered;
    count["plain resource"] += !clone && !group_of(c, i);
    count["group"] += in_group && !clone;
    count["cloned group"] += in_group && clone;
    count["promotable group"] += in_group && r.promotable;
    count["clone.max"] += clone && clone->max;
    count["interleave"] += clone && clone->interleave;
    count["promotable"] += r.promotable.has_value();
    count["numbered clone"] += r.numbered.has_value();
    count["capacity"] += !r.uses.empty();
    count["priority"] += r.priority != 0;
    count["critical"] += !r.critical;
    count["stickiness"] += r.stickiness.has_value();
    count["stickiness of infinity"] += r.stickiness.value_or(c.stickiness).must();
  }
}

void count_constraints(const config::cluster& c, feature_counts& count) {
  for (const auto& l : c.locations) {
    count["ban"] += l.weight.must_not() && !l.promoted;
    count["ban of a promotion"] += l.weight.must_not() && l.promoted;
    count["location of infinity"] += l.weight.must();
    count["preference"] += !l.weight.must_not() && !l.promoted;
    count["preference of a promotion"] += !l.weight.must_not() && l.promoted;
  }
  for (const auto& k : c.colocations) {
    const auto dependent = members_of(c, k.what).front();
    const auto* group = group_of(c, dependent);
    count["with"] += k.weight.must();
    count["apart"] += k.weight.must_not();
    count["colocation of a primary"] += k.what_role == config::role::promoted;
    count["colocation with a primary"] += k.with_role == config::role::promoted;
    count["colocation of replicas"] +=
        k.what_role == config::role::unpromoted || k.with_role == config::role::unpromoted;
    count["colocation of a later member"] += group && group->members.front() != c.resources[dependent].name;
    count["colocation cycle"] += std::ranges::any_of(
        c.colocations, [&](const auto& back) { return back.what == k.with && back.with == k.what; });
    count["by"] += !k.by.empty();
    count["influence"] += k.influence == false;
  }
  for (const auto& o : c.orders) {
    count["or"] += !o.or_first.empty();
    count["at-least"] += o.at_least > 1;
    count["order after a promotion"] += o.first_action == config::action::promote;
    count["order before a promotion"] += o.then_action == config::action::promote;
    count["asymmetrical order"] += !o.symmetrical;
  }
}

void count_events(const config::cluster& c, const trial_result& played, feature_counts& count) {
  for (std::size_t kind = 0; kind < event_kinds; ++kind)
    for (const bool ends : {false, true}) {
      const event sample{.kind = static_cast<event_kind>(kind), .ends = ends};
      count["event: " + text_of(c, sample)] +=
          std::ranges::any_of(played.applied, [&](const event& e) { return e.kind == sample.kind && e.ends == ends; });
    }
  for (const auto& e : played.applied) {
    count["start that fails everywhere"] += e.kind == event_kind::failing_start && e.nodes == all_nodes(c);
    count["failure threshold"] +=
        e.kind == event_kind::monitor_failure && c.resources[members_of(c, e.subject)[0]].failure_threshold == 1;
  }
  count["endless retries"] += played.retried;
}

std::string description(const scenario& s) {
  const auto played = play(s);
  return fmt::format("{}\n{}{}=> {}", text_of(s.configuration), s.staggered ? "Actions end one at a time.\n" : "",
                     played.history, played.found->text);
}

feature_counts check_seeds(unsigned first, unsigned last) {
  feature_counts count;
  unsigned failures = 0;
  for (auto seed = first; seed <= last; ++seed) {
    const auto drawn = draw_scenario(seed);
    const auto played = play(drawn);
    count_resources(drawn.configuration, count);
    count_constraints(drawn.configuration, count);
    count_events(drawn.configuration, played, count);
    if (!played.found) continue;
    const auto kind = played.found->kind;
    const auto details =
        ++failures > max_shrunk ? played.found->text : "shrunk to\n" + description(shrink(drawn, kind));
    FAIL_CHECK(fmt::format("seed {}: {}: {}", seed, name_of(kind), details));
  }
  return count;
}

void check_sample(unsigned first, unsigned last) {
  for (const auto& entry : check_seeds(first, last)) CHECK_MESSAGE(entry.second > 0, "the sample lacks: ", entry.first);
}

TEST_CASE("brute force finds no better placement") {
  const char* chosen = std::getenv("TROUPE_PLACEMENT_SEEDS");
  if (chosen == nullptr) return check_sample(1, 600);
  unsigned first = 0, last = 0;
  REQUIRE(std::sscanf(chosen, "%u..%u", &first, &last) == 2);
  check_seeds(first, last);
}

TEST_CASE("brute force finds no better placement in a large sample" * doctest::test_suite("slow")) {
  check_sample(601, 8000);
}

} // namespace troupe::supervisor::brute_force::placement_test
