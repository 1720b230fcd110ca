#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/testing/claim_script.hpp"
#include "actors/cluster/testing/plug_script.hpp"
#include "messages/causes/kinds.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::tickets_test {

using origins = test::claim_script::origins;
using kind = command::directive_kind;
using origin = command::origin_kind;
using command::ticket_state;
using config::ticket_loss;

const node_name n1{"n1"}, n2{"n2"};

// db runs on n1, and needs the tickets a and b.
struct ticket_script : test::claim_script {
  explicit ticket_script(ticket_loss policy, config::cluster c = test::on_one_pdu())
    : claim_script(with_tickets(std::move(c), policy)) {
    for (const auto* name : {"a", "b"}) operator_says(command::ticket_set{name, ticket_state::granted});
    run("db", "n1");
  }
  static config::cluster with_tickets(config::cluster c, ticket_loss policy) {
    c.tickets = {{"a", "db", false, policy}, {"b", "db", false, policy}};
    return c;
  }
  operations::record revoke(operations::revoke_ticket what) {
    REQUIRE(operator_says(command::operation_requested{std::move(what)}) == refusal::none);
    return *find_operation(s, last.answer.index);
  }
};

TEST_CASE("tickets: a grant ends only the freeze of that ticket") {
  ticket_script c(ticket_loss::freeze);
  c.set(kind::maintenance, "db");
  CHECK(c.revoke({"a"}).result == operations::final_result{});
  c.revoke({"b"});
  c.operator_says(command::ticket_set{"a", ticket_state::granted});
  c.lift(kind::maintenance, "db");
  CHECK(c.claims(kind::maintenance, "db") == origins{origin::ticket});
  c.operator_says(command::ticket_set{"b", ticket_state::standby});
  CHECK(c.claims(kind::maintenance, "db").empty());
}

TEST_CASE("tickets: every way to revoke one freezes, and none fences without a confirmation") {
  const auto attribute_is = [](std::optional<std::string> value) {
    return command::attributes{{{{}, command::lifetime::forever, "ticket:a", std::move(value)}}};
  };
  for (const auto& revocation : std::vector<command::body>{command::ticket_set{"a"}, attribute_is("revoked"),
                                                           attribute_is("no"), attribute_is({})}) {
    ticket_script frozen(ticket_loss::freeze), fenced(ticket_loss::fence);
    frozen.operator_says(revocation);
    CHECK(frozen.claims(kind::maintenance, "db") == origins{origin::ticket});
    frozen.operator_says(attribute_is("granted"));
    CHECK(frozen.s.all<directive_key>().empty());
    fenced.operator_says(revocation);
    CHECK(fenced.s.all<directive_key>().empty());
  }
}

TEST_CASE("tickets: a maintenance request that names a ticket becomes the ticket's claim") {
  ticket_script c(ticket_loss::freeze);
  c.operator_says(command::directive{.kind = kind::maintenance, .subject = "db", .note = "by hand", .ticket = "a"});
  c.operator_says(command::ticket_set{"a"});
  REQUIRE(c.claims(kind::maintenance, "db") == origins{origin::ticket});
  const auto claim = c.s.find(directive_key{kind::maintenance, "db"})->value;
  CHECK(claim.ticket.empty());
  CHECK(claim.note == "ticket a was revoked");
  c.operator_says(command::ticket_set{"a", ticket_state::granted});
  CHECK(c.s.all<directive_key>().empty());
}

TEST_CASE("tickets: a revocation fences the holder only if the operator has confirmed that node") {
  ticket_script c(ticket_loss::fence);
  const auto stale = c.revoke({"a", {n2}});
  CHECK(!is_granted(c.s, "a"));
  CHECK(c.s.all<directive_key>().empty());
  REQUIRE(stale.result);
  CHECK(stale.result->why == operations::cause{.kind = name_of(cause_kind::holder_not_confirmed), .nodes = {n1}});

  CHECK(!c.revoke({"a", {n1, n2}}).result);
  CHECK(c.claims(kind::fence, "n1") == origins{origin::ticket});
  CHECK(c.claims(kind::fence, "n2").empty());
}

TEST_CASE("tickets: a grant or a cancellation ends the ticket's fence request, but not an operator's") {
  ticket_script c(ticket_loss::fence);
  const auto id = c.revoke({.ticket = "a", .may_fence_any = true}).id;
  c.operator_says(command::directive{.kind = kind::fence, .subject = "n1", .boot = c.node("n1").boot});
  SUBCASE("grant") {
    c.operator_says(command::ticket_set{"a", ticket_state::granted});
  }
  SUBCASE("cancellation") {
    c.operator_says(command::operation_cancelled{id, std::string(operations::revoke_ticket::kind)});
    CHECK(find_operation(c.s, id)->result.value().how == operations::ending::cancelled);
  }
  CHECK(c.claims(kind::fence, "n1") == origins{origin::operator_request});
}

TEST_CASE("tickets: a revocation without a fence device fails, and one of an unknown ticket is refused") {
  ticket_script c(ticket_loss::fence, test::three_nodes());
  CHECK(c.revoke({.ticket = "a", .may_fence_any = true}).result.value().why.kind == cause_kind::holder_unfenceable);
  CHECK(c.s.all<directive_key>().empty());
  CHECK(c.revoke({"c"}).result.value().why.kind == cause_kind::unknown_ticket);
  CHECK(c.s.find(ticket_key{"c"}) == nullptr);
}

TEST_CASE("tickets: a freeze ends with its policy") {
  ticket_script c(ticket_loss::freeze);
  c.revoke({"a"});
  const auto set_policy = [&](std::size_t ticket, ticket_loss policy) {
    REQUIRE(c.reconfigure([&](config::cluster& next) { next.tickets.at(ticket).on_loss = policy; }) == refusal::none);
  };
  set_policy(1, ticket_loss::stop);
  CHECK(c.claims(kind::maintenance, "db") == origins{origin::ticket});
  set_policy(0, ticket_loss::stop);
  CHECK(c.claims(kind::maintenance, "db").empty());
}

} // namespace troupe::cluster::tickets_test
