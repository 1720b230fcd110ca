#include "actors/diagnosis/own_knowledge.hpp"

#include "actors/cluster/ledger/status_view.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/plan_view.hpp"
#include "actors/console/inquiry/why.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::console::own_knowledge_test {

using namespace supervisor::ready_test;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};

// db runs on n3, which a device can fence.
static cluster::state_ptr db_on_n3() {
  auto c = of({plain("db")});
  c.boot_grace = 2min;
  c.devices.emplace_back();
  c.devices[0].name = device_name{"power"};
  c.devices[0].targets = {n1, n2, n3};
  planned p(c);
  p.assign("db", {"n3"});
  p.settle();
  return std::make_shared<const cluster::state>(p.s);
}

static cluster_status status(const cluster::state_ptr& whole, const own_knowledge& known) {
  return whole_status(*as_known_here(whole, known), whole->now(), known);
}

static std::optional<explanation> why(const cluster::state_ptr& whole, const char* name, const own_knowledge& known) {
  return explain(*as_known_here(whole, known), {}, name, known);
}

TEST_CASE("what a node has stopped by itself is not said to run there") {
  auto s = db_on_n3();
  own_knowledge known{n3, true, {}, {{{resource_name{"db"}, 0}}, "no leader was heard for 2s"}};
  std::string sentence = "db was stopped on n3 by the node itself: no leader was heard for 2s";
  auto shown = status(s, known);
  CHECK(shown.index == s->index());
  CHECK(shown.holders.empty());
  CHECK(shown.services.at(0).now == service_state::waits);
  CHECK(shown.waits.back().what == sentence);
  CHECK(why(s, "db", known)->now == lines{sentence, "db is assigned to n3"});
  CHECK(why(s, "n3", known)->now == lines{sentence, "n3 is online"});
  CHECK(why(s, "n1", known)->now == lines{"n1 is unreachable"});
}

TEST_CASE("who was not heard since the cluster came back is not spoken of as if it were here") {
  auto s = db_on_n3();
  own_knowledge known{n1, false, {n3}, {}};
  auto shown = status(s, known);
  CHECK(shown.members.at(2).here == presence::suspected);
  CHECK(shown.members.at(2).evidence ==
        "no contact since the cluster restarted; it is declared lost after 120s (boot-grace)");
  CHECK(shown.holders.at(0).now == phase::unknown);
  CHECK(shown.services.at(0).now == service_state::waits);
  CHECK(why(s, "db", known)->now.at(0) == "db was last seen on n3; its state is unknown");

  auto plan = answer_plan(s, {}, known);
  CHECK(plan.steps.at(0).what == "fence n3 with power, executed by n1");
  CHECK(plan.after == std::vector<running_line>{{resource_name{"db"}, n1, role::started}});
  CHECK(answer_plan(s, {.failing = {n3}}, known).steps == plan.steps);
  CHECK(answer_plan(s, {.failing = {n2}}, known).leaderless);
  CHECK_FALSE(answer_plan(s, {.failing = {n2}}, {n1, false, {}, {}}).leaderless);
}

TEST_CASE("an instance too many runs on when it could not be stopped, unless nobody has seen it run") {
  for (auto found : {command::finding::started, command::finding::failed}) {
    planned p(of({plain("db")}));
    p.assign("db", {"n3"});
    p.settle();
    p.join("n1", 2);
    p.probe("n1", "db", found);
    p.stop("db", "n1");
    p.done("db", "n1", command::act_end::failed, 1);
    auto shown = status(std::make_shared<const cluster::state>(p.s), {n1, false, {}, {}});
    CHECK(shown.services.at(0).too_many == (found == command::finding::started));
  }
}

} // namespace troupe::console::own_knowledge_test
