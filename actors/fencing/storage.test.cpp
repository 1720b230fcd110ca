// Shutting out and letting in, against the real kernel.
#include "actors/cluster/testing/storage_script.hpp"
#include "actors/fencing/admission.hpp"
#include "actors/fencing/duties.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <deque>

namespace troupe::fencing::storage_test {

using namespace cluster::test;
using cluster::access;

// What a core wants: orders wait for their answer, words go through the kernel.
struct bench : storage_script {
  using storage_script::storage_script;

  std::string take(const orders::outputs& all, const char* by) {
    std::string text;
    for (const auto& each : all) {
      if (const auto* o = std::get_if<orders::order>(&each)) {
        open.push_back(*o);
        text += fmt::format("{} {} {}; ", o->device.text, name_of(o->what.what), o->what.target.text);
      } else if (const auto* word = std::get_if<orders::say>(&each)) {
        taken = say(word->what.what, by) == refusal::none;
        const auto* proof = std::get_if<command::fence_proof>(&word->what.what);
        const auto* failed = std::get_if<command::fence_failed>(&word->what.what);
        text += failed != nullptr                          ? "failed: " + failed->note
                : proof == nullptr                         ? "word"
                : proof->kind == config::proof_kind::power ? "dead"
                                                           : "shut out";
        text += taken ? "; " : " (refused); ";
      }
    }
    return text;
  }
  orders::order next() {
    REQUIRE_FALSE(open.empty());
    auto o = open.front();
    open.pop_front();
    return o;
  }

