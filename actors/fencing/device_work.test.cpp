#include "actors/fencing/device_work.hpp"

#include <doctest/doctest.h>

#include <cerrno>
#include <utility>

namespace troupe::device_work_test {

using namespace fencing;
using namespace std::chrono_literals;
using agents::exited;
using agents::not_started;

namespace {

const agents::outcome good = exited{0, false, "", ""};
const agents::outcome is_on = exited{0, false, "Status: ON\n", ""};
const agents::outcome is_off = exited{2, false, "Status: OFF\n", ""};
const agents::outcome bad = exited{1, false, "", "Unable to connect\n"};
const agents::outcome absent = not_started{ENOENT, "no such file"};
agents::outcome describes(const std::string& parameter) {
  return exited{0, false,
                "<resource-agent name=\"x\"><parameters><parameter name=\"" + parameter +
                    "\"/></parameters></resource-agent>",
                ""};
}

config::fence_device ipmi() {
  config::fence_device d;
  d.name = device_name{"ipmi"};
  d.agent = "fence_x";
  d.targets = {node_name{"n1"}, node_name{"n2"}};
  d.plugs = {{node_name{"n1"}, "7"}};
  d.params = {{"ip", "10.0.9.1"}};
  d.retries = 1;
  d.timeout = 20s;
  d.budget = 60s;
  return d;
}
job job_of(std::uint64_t attempt, aim what = aim::off, const char* target = "n1") {
  return {log_index{attempt}, what, node_name{target}};
}

// Carries the work out by hand: what was asked for is text, in order.
struct bench {
  explicit bench(instant first_check = instant{1h}, const char* self = "n2")
    : work(ipmi(), {{"/a", "/b"}}, first_check, node_name{self}) {}

  void see(const device_work::outputs& all) {
    for (const auto& each : all) {
      if (const auto* c = std::get_if<device_work::start_call>(&each)) {
        number = c->number;
        last = c->what;
        said += c->scope + " ";
      } else if (const auto* e = std::get_if<device_work::end_call>(&each)) {
        said += "end:" + e->scope + " ";
      } else if (const auto* h = std::get_if<device_work::health>(&each)) {
        faults = h->plugs;
        said += h->good ? "good " : "bad:" + h->trouble + " ";
      } else if (const auto* error = std::get_if<job_error>(&each)) {
        errors.push_back(error->note);
      } else if (const auto* silent = std::get_if<job_silent>(&each)) {
        said += std::to_string(silent->what.attempt.value) + ":silent ";
      } else if (!std::holds_alternative<plug_checked>(each)) {
        const auto& o = std::get<job_over>(each);
        said += std::to_string(o.what.attempt.value) + (o.reached ? ":reached" : ":failed " + o.note) +
                (o.called ? "" : " uncalled") + " ";
      }
    }
  }
  void take(const job& j) { see(work.take(now, j)); }
  void answer(const agents::outcome& how) {
    now += 1s;
    see(work.answered(now, number, how));
  }
  void at_deadline() {
    REQUIRE(work.next_deadline());
    now = *work.next_deadline();
    see(work.tick(now));
  }
  std::string told() { return std::exchange(said, {}); }

