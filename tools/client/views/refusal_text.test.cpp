#include "tools/client/views/refusal_text.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::refusal_text_test {

using command::directive_kind;

TEST_CASE("a refusal names what was wrong") {
  auto said = [](command::body what, refusal why) { return refusal_text(console::order{std::move(what)}, why); };
  command::directive move{.kind = directive_kind::move, .subject = "db", .to = node_name{"n9"}};
  CHECK(said(move, refusal::unknown_node) == "there is no node 'n9'. Run `troupe status` to list the names.");
  CHECK(said(move, refusal::unknown_resource) == "there is no resource or group 'db'. Run `troupe status` to list "
                                                 "the names.");
  CHECK(said(move, refusal::no_directive) == "db has no move request to cancel");
  CHECK(said(command::directive{.kind = directive_kind::standby, .subject = "n9"}, refusal::unknown_node) ==
        "there is no node 'n9'. Run `troupe status` to list the names.");
  command::directive all{.kind = directive_kind::maintenance, .lifted = true};
  CHECK(said(all, refusal::no_directive) == "maintenance is not on for the whole cluster");
  command::directive promoted{.kind = directive_kind::target_role, .subject = "db", .role = config::role::promoted};
  CHECK(said(promoted, refusal::not_promotable) == "db is not promotable: `promotable` is not set in its configuration");
  CHECK(said(command::cleanup{resource_name{"db"}, node_name{"n9"}}, refusal::unknown_node) ==
        "there is no node 'n9'. Run `troupe status` to list the names.");
  CHECK(said(command::cleanup{resource_name{"x"}, {}}, refusal::unknown_resource) ==
        "there is no resource or group 'x'. Run `troupe status` to list the names.");
  CHECK(said(command::cleanup{}, refusal::too_large) == "a size limit is exceeded");
}

TEST_CASE("a configuration that leaves out nodes in use: which ones") {
  using console::presence;
  console::cluster_status c;
  auto member = [&](const char* name, presence here, bool configured = true) {
    c.members.push_back({.node = node_name{name}, .configured = configured, .here = here});
  };
  member("n1", presence::joined);
  member("n2", presence::joined);
  member("n3", presence::left);
  member("n4", presence::lost);
  member("n5", presence::down);
  member("n6", presence::joined, false);
  CHECK(still_needed(c, {node_name{"n1"}}) == "n2, n4");
  c.holders.push_back({.resource = resource_name{"db"}, .node = node_name{"n5"}});
  CHECK(still_needed(c, {node_name{"n1"}, node_name{"n2"}}) == "n4, n5");
  CHECK(still_needed(c, {node_name{"n1"}, node_name{"n2"}, node_name{"n4"}, node_name{"n5"}}) == "");
}

} // namespace troupe::cli::refusal_text_test
