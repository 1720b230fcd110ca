#include "tools/client/views/progress_text.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::progress_text_test {

using command::directive_kind;

// The group web runs on n1.
console::cluster_status running() {
  console::cluster_status c;
  for (const auto* name : {"n1", "n2"})
    c.members.push_back({.node = node_name{name}, .here = console::presence::joined});
  for (const auto* name : {"address", "site"}) {
    c.services.push_back({.resource = resource_name{name}, .group = "web", .wanted = config::role::started});
    c.holders.push_back({.resource = resource_name{name}, .node = node_name{"n1"}});
  }
  return c;
}

TEST_CASE("standby does not read as finished while resources are on the node") {
  auto c = running();
  command::directive standby{.kind = directive_kind::standby, .subject = "n1"};
  CHECK(progress_text(c, standby).starts_with("2 resources are still on n1 and will be moved or stopped."));
  c.services[1].managed = false;
  CHECK(progress_text(c, standby).starts_with("Cannot drain n1 yet: site is unmanaged."));
  c.members[0].here = console::presence::lost;
  CHECK(progress_text(c, standby).starts_with("Cannot drain n1 yet: n1 is not online."));
  c.holders.clear();
  CHECK(progress_text(c, standby) == "No resources are known to be active on n1.");
}

TEST_CASE("a move that cannot happen yet names the obstacle") {
  auto c = running();
  command::directive move{.kind = directive_kind::move, .subject = "web", .to = node_name{"n2"}};
  CHECK(progress_text(c, move) == std::string(follow_progress));
  c.members[1].here = console::presence::left;
  CHECK(progress_text(c, move).starts_with("Cannot move web yet: n2 is not online."));
  c.directives.push_back({.kind = directive_kind::standby, .subject = "n2"});
  CHECK(progress_text(c, move) == "Cannot move web yet: n2 is in standby. Run `troupe unstandby n2`.");
  c.services[0].wanted = config::role::stopped;
  CHECK(progress_text(c, move) == "Cannot move web yet: address is stopped. Run `troupe start web`.");
}

TEST_CASE("start and stop name the maintenance that blocks them") {
  auto c = running();
  command::directive request{.kind = directive_kind::target_role, .subject = "site", .role = config::role::stopped};
  c.directives.push_back({.kind = directive_kind::maintenance, .subject = "web"});
  CHECK(progress_text(c, request) == "Cannot stop site yet: web is in maintenance. Run `troupe maintenance off web`.");
  request.role = config::role::started;
  c.directives[0].subject.clear();
  CHECK(progress_text(c, request).starts_with("Cannot start site yet: the cluster is in maintenance."));
}

} // namespace troupe::cli::progress_text_test