  device_work work;
  instant now{100s};
  std::uint64_t number = 0;
  agents::command last;
  std::string said;
  plug_faults faults;
  std::vector<std::string> errors;
};

} // namespace

TEST_CASE("the first job asks the agent how it calls a target; later ones know") {
  bench b;
  b.take(job_of(5));
  CHECK(b.told() == "metadata.1 ");
  b.answer(describes("port"));
  CHECK(b.told() == "5-off.2 ");
  CHECK(b.last.arguments == std::vector<std::string>{"/a/fence_x"});
  CHECK(b.last.input == "action=off\nip=10.0.9.1\nnodename=n1\nport=7\n");
  CHECK(b.last.timeout == 40s); // it may go on while the device says on
  CHECK(b.last.grace == call_grace);
  CHECK(b.work.status().at == job_of(5));
  b.answer(good);
  b.answer(is_off);
  CHECK(b.told() == "5-status.3 5:reached ");
  CHECK_FALSE(b.work.status().at);
  CHECK(b.work.status().last == job_over{job_of(5), true, true, "", true, 2s});
  b.take(job_of(6, aim::on, "n2"));
  CHECK(b.told() == "6-on.4 ");
  CHECK(b.last.input == "action=on\nip=10.0.9.1\nnodename=n2\nport=n2\n");
}

TEST_CASE("an agent that does not describe itself is told the usual name, and asked again the next time") {
  bench b;
  b.take(job_of(5));
  b.answer(bad);
  CHECK(b.last.input == "action=off\nip=10.0.9.1\nnodename=n1\nplug=7\n");
  b.answer(good);
  b.answer(is_off);
  b.told();
  b.take(job_of(6));
  CHECK(b.told() == "metadata.4 ");
}

TEST_CASE("a program is where it can be started; then it is known") {
  bench b;
  b.take(job_of(5));
  b.answer(absent);
  CHECK(b.told() == "metadata.1 metadata.2 ");
  CHECK(b.last.arguments.at(0) == "/b/fence_x");
  b.answer(describes("plug"));
  CHECK(b.last.arguments.at(0) == "/b/fence_x");
  CHECK(b.told() == "5-off.3 ");
  b.answer(absent); // it was removed
  CHECK(b.last.arguments.at(0) == "/a/fence_x");
  b.answer(absent);
  b.answer(is_on);
  b.at_deadline();
  b.told();
  b.answer(bad);
  b.answer(absent);
  b.answer(absent);
  const std::string why = "10.0.9.1: off failed: exit code 1: Unable to connect; cannot read the power state: "
                          "fence_x is not installed: no such file; no such file (tries: 2) ";
  CHECK(b.told() == "5-status.7 5-status.8 5:failed " + why + "bad:fencing of n1 failed: " + why);
}

TEST_CASE("what switches no power is never called, and its checks say so") {
  const agents::outcome storage =
      exited{0, false, R"(<resource-agent name="x"><actions><action name="on" automatic="1"/><action name="off"/>
<action name="status"/></actions></resource-agent>)",
             ""};
  const std::string why = "fence_x only cuts off storage or network access, so the node keeps running";
  bench b;
  b.take(job_of(5));
  b.answer(storage);
  b.take(job_of(5, aim::on));
  CHECK(b.told() == "metadata.1 5:failed " + why + " uncalled 5:failed " + why + " uncalled ");
  CHECK_FALSE(b.work.status().last->proves);
  b.at_deadline();
  CHECK(b.told() == "bad:" + why + "; the device is not used for fencing ");
}

TEST_CASE("an agent that has no time to say what it is proves nothing now") {
  bench b;
  b.take(job_of(5));
  b.answer(exited{143, true, "", ""});
  CHECK(b.told() == "metadata.1 5:failed fence_x did not return its metadata: timed out uncalled ");
  CHECK(b.work.status().last->proves); // who knows
  b.take(job_of(6));
  CHECK(b.told() == "metadata.2 ");
}

TEST_CASE("each action is for the machine that the operator has named in the parameters") {
  auto d = ipmi();
  d.targets = {node_name{"n1"}};
  d.plugs.clear();
  d.params = {{"port", "server-17"}};
  bench b;
  b.see(b.work.configure(b.now, d, instant{1h}));
  b.take(job_of(5));
  b.answer(describes("port"));
  CHECK(b.last.input == "action=off\nnodename=n1\nport=server-17\n");
  b.answer(good);
  CHECK(b.last.input == "action=status\nnodename=n1\nport=server-17\n");
  b.answer(is_off);
  b.take(job_of(5, aim::on));
  CHECK(b.last.input == "action=on\nnodename=n1\nport=server-17\n");
}

