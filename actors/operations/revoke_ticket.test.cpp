#include "actors/cluster/testing/plug_script.hpp"
#include "actors/operations/core.hpp"

#include <doctest/doctest.h>

namespace troupe::operations::revoke_ticket_test {

TEST_CASE("revoke_ticket: it succeeds only when the holder is fenced") {
  auto configuration = cluster::test::on_one_pdu();
  configuration.tickets = {{"a", "db", false, config::ticket_loss::fence}};
  cluster::test::plug_script c(configuration);
  const revoke_ticket what{.ticket = "a", .may_fence_any = true};
  c.operator_says(command::operation_requested{what});
  const auto id = c.last.answer.index;
  const auto next = [&] {
    const auto& r = *cluster::find_operation(c.s, id);
    return decide({c.s, r, observations{}}, what, std::get<revocation_progress>(r.step)).next;
  };
  CHECK(next().waits_for.value().kind == causes::holder_not_fenced);
  SUBCASE("fenced") {
    REQUIRE(c.attempt("n1") == refusal::none);
    REQUIRE(c.prove("n1") == refusal::none);
    CHECK(next().result == final_result{});
  }
  SUBCASE("an operator cancels the fencing") {
    c.operator_says(command::directive{.kind = command::directive_kind::fence, .subject = "n1", .lifted = true});
    CHECK(next().result.value().why.kind == causes::holder_fencing_ended);
  }
}

} // namespace troupe::operations::revoke_ticket_test
