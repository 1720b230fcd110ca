// Each rule of docs/internals/safety-fencing.md#storage-fencing that is the kernel's.
#include "actors/cluster/testing/storage_script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::storage_test {

using namespace test;
using says = storage_script::says;

TEST_CASE("what rests on the storage starts only where the node is let in") {
  storage_script c;
  c.assemble();
  CHECK(c.start("db", "n1") == refusal::gated);
  CHECK(c.start("redis", "n1") == refusal::none);
  CHECK(c.tell("n1", says::granted) == refusal::wrong_phase); // it has not asked
  CHECK(c.tell("n1", says::request) == refusal::none);
  CHECK(probes_wait(c.is("n1")));
  CHECK(c.tell("n1", says::failed, "no such disk") == refusal::none);
  CHECK_FALSE(probes_wait(c.is("n1"))); // or nothing would start anywhere
  CHECK(c.tell("n1", says::request) == refusal::none);
  CHECK(access_of(c.s, node_name{"n1"}).note == "no such disk");
  CHECK(c.start("db", "n1") == refusal::gated);
  CHECK(c.tell("n1", says::granted) == refusal::none);
  CHECK(c.start("db", "n1") == refusal::none);
}

TEST_CASE("only the node itself says that it is let in, in its present session") {
  storage_script c;
  c.assemble();
  auto asks = c.word("n1", says::request);
  CHECK(c.say(asks, "n2") == refusal::not_its_own);
  CHECK(c.operator_says(asks) == refusal::not_its_own);
  c.join("n1");
  CHECK(c.say(asks, "n1") == refusal::stale_session);
  command::attributes unset{{{asks.node, command::lifetime::forever, "fencing/storage", std::nullopt}}};
  CHECK(c.say(unset, "n1") == refusal::not_its_own);
}

TEST_CASE("the proof frees what accepts it, and the node stays lost") {
  storage_script c;
  c.db_runs();
  c.run("redis", "n1");
  auto voters = c.s.constitution().voters;
  c.lose("n1");
  c.attempt("n1");
  CHECK(c.start("db", "n2") == refusal::would_run_twice);
  CHECK(c.shut_out("n1", "n3") == refusal::not_its_own);
  CHECK(c.shut_out("n1") == refusal::none);
  CHECK(c.start("db", "n2") == refusal::none);
  CHECK(c.held("redis", "n1") != nullptr);
  CHECK(std::holds_alternative<lost>(c.node("n1").here));
  CHECK_FALSE(c.node("n1").dead_up_to);
  CHECK(needs_proof(c.s, node_name{"n1"}));
  CHECK(c.s.constitution().voters == voters);
  CHECK(c.attempt("n1") == refusal::none);
  CHECK(c.shut_out("n1") == refusal::proof_not_accepted); // nothing is left for it
  CHECK(c.prove("n1") == refusal::none);
  CHECK(c.held("redis", "n1") == nullptr);
}

TEST_CASE("what was not yet looked for is freed likewise") {
  storage_script c;
  c.db_runs();
  c.join("n3");
  c.lose("n3");
  c.attempt("n3");
  CHECK(c.shut_out("n3") == refusal::none);
  CHECK_FALSE(not_inventoried(c.s, resource_name{"db"}, node_name{"n3"}));
  CHECK(not_inventoried(c.s, resource_name{"redis"}, node_name{"n3"}));
}

TEST_CASE("a boot that was shut out is never let in again; the next one is") {
  storage_script c;
  c.db_runs();
  c.lose("n1");
  c.attempt("n1");
  c.shut_out("n1");
  c.pass(1h);
  CHECK(c.join("n1") == refusal::none);
  CHECK(c.tell("n1", says::request) == refusal::boot_is_dead);
  CHECK(c.tell("n1", says::granted) == refusal::wrong_phase);
  CHECK_FALSE(probes_wait(c.is("n1"))); // what is left there is found, and stopped
  c.probe("n1", "db");
  CHECK(c.start("db", "n1") == refusal::gated);
  SUBCASE("nor by other devices") {
    CHECK(c.configure(on_storage({})) == refusal::none);
    CHECK(c.configure(on_storage({disks("others")})) == refusal::none);
    CHECK(c.tell("n1", says::request) == refusal::boot_is_dead);
  }
  c.join("n1", 2);
  CHECK(c.is("n1") == access::unasked);
  CHECK(c.let_in("n1") == refusal::none);
  c.probe("n1", "db");
  CHECK(c.start("db", "n1") == refusal::none);
}