TEST_CASE("two plugs of a node: both are off before it is") {
  auto d = ipmi();
  d.plugs[node_name{"n1"}] = "2,3";
  bench b;
  b.see(b.work.configure(b.now, d, instant{1h}));
  b.take(job_of(5));
  b.answer(describes("port"));
  std::string plugs;
  for (const auto& how : {good, good, is_off, is_off}) {
    plugs += b.last.input.substr(b.last.input.find("port=") + 5, 1);
    b.answer(how);
  }
  CHECK(plugs == "2323");
  CHECK(b.told() == "metadata.1 5-off.2 5-off.3 5-status.4 5-status.5 5:reached ");
}

TEST_CASE("a status beside an off that takes long; one that has landed and hangs is ended") {
  bench b;
  b.take(job_of(5));
  b.answer(describes("plug"));
  auto off = b.number;
  b.at_deadline();
  CHECK(b.told() == "metadata.1 5-off.2 5-status.3 ");
  b.answer(is_off);
  b.at_deadline();
  CHECK(b.told() == "end:5-off.2 ");
  b.see(b.work.answered(b.now, off, exited{143, false, "", ""}));
  b.answer(is_off);
  CHECK(b.told() == "5-status.4 5:reached ");
}

TEST_CASE("the next job's off has as much time as the last ones have shown that it needs") {
  bench b;
  for (std::uint64_t i = 0; i < 2; ++i) {
    b.take(job_of(i));
    if (i == 0) b.answer(describes("plug"));
    b.answer(exited{143, true, "", ""});
    b.answer(is_on);
  }
  b.take(job_of(6));
  CHECK(b.last.timeout == 160s);
  b.answer(good);
  b.answer(is_off);
  b.see(b.work.configure(b.now, ipmi(), instant{1h}));
  b.take(job_of(7));
  CHECK(b.last.timeout == 40s);
}

TEST_CASE("one job at a time, in order; the pause of one does not let another in between") {
  bench b;
  b.take(job_of(5));
  b.answer(describes("plug"));
  b.take(job_of(6, aim::off, "n2"));
  b.answer(bad);
  b.answer(is_on);
  CHECK(b.told() == "metadata.1 5-off.2 5-status.3 ");
  CHECK(b.work.status().waiting == 1);
  b.at_deadline();
  b.answer(good);
  b.answer(is_off);
  CHECK(b.told() == "5-off.4 5-status.5 5:reached 6-off.6 ");
}

TEST_CASE("what waits longer than its budget is over") {
  bench b;
  b.take(job_of(5));
  b.now += 10s;
  b.take(job_of(6));
  b.now = instant{169s};
  b.see(b.work.tick(b.now));
  CHECK(b.told() == "metadata.1 ");
  CHECK(b.work.next_deadline() == instant{170s});
  b.at_deadline();
  CHECK(b.told() == "6:failed the device was busy until its budget ran out uncalled ");
}

TEST_CASE("an on waits as long as it takes: nobody else would do it") {
  bench b;
  b.take(job_of(5));
  auto on = job_of(6);
  on.what = aim::on;
  b.take(on);
  b.now += 1h;
  b.see(b.work.tick(b.now));
  CHECK(b.told() == "metadata.1 ");
  CHECK(b.work.status().waiting == 1);
}

TEST_CASE("more than max_jobs are turned away") {
  bench b;
  for (std::size_t i = 0; i <= max_jobs; ++i) b.take(job_of(i + 1));
  b.told();
  b.take(job_of(999));
  CHECK(b.told() == "999:failed too many requests are queued for the device uncalled ");
}

TEST_CASE("withdrawn: what waits is over at once, what is under way ends with its present call") {
  bench b;
  b.take(job_of(5));
  b.answer(describes("plug"));
  b.take(job_of(6));
  b.told();
  b.see(b.work.withdraw(b.now, log_index{6}));
  CHECK(b.told() == "6:failed canceled before it started uncalled ");
  b.see(b.work.withdraw(b.now, log_index{5}));
  CHECK(b.told().empty());
  b.answer(good);
  CHECK(b.told() == "5:failed canceled: no longer needed ");
  bench c;
  c.take(job_of(5));
  c.see(c.work.withdraw(c.now, log_index{5}));
  c.answer(describes("plug"));
  CHECK(c.told() == "metadata.1 5:failed canceled before it started uncalled ");
}

