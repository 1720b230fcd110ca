#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/replicated.hpp"

namespace troupe::cluster::sync_set_test {

using config::action;
using test::replicated;

command::config_set change_of(const replicated& c) {
  return {c.s.version_of(configuration_key{}), c.s.config().value};
}

TEST_CASE("a new resource is promoted where the highest of all instances is") {
  replicated c;
  for (const auto* name : {"n1", "n2", "n3"}) c.run("db", name);
  c.answer("n1", 5);
  c.answer("n2", 7);
  CHECK(c.promote("n2") == refusal::stale_if);
  c.answer("n3", 6);
  CHECK(c.promote("n3") == refusal::stale_if);
  CHECK(c.promote("n2") == refusal::none);
}

TEST_CASE("a new resource does not wait for a node from which it is banned") {
  auto config = test::with_replicated_db();
  config.locations = {{.what = "db", .node = node_name{"n3"}, .weight = score::minus_infinity()}};
  replicated c(config);
  for (const auto* name : {"n1", "n2"}) {
    c.run("db", name);
    c.answer(name, 0);
  }
  CHECK(c.promote("n2") == refusal::none);
}

TEST_CASE("after the primary is fenced, only the higher replica is promoted, and it becomes the only member") {
  replicated c;
  c.replicate();
  c.lose("n1");
  CHECK(c.set().question == log_index{});
  c.answer("n3", 99); // too early: n1 can still confirm commits
  CHECK(c.set().positions.empty());
  c.attempt("n1");
  c.prove("n1");
  c.answer("n2", 10);
  CHECK(c.promote("n2") == refusal::stale_if);
  c.answer("n3", 12, "it has restarted");
  CHECK(c.promote("n2") == refusal::stale_if);
  CHECK(c.promote("n3") == refusal::stale_if);
  c.answer("n3", 12);
  c.answer("n3", std::nullopt, "a later failure does not replace an answer");
  CHECK(decode_snapshot(encode_snapshot(c.s))->content() == c.s.content());
  CHECK(c.promote("n2") == refusal::stale_if);
  REQUIRE(c.promote("n3") == refusal::none);
  CHECK(c.members() == "n3");
  CHECK(c.set().primary.empty());
  c.done("db", "n3");
  CHECK(c.set().primary == node_name{"n3"});

  c.fence("n3");
  c.answer("n2", 1000);
  CHECK(c.promote("n2") == refusal::stale_if);
  c.reboot("n3");
  c.run("db", "n3");
  CHECK(c.promote("n3") == refusal::none);
}

TEST_CASE("a loss is not accepted for a node on which the promotion is forbidden") {
  using command::directive_kind;
  const node_name n2{"n2"};
  replicated c;
  c.replicate();
  c.fence("n1");
  SUBCASE("standby") {
    REQUIRE(c.operator_says(command::directive{.kind = directive_kind::standby, .subject = "n2"}) == refusal::none);
  }
  SUBCASE("ban") {
    REQUIRE(c.operator_says(command::directive{
                .kind = directive_kind::ban, .subject = "db", .role = config::role::promoted, .node = n2}) ==
            refusal::none);
  }
  SUBCASE("location") {
    auto change = change_of(c);
    change.configuration.locations = {{.what = "db", .node = n2, .weight = score::minus_infinity(), .promoted = true}};
    REQUIRE(c.operator_says(change) == refusal::none);
  }
  CHECK(c.operator_says(command::loss_accepted{c.db, n2}) == refusal::node_barred);
  CHECK(c.operator_says(command::loss_accepted{c.db, node_name{"n3"}}) == refusal::none);
}

TEST_CASE("an answer outlives its instance, but does not count for the next one") {
  replicated c;
  c.replicate();
  c.fence("n1");
  c.answer("n2", 12);
  c.answer("n3", 12);
  c.act(action::stop, "db", "n2");
  c.done("db", "n2");
  CHECK(is_complete(c.s, c.set(), node_name{"n3"}));
  c.run("db", "n2");
  CHECK(c.promote("n2") == refusal::stale_if);
  c.answer("n2", 12);
  CHECK(c.promote("n2") == refusal::none);
}

TEST_CASE("an answer to an earlier question counts for nothing") {
  replicated c;
  c.replicate();
  c.act(action::demote, "db", "n1");
  c.done("db", "n1");
  const replication::report late{c.db, 0, replication::position_report{c.set().question, 5}};
  c.promote("n1");
  c.done("db", "n1");
  c.request("n1", {"n1", "n2"});
  c.fence("n1");
  c.report("n2", {late});
  CHECK(c.promote("n2") == refusal::stale_if);
}

TEST_CASE("only the running primary changes the members, and only with the present generation") {
  replicated c;
  c.replicate();
  const auto alone = c.request_of("n1", {"n1"});
  SUBCASE("a replica") {
    c.request("n2", {"n2"});
  }
  SUBCASE("without itself") {
    c.request("n1", {"n2", "n3"});
  }
  SUBCASE("an earlier promotion") {
    c.act(action::demote, "db", "n1");
    c.done("db", "n1");
    c.promote("n1");
    c.done("db", "n1");
    c.request("n1", {"n1", "n2", "n3"});
    c.report("n1", {alone});
  }
  SUBCASE("an instance has stopped and started since") {
    const auto two = c.request_of("n1", {"n1", "n2"});
    c.stop("db", "n3");
    c.done("db", "n3");
    c.run("db", "n3");
    c.report("n1", {two});
  }
  CHECK(c.members() == "n1 n2 n3");
}

TEST_CASE("an instance is a member from its start, unless the primary is alone or gone") {
  replicated c;
  c.replicate();
  c.stop("db", "n3");
  c.done("db", "n3");
  c.request("n1", {"n1", "n2"});
  REQUIRE(c.members() == "n1 n2");
  SUBCASE("started") {
    c.start("db", "n3");
    CHECK(c.members() == "n1 n2 n3");
  }
  SUBCASE("found running") {
    c.reboot("n3", command::finding::started);
    CHECK(c.members() == "n1 n2 n3");
  }
  SUBCASE("alone") {
    c.request("n1", {"n1"});
    c.start("db", "n3");
    CHECK(c.members() == "n1");
  }
  SUBCASE("gone") {
    c.fence("n1");
    c.start("db", "n3");
    c.answer("n2", 4);
    CHECK(c.promote("n2") == refusal::none);
  }
}

TEST_CASE("after a recovery or a restore, only an operator chooses the primary") {
  replicated c;
  c.replicate();
  c.act(action::demote, "db", "n1");
  c.done("db", "n1");
  SUBCASE("recover") {
    const auto& n1 = c.s.config().value.nodes[0];
    const heir h{n1.name, journal_id{1}, c.node("n1").machine, n1.key, n1.addresses};
    REQUIRE(begin_lineage(c.s, lineage_id{test::mark(2)}, h, {}, "root", c.clock).empty());
  }
  SUBCASE("restore") {
    auto restore = change_of(c);
    restore.restored.from_backup = true;
    REQUIRE(c.operator_says(restore) == refusal::none);
  }
  c.say(command::tick{});
  for (const auto* name : {"n1", "n2", "n3"}) c.answer(name, 5);
  for (const auto* name : {"n1", "n2", "n3"}) CHECK(c.promote(name) == refusal::stale_if);
  REQUIRE(c.operator_says(command::loss_accepted{c.db, node_name{"n2"}}) == refusal::none);
  CHECK(c.promote("n1") == refusal::stale_if);
  CHECK(c.promote("n2") == refusal::none);
}

TEST_CASE("a loss is accepted only from an operator, for a running instance, and without a primary") {
  replicated c;
  c.replicate();
  const command::loss_accepted n2{c.db, node_name{"n2"}};
  CHECK(c.operator_says(n2) == refusal::would_promote_twice);
  c.lose("n1");
  CHECK(c.operator_says(n2) == refusal::would_promote_twice);
  c.attempt("n1");
  c.prove("n1");
  CHECK(c.say(n2) == refusal::not_its_own);
  CHECK(c.operator_says(command::loss_accepted{c.db, node_name{"n1"}}) == refusal::not_held);
  CHECK(c.operator_says(n2) == refusal::none);
}

TEST_CASE("a primary that an operator has promoted by hand is adopted, and a stray one is not") {
  replicated c;
  c.replicate();
  c.fence("n1");
  SUBCASE("stray") {
    c.reboot("n3", command::finding::promoted);
    c.request("n3", {"n3"});
    CHECK(c.set().last_primary == node_name{"n1"});
  }
  SUBCASE("in maintenance") {
    c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "db"});
    c.report("n3", {command::monitored{c.db, 0, false, command::exit_running_promoted}});
    CHECK(c.set().is_invalid);
    c.request("n3", {"n3"});
    CHECK(c.set().primary == node_name{"n3"});
    CHECK_FALSE(c.set().is_invalid);
  }
}

TEST_CASE("a new machine under the name of the last primary is not promoted") {
  replicated c;
  c.replicate();
  c.request("n1", {"n1"});
  c.fence("n1");
  auto change = change_of(c);
  change.configuration.nodes[0].key.bytes[0] = std::byte{7};
  REQUIRE(c.operator_says(change) == refusal::none);
  c.reboot("n1");
  c.run("db", "n1");
  c.answer("n1", 0);
  CHECK(c.promote("n1") == refusal::stale_if);
}

TEST_CASE("the record ends with the key, and with the last instance of a removed resource") {
  replicated c;
  c.replicate();
  auto change = change_of(c);
  SUBCASE("the key") {
    change.configuration.resources[0].promotable->by_position = false;
    REQUIRE(c.operator_says(change) == refusal::none);
  }
  SUBCASE("the resource") {
    change.configuration.resources.clear();
    REQUIRE(c.operator_says(change) == refusal::none);
    for (const auto* name : {"n1", "n2", "n3"}) {
      CHECK(sync_set_of(c.s, c.db) != nullptr);
      c.stop("db", name);
      c.done("db", name);
    }
  }
  CHECK(sync_set_of(c.s, c.db) == nullptr);
}

} // namespace troupe::cluster::sync_set_test
