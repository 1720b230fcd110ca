#include "tools/client/ask.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/level.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::ask_test {

TEST_CASE("a cluster below the oldest level is outdated") {
  console::node_status s;
  CHECK_FALSE(outdated_cluster(s));
  s.cluster.emplace().level = oldest_level;
  CHECK_FALSE(outdated_cluster(s));
  --s.cluster->level;
  const auto why = outdated_cluster(s).value();
  CHECK(why.cause.is(console::refusal_kind::level_too_low));
  CHECK(why.why.ends_with("See docs/guide/upgrade.md."));
}

} // namespace troupe::cli::ask_test