TEST_CASE("what is withdrawn between two calls makes no room for what the same news withdraws") {
  bench b;
  b.take(job_of(5));
  b.answer(describes("plug"));
  b.answer(bad);
  b.answer(is_on); // and pauses before it tries again
  b.take(job_of(6));
  b.take(job_of(7));
  b.told();
  b.see(b.work.withdraw(b.now, log_index{5}));
  b.see(b.work.withdraw(b.now, log_index{6}));
  CHECK(b.told() == "5:failed canceled: no longer needed 6:failed canceled before it started uncalled ");
  b.at_deadline();
  CHECK(b.told() == "7-off.4 ");
}

TEST_CASE("checks: at first, every hour while good, sooner while bad; only news is told") {
  bench b{instant{103s}};
  b.at_deadline();
  b.answer(describes("plug"));
  b.answer(good);
  CHECK(b.told() == "metadata.1 monitor.2 good ");
  CHECK(b.work.next_deadline() == b.now + check_every);
  b.at_deadline();
  b.answer(good);
  CHECK(b.told() == "monitor.3 ");
  b.at_deadline();
  b.answer(bad);
  CHECK(b.told() == "monitor.4 bad:10.0.9.1: exit code 1: Unable to connect ");
  CHECK(b.work.status().good == false);
  CHECK(b.work.next_deadline() == b.now + check_again);
  b.at_deadline();
  b.answer(good);
  CHECK(b.told() == "monitor.5 good ");
  bench c{instant{103s}};
  c.at_deadline();
  c.answer(absent);
  c.answer(absent);
  CHECK(c.told() == "metadata.1 metadata.2 bad:fence_x is not installed: no such file; no such file ");
}

TEST_CASE("SBD is checked every minute, and what it does without is news") {
  bench b;
  auto d = ipmi();
  d.agent = "sbd";
  b.work = device_work(d, {{"/a"}}, b.now);
  b.at_deadline();
  b.answer(describes("plug"));
  b.answer(exited{0, false, "", ""});
  CHECK(b.told() == "metadata.1 monitor.2 good ");
  CHECK(b.work.next_deadline() == b.now + check_sbd_every);
  b.at_deadline();
  auto said = b.work.answered(b.now, b.number, exited{0, false, "/dev/c: the disk does not respond", ""});
  REQUIRE(said.size() == 1);
  CHECK(std::get<device_work::health>(said[0]) == device_work::health{true, "", "/dev/c: the disk does not respond"});
}

TEST_CASE("a check gives way to a job, and is made after it") {
  bench b{instant{103s}};
  b.at_deadline();
  b.answer(describes("plug"));
  b.told();
  b.take(job_of(5));
  CHECK(b.told() == "end:monitor.2 ");
  b.answer(exited{137, false, "", ""});
  CHECK(b.told() == "5-off.3 ");
  CHECK_FALSE(b.work.status().good);
  b.answer(good);
  b.answer(is_off);
  CHECK(b.told() == "5-status.4 5:reached monitor.5 ");
}

TEST_CASE("a new definition counts from the next job on, and is checked") {
  bench b;
  b.take(job_of(5));
  b.answer(describes("plug"));
  auto d = ipmi();
  d.params["ip"] = "10.0.9.2";
  b.see(b.work.configure(b.now, d, b.now + 1s));
  b.answer(good);
  CHECK(b.last.input == "action=status\nip=10.0.9.1\nnodename=n1\nplug=7\n");
  b.answer(is_off);
  CHECK(b.told() == "metadata.1 5-off.2 5-status.3 5:reached monitor.4 ");
  CHECK(b.last.input == "action=monitor\nip=10.0.9.2\n");
}

TEST_CASE("the first failed call is reported once, while the retries go on") {
  bench b;
  b.take(job_of(5));
  b.answer(good); // no metadata
  b.answer(bad);
  CHECK(b.errors == std::vector<std::string>{"10.0.9.1: off failed: exit code 1: Unable to connect"});
  b.answer(bad);
  CHECK(b.errors.size() == 1);
}

