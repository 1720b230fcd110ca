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

TEST_CASE("a move of a clone to where it has an instance among others changes nothing") {
  auto line = [](const char* name, std::vector<const char*> nodes, const char* group = "") {
    console::service_line s;
    s.resource = resource_name{name};
    s.group = group;
    s.cloned = true;
    s.wanted = config::role::started;
    for (auto n : nodes) s.places.push_back({node_name{n}, 0, config::role::started});
    return s;
  };
  console::cluster_status c;
  c.services = {line("web", {"n1", "n2"}), line("a", {"n1", "n2"}, "both"), line("b", {"n1", "n2"}, "both")};
  auto said = [&](const char* what, const char* to) {
    return nothing_to_move(c, command::directive{.kind = directive_kind::move, .subject = what, .to = node_name{to}});
  };
  CHECK(
      said("web", "n2") ==
      "web is a clone that already has an instance on n2, and a move does not stop its other instances. Run `troupe "
      "standby NODE` to drain a node, or `troupe ban` to stop the instance on one node.");
  CHECK(said("both", "n1").starts_with("both is a clone that already has an instance on n1,"));
  CHECK(said("web", "n3") == ""); // it may have fewer instances than there are nodes
  CHECK(said("db", "n1") == "");
  c.members = {{.node = node_name{"n1"}}, {.node = node_name{"w"}, .witness = true}};
  CHECK(said("db", "w") == "w is a witness and cannot run resources");
  CHECK(said("db", "n1") == "");
  c.services[0].wanted = config::role::promoted;
  CHECK(said("web", "n2") == "");
  c.services[0] = line("web", {"n2"});
  CHECK(said("web", "n2") == "");
  c.services[0] = line("web", {"n1", "n2"});
  c.services[0].cloned = false;
  CHECK(said("web", "n2") == "");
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
