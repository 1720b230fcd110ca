// Instances are notified until their stop, also if a change has taken `notify` from them.
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::retired_notices_test {

using namespace ready_test;

const resource_name db{"db"};

config::cluster with_notify() {
  auto c = of({plain("db")});
  c.resources[0].promotable.emplace();
  c.resources[0].clone.emplace().notify = true;
  return c;
}

struct notified : planned {
  explicit notified(std::uint32_t level = known_level)
    : planned(with_notify(), level) {
    for (const auto* n : {"n1", "n2"}) run("db", n);
    act(action::promote, "db", "n1");
    done("db", "n1");
  }
  void apply(const config::cluster& next) {
    REQUIRE(operator_says(command::config_set{s.version_of(cluster::configuration_key{}), next}) == refusal::none);
    note();
  }
  // The calls of the agents until nothing is due, such as "pre-stop n1" and "stop n1".
  lines calls() {
    lines out;
    for (bool moved = true; std::exchange(moved, false);)
      for (const auto& due : ready.take(s))
        for (const auto& one : due.steps) {
          REQUIRE(say(one.what) == refusal::none);
          note();
          answer(one, out);
          moved = true;
        }
    return out;
  }

private:
  void answer(const step& one, lines& out) {
    if (const auto* granted = std::get_if<command::act>(&one.what)) {
      out.push_back(std::string(name_of(granted->action)) + " " + one.at.node.text);
      end("db", one.at.node.text.c_str());
    }
    const auto* open = s.find(cluster::notices_key{db});
    const auto round = open != nullptr ? open->value : cluster::notices{};
    for (const auto& [node, asked] : round.asked) {
      const auto* stage = round.stage == command::notice_stage::before ? "pre-" : "post-";
      out.push_back(stage + std::string(name_of(round.operation)) + " " + node.text);
      report(node.text.c_str(), {command::notified{db, 0, round.id, round.stage}});
      note();
    }
  }
};

TEST_CASE("retired notices: a removed clone is notified of its demotion and its stops") {
  notified c;
  c.apply(of({}));
  CHECK(c.calls() == lines{"pre-demote n1", "pre-demote n2", "demote n1", "post-demote n1", "post-demote n2",
                           "pre-stop n1", "pre-stop n2", "stop n1", "stop n2"});
  CHECK(c.s.all<cluster::notices_key>().empty());
}

TEST_CASE("retired notices: at level 12, the kernel would refuse them") {
  notified c(12);
  c.apply(of({}));
  CHECK(c.calls() == lines{"demote n1", "stop n2", "stop n1"});
}

TEST_CASE("retired notices: only the instances that were started with notify are notified") {
  notified c;
  auto silent = with_notify();
  silent.resources[0].clone->notify = false;
  c.apply(silent);
  c.run("db", "n3");
  c.assign("db", {"n2", "n3"});
  const auto calls = c.calls();
  CHECK(std::ranges::count(calls, "post-stop n2") == 1);
  CHECK(std::ranges::none_of(calls, [](const auto& call) { return call.ends_with("n3"); }));
  c.assign("db", {"n3"});
  CHECK(c.calls() == lines{"pre-stop n2", "stop n2"});
  c.assign("db", {});
  CHECK(c.calls() == lines{"stop n3"});
}

} // namespace troupe::supervisor::retired_notices_test