TEST_CASE("a retry of a power-on gives way to fencing") {
  bench b;
  b.take({.attempt = log_index{4}, .what = aim::on, .target = node_name{"n2"}, .yields = true});
  b.answer(good);
  b.told();
  b.take(job_of(5));
  b.answer(bad);
  CHECK(b.told() == "end:4-on.2 metadata.3 ");
  b.answer(bad);
  b.answer(good);
  b.answer(is_off);
  b.answer(bad);
  b.answer(good);
  CHECK(b.told() == "5-off.4 5-status.5 5:reached metadata.6 4-on.7 4:reached ");
}

TEST_CASE("an `on` does not follow a newer `off` of its target") {
  bench b;
  b.take(job_of(3, aim::off, "n2"));
  b.answer(describes("plug"));
  b.take({.attempt = log_index{4}, .what = aim::on, .target = node_name{"n1"}, .yields = true});
  b.told();
  b.take(job_of(5));
  CHECK(b.told() == "4:failed canceled: the node is being fenced uncalled ");
}

TEST_CASE("a reading is silent after four times the last answer, and then gives way to another target") {
  bench b;
  const job reading{.attempt = log_index{4}, .what = aim::confirm_off, .target = node_name{"n1"}, .survey = true};
  b.take(reading);
  CHECK(b.work.next_deadline() == b.now + unknown_answer_wait);
  b.answer(describes("plug"));
  b.now += 1s;
  b.answer(is_off);
  b.take(reading);
  b.told();
  CHECK(b.work.next_deadline() == b.now + 8s);
  b.take(job_of(5, aim::off, "n2"));
  CHECK(b.told().empty());
  b.at_deadline();
  CHECK(b.told() == "4:silent end:4-status.3 ");
  b.answer(bad);
  b.answer(good);
  b.answer(is_off);
  b.answer(is_off);
  CHECK(b.told() == "5-off.4 5-status.5 5:reached 4-status.6 4:reached ");
}

TEST_CASE("readings of one target share the silence of a device, and its answer only if that is \"on\"") {
  const auto reading = [](std::uint64_t id) {
    return job{.attempt = log_index{id}, .what = aim::confirm_off, .target = node_name{"n1"}, .survey = true};
  };
  bench b;
  b.take(reading(4));
  b.answer(describes("plug"));
  b.take(reading(5));
  b.at_deadline();
  b.take(reading(6));
  CHECK(b.told() == "metadata.1 4-status.2 4:silent 5:silent 6:silent ");
  SUBCASE("on") {
    b.answer(is_on);
    const auto told = b.told();
    for (const auto* each : {"4:failed", "5:failed", "6:failed"}) CHECK(told.contains(each));
    CHECK_FALSE(told.contains("status"));
    CHECK(b.work.status().waiting == 0);
    CHECK_FALSE(b.work.status().at);
  }
  SUBCASE("off") {
    b.answer(is_off);
    CHECK(b.told() == "4:reached 6-status.3 ");
  }
}

TEST_CASE("the removal of a device ends its reading at once") {
  bench b;
  b.take({.attempt = log_index{4}, .what = aim::confirm_off, .target = node_name{"n1"}, .survey = true});
  b.answer(describes("plug"));
  b.told();
  b.see(b.work.retire(b.now));
  CHECK(b.told() == "end:4-status.2 ");
}

TEST_CASE("retired: nothing new, over when nothing is under way") {
  bench b;
  b.take(job_of(5));
  b.answer(describes("plug"));
  b.take(job_of(6));
  b.told();
  b.see(b.work.retire(b.now));
  CHECK(b.told() == "6:failed the device is no longer configured uncalled ");
  CHECK_FALSE(b.work.done());
  b.take(job_of(7));
  CHECK(b.told() == "7:failed the device is no longer configured uncalled ");
  b.answer(good);
  CHECK(b.told() == "5:failed canceled: no longer needed ");
  CHECK(b.work.done());
  CHECK_FALSE(b.work.next_deadline());
}

