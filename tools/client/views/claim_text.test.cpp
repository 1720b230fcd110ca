#include "tools/client/views/claim_text.hpp"

#include "tools/client/views/config_text.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::claim_text_test {

using command::directive_kind;
using command::origin_kind;

TEST_CASE("claims: a lift for a site names what remains on its nodes") {
  console::cluster_status c;
  c.members = {{.node = node_name{"a1"}, .site = "a"}, {.node = node_name{"b1"}, .site = "b"}};
  c.directives = {{.kind = directive_kind::standby, .subject = "a1", .owner = "alice", .note = "bad disk"},
                  {.kind = directive_kind::standby, .subject = "b1", .owner = "alice"}};
  c.directives[0].other_claims = {{.kind = directive_kind::standby,
                                   .subject = "a1",
                                   .owner = "bob",
                                   .origin = {.kind = origin_kind::operation, .operation = log_index{7}}}};
  const auto claims = claims_after(c, {.kind = directive_kind::standby, .subject = "a", .lifted = true});
  REQUIRE(claims.size() == 2);
  CHECK(remaining_claim_text(claims[0]) ==
        "a1 is still in standby, by alice (bad disk). Run `troupe unstandby a1` to end that too.");
  CHECK(remaining_claim_text(claims[1]).ends_with("run `troupe operation cancel 7`."));
  CHECK(claim_json(claims[1])["origin"]["operation"] == 7);
}

TEST_CASE("rollback: the text names what comes back with a resource") {
  console::config_answer earlier;
  CHECK(returning_resources_text({}, earlier).empty());
  earlier.configuration.resources.emplace_back().name = resource_name{"db"};
  earlier.configuration.tickets = {{"pay", "db"}};
  earlier.restored.directives = {{.kind = directive_kind::target_role, .subject = "db", .note = "corrupt"}};
  const auto text = returning_resources_text({}, earlier);
  CHECK(text.starts_with("Added again: db\n"));
  CHECK(text.find("db stays stopped (corrupt).") != std::string::npos);
  CHECK(text.find("ticket pay is not restored") != std::string::npos);
}

} // namespace troupe::cli::claim_text_test
