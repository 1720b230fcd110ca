// Light nodes and guests: from their keys to the acts, and what the kernel refuses of a planner that is wrong.
#include "actors/cluster/guests.hpp"
#include "tests/simulated/as_written.hpp"

#include <fstream>

namespace troupe::as_written {

static const std::string with_guest = three() + node("z1", "runs-in = \"vm\"\n") + dummy("vm") + dummy("web") +
                                      prefers("vm", "n2") + prefers("web", "z1");

static refusal claim_dead(world& c) {
  return c.say(command::fence_proof{node_name{"z1"}, c.node("z1").boot, config::proof_kind::power, {}, ""});
}

static world running() {
  world c(with_guest);
  c.go();
  REQUIRE(c.at({"vm", "web"}) == "n2, z1");
  return c;
}

TEST_CASE("light nodes: they never vote, and watch only those who may") {
  auto c = read_text(whole(node("a1", "light = true\n") + node("a2", "light = true\n") + three(), {}));
  const std::vector voting{node_name{"n1"}, node_name{"n2"}, node_name{"n3"}};
  CHECK(config::electors(c) == voting);
  CHECK(config::neighbours(c, node_name{"a1"}) == std::set(voting.begin(), voting.end()));
  CHECK(config::neighbours(c, node_name{"n1"}).size() == 4);
  CHECK(has(said_of(three() + node("a1", "light = true\nvoter = true\n")), "a light node cannot vote"));
}

TEST_CASE("many nodes: those without a vote watch only the voters") {
  auto c = read_text(whole(three(), {}));
  for (std::size_t more = 0; c.nodes.size() <= config::max_meshed_nodes; ++more) {
    CHECK(config::neighbours(c, c.nodes.back().name).size() == c.nodes.size() - 1);
    c.nodes.push_back(c.nodes.back());
    c.nodes.back().name = node_name{"p" + std::to_string(100 + more)};
  }
  CHECK(config::neighbours(c, c.nodes.back().name).size() == config::max_voters);
  CHECK(config::neighbours(c, c.nodes.front().name).size() == config::max_meshed_nodes);
}

TEST_CASE("guests: it is emptied before its machine is stopped, and filled when that has booted") {
  auto c = running();
  c.direct(directive_kind::target_role, "vm");
  CHECK(c.go() == lines{"stop web on z1", "stop vm on n2 + start web on n1", "treat z1 as fenced"});
  c.lift(directive_kind::target_role, "vm");
  CHECK(c.go() == lines{"start vm on n2", "stop web on n1", "start web on z1"});
}

TEST_CASE("guests: one that is lost is fenced by the stop of its machine, which starts again afterwards") {
  auto c = running();
  CHECK(c.go({.failing = {node_name{"z1"}}}) ==
        lines{"stop vm on n2", "treat z1 as fenced", "start vm on n2 + start web on n1"});
}

TEST_CASE("guests: it dies with its host") {
  auto c = running();
  auto done = c.go({.failing = {node_name{"n2"}}});
  CHECK(done.at(0) == "fence n2 + treat z1 as fenced");
  CHECK(c.at({"vm", "web"}) == "n1, z1");
}

TEST_CASE("guests: silence is no death while its machine may run") {
  auto c = running();
  c.lose("z1");
  CHECK(claim_dead(c) == refusal::proof_not_accepted);
  c.direct(directive_kind::maintenance, "vm");
  CHECK(c.go().empty());
  CHECK(c.at({"web"}) == "z1");
}

TEST_CASE("guests: nor is an agent's word, while the guest is heard; and its machine is not started beside it") {
  auto c = running();
  c.stop("vm", "n2");
  c.done("vm", "n2");
  CHECK(claim_dead(c) == refusal::proof_not_accepted);
  CHECK(c.start("vm", "n1") == refusal::would_run_twice);
  CHECK(c.go() == lines{"stop web on z1", "start web on n1"});
  CHECK(c.waits == lines{"vm on n2 waits: its guest z1 is not known to be off, and may already run elsewhere"});
  c.lose("z1");
  CHECK(c.start("vm", "n1") == refusal::would_run_twice);
  CHECK(claim_dead(c) == refusal::none);
  CHECK(c.start("vm", "n1") == refusal::none);
}

TEST_CASE("guests: a stop that fails in it costs its machine, and not its host") {
  auto c = running();
  c.stop("web", "z1");
  c.done("web", "z1", command::act_end::failed, 1);
  auto done = c.go();
  CHECK(done.at(0) == "stop vm on n2");
  CHECK(done.at(1) == "treat z1 as fenced");
  CHECK(cluster::acting_session(c.s, node_name{"n2"}));
}

TEST_CASE("guests: those of one host do not use up the brake that is for hosts") {
  std::string text = three();
  for (const std::string each : {"1", "2", "3"})
    text += node("z" + each, "runs-in = \"vm" + each + "\"\n") + dummy("vm" + each) + prefers("vm" + each, "n2");
  world c(text);
  c.go();
  for (const auto* each : {"z1", "z2", "z3", "n2"}) c.lose(each);
  CHECK(std::holds_alternative<cluster::under_suspicion>(c.node("z3").here));
  CHECK(std::holds_alternative<cluster::lost>(c.node("n2").here));
  c.go();
  CHECK(c.at({"vm1", "vm2", "vm3"}) == "n1, n3, n1");
}

TEST_CASE("guests: neither a machine nor what it needs goes there") {
  world c(with_guest + dummy("disk") + prefers("disk", "z1") + prefers("vm", "z1", "900") +
          "[[order]]\nfirst = \"disk\"\nthen = \"vm\"\n");
  c.go();
  CHECK(c.at({"disk", "vm", "web"}) == "n1, n2, z1");
  CHECK(has(c.why("disk"), "z1: not allowed"));
  CHECK(has(c.why("disk"), "z1 is a guest node hosted by vm"));
}

TEST_CASE("guests: machines whose end proves nothing are refused") {
  auto guest = three() + node("z1", "runs-in = \"vm\"\n");
  CHECK(has(said_of(guest), "unknown resource or group 'vm'"));
  CHECK(has(said_of(guest + dummy("vm", "clone = {}\n")), "'vm' may run more than once"));
  CHECK(has(said_of(guest + dummy("vm", "accepts = [\"power\", \"storage\"]\n")), "accepts the proof 'storage'"));
  CHECK(has(said_of(guest + dummy("vm", "accepts = [\"watchdog\"]\n") + dummy("db")), "could run in the guest do not"));
  CHECK(has(said_of(guest + node("z2", "runs-in = \"vm\"\n") + dummy("vm")), "another node runs in 'vm' already"));
}

TEST_CASE("conf/examples/cloud.toml: machines go where they fit, and the one with priority takes the last room") {
  std::ifstream file("conf/examples/cloud.toml");
  auto written = read_text({std::istreambuf_iterator<char>{file}, {}});
  world c(written);
  c.go();
  CHECK(c.at({"shop-vm", "reports-vm", "site"}) == "compute1, compute2, shop");
  c.note("compute1", "#health-smart", "red");
  c.go();
  CHECK(c.at({"shop-vm", "reports-vm", "site", "disks"}) == "compute2, -, shop, compute1 compute2 ctl1 ctl2 ctl3");
}

} // namespace troupe::as_written