TEST_CASE("a parameter that no agent can be told fails the job, without a call") {
  auto d = ipmi();
  d.params["password"] = "two\nlines";
  d.retries = 0;
  bench b;
  b.see(b.work.configure(b.now, d, instant{1h}));
  b.take(job_of(5));
  const std::string why =
      "10.0.9.1: off failed: the value of 'password' has more than one line, which fence agents do not accept "
      "(tries: 1) ";
  CHECK(b.told() == "5:failed " + why + "bad:fencing of n1 failed: " + why);
}

TEST_CASE("a failed check is retried soon, and the same error is reported once") {
  bench b;
  b.at_deadline();
  b.answer(describes("plug"));
  for (auto pause : {10s, 20s, 40s, 60s, 60s}) {
    b.answer(exited{1, false, "", "2026-01-01 10:00:" + std::to_string(pause.count()) + ",123 ERROR: No login\n"});
    CHECK(b.work.next_deadline() == b.now + pause);
    b.at_deadline();
  }
  b.answer(good);
  CHECK(b.told() ==
        "metadata.1 monitor.2 bad:10.0.9.1: exit code 1: No login monitor.3 monitor.4 monitor.5 monitor.6 monitor.7 good ");
}

TEST_CASE("a failed power-off makes the device unusable") {
  bench b;
  b.take(job_of(5));
  b.answer(describes("plug"));
  b.answer(bad), b.answer(bad);
  b.at_deadline();
  b.answer(bad), b.answer(bad);
  REQUIRE(b.work.status().good == false);
  SUBCASE("until the target's power state can be read") {
    b.at_deadline();
    b.answer(good);
    CHECK(b.last.input == "action=status\nip=10.0.9.1\nnodename=n1\nplug=7\n");
    b.answer(bad);
    CHECK(b.work.status().good == false);
    b.at_deadline();
    b.answer(good), b.answer(is_on);
  }
  SUBCASE("until the same target is powered off") {
    b.take(job_of(6, aim::off, "n2"));
    b.answer(good), b.answer(is_off);
    CHECK(b.work.status().good == false);
    b.take(job_of(7));
    b.answer(good), b.answer(is_off);
  }
  CHECK(b.work.status().good == true);
}

TEST_CASE("a check finds a wrong plug, and blames only its target") {
  const node_name n1{"n1"}, n2{"n2"};
  auto wrong = bad;
  SUBCASE("that cannot be read") {}
  SUBCASE("that is off while the node is online") { wrong = is_off; }
  bench b{instant{103s}, "n3"};
  for (const auto& n : {n1, n2}) b.work.set_online(b.now, n, true, b.now);
  b.at_deadline();
  for (const auto& how : {describes("plug"), good, wrong, is_on}) b.answer(how);
  CHECK(b.faults.empty());
  CHECK(b.work.next_deadline() == b.now + check_again);
  b.at_deadline();
  b.answer(good), b.answer(wrong);
  b.see(b.work.blame_plug(b.now, n1));
  CHECK((b.faults.size() == 1 && b.faults.contains(n1)));
  CHECK(b.work.status().good == true);
  b.at_deadline();
  b.answer(good), b.answer(is_on);
  CHECK(b.faults.empty());
  CHECK(b.work.next_deadline() == b.now + check_every);
}

TEST_CASE("the plug of a target is read when it joins, and may be off after its loss") {
  bench b{instant{103s}, "n3"};
  b.at_deadline();
  b.answer(describes("plug")), b.answer(good);
  b.work.set_online(b.now, node_name{"n1"}, true, b.now + 1s);
  CHECK(b.work.next_deadline() == b.now + 1s);
  b.at_deadline();
  b.answer(good), b.answer(is_off);
  b.work.set_online(b.now, node_name{"n1"}, false, b.now);
  b.at_deadline();
  b.answer(good);
  CHECK(b.told() == "metadata.1 monitor.2 good monitor.3 check.4 monitor.5 ");
}

