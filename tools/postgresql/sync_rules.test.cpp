#include "tools/postgresql/sync_rules.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <vector>

namespace troupe::postgresql::sync_rules_test {

const std::vector<node_set> all_sets{{}, {"a"}, {"b"}, {"c"}, {"a", "b"}, {"a", "c"}, {"b", "c"}, {"a", "b", "c"}};

// Whoever acknowledges a commit is a member.
bool guards(const node_set& named, const node_set& members) {
  return members.empty() || (!named.empty() && std::ranges::includes(members, named));
}

void check_step(const sync_view& view) {
  const auto step = next_step(view);
  const auto& recorded = view.recorded.value();
  if (!recorded.empty() && (view.is_void || !guards(view.named, recorded))) {
    REQUIRE(step == sync_step{view.named, node_set{}});
    return;
  }
  REQUIRE(guards(step.named, recorded));
  if (!step.request || step.request->empty()) return;
  REQUIRE(guards(step.named, *step.request));
  // Earlier commits are on some recorded member, or on none.
  REQUIRE((step.needs_proof || (!recorded.empty() && std::ranges::includes(*step.request, recorded))));
}

TEST_CASE("postgresql: each step keeps the guarantee for the recorded and for the requested members") {
  for (const auto& recorded : all_sets)
    for (const auto& named : all_sets)
      for (const auto& current : all_sets)
        for (const auto& recent : all_sets)
          for (const int flags : {0, 1, 2, 3})
            check_step({recorded, named, current, recent, flags % 2 == 1, flags > 1});
}

TEST_CASE("postgresql: the set becomes the replicas that keep up, within three steps") {
  for (const auto& recorded : all_sets)
    for (const auto& named : all_sets)
      for (const auto& current : all_sets) {
        sync_view view{recorded, named, current, current};
        for (int i = 0; i < 3; ++i) {
          const auto step = next_step(view);
          view.named = step.named;
          view.recorded = step.request.value_or(*view.recorded);
        }
        REQUIRE(view.recorded == current);
        REQUIRE(view.named == current);
      }
}

TEST_CASE("postgresql: nothing changes while a request is undecided") {
  CHECK(next_step({std::nullopt, {"a"}, {"b"}, {}}) == sync_step{{"a"}});
}

TEST_CASE("postgresql: a member is replaced without a time in which the primary is alone") {
  CHECK(next_step({node_set{"a", "b"}, {"a", "b"}, {"b"}, {"b"}}) == sync_step{{"b"}, node_set{"b"}, true});
}

TEST_CASE("postgresql: with min_copies = 2, the last replica stays a member") {
  CHECK(next_step({node_set{"a"}, {"a"}, {}, {}, false, true}) == sync_step{{"a"}});
}

TEST_CASE("postgresql: names that the server could confuse get different application names") {
  const std::string stem(60, 'n');
  CHECK(application_name("7", "n2") == "7.n2");
  CHECK(application_name("7", "N2").size() > 4);
  CHECK(application_name("7", stem + "1") != application_name("7", stem + "2"));
  CHECK(application_name("18446744073709551615", stem).size() <= 63);
}

} // namespace troupe::postgresql::sync_rules_test
