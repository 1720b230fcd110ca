#include "actors/fencing/duties.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

#include <utility>

namespace troupe::duties_test {

using namespace fencing;
using cluster::test::script;

namespace {

config::fence_device device(const char* name, std::uint32_t level = 1, bool reboot = true) {
  config::fence_device d;
  d.name = device_name{name};
  d.agent = "fence_x";
  d.targets = {node_name{"n1"}, node_name{"n3"}};
  d.level = level;
  d.reboot = reboot;
  return d;
}

config::cluster with(std::vector<config::fence_device> devices) {
  auto c = cluster::test::three_nodes();
  c.devices = std::move(devices);
  return c;
}

// n2's duties beside a kernel: each command is followed by them, what they want is text.
struct scene {
  explicit scene(std::vector<config::fence_device> devices)
    : s(with(std::move(devices))) {
    s.assemble();
    s.run("db", "n1");
    see(mine.whole(s.s, false));
    see(mine.session_is(s.session("n2")));
  }
  void follow() {
    REQUIRE(s.last.answer.refused == refusal::none);
    see(mine.changed({s.s.index(), s.s.now(), cluster::changes_of(s.s, s.last.touched), {}}, more));
  }
  void see(const duties::outputs& all) {
    for (const auto& each : all) {
      if (const auto* o = std::get_if<duties::order>(&each); o != nullptr && o->what.survey) {
        see(mine.over(o->device, {.what = o->what, .called = true, .opposite_state = true})); // the power is on
      } else if (o != nullptr) {
        said += std::string(name_of(o->what.what)) + ":" + o->device.text + " ";
        last_yields = o->what.yields;
      } else if (const auto* w = std::get_if<duties::withdraw>(&each)) {
        said += "withdraw:" + w->device.text + " ";
      } else if (const auto* l = std::get_if<orders::listen>(&each)) {
        if (target_is) see(mine.listened(l->attempt, *target_is));
      } else if (const auto* c = std::get_if<duties::say>(&each)) {
        if (const auto* plug = std::get_if<command::plug_report>(&c->what.what)) {
          using enum command::plug_event;
          said += plug->event == no_off_sent ? "NO_OFF " : plug->event == reads_off ? "READS_OFF " : "SURVIVED ";
          reports.push_back(*plug);
          continue;
        }
        spoken = c->what;
        const auto* failed = std::get_if<command::fence_failed>(&c->what.what);
        bool lost = std::holds_alternative<command::node_lost>(c->what.what);
        said += failed ? "FAILED(" + failed->note + ") " : lost ? "LOST " : "PROOF ";
      } else if (std::get<duties::remark>(each).trouble) {
        said += "trouble(" + std::get<duties::remark>(each).text + ") ";
      }
    }
  }
  void over(const char* by, aim what, bool reached, bool called = true, std::string note = "no") {
    see(mine.over(device_name{by},
                  {{attempt, what, node_name{"n1"}}, reached, called, reached ? "" : std::move(note)}));
  }
  void proves_nothing(const char* by) {
    see(mine.over(device_name{by}, {{attempt, aim::off, node_name{"n1"}}, false, false, "it shuts out", false}));
  }
  // What n2 said, into the log.
  refusal commit() {
    auto r = s.say(spoken.what, "n2");
    if (r == refusal::none) follow();
    return r;
  }
  void attempt_on_n1(std::uint32_t level = 1, reason why = reason::fence_unclean, const char* executor = "n2") {
    command::command c;
    c.from.at = s.clock;
    c.from.why = why;
    c.from.by.node = node_name{"n1"};
    c.what =
        command::fence_attempt{node_name{"n1"}, s.node("n1").boot, node_name{executor}, s.session(executor), level};
    s.last = apply(s.s, s.s.index().next(), c);
    attempt = s.s.index();
    follow();
  }
  void lose_n1() {
    s.lose("n1");
    follow();
  }
  std::string told() { return std::exchange(said, {}); }
  // The log has come to its end.
  void nothing_follows() { see(mine.changed({s.s.index(), s.s.now(), {}, {}}, more = false)); }

