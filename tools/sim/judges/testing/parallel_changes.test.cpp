#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/requests/exchange.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::parallel_changes_test {

using namespace judges_test;

constexpr std::size_t db = 0, redis = 1;

void commit(court& c, const command::body& what) {
  REQUIRE(c.log.operator_says(what) == refusal::none);
  c.tell(what);
}

command::config_set unchanged(const court& c) {
  return {c.log.s.version_of(cluster::configuration_key{}), c.log.s.config().value};
}

command::config_set extended(command::config_set change, std::size_t resource, duration by) {
  change.configuration.resources.at(resource).start_timeout += by;
  return change;
}

TEST_CASE("parallel changes: independent ones both survive, and conflicting ones are refused") {
  enum class daemon_does : std::uint8_t { merge, overwrite, refuse };
  for (const auto resource : {db, redis})
    for (const auto does : {daemon_does::merge, daemon_does::overwrite, daemon_does::refuse}) {
      CAPTURE(resource);
      CAPTURE(static_cast<int>(does));
      court c(parallel_changes_are_merged());
      const auto basis = unchanged(c);
      const auto second = extended(basis, resource, 2s);
      commit(c, extended(basis, db, 1s));
      console::ordered answer{{c.log.s.index(), refusal::stale_config}, {"resource.db.start.timeout"}};
      if (does != daemon_does::refuse) {
        auto logged = extended(unchanged(c), resource, 2s);
        if (does == daemon_does::overwrite) logged.configuration = second.configuration;
        commit(c, logged);
        answer = {{c.log.s.index()}};
      }
      const console::order asked{second, console::change_terms{basis.configuration}};
      c.judge->answered(c.now, {{n1, asked}, c.now, answer});
      CHECK(c.verdict().empty() == (does == (resource == db ? daemon_does::refuse : daemon_does::merge)));
    }
}

TEST_CASE("parallel changes: a restore may undo only the requests that its preview has shown") {
  using command::directive_kind;
  for (const bool shown : {false, true}) {
    court c(restores_keep_newer_requests());
    const auto before_stop = c.log.s.index();
    commit(c, command::directive{.kind = directive_kind::target_role, .subject = "db", .role = config::role::stopped});
    auto restore = unchanged(c);
    restore.restored.directives = {
        {.kind = directive_kind::target_role, .subject = "db", .role = config::role::started}};
    const auto after_stop = c.log.s.index();
    commit(c, restore);
    restore.restored.as_of = shown ? after_stop : before_stop;
    c.judge->answered(c.now, {{n1, console::order{restore}}, c.now, console::ordered{{c.log.s.index()}}});
    CHECK(c.verdict().empty() == shown);
  }
}

} // namespace troupe::sim::parallel_changes_test
