#include "actors/cluster/testing/plug_script.hpp"
#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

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
  CHECK(next().waits_for.value().kind == cause_kind::holder_not_fenced);
  SUBCASE("fenced") {
    REQUIRE(c.attempt("n1") == refusal::none);
    REQUIRE(c.prove("n1") == refusal::none);
    CHECK(next().result == final_result{});
  }
  SUBCASE("an operator cancels the fencing") {
    c.operator_says(command::directive{.kind = command::directive_kind::fence, .subject = "n1", .lifted = true});
    CHECK(next().result.value().why.kind == cause_kind::holder_fencing_ended);
  }
}

// db runs on n1, whose fencing is requested.
struct revoking : test::stage {
  log_index id{};

  revoking()
    : stage(with_ticket()) {
    run("db", "n1");
    id = request(revoke_ticket{.ticket = "a", .may_fence_any = true});
  }
  static config::cluster with_ticket() {
    auto c = cluster::test::on_one_pdu();
    c.tickets = {{"a", "db", false, config::ticket_loss::fence}};
    return c;
  }
  void stop_db() {
    REQUIRE(stop("db", "n1") == refusal::none);
    REQUIRE(done("db", "n1") == refusal::none);
  }
  [[nodiscard]] bool requests_fencing() const { return cluster::fencing_ordered(s, test::n1) != nullptr; }
};

TEST_CASE("revoke_ticket: the fence request ends when the resource has stopped") {
  revoking c;
  SUBCASE("before the first attempt") {
    c.stop_db();
  }
  SUBCASE("during an attempt, which is not repeated") {
    REQUIRE(c.stop("db", "n1") == refusal::none);
    REQUIRE(c.attempt("n1") == refusal::none);
    REQUIRE(c.done("db", "n1") == refusal::none);
    CHECK(c.requests_fencing());
    REQUIRE(c.say(command::fence_failed{.target = test::n1, .attempt = c.attempt_id("n1")}, "n2") == refusal::none);
  }
  CHECK_FALSE(c.requests_fencing());
  CHECK(c.attempt("n1") != refusal::none);
  CHECK(c.advance(c.id).result == final_result{});
}

TEST_CASE("revoke_ticket: the fence request ends with its policy") {
  revoking c;
  auto next = c.s.config().value;
  next.tickets[0].on_loss = config::ticket_loss::stop;
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), next}) == refusal::none);
  CHECK_FALSE(c.requests_fencing());
  CHECK(c.advance(c.id).result.value().why.kind == cause_kind::holder_fencing_ended);
}

TEST_CASE("revoke_ticket: it is not cancelled while an attempt may still power the node off") {
  for (const bool by_grant : {false, true})
    for (const bool arrives : {false, true}) {
      revoking c;
      REQUIRE(c.attempt("n1") == refusal::none);
      if (by_grant)
        c.operator_says(command::ticket_set{"a", command::ticket_state::granted});
      else
        c.operator_says(command::operation_cancelled{c.id, std::string(revoke_ticket::kind)});
      CHECK_FALSE(c.requests_fencing());
      CHECK(c.advance(c.id).waits_for.value().kind == cause_kind::holder_being_fenced);
      if (arrives) c.join("n1", 2);
      c.clock = c.node("n1").acts_from;
      c.say(command::tick{});
      CHECK(c.advance(c.id).result.value().how == (arrives ? ending::succeeded : ending::cancelled));
    }
}

TEST_CASE("revoke_ticket: other operations leave room for revocations, up to 32 open operations") {
  revoking c;
  const revoke_ticket what{.ticket = "a", .may_fence_any = true};
  while (cluster::open_operations(c.s).size() < max_open) REQUIRE_FALSE(c.operation(c.request(leave{test::n3})).result);
  CHECK(c.operation(c.request(leave{test::n3})).result.value().why.kind == cause_kind::too_many_operations);
  for (auto open = max_open; open < 32; ++open) REQUIRE_FALSE(c.operation(c.request(what)).result);
  CHECK(c.operation(c.request(what)).result.value().why.kind == cause_kind::too_many_operations);
  CHECK(cluster::open_operations(c.s).size() == 32);
}

} // namespace troupe::operations::revoke_ticket_test
