#include "tools/client/views/forecast/danger_text.hpp"

#include <doctest/doctest.h>

namespace troupe::danger_text_test {

using namespace troupe::cli;
using namespace std::chrono_literals;
using console::presence;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};

console::node_status three() {
  console::node_status s;
  s.node = n1;
  s.cluster.emplace();
  auto& c = *s.cluster;
  c.name = "shop";
  c.members = {{.node = n1, .here = presence::joined},
               {.node = n2, .here = presence::joined},
               {.node = n3, .here = presence::lost}};
  c.voters = {{n1}, {n2}, {n3}};
  c.holders = {{resource_name{"db"}, 0, n2, console::phase::running},
               {resource_name{"web"}, 0, n1, console::phase::running}};
  s.links = {{n2, true, true}, {n3, false, false}};
  return s;
}

TEST_CASE("who is well is asked for before it is shot") {
  auto c = *three().cluster;
  CHECK(shot_text(c, n2, command::fence_mode::forced_test) == R"(n2 is online. It runs db.
Fencing powers it off without stopping its resources first.
To move the resources gracefully, run `troupe standby n2` instead.
Type the node's name to fence it: )");
  CHECK(shot_text(c, n3, command::fence_mode::forced_test).empty());
  CHECK(shot_text(c, node_name{"n9"}, command::fence_mode::forced_test).empty());
}

TEST_CASE("what a configuration takes away") {
  console::plan_answer p;
  p.changes = {{console::change_kind::removed, "resource db", {}, false},
               {console::change_kind::changed, "resource web", {}, true},
               {console::change_kind::added, "resource mail", {}, false}};
  p.steps = {
      {1, console::step_kind::place, resource_name{"db"}, {}, "db: n1 -> nowhere", ""},
      {1, console::step_kind::act, resource_name{"db"}, n1, "stop db on n1", "", console::step_action::stop},
      {2, console::step_kind::act, resource_name{"web"}, n1, "start web on n1", "", console::step_action::start}};
  CHECK(losses_text(p) == "  removes resource db\n  stops db on n1\n");
  p.steps.assign(30, p.steps[1]);
  CHECK(losses_text(p).ends_with("  and 11 more; see `troupe plan`\n"));
  CHECK(losses_text({}).empty());
}

TEST_CASE("what a configuration stops only when maintenance ends is a loss as well") {
  console::plan_answer p;
  p.changes = {{console::change_kind::changed, "resource db", {"target: started -> stopped"}}};
  CHECK(losses_text(p).empty());
  p.deferred_stops = {resource_name{"db"}};
  CHECK(losses_text(p) == "  stops db when it is managed again\n");
}

TEST_CASE("what ends with a shutdown, and who cannot be told") {
  CHECK(shutdown_text(three()) == "This shuts down cluster shop. Resources to stop: db, web.\n"
                                  "n3 will not receive the request: not online.\n");
  CHECK(heard_by(three()) == std::vector{n1, n2});
  auto s = three();
  console::directive_line own;
  own.kind = command::directive_kind::standby;
  own.subject = own.owner = "n2";
  own.origin.kind = command::origin_kind::node_shutdown;
  s.cluster->directives.push_back(own);
  CHECK(heard_by(s) == std::vector{n1}); // n2 goes as soon as its services have moved
}

TEST_CASE("what is left alone outlives a shutdown, and that is said") {
  auto s = three();
  s.cluster->services.push_back({.resource = resource_name{"db"}, .managed = false});
  CHECK(shutdown_text(s) == "This shuts down cluster shop. Resources to stop: web.\n"
                            "These unmanaged resources keep running without monitoring: db.\n"
                            "n3 will not receive the request: not online.\n");
}

TEST_CASE("without a leader a refusal says what is known, and how old that is") {
  auto s = three();
  s.unled = 12s;
  CHECK(
      unled_refusal(s, n2) ==
      "no quorum for 12 s, so the confirmation cannot be recorded. Last state that n1 recorded for n2: online. "
      "Restore quorum first: start and connect a majority of n1, n2, n3. A minority cannot continue, even if the other "
      "nodes are off. If they are lost permanently, see `troupe recover --help`.");
}

} // namespace troupe::danger_text_test