TEST_CASE("while an `on` may be under way, 'off' proves nothing") {
  storage_script c;
  c.db_runs();
  SUBCASE("it has asked") {
    c.tell("n1", says::request);
  }
  SUBCASE("it has failed, and tries again") {
    c.tell("n1", says::request);
    c.tell("n1", says::failed);
  }
  SUBCASE("it has never been let in on this boot") {
    c.join("n1", 2);
  }
  c.lose("n1");
  CHECK(c.attempt("n1") == refusal::none);
  CHECK(c.shut_out("n1") == refusal::proof_not_accepted);
}

TEST_CASE("who comes back during its fencing asks only when no `off` can land any more") {
  storage_script c;
  c.db_runs();
  c.lose("n1");
  c.attempt("n1");
  c.join("n1");
  CHECK(c.tell("n1", says::request) == refusal::gated);
  CHECK(c.shut_out("n1") == refusal::none);
  CHECK(c.held("db", "n1") != nullptr); // it can be asked
  CHECK(c.is("n1") == access::doubted);
  CHECK(c.tell("n1", says::request) == refusal::gated);
  c.pass(10s);
  CHECK(c.let_in("n1") == refusal::none);
  CHECK(c.is("n1") == access::in);
}

TEST_CASE("a new boot is let in at once for its probes, and again when the gate is open") {
  storage_script c;
  c.db_runs();
  c.lose("n1");
  c.attempt("n1");
  c.join("n1", 2);
  CHECK(c.tell("n1", says::request) == refusal::none);
  c.pass(1h); // the late `off` may have landed after this `on`
  CHECK(c.tell("n1", says::granted) == refusal::none);
  CHECK(c.is("n1") == access::again);
  CHECK_FALSE(probes_wait(c.is("n1")));
  CHECK(c.let_in("n1") == refusal::none);
  CHECK(c.is("n1") == access::in);
}

TEST_CASE("other disks or another key: it has to be let in anew, and cannot be shut out before") {
  storage_script c;
  c.db_runs();
  auto other = disks();
  SUBCASE("a password changes nothing") {
    other.params["password"] = "x";
    c.configure(on_storage({other}));
    CHECK(c.is("n1") == access::in);
    return;
  }
  other.plugs[node_name{"n1"}] = "a1";
  SUBCASE("before the attempt") {
    c.configure(on_storage({other}));
    CHECK(c.is("n1") == access::unasked);
    CHECK(c.is("n2") == access::in);
    c.lose("n1");
    c.attempt("n1");
  }
  SUBCASE("during it") {
    c.lose("n1");
    c.attempt("n1");
    c.configure(on_storage({other}));
  }
  CHECK(c.shut_out("n1") == refusal::proof_not_accepted);
}

TEST_CASE("of a node that is here it frees only what could not be stopped") {
  auto both = on_storage();
  both.resources[1].accepts.insert(config::proof_kind::storage);
  storage_script c(both);
  c.db_runs();
  c.run("redis", "n1");
  c.stop("db", "n1");
  c.done("db", "n1", command::act_end::failed, 1);
  CHECK(c.attempt("n1") == refusal::none);
  CHECK(c.shut_out("n1") == refusal::none);
  CHECK(c.held("db", "n1") == nullptr);
  CHECK(c.held("redis", "n1") != nullptr);
  c.pass(10s);
  CHECK(c.act(config::action::promote, "redis", "n1") == refusal::gated);
  CHECK(c.stop("redis", "n1") == refusal::none);
}

TEST_CASE("such a device gives two nodes no second vote, and revives nobody") {
  auto two = on_storage();
  two.nodes.pop_back();
  CHECK(config::electors(two).size() == 1);
  two.devices.push_back(power_switch());
  CHECK(config::electors(two).size() == 2);

  storage_script c;
  c.db_runs();
  c.lose("n3");
  CHECK(c.attempt("n3") == refusal::no_need);
}

} // namespace troupe::cluster::storage_test
