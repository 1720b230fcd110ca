#include "agents/fence/attempt.hpp"
#include "agents/fence/own_key.hpp"
#include "agents/fence/proof.hpp"

#include <doctest/doctest.h>

#include <fstream>
#include <unistd.h>

namespace troupe::fence_test {

using namespace agents;
using namespace agents::fence;
using namespace std::chrono_literals;

namespace {

const outcome good = exited{0, false, "", ""};
const outcome is_on = exited{0, false, "Status: ON\n", ""};
const outcome is_off = exited{2, false, "Status: OFF\n", ""};
const outcome failed = exited{1, false, "", "Unable to connect\n"};
const outcome late = exited{143, true, "", ""};

// Carries an attempt: says what it wants, gives answers after a second each.
struct carrier {
  explicit carrier(attempt::rules r)
    : core(r) {
    take(core.begin(now));
  }
  void answer(const outcome& how) {
    now += 1s;
    take(core.answered(now, number, how));
  }
  void pause_over() { at_due(); }
  void at_due() {
    REQUIRE(core.due());
    now = *core.due();
    take(core.tick(now));
  }
  void take(const std::vector<attempt::output>& all) {
    for (const auto& each : all) {
      if (const auto* c = std::get_if<attempt::make_call>(&each)) {
        before = std::exchange(number, c->number);
        timeout = c->timeout;
        said += std::string(name_of(c->what)) + (c->plug == 0 ? "" : "#" + std::to_string(c->plug)) + " ";
        continue;
      }
      if (const auto* e = std::get_if<attempt::end_call>(&each)) {
        ended = e->number;
        said += "end ";
        continue;
      }
      const auto& o = std::get<attempt::over>(each);
      said += (o.reached ? "over:reached" : "over:failed") + (o.note.empty() ? "" : " " + o.note);
    }
  }
  attempt core;
  instant now{100s};
  std::uint64_t number = 0, before = 0, ended = 0;
  duration timeout{};
  std::string said;
};

attempt::rules rules(aim what, std::uint32_t retries, duration budget = 60s) {
  return {.what = what, .retries = retries, .timeout = 20s, .budget = budget};
}
attempt::rules off(std::uint32_t retries, duration budget = 60s) {
  return rules(aim::off, retries, budget);
}

} // namespace

TEST_CASE("off, read back") {
  carrier c{off(2)};
  c.answer(good);
  CHECK(c.timeout == 20s);
  c.answer(is_off);
  CHECK(c.said == "off status over:reached");
  CHECK_FALSE(c.core.due());
}

TEST_CASE("the read-back decides: an off that failed may have landed, one that succeeded may not have") {
  carrier landed{off(0)};
  landed.answer(late);
  landed.answer(is_off);
  CHECK(landed.said == "off status over:reached");
  carrier lied{off(0)};
  lied.answer(good);
  lied.answer(is_on);
  CHECK(lied.said == "off status over:failed the device still reports the node as on (tries: 1)");
}

TEST_CASE("retries, after a pause, each with its own read-back") {
  carrier c{off(2)};
  c.answer(failed);
  c.answer(failed);
  CHECK(c.said == "off status ");
  CHECK(c.core.due() == c.now + retry_pause);
  CHECK(c.core.tick(c.now).empty()); // not yet
  c.pause_over();
  c.answer(good);
  c.answer(is_on);
  c.pause_over();
  c.answer(failed);
  c.answer(is_on);
  CHECK(c.said == "off status off status off status over:failed off failed: exit code 1: Unable to connect; "
                  "the device still reports the node as on (tries: 3)");
}

TEST_CASE("a device that answers again gets no off until its target has had time to rejoin") {
  carrier c({.timeout = 20s, .budget = 60s, .rejoin_wait = 4s});
  c.answer(failed);
  CHECK(c.core.first_error() == "off failed: exit code 1: Unable to connect");
  c.answer(failed);
  c.pause_over();
  c.answer(is_on);
  CHECK(c.said == "off status status ");
  CHECK(c.core.due() == c.now + 4s);
  c.pause_over();
  CHECK(c.said == "off status status off ");
}

TEST_CASE("a machine that stood still during a pause sends no off at once") {
  carrier c({.timeout = 20s, .budget = 60s, .read_first = true, .rejoin_wait = 4s});
  c.answer(is_on);
  SUBCASE("it waits for the news") {
    CHECK(c.core.tick(c.now += 13s).empty());
    CHECK(c.core.due() == c.now + retry_pause);
    c.pause_over();
    CHECK(c.said == "status off ");
  }
  SUBCASE("it gives up after the budget") {
    const auto out = c.core.tick(c.now += 1min);
    REQUIRE(out.size() == 1);
    REQUIRE(std::holds_alternative<attempt::over>(out.front()));
    CHECK_FALSE(std::get<attempt::over>(out.front()).reached);
  }
}

TEST_CASE("a first reading tells whether the plug was off before") {
  for (const auto* before : {&is_on, &is_off, &failed}) {
    carrier c({.timeout = 20s, .budget = 60s, .read_first = true});
    c.answer(*before);
    CHECK(c.said == "status off ");
    CHECK(c.core.was_off() == (before == &is_off));
  }
}

TEST_CASE("an error has the address of the device, and no warnings of Python") {
  const outcome noisy = exited{1, false, "",
                               "/usr/sbin/fence_ipmilan:5: DeprecationWarning: 'pipes' is deprecated\n"
                               "  from pipes import quote\n"
                               "2026-01-02 03:04:05,678 ERROR: Failed: Unable to obtain correct plug status\n"};
  CHECK(with_address({{"ip", "192.0.2.5"}}, failure_of(noisy)) ==
        "192.0.2.5: exit code 1: Failed: Unable to obtain correct plug status");
}

TEST_CASE("on again, with retries") {
  carrier c{rules(aim::on, 1)};
  c.answer(failed);
  c.pause_over();
  c.answer(good);
  CHECK(c.said == "on on over:reached");
  carrier d{rules(aim::on, 1)};
  d.answer(failed);
  d.pause_over();
  d.answer(late);
  CHECK(d.said == "on on over:failed timed out (tries: 2)");
}

TEST_CASE("still off? one that is on again is told at once; one that cannot be read is asked again") {
  carrier c{rules(aim::confirm_off, 1)};
  c.answer(failed);
  c.pause_over();
  c.answer(is_off);
  CHECK(c.said == "status status over:reached");
  carrier d{rules(aim::confirm_off, 1)};
  d.answer(is_on);
  CHECK(d.said == "status over:failed the node is powered on again");
}

TEST_CASE("cancelled: no further call; what is under way is let end, and what it reads counts") {
  carrier c{off(2)};
  CHECK(c.core.cancel().empty());
  c.answer(good);
  CHECK(c.said == "off over:failed canceled: no longer needed");
  carrier d{off(2)};
  d.answer(good);
  CHECK(d.core.cancel().empty());
  d.answer(is_off);
  CHECK(d.said == "off status over:reached");
  carrier e{off(2)};
  e.answer(good);
  CHECK(e.core.cancel().empty());
  e.answer(is_on);
  CHECK(e.said == "off status over:failed canceled: no longer needed");
  carrier f{off(2)};
  f.answer(good);
  f.answer(is_on);
  f.take(f.core.cancel());
  CHECK(f.said == "off status over:failed canceled: no longer needed");
  CHECK_FALSE(f.core.due());
}

TEST_CASE("no try is begun after the budget; what has begun has its time, and is read back") {
  carrier c{off(20, 25s)};
  c.now += 18s;
  c.answer(failed);
  c.answer(is_on);
  c.pause_over(); // 21 s gone
  CHECK(c.core.due() == c.now + 10s);
  c.now += 13s;
  c.answer(good);
  CHECK(c.timeout == 20s);
  c.answer(is_on);
  CHECK(c.said == "off status off status over:failed the device still reports the node as on (tries: 2; the device's budget has run out)");
  carrier d{off(20, 3s)};
  d.answer(good);
  d.answer(is_on);
  CHECK(d.said == "off status over:failed the device still reports the node as on (tries: 1; the device's budget has run out)");
}

TEST_CASE("an off that takes long goes on while its device says on, and is asked for after it") {
  carrier c{{.what = aim::off, .retries = 2, .timeout = 60s, .budget = 60s}};
  CHECK(c.core.due() == instant{140s});
  c.at_due();
  CHECK(c.said == "off status ");
  CHECK(c.timeout == quick_look);
  c.answer(is_on);
  c.at_due(); // a look again
  CHECK(c.now == instant{151s});
  c.answer(is_on);
  c.at_due();
  CHECK(c.now == instant{162s}); // its time is over, and it goes on
  CHECK(c.ended == 0);
  c.answer(is_on);
  c.take(c.core.answered(c.now, 1, good));
  c.answer(is_off);
  CHECK(c.said == "off status status status status over:reached");
}

TEST_CASE("an off that has landed and hangs is ended soon") {
  carrier c{off(0)};
  c.at_due();
  c.answer(is_off);
  CHECK(c.core.due() == c.now + wound_up);
  c.at_due();
  CHECK(c.ended == 1);
  CHECK_FALSE(c.core.due());
  c.take(c.core.answered(c.now, 1, exited{143, false, "", ""}));
  c.answer(is_off);
  CHECK(c.said == "off status end status over:reached");
}

TEST_CASE("an off whose device is dead is ended in time") {
  carrier c{off(0)};
  c.at_due();
  CHECK(c.now == instant{110s});
  c.answer(failed);
  c.at_due();
  CHECK(c.now == instant{120s});
  c.take(c.core.answered(c.now, 1, exited{143, false, "", "no route"}));
  c.answer(failed);
  CHECK(c.said == "off status end status over:failed off failed: timed out: no route; cannot read the power state: exit "
                  "code 1: Unable to connect (tries: 1)");
  CHECK(c.core.patience() == 20s); // more time would not have helped
}

TEST_CASE("the look beside an off may be what reads it back") {
  carrier c{off(0)};
  c.at_due();
  c.take(c.core.answered(c.now, 1, good));
  c.answer(is_off);
  CHECK(c.said == "off status over:reached");
  carrier d{off(0)};
  d.at_due();
  d.take(d.core.answered(d.now, 1, good));
  d.answer(is_on); // it may have looked too early
  d.answer(is_off);
  CHECK(d.said == "off status status over:reached");
}

TEST_CASE("where an off was ended and the power is on, the next one gets twice the time, up to a limit") {
  auto r = off(0);
  duration got{};
  for (int i = 0; i < 6; ++i) {
    carrier c{r};
    got = c.timeout;
    c.answer(late);
    c.answer(is_on);
    r.patience = c.core.patience();
    if (i == 0) CHECK((got == 40s && r.patience == 40s));
  }
  CHECK((got == longest_off && r.patience == longest_off));
}

TEST_CASE("a delay of the agent uses up neither the call nor the budget") {
  auto r = off(1, 25s);
  r.delay = 100s;
  carrier c{r};
  CHECK(c.timeout == 140s);
  CHECK(c.core.due() == instant{210s});
  c.now += 105s;
  c.answer(failed);
  c.answer(is_on);
  c.pause_over();
  CHECK(c.said == "off status off ");
}

TEST_CASE("nobody waits any more: an off that was given longer is ended when its time is over") {
  carrier c{off(0)};
  c.at_due();
  c.answer(is_on);
  CHECK(c.core.cancel().empty());
  c.at_due();
  CHECK(c.now == instant{120s});
  c.take(c.core.answered(c.now, 1, exited{143, false, "", ""}));
  CHECK(c.said == "off status end over:failed canceled: no longer needed");
}

TEST_CASE("nobody waits any more: a look that finds the power on gives the off no more time") {
  carrier c{off(0)};
  c.at_due();
  CHECK(c.core.cancel().empty());
  c.answer(is_on);
  c.at_due();
  CHECK(c.now == instant{120s});
  CHECK(c.ended == 1);
}

TEST_CASE("nobody waits any more: neither a delay nor what earlier ones needed keeps an off beyond its timeout") {
  auto r = off(0);
  r.delay = 100s;
  r.patience = 200s;
  carrier c{r};
  c.now += 5s;
  CHECK(c.core.cancel().empty());
  CHECK(c.core.due() == instant{120s});
}

TEST_CASE("nobody waits any more: an off ends when the cluster counts on it, whatever its agent asks for") {
  auto r = off(0);
  r.timeout = 60s;
  r.gate = 20s;
  carrier c{r};
  CHECK(c.core.cancel().empty());
  CHECK(c.core.due() == instant{120s});
}

TEST_CASE("a target with two plugs is off when both are") {
  auto r = off(1);
  r.plugs = 2;
  carrier c{r};
  for (const auto& how : {good, good, is_off, is_on}) c.answer(how);
  c.pause_over();
  for (const auto& how : {good, good, is_off, is_off}) c.answer(how);
  CHECK(c.said == "off off#1 status status#1 off off#1 status status#1 over:reached");
  r.what = aim::on;
  carrier d{r};
  d.answer(good);
  d.answer(good);
  CHECK(d.said == "on on#1 over:reached");
  r.what = aim::confirm_off;
  carrier e{r};
  e.answer(is_off);
  e.answer(is_on);
  CHECK(e.said == "status status#1 over:failed the node is powered on again");
}

TEST_CASE("answers of another call are ignored, also after the end") {
  carrier c{off(0)};
  CHECK(c.core.answered(c.now, c.number + 1, is_off).empty());
  c.answer(good);
  CHECK(c.core.answered(c.now, c.number - 1, is_off).empty());
  c.answer(is_off);
  CHECK(c.core.answered(c.now, c.number, is_on).empty());
  CHECK(c.core.tick(c.now + 1h).empty());
}

TEST_CASE("status: 0 is on, 2 is off only if it says so, all else is unknown") {
  CHECK(read_status(is_on).is == power::on);
  CHECK(read_status(is_off).is == power::off);
  for (const char* off : {"status: off", "OFF", "logged in\r\nStatus:  OFF \r\n"})
    CHECK(read_status(exited{2, false, off, ""}).is == power::off);
  for (const char* no :
       {"", "Status: ON\n", "offline", "action: on, off, reboot\n", "-o on|off\n", "could not turn\nit off\n"}) {
    auto read = read_status(exited{2, false, no, "usage: fence_x [-h]"});
    CHECK(read.is == power::unknown);
    CHECK(read.why == "exit code 2, but the output does not contain OFF: usage: fence_x [-h]");
  }
  CHECK(read_status(exited{2, true, "Status: OFF", ""}).is == power::unknown);
  CHECK(read_status(exited{1, false, "Status: OFF", "no\x1b login\n\nat all"}).why ==
        "exit code 1: no\xef\xbf\xbd login; at all");
  CHECK(read_status(not_started{2, "x: gone"}).why == "x: gone");
  CHECK(read_status(stuck{"1 of f/1 alive"}).why == "stuck: 1 of f/1 alive");
}

namespace {

// "plug<port" is one that obsoletes another, "port!" a deprecated one, "delay=3" one with a default.
agents::metadata describing(std::initializer_list<std::string_view> parameters) {
  agents::metadata m;
  for (auto each : parameters) {
    parameter p;
    p.name = each.substr(0, each.find_first_of("<!="));
    if (auto old = each.find('<'); old != each.npos) p.replaces.emplace_back(each.substr(old + 1));
    if (auto usual = each.find('='); usual != each.npos) p.usual = each.substr(usual + 1);
    p.deprecated = each.ends_with('!');
    m.parameters.push_back(std::move(p));
  }
  return m;
}

} // namespace

TEST_CASE("a call: parameters on standard input, the target under the agent's own name, nothing else") {
  auto m = describing({"port", "ip"});
  call_of c{"/usr/sbin/fence_x",
            action::off,
            "n1",
            "7",
            {{"ip", "10.0.0.1"}, {"password", "a=b"}, {"action", "on"}, {"port", "8"}},
            &m,
            20s,
            5s};
  auto made = call({}, c);
  REQUIRE(made);
  CHECK(made->arguments == std::vector<std::string>{"/usr/sbin/fence_x"});
  CHECK(made->input == "action=off\nip=10.0.0.1\nnodename=n1\npassword=a=b\nport=7\n");
  CHECK(made->timeout == 20s);
  c.what = action::monitor;
  CHECK(call({}, c)->input == "action=monitor\nip=10.0.0.1\npassword=a=b\nport=8\n");
  c.params["password"] = "two\nlines";
  CHECK(call({}, c).error().text ==
        "the value of 'password' has more than one line, which fence agents do not accept");
}

TEST_CASE(
    "no other name of the target is left, which the agent would believe; a node's name of its own is the operator's") {
  auto m = describing({"plug<port", "port!", "uuid"});
  call_of c{"/x", action::off, "n1", "7", {{"port", "8"}, {"uuid", "9"}}, &m, 20s, 5s};
  CHECK(call({}, c)->input == "action=off\nnodename=n1\nplug=7\n");
  auto pve = describing({"plug<port", "nodename"});
  c.params = {{"nodename", "pve1"}};
  c.described = &pve;
  CHECK(call({}, c)->input == "action=off\nnodename=pve1\nplug=7\n");
}

TEST_CASE("an agent is told old names of parameters as it knows them") {
  auto both = describing({"ip<ipaddr", "ipaddr!", "username<login"});
  call_of c{"/x", action::monitor, "", "", {{"ipaddr", "1"}, {"login", "root"}, {"other", "2"}}, &both, 20s, 5s};
  CHECK(call({}, c)->input == "action=monitor\nipaddr=1\nother=2\nusername=root\n");
  c.params["username"] = "admin";
  CHECK(call({}, c)->input == "action=monitor\nipaddr=1\nother=2\nusername=admin\n");
}

TEST_CASE("who logs in by ssh, with nothing to do it with, takes the machine's own key") {
  auto virsh = describing({"plug", "ssh<secure", "secure!", "identity_file", "password<passwd", "passwd!"});
  virsh.parameters[1].usual = "1";
  CHECK(lacks_a_key({}, &virsh));
  for (const char* name : {"password", "passwd", "password_script", "identity_file"})
    CHECK_FALSE(lacks_a_key({{name, "x"}}, &virsh));
  CHECK_FALSE(lacks_a_key({{"secure", "0"}}, &virsh));
  auto telnet = describing({"plug", "ssh", "identity_file"}), web = describing({"plug", "ssh=1"});
  CHECK_FALSE(lacks_a_key({}, &telnet));
  CHECK(lacks_a_key({{"ssh", "1"}}, &telnet));
  CHECK_FALSE(lacks_a_key({}, &web));
  auto folder = std::filesystem::temp_directory_path() / ("troupe-own-key-" + std::to_string(::getpid()));
  std::filesystem::create_directories(folder);
  CHECK(own_key(folder).empty());
  std::ofstream{folder / "id_ed25519"};
  CHECK(own_key(folder) == folder / "id_ed25519");
  std::ofstream{folder / "id_rsa"};
  CHECK(own_key(folder) == folder / "id_rsa");
  std::filesystem::remove_all(folder);
  call_of c{"/x", action::monitor, "", "", {}, &virsh, 20s, 5s};
  auto key = own_key();
  CHECK(call({}, c)->input == "action=monitor\n" + (key.empty() ? "" : "identity_file=" + key + "\n"));
}

TEST_CASE("how an agent calls its target") {
  auto called = [](std::initializer_list<std::string_view> parameters) {
    auto m = describing(parameters);
    auto names = target_names_of(&m);
    for (const auto& other : names.others) names.name += "," + other;
    return names.name;
  };
  CHECK(called({}) == "nodename");
  CHECK(called({"uuid"}) == "uuid");
  CHECK(called({"port"}) == "port");
  CHECK(called({"port!", "plug"}) == "plug,port");
  CHECK(called({"plug", "port"}) == "plug"); // whatever else a port is
  CHECK(called({"plug<port", "port!", "uuid"}) == "plug,port,uuid");
  CHECK(target_names_of(nullptr).name == "plug");
}

TEST_CASE("what a device calls a node: its plug, then the parameter of a device with one target, then its name") {
  config::fence_device d;
  d.targets = {node_name{"n1"}};
  auto m = describing({"plug<port", "port!"});
  auto plugs = [&] { return plugs_of(d, node_name{"n1"}, &m); };
  using list = std::vector<std::string>;
  CHECK(plugs() == list{"n1"});
  d.params["port"] = "server-17";
  CHECK(plugs() == list{"server-17"});
  d.plugs[node_name{"n1"}] = "2, 3";
  CHECK(plugs() == list{"2", "3"});
  d.params["plug_separator"] = "+";
  CHECK(plugs() == list{"2, 3"});
  d.plugs.clear();
  d.targets.push_back(node_name{"n2"});
  CHECK(plugs() == list{"n1"}); // one name cannot mean both
}

TEST_CASE("nodename names the plug where nothing else does, unless the agent knows another thing by it") {
  config::fence_device d;
  d.targets = {node_name{"n1"}};
  d.params["nodename"] = "server-17";
  auto plug = [&](std::initializer_list<std::string_view> parameters) {
    auto m = describing(parameters);
    return plugs_of(d, node_name{"n1"}, &m).at(0);
  };
  CHECK(plug({"plug", "nodename"}) == "server-17");
  CHECK(plug({"plug"}) == "server-17");
  CHECK(plug({"plug", "pve_node<nodename", "nodename!"}) == "n1");
  d.params["plug"] = "4";
  CHECK(plug({"plug", "nodename"}) == "4");
}

TEST_CASE("how long an agent itself waits, by the configuration, else by its own defaults") {
  auto m = describing({"login_timeout=5", "shell_timeout=3", "power_wait=0", "power_timeout=150", "delay=3"});
  auto asked = times_of({}, &m);
  CHECK((asked.call == 158s && asked.delay == 3s));
  asked = times_of({{"power_timeout", "20"}, {"power_wait", "x"}, {"delay", "10"}}, &m);
  CHECK((asked.call == 28s && asked.delay == 10s));
  CHECK(times_of({{"power_timeout", "240"}}, nullptr).call == 240s);
  CHECK(times_of({{"power_timeout", "999999"}}, nullptr).call == longest_asked);
}

TEST_CASE("what switches no power proves no death, by what it says of itself, or by its name") {
  auto acts = [](std::initializer_list<const char*> names, bool lets_in = false) {
    agents::metadata m;
    for (const auto* name : names) {
      described_action a;
      a.name = name;
      a.automatic = lets_in && a.name == "on";
      m.actions.push_back(a);
    }
    return m;
  };
  auto power = acts({"on", "off", "reboot", "status", "monitor"});
  CHECK(no_proof("fence_apc", &power).empty());
  CHECK(no_proof("fence_apc", nullptr).empty());
  CHECK(no_proof("fence_sbd", &power) == "fence_sbd asks a node to reset itself and does not verify the reset");
  for (const char* name : {"fence_dummy", "fence_crosslink", "fence_evacuate"})
    CHECK_FALSE(no_proof(name, &power).empty());
  auto storage = acts({"on", "off", "status"}, true);
  CHECK(no_proof("fence_ours", &storage) ==
        "fence_ours only cuts off storage or network access, so the node keeps running");
  auto silent = acts({"off", "monitor"});
  CHECK(no_proof("fence_ours", &silent) == "fence_ours cannot report whether a node is off");
  for (const char* name : {"fence_scsi", "fence_mpath", "fence_brocade", "fence_kdump", "fence_heuristics_ping"}) {
    CHECK_FALSE(no_proof(name, nullptr).empty());
    CHECK(no_proof(name, &power).empty()); // another one of that name, which says what it does
  }
  agents::metadata wordless;
  CHECK(no_proof("fence_ours", &wordless).empty());
}

TEST_CASE("agents are looked for by name only") {
  CHECK(candidates({{"/a", "/b"}}, "fence_x") == std::vector<std::string>{"/a/fence_x", "/b/fence_x"});
  CHECK(find({{"/nonexistent", "/none"}}, "fence_x").error().text ==
        "fence_x is not installed (looked for /nonexistent/fence_x, /none/fence_x)");
  for (const char* bad : {"", "sh", "fence_/../../bin/sh", "/usr/sbin/fence_x"}) CHECK_FALSE(find({}, bad));
}

} // namespace troupe::fence_test
