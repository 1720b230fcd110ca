// A node that is lost during a start, with the leader's cores and the kernel.
#include "actors/cluster/failures/lost_starts.hpp"

#include "actors/cluster/testing/start_probe_answers.hpp"
#include "actors/supervisor/actions/ready.hpp"
#include "tests/simulated/as_written.hpp"

namespace troupe::as_written::lost_start_test {

using namespace std::chrono_literals;
using config::action;

const std::string threshold = "failure-threshold = 1\n";

struct crashing : world {
  explicit crashing(const std::string& text)
    : crashing(read_text(whole(text, {}))) {}
  explicit crashing(const config::cluster& c)
    : world(c) {
    for (const auto& n : s.config().value.nodes) probe_all(n.name.text);
    clock += 1min;
  }
  void probe_all(const std::string& node) {
    for (const auto& r : s.config().value.resources) probe(node.c_str(), r.name.text.c_str());
  }
  void reboot(const std::string& node) {
    REQUIRE(join(node.c_str(), ++boots) == refusal::none);
    probe_all(node);
  }
  void fence(const std::string& node) {
    const char* by = node == "n2" ? "n3" : "n2";
    REQUIRE(attempt(node.c_str(), by) == refusal::none);
    REQUIRE(prove(node.c_str(), by) == refusal::none);
  }
  // The node is lost, fenced and back, and its gate is open.
  void crash(const std::string& node) {
    clock += 2s;
    REQUIRE(lose(node.c_str()) == refusal::none);
    fence(node);
    reboot(node);
    pass(25s);
  }
  void pass(std::chrono::milliseconds time) {
    clock += time;
    say(command::tick{});
  }
  [[nodiscard]] std::uint32_t losses(const char* resource, const char* node) const {
    const auto* f = s.find(cluster::failure_key{resource_name{resource}, node_name{node}});
    return f != nullptr ? f->value.lost_starts : 0;
  }
  // As the leader, with its clock. The actions stay open.
  lines act_now() {
    answer_start_probes(*this);
    say(command::assigned{scheduler::place_cluster(s).items});
    answer_start_probes(*this);
    supervisor::readiness ready;
    ready.begin(s);
    ready.set_time(clock);
    lines begun;
    for (const auto& advice : ready.take(s))
      for (const auto& step : advice.steps)
        if (say(step.what) == refusal::none) begun.push_back(step.at.resource.text + " " + step.at.node.text);
    return begun;
  }
  unsigned boots = 1;
};

TEST_CASE("lost starts: each node is tried once, and repeated losses cause a growing pause") {
  crashing w(three() + dummy("pool", threshold) + prefers("pool", "n1"));
  REQUIRE(w.act_now() == lines{"pool n1"});
  w.crash("n1");
  REQUIRE(w.act_now() == lines{"pool n2"});
  w.crash("n2");
  CHECK(w.act_now().empty());
  w.pass(5s);
  REQUIRE(w.act_now() == lines{"pool n3"});
  w.crash("n3");
  w.pass(3min);
  CHECK(w.act_now().empty());
  SUBCASE("the resource is not banned everywhere") {
    w.pass(1min);
  }
  SUBCASE("a cleanup ends the pause") {
    w.operator_says(command::cleanup{});
  }
  CHECK(w.act_now().size() == 1);
}

TEST_CASE("lost starts: the threshold keeps a clone off the node while it runs elsewhere") {
  crashing w(three() + dummy("pool", threshold + "clone = {}\n"));
  REQUIRE(w.act_now().size() == 3);
  w.done("pool", "n2");
  w.done("pool", "n3");
  w.crash("n1");
  w.go();
  CHECK(w.at({"pool"}) == "n2 n3");
}

TEST_CASE("lost starts: a power cut of all nodes is not the fault of a start") {
  crashing w(three() + dummy("pool", threshold) + prefers("pool", "n1"));
  for (const auto& order : {lines{"n1", "n2", "n3"}, lines{"n2", "n1", "n3"}, lines{"n3", "n2", "n1"}}) {
    REQUIRE(w.act_now() == lines{"pool n1"});
    for (const auto& node : order) w.reboot(node);
    CHECK(w.s.all<cluster::failure_key>().empty());
  }
}

TEST_CASE("lost starts: a clone and a single node start again at once after a power cut") {
  for (const bool single : {true, false}) {
    const auto pool = dummy("pool", threshold + (single ? "" : "clone = {}\n"));
    crashing w(read_text(single ? conf::cluster_text::head + node("n1") + pool : whole(three() + pool, {})));
    const auto begun = w.act_now();
    for (const auto& n : w.s.config().value.nodes) w.reboot(n.name.text);
    CHECK(w.losses("pool", "n1") == 1);
    CHECK(w.act_now() == begun);
    w.go();
    CHECK(w.at({"pool"}) == (single ? "n1" : "n1 n2 n3"));
    CHECK(w.s.all<cluster::failure_key>().empty());
  }
}

TEST_CASE("lost starts: a loss with another known cause does not count") {
  crashing w(three() + dummy("pool"));
  w.start("pool", "n1");
  w.clock += 1s;
  SUBCASE("a daemon restart") {
    w.join("n1");
  }
  SUBCASE("a graceful reboot") {
    w.direct(directive_kind::standby, "n1");
    w.reboot("n1");
  }
  SUBCASE("an operator's fencing, with a slow device") {
    REQUIRE(w.operator_says(command::directive{
                .kind = directive_kind::fence, .subject = "n1", .boot = w.node("n1").boot}) == refusal::none);
    REQUIRE(w.attempt("n1") == refusal::none);
    w.clock += 3s;
    w.lose("n1");
    REQUIRE(w.prove("n1") == refusal::none);
  }
  SUBCASE("another node is lost at the same time") {
    w.lose("n3");
    w.crash("n1");
  }
  CHECK(w.s.all<cluster::failure_key>().empty());
}

TEST_CASE("lost starts: a node that was only cut off takes the failure back") {
  auto c = cluster::test::three_nodes();
  c.fencing = config::fencing_policy::off;
  c.resources[0].accepts.insert(config::proof_kind::assumed);
  cluster::test::script w(c);
  w.assemble();
  w.start("db", "n1");
  w.lose("n1");
  w.say(command::fence_proof{node_name{"n1"}, w.node("n1").boot, config::proof_kind::assumed, {}, {}});
  CHECK(w.s.all<cluster::failure_key>().size() == 1);
  w.join("n1");
  CHECK(w.s.all<cluster::failure_key>().empty());
}

TEST_CASE("lost starts: a resource that started beside the guilty one is cleared") {
  crashing w(three() + dummy("db", threshold) + dummy("pool", threshold));
  for (const char* node : {"n1", "n2"}) {
    REQUIRE(w.start("db", node) == refusal::none);
    REQUIRE(w.start("pool", node) == refusal::none);
    w.crash(node);
  }
  w.pass(5s);
  REQUIRE(w.act_now() == lines{"db n3"});
  CHECK(w.act_now().empty());
  w.done("db", "n3");
  REQUIRE(w.act_now() == lines{"pool n3"});
  w.crash("n3");
  CHECK(w.losses("db", "n1") + w.losses("db", "n2") + w.losses("db", "n3") == 0);
  CHECK(w.losses("pool", "n1") + w.losses("pool", "n2") + w.losses("pool", "n3") == 3);
  const auto begun = w.act_now();
  CHECK((begun.size() == 1 && begun.front().starts_with("db")));
}

TEST_CASE("lost starts: all resources that shared a loss are cleared, in any order") {
  crashing w(three() + dummy("db", threshold) + dummy("pool", threshold));
  REQUIRE(w.start("db", "n1") == refusal::none);
  REQUIRE(w.start("pool", "n1") == refusal::none);
  w.crash("n1");
  REQUIRE(w.losses("db", "n1") + w.losses("pool", "n1") == 2);
  w.run("db", "n2");
  w.run("pool", "n2");
  CHECK(w.losses("db", "n1") + w.losses("pool", "n1") == 0);
}

TEST_CASE("lost starts: promotions count, and a successful start does not clear them") {
  crashing w(three() + dummy("db", "promotable = { score = 1 }\n"));
  REQUIRE(w.act_now().size() == 3);
  for (const char* node : {"n1", "n2", "n3"}) w.done("db", node);
  for (const std::string node : {"n1", "n2"}) {
    REQUIRE(w.act_now() == lines{"db " + node});
    REQUIRE(w.held("db", node.c_str())->open->action == action::promote);
    w.crash(node);
    w.run("db", node.c_str());
    CHECK(w.losses("db", node.c_str()) == 1);
  }
  CHECK(w.act_now().empty());
  w.pass(5s);
  CHECK(w.act_now() == lines{"db n3"});
}

TEST_CASE("lost starts: a reboot soon after a start counts") {
  cluster::test::script w(cluster::test::three_nodes());
  w.assemble();
  w.start("db", "n1");
  w.join("n1", 2);
  CHECK(w.s.all<cluster::failure_key>().size() == 1);
}

} // namespace troupe::as_written::lost_start_test