TEST_CASE("a plug that is off is no fault without evidence that its node runs") {
  const node_name n1{"n1"};
  bench b{instant{103s}};
  b.work.set_online(b.now, n1, true, b.now);
  b.at_deadline();
  b.answer(describes("plug"));
  for (const auto& state : {is_off, is_off, is_off, is_on}) {
    b.answer(good), b.answer(state);
    CHECK(b.work.status().good == true);
    b.at_deadline();
  }
  b.see(b.work.blame_plug(b.now, n1)); // too late: the plug has been read as on since
  CHECK(b.work.status().good == true);
}

TEST_CASE("a plug that is off is no fault once its node is known to be lost") {
  bench b;
  b.work.set_online(b.now, node_name{"n1"}, true, b.now);
  b.see(b.work.test(b.now));
  for (const auto& how : {describes("plug"), good, is_off, is_on}) b.answer(how);
  b.see(b.work.blame_plug(b.now, node_name{"n1"}));
  CHECK(b.work.status().good == false);
  b.work.set_online(b.now, node_name{"n1"}, false, b.now);
  CHECK(b.work.status().good == true);
}

TEST_CASE("a failed power-off of one target leaves the device usable for the others") {
  bench b{instant{1h}, "n3"};
  b.take(job_of(5));
  b.answer(describes("plug")), b.answer(bad), b.answer(bad);
  b.at_deadline();
  b.answer(bad), b.answer(bad);
  REQUIRE(b.last.input.starts_with("action=monitor"));
  SUBCASE("if the monitor passes") {
    b.answer(good);
    CHECK(b.work.status().good == true);
    CHECK((b.faults.size() == 1 && b.faults.contains(node_name{"n1"})));
  }
  SUBCASE("but not if the monitor fails") {
    b.answer(bad);
    CHECK(b.work.status().good == false);
  }
}

TEST_CASE("a test reads every plug, and gives way to fencing") {
  bench b;
  b.see(b.work.test(b.now));
  b.answer(describes("plug")), b.answer(good);
  b.take(job_of(5));
  b.answer(bad), b.answer(good), b.answer(is_off);
  CHECK(b.work.status().last_test.number == 0);
  b.answer(good), b.answer(is_off), b.answer(is_on);
  CHECK(b.told() == "metadata.1 monitor.2 check.3 end:check.3 5-off.4 5-status.5 5:reached monitor.6 check.7 check.8 good ");
  CHECK(b.work.status().last_test.number == 1);
  CHECK(b.work.status().last_test.readings.size() == 2);
}

TEST_CASE("options that hide the status line are passed only to the power-off") {
  for (std::string option : {"logfile", "log-file", "output_file", "quiet"}) {
    auto d = ipmi();
    d.params = {{option, "1"}};
    bench b;
    b.see(b.work.configure(b.now, d, instant{1h}));
    b.take(job_of(5));
    CHECK(b.last.input == "action=metadata\n");
    b.answer(describes("plug"));
    CHECK(b.last.input.find(option + "=1") != std::string::npos);
    b.answer(good);
    CHECK(b.last.input == "action=status\nnodename=n1\nplug=7\n");
  }
}

TEST_CASE("a passed test ends the fault of a failed power-off only if the device was unreachable") {
  for (const auto& reading : {bad, is_on}) {
    const bool was_readable = std::get<exited>(reading).status == 0;
    CAPTURE(was_readable);
    bench b;
    b.take(job_of(5));
    b.answer(describes("plug")), b.answer(bad), b.answer(reading);
    b.at_deadline();
    b.answer(bad), b.answer(reading);
    REQUIRE(b.work.status().good == false);
    b.see(b.work.test(b.now));
    b.answer(good), b.answer(is_on), b.answer(is_on);
    REQUIRE(b.work.status().last_test.number == 1);
    CHECK(b.work.status().good == !was_readable);
    CHECK(b.work.status().last_test.faults.contains(node_name{"n1"}) == was_readable);
  }
}

} // namespace troupe::device_work_test