  std::deque<orders::order> open;
  bool taken = false;
};

// n2 fences n1, which ran db.
struct shooter : bench {
  explicit shooter(std::vector<config::fence_device> devices)
    : bench(on_storage(std::move(devices))) {
    db_runs();
    core.session_is(session("n2"));
    lose("n1");
  }
  std::string begin() {
    command::command c;
    c.from.at = clock;
    c.from.why = reason::fence_unclean;
    c.what = command::fence_attempt{node_name{"n1"}, node("n1").boot, node_name{"n2"}, session("n2"), 1};
    cluster::apply(s, s.index().next(), c);
    return look();
  }
  std::string look() { return take(core.whole(s, false), "n2"); }
  std::string answer(const std::string& trouble = {}) {
    auto o = next();
    auto next_steps = core.over(o.device, {o.what, trouble.empty(), true, trouble});
    if (!next_steps.empty() && std::holds_alternative<orders::listen>(next_steps.back()))
      next_steps = core.listened(o.what.attempt, silence::already_silent);
    return take(next_steps, "n2");
  }
  duties core{node_name{"n2"}};
};

TEST_CASE("off, then our own key, then the proof; nobody is switched on") {
  shooter c({disks()});
  CHECK(c.begin() == "disks off n1; ");
  CHECK(c.answer() == "disks confirm on n2; ");
  CHECK(c.answer() == "shut out; ");
  CHECK(c.look().empty());
  CHECK(c.held("db", "n1") == nullptr);
  CHECK(c.core.open() == 0);
}

TEST_CASE("disks that have forgotten all keys prove nothing") {
  shooter c({disks()});
  c.begin();
  c.answer();
  CHECK(c.answer("the device reports the node as off") ==
        "failed: disks: reservation key of n2: the device reports the node as off; ");
  CHECK(c.held("db", "n1") != nullptr);
}

TEST_CASE("two fabrics: both, and both still") {
  auto a = disks("a"), b = disks("b");
  a.agent = b.agent = "fence_brocade";
  shooter c({a, b});
  CHECK(c.begin() == "a off n1; b off n1; ");
  CHECK(c.answer().empty());
  SUBCASE("one fails") {
    CHECK(c.answer("no route") == "failed: b: no route; ");
  }
  SUBCASE("both do it") {
    CHECK(c.answer() == "a confirm off n1; b confirm off n1; ");
    c.answer();
    CHECK(c.answer() == "shut out; ");
  }
}

TEST_CASE("on one level the power switch comes first, and does not wait for the storage") {
  shooter c({disks(), power_switch()});
  CHECK(c.begin() == "ipmi confirm off n1; ");
  SUBCASE("it proves the death") {
    CHECK(c.answer() == "ipmi off n1; ");
    CHECK(c.answer() == "dead; ipmi on n1; ");
  }
  SUBCASE("it fails") {
    SUBCASE("to read the power") {}
    SUBCASE("to switch it") {
      CHECK(c.answer() == "ipmi off n1; ");
    }
    CHECK(c.answer("no route") == "disks off n1; ");
    c.answer();
    CHECK(c.answer() == "shut out; ");
    CHECK_FALSE(c.node("n1").dead_up_to);
  }
}

TEST_CASE("who is back in time is not said to be shut out") {
  shooter c({disks()});
  c.begin();
  c.join("n1");
  c.look();
  CHECK(c.answer() == "failed: the node has rejoined; ");
}

TEST_CASE("a device takes no job that was meant for another kind of proof") {
  device_work work(disks(), {}, instant{1h});
  auto asked = work.take(instant{}, {log_index{7}, aim::off, node_name{"n1"}});
  auto said = work.answered(instant{}, std::get<device_work::start_call>(asked.at(0)).number, agents::exited{});
  CHECK(std::get<job_over>(said.at(0)).note == "the device's `proves` setting has changed");

  asked = work.take(instant{}, {log_index{8}, aim::off, node_name{"n1"}, true});
  said = work.answered(instant{}, std::get<device_work::start_call>(asked.at(0)).number, agents::exited{});
  CHECK(std::get<device_work::start_call>(said.at(0)).what.input ==
        "action=off\ndevices=/dev/sdb\nkey=" + config::reservation_key(disks(), node_name{"n1"}) +
            "\nnodename=n1\nplug=n1\n");
}

// n1 lets itself in.
struct newcomer : bench {
  newcomer() { assemble(); }
  std::string look() { return look_at(s); }
  std::string look_at(const cluster::state& known) { return take(core.look(now, known, clock, session("n1")), "n1"); }
  std::string hear() { return take(core.answered(now, taken), "n1"); }
  std::string answer(const std::string& trouble = {}, bool key_gone = false) {
    auto o = next();
    return take(core.over(now, o.device, {o.what, trouble.empty(), true, trouble, true, {}, key_gone}), "n1");
  }
  void enter() {
    CHECK(look() == "word; ");
    CHECK(hear() == "disks on n1; ");
    CHECK(answer() == "disks confirm on n1; ");
    CHECK(answer() == "word; ");
    CHECK(hear().empty());
  }
  admission core{node_name{"n1"}};
  instant now{100s};
};

TEST_CASE("a node asks, calls on, reads it back, and says so") {
  newcomer c;
  c.enter();
  CHECK(c.is("n1") == access::in);
  CHECK(c.look().empty());
  CHECK(c.core.next_look() == c.now + read_access_every);
  c.now += read_access_every;
  CHECK(c.look() == "disks confirm on n1; ");
  SUBCASE("a device that does not answer changes nothing") {
    c.answer("timed out");
    CHECK(c.look().empty());
  }
  SUBCASE("a key that is gone is put back") {
    c.answer(std::string(agents::fence::reads_as_off), true);
    c.enter();
    CHECK(c.is("n1") == access::in);
  }
}

TEST_CASE("after failures it pauses ever longer") {
  newcomer c;
  for (auto pause : {1s, 2s, 4s}) {
    CHECK(c.look() == "word; ");
    c.hear();
    CHECK(c.answer("no such disk") == "word; ");
    c.hear();
    CHECK(c.look().empty());
    CHECK(c.core.next_look() == c.now + pause);
    c.now += pause;
  }
  CHECK(access_of(c.s, node_name{"n1"}).note == "disks: no such disk");
}

TEST_CASE("who has not read yet that he is shut out calls nothing") {
  newcomer c;
  auto old = c.s;
  c.let_in("n1");
  c.run("db", "n1");
  c.stop("db", "n1");
  c.done("db", "n1", command::act_end::failed, 1);
  c.attempt("n1");
  c.shut_out("n1");
  CHECK(c.look_at(old) == "word (refused); ");
  CHECK(c.hear().empty());
  c.now += 1h;
  CHECK(c.look().empty());
  CHECK_FALSE(c.core.next_look());
}

TEST_CASE("after a fencing it waits for the gate") {
  newcomer c;
  c.enter();
  c.run("db", "n1");
  c.lose("n1");
  c.attempt("n1");
  c.join("n1");
  CHECK(c.look().empty());
  c.say(command::fence_failed{node_name{"n1"}, c.attempt_id("n1"), ""}, "n2");
  CHECK(c.look().empty());
  CHECK(c.core.next_look() == c.now + 10s);
  c.now += 10s;
  c.pass(10s);
  c.enter();
  CHECK(c.is("n1") == access::in);
}

} // namespace troupe::fencing::storage_test