  bool last_yields = false;
  script s;
  duties mine{node_name{"n2"}};
  bool more = false; // of the log is known to follow
  log_index attempt;
  command::command spoken;
  std::optional<silence> target_is = silence::already_silent; // unset: the test answers later
  std::vector<command::plug_report> reports;
  std::string said;
};

} // namespace

TEST_CASE("what switches no power neither proves a death nor stands in the way of one, and is never switched on") {
  scene c({device("ipmi"), device("scsi")});
  c.lose_n1();
  c.attempt_on_n1();
  CHECK(c.told() == "off:ipmi off:scsi ");
  c.proves_nothing("scsi");
  CHECK(c.told().empty());
  c.over("ipmi", aim::off, true);
  CHECK(c.told() == "PROOF on:ipmi ");
  CHECK(std::get<command::fence_proof>(c.spoken.what).note == "ipmi confirmed power off");

  scene three({device("ipmi"), device("pdu"), device("scsi")});
  three.lose_n1();
  three.attempt_on_n1();
  three.told();
  three.proves_nothing("scsi");
  three.over("ipmi", aim::off, true);
  three.over("pdu", aim::off, true);
  CHECK(three.told() == "confirm off:ipmi confirm off:pdu ");

  scene alone({device("scsi")});
  alone.lose_n1();
  alone.attempt_on_n1();
  alone.told();
  alone.proves_nothing("scsi");
  CHECK(alone.told() == "FAILED(scsi: it shuts out) ");
}

TEST_CASE("one device: off, proof, on again") {
  scene c({device("ipmi")});
  c.lose_n1();
  c.attempt_on_n1();
  CHECK(c.told() == "off:ipmi ");
  c.over("ipmi", aim::off, true);
  CHECK(c.told() == "PROOF on:ipmi ");
  CHECK(c.spoken.from.causes == std::vector<log_index>{c.attempt});
  CHECK(c.spoken.from.by == command::principal{node_name{"n2"}, {}});
  CHECK(c.commit() == refusal::none);
  CHECK(std::holds_alternative<cluster::down>(c.s.node("n1").here));
  CHECK(c.mine.open() == 1);
  c.over("ipmi", aim::on, false, true, "exit code 1");
  CHECK(c.told() == "trouble(failed to power n1 on again: ipmi: exit code 1) ");
  CHECK(c.mine.open() == 0);
}

TEST_CASE("off and stay off; the order of proof and answer does not matter") {
  scene c({device("ipmi", 1, false)});
  c.lose_n1();
  c.attempt_on_n1();
  c.over("ipmi", aim::off, true);
  CHECK(c.told() == "off:ipmi PROOF ");
  CHECK(c.mine.open() == 1); // until the log has it: it is not begun again
  c.see(c.mine.whole(c.s.s, false));
  CHECK(c.told().empty());
  CHECK(c.commit() == refusal::none);
  CHECK(c.mine.open() == 0);
}

TEST_CASE("two power supplies: both off, both still off, then the proof, then on again") {
  scene c({device("pdu-a"), device("pdu-b")});
  c.lose_n1();
  c.attempt_on_n1();
  CHECK(c.told() == "off:pdu-a off:pdu-b ");
  c.over("pdu-b", aim::off, true);
  CHECK(c.told().empty());
  c.over("pdu-a", aim::off, true);
  CHECK(c.told() == "confirm off:pdu-a confirm off:pdu-b ");
  c.over("pdu-a", aim::confirm_off, true);
  CHECK(c.told().empty());
  c.over("pdu-b", aim::confirm_off, true);
  CHECK(c.told() == "PROOF on:pdu-a on:pdu-b ");
  CHECK(std::get<command::fence_proof>(c.spoken.what).note == "pdu-a, pdu-b confirmed power off");
}

TEST_CASE("two power supplies: on again by then is no proof; what went off is not left so") {
  scene c({device("pdu-a"), device("pdu-b")});
  c.lose_n1();
  c.attempt_on_n1();
  c.over("pdu-a", aim::off, true);
  c.over("pdu-b", aim::off, true);
  c.told();
  c.over("pdu-a", aim::confirm_off, false, true, "the node is powered on again");
  CHECK(c.told() == "withdraw:pdu-b ");
  c.over("pdu-b", aim::confirm_off, true);
  CHECK(c.told() == "FAILED(pdu-a: the node is powered on again) on:pdu-a on:pdu-b ");
}

TEST_CASE("one of two fails: the other is withdrawn, the attempt failed, what did go off comes on again") {
  scene c({device("pdu-a"), device("pdu-b")});
  c.lose_n1();
  c.attempt_on_n1();
  c.over("pdu-a", aim::off, false, true, "exit code 1");
  CHECK(c.told() == "off:pdu-a off:pdu-b withdraw:pdu-b ");
  c.over("pdu-b", aim::off, true);
  CHECK(c.told() == "FAILED(pdu-a: exit code 1) on:pdu-b ");
  CHECK(c.commit() == refusal::none);
  CHECK(c.mine.open() == 1);
  c.over("pdu-b", aim::on, true);
  CHECK(c.mine.open() == 0);
}

TEST_CASE("a failed attempt of one device leaves it as it is: the next one decides") {
  scene c({device("ipmi")});
  c.lose_n1();
  c.attempt_on_n1();
  c.over("ipmi", aim::off, false, true, "timed out");
  CHECK(c.told() == "off:ipmi FAILED(ipmi: timed out) ");
  CHECK(c.commit() == refusal::none);
  CHECK(c.s.s.find(cluster::attempt_key{node_name{"n1"}})->value.note == "ipmi: timed out");
  CHECK(c.mine.open() == 0);
}

TEST_CASE("only the level's devices, only those that have the target; none is a failure at once") {
  auto other = device("other");
  other.targets = {node_name{"n3"}};
  scene c({device("ipmi"), device("pdu", 2), other});
  c.lose_n1();
  c.attempt_on_n1(2);
  CHECK(c.told() == "off:pdu ");
  scene d({device("ipmi")});
  d.lose_n1();
  d.attempt_on_n1(3);
  CHECK(d.told() == "FAILED(no fence device of level 3 targets n1) ");
  CHECK(d.commit() == refusal::none);
  CHECK(d.mine.open() == 0);
}

TEST_CASE("only attempts of this node in this life's session") {
  scene c({device("ipmi")});
  c.lose_n1();
  c.attempt_on_n1(1, reason::fence_unclean, "n3");
  CHECK(c.told().empty());
  scene d({device("ipmi")});
  duties later{node_name{"n2"}};
  d.lose_n1();
  d.attempt_on_n1();
  CHECK(d.told() == "off:ipmi ");
  d.see(later.whole(d.s.s, false)); // after a restart, before the join: the state still shows the session before
  CHECK(d.told().empty());
  d.s.join("n2");
  d.see(later.session_is(d.s.session("n2")));
  CHECK(d.told().empty());
}

TEST_CASE("closed by its target's new boot: no further call; what may go off late is switched on") {
  scene c({device("ipmi")});
  c.lose_n1();
  c.attempt_on_n1();
  c.told();
  c.s.join("n1", 2);
  c.follow();
  CHECK(c.told() == "withdraw:ipmi ");
  c.over("ipmi", aim::off, false);
  CHECK(c.told() == "confirm off:ipmi ");
  bool landed = false;
  SUBCASE("it has not landed") {}
  SUBCASE("it has hit the new boot, which needs no second one") { landed = true; }
  c.over("ipmi", aim::confirm_off, landed);
  CHECK(c.told() == "on:ipmi ");
  c.over("ipmi", aim::on, true);
  CHECK(c.mine.open() == 0);
  c.s.report("n1", {command::probed{resource_name{"db"}, 0, command::finding::started, 0}});
  c.lose_n1();
  c.attempt_on_n1();
  CHECK(c.told() == (landed ? "PROOF on:ipmi " : "off:ipmi "));

  scene d({device("ipmi")}); // nothing was called: nothing to make good
  d.lose_n1();
  d.attempt_on_n1();
  d.s.join("n1", 2);
  d.follow();
  d.told();
  d.over("ipmi", aim::off, false, false);
  CHECK(d.told() == "NO_OFF ");
  CHECK(d.mine.open() == 0);
}

TEST_CASE("while more of the log is known to follow nothing is begun; what it closes is not begun at all") {
  scene c({device("ipmi")});
  c.more = true;
  c.lose_n1();
  c.attempt_on_n1();
  CHECK(c.told().empty());
  SUBCASE("it is still open at the end") {
    c.nothing_follows();
    CHECK(c.told() == "off:ipmi ");
    c.nothing_follows();
    CHECK(c.told().empty());
  }
  SUBCASE("its target is back in a new boot") {
    c.s.join("n1", 2);
    c.follow();
    c.nothing_follows();
    CHECK(c.told().empty());
    CHECK(c.mine.open() == 0);
  }
  SUBCASE("what was begun before is ended all the same") {
    c.nothing_follows();
    c.told();
    c.more = true;
    c.s.join("n1", 2);
    c.follow();
    CHECK(c.told() == "withdraw:ipmi ");
  }
}

TEST_CASE("closed by an operator's word: no further call, and no on") {
  scene c({device("ipmi")});
  c.lose_n1();
  c.attempt_on_n1();
  c.told();
  c.s.operator_says(
      command::fence_proof{node_name{"n1"}, c.s.node("n1").boot, config::proof_kind::operator_word, {}, "I pulled it"});
  c.follow();
  c.over("ipmi", aim::off, true);
  CHECK(c.told() == "withdraw:ipmi ");
  CHECK(c.mine.open() == 0);
}

TEST_CASE("it came back in its old boot: given up, unless the attempt was asked for") {
  scene c({device("ipmi")});
  c.lose_n1();
  c.attempt_on_n1();
  c.told();
  c.s.join("n1", 1);
  c.follow();
  CHECK(c.told() == "withdraw:ipmi ");
  SUBCASE("before anything was called") {
    c.over("ipmi", aim::off, false, false, "withdrawn");
    CHECK(c.told() == "FAILED(the node has rejoined; ipmi: withdrawn) ");
  }
  SUBCASE("after an off that may still land") {
    c.over("ipmi", aim::off, false);
    CHECK(c.told() == "FAILED(the node has rejoined; ipmi: no) confirm off:ipmi ");
    CHECK(c.last_yields); // a silent plug must not keep the device from fencing another node
    c.over("ipmi", aim::confirm_off, false);
    CHECK(c.told() == "on:ipmi ");
  }
  SUBCASE("the off has landed, but the node still answers: the reading proves nothing later") {
    c.over("ipmi", aim::off, false);
    c.s.say(command::fence_failed{node_name{"n1"}, c.attempt, "rejoined"}, "n2");
    c.follow();
    c.target_is = silence::still_answers;
    c.over("ipmi", aim::confirm_off, true);
    c.over("ipmi", aim::on, true);
    c.lose_n1();
    c.told();
    c.attempt_on_n1();
    CHECK(c.told() == "off:ipmi ");
  }
  SUBCASE("it was off already") {
    c.over("ipmi", aim::off, true);
    CHECK(c.told() == "PROOF on:ipmi ");
  }
}

TEST_CASE("a failed stop, or an operator, wants a node fenced that is here") {
  scene c({device("ipmi")});
  c.s.stop("db", "n1");
  c.s.done("db", "n1", command::act_end::failed, 1);
  c.follow();
  c.attempt_on_n1(1, reason::fence_failed_stop);
  CHECK(c.told() == "off:ipmi ");
  c.over("ipmi", aim::off, false);
  CHECK(c.told() == "FAILED(ipmi: no) ");
}

TEST_CASE("learned late: an attempt whose target is here again is not begun") {
  scene c({device("ipmi")});
  c.s.lose("n1");
  command::command a;
  a.from.at = c.s.clock;
  a.from.why = reason::fence_unclean;
  a.what = command::fence_attempt{node_name{"n1"}, c.s.node("n1").boot, node_name{"n2"}, c.s.session("n2"), 1};
  apply(c.s.s, c.s.s.index().next(), a);
  c.s.join("n1", 1);
  c.see(c.mine.whole(c.s.s, false));
  CHECK(c.told() == "FAILED(the node has rejoined) ");
}

TEST_CASE("what an operator vouched for without a leader is said when the node is found lost") {
  scene c({device("ipmi")});
  c.see(c.mine.vouched(node_name{"n1"}, {c.s.node("n1").boot, "alice (1000)", "cords are out"}));
  CHECK(c.said.empty());
  REQUIRE(c.s.lose("n1") == refusal::none);
  c.follow();
  CHECK(c.said == "PROOF ");
  CHECK(c.s.say(c.spoken.what, "n2", c.spoken.from.by.user) == refusal::none);
  c.follow();
  CHECK(c.said == "PROOF ");
}

TEST_CASE("who has lost his vote by a proof is lost at once, and once") {
  scene c({device("ipmi")});
  node_name n1{"n1"};
  SUBCASE("read as off") { c.mine.was_off(n1, c.s.node("n1").boot); }
  SUBCASE("by a word") { c.see(c.mine.vouched(n1, {c.s.node("n1").boot, "alice (1000)", "cords are out"})); }
  c.see(c.mine.whole(c.s.s, false));
  CHECK(c.said.empty());
  auto left = c.s.s.constitution().voters;
  std::erase_if(left, [&](auto& v) { return v.node == n1; });
  c.s.say(command::voters_elected{left});
  c.follow();
  CHECK(c.said == "LOST ");
  c.see(c.mine.whole(c.s.s, false));
  CHECK(c.said == "LOST ");
  CHECK(c.s.say(c.spoken.what, "n2", c.spoken.from.by.user) == refusal::none);
}

TEST_CASE("a later round that reads the power as off does not hide who has switched it off") {
  scene c({device("ipmi")});
  const node_name n1{"n1"};
  c.mine.was_off(n1, c.s.node("n1").boot, "n2 powered it off");
  c.mine.was_off(n1, c.s.node("n1").boot);
  auto left = c.s.s.constitution().voters;
  std::erase_if(left, [&](auto& v) { return v.node == n1; });
  c.s.say(command::voters_elected{left});
  c.see(c.mine.whole(c.s.s, false));
  CHECK(std::get<command::node_lost>(c.spoken.what).evidence == "n2 powered it off");
}

TEST_CASE("a node that a late `off` has hit is declared lost when a split reads its power as off") {
  scene c({device("ipmi")});
  const node_name n1{"n1"};
  c.lose_n1();
  c.attempt_on_n1();
  c.s.join("n1", 2);
  c.follow();
  c.over("ipmi", aim::off, false);
  c.over("ipmi", aim::confirm_off, true);
  c.mine.was_off(n1, c.s.node("n1").boot);
  auto left = c.s.s.constitution().voters;
  std::erase_if(left, [&](auto& v) { return v.node == n1; });
  c.s.say(command::voters_elected{left});
  c.follow();
  CHECK(std::get<command::node_lost>(c.spoken.what).evidence == "its power is off");
}

TEST_CASE("a device whose `off` has failed is powered on after the proof of another level") {
  for (const bool reboots : {true, false}) {
    scene c({device("bmc"), device("pdu", 2, reboots)});
    c.lose_n1();
    c.attempt_on_n1(1);
    c.over("bmc", aim::off, false);
    REQUIRE(c.commit() == refusal::none);
    c.attempt_on_n1(2);
    c.over("pdu", aim::off, true);
    c.told();
    REQUIRE(c.commit() == refusal::none);
    CHECK(c.told() == (reboots ? "on:bmc " : ""));
  }
}

TEST_CASE("the proof of an even split is logged at the level that gave it") {
  scene c({device("bmc"), device("pdu", 2)});
  c.mine.was_off(node_name{"n1"}, c.s.node("n1").boot);
  c.mine.was_off_at(node_name{"n1"}, 2, {{device_name{"bmc"}, "no route"}});
  c.lose_n1();
  c.attempt_on_n1(1);
  CHECK(c.told() == "FAILED(bmc: no route) ");
  REQUIRE(c.commit() == refusal::none);
  c.attempt_on_n1(2);
  CHECK(c.told() == "PROOF on:pdu ");
  CHECK(std::get<command::fence_proof>(c.spoken.what).note == "pdu confirmed power off");
}

// An operator fences the online n1.
static void request_fencing(scene& c) {
  c.s.operator_says(command::directive{.kind = command::directive_kind::fence, .subject = "n1", .boot = c.s.node("n1").boot});
  c.follow();
  c.attempt_on_n1(1, reason::operator_request);
}

static void commit_all(scene& c) {
  for (const auto& report : std::exchange(c.reports, {})) {
    REQUIRE(c.s.say(report, "n2") == refusal::none);
    c.follow();
  }
  REQUIRE(c.commit() == refusal::none);
}

TEST_CASE("a node that answers after its power-off is not fenced, and its plug is not switched again") {
  scene c({device("ipmi", 1, false)});
  c.target_is = silence::still_answers;
  request_fencing(c);
  c.over("ipmi", aim::off, true);
  CHECK(c.told() == "off:ipmi SURVIVED FAILED(ipmi: n1 still answers after the power-off. Check its plug) on:ipmi ");
  commit_all(c);
  c.over("ipmi", aim::on, true);
  c.attempt_on_n1(1, reason::operator_request);
  CHECK(c.told() == "FAILED(ipmi: the plug of n1 is known to be wrong) ");
  commit_all(c);

  SUBCASE("a new request tests the plug") { c.target_is = silence::fell_silent; }
  SUBCASE("that test needs a node that answered until the power-off") { c.target_is = silence::already_silent; }
  request_fencing(c);
  CHECK(c.told() == "off:ipmi ");
  c.over("ipmi", aim::off, true);
  commit_all(c);
  bool passed = c.target_is == silence::fell_silent;
  CHECK(std::holds_alternative<cluster::down>(c.s.node("n1").here) == passed);
  CHECK((c.mine.distrust_of(device_name{"ipmi"}, node_name{"n1"}) == nullptr) == passed);
}

TEST_CASE("a wrong plug that was off before is left off") {
  scene c({device("ipmi")});
  c.target_is = silence::still_answers;
  request_fencing(c);
  c.see(c.mine.over(device_name{"ipmi"},
                    {.what = {c.attempt, aim::off, node_name{"n1"}}, .reached = true, .called = true, .was_off = true}));
  CHECK(c.told() == "off:ipmi READS_OFF FAILED(ipmi: n1 still answers after the power-off. Check its plug) ");
}

TEST_CASE("answers of a new boot do not make the plug wrong") {
  scene c({device("ipmi")});
  c.target_is.reset();
  request_fencing(c);
  c.over("ipmi", aim::off, true);
  c.s.join("n1", 2);
  c.follow();
  c.see(c.mine.listened(c.attempt, silence::still_answers));
  CHECK(c.told() == "off:ipmi on:ipmi ");
}

} // namespace troupe::duties_test
