#include "agents/ocf/output.hpp"
#include "agents/systemd/operation.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::systemd_test {

using namespace agents;
using systemd::action;

exited prints(const std::string& output) {
  return {0, false, output, {}};
}
exited says(int status, const std::string& error_output) {
  return {status, false, {}, error_output};
}

// As systemctl shows a service, in an order of its own.
exited unit(const std::string& active, const std::string& sub, const std::string& more = {}) {
  return prints("KillMode=control-group\nResult=success\nExecMainStatus=0\nLoadState=loaded\nActiveState=" + active +
                "\nSubState=" + sub + "\nUnitFileState=disabled\nJob=\nNeedDaemonReload=no\n" + more);
}

// What systemctl shows of several units.
exited both(const exited& one, const exited& other) {
  return prints(one.output + "\n" + other.output);
}
const auto daemon = unit("active", "running");
const auto ending_daemon = unit("deactivating", "stop-sigterm", "Job=4\n");

// Runs an operation against these outcomes: its programs in short words, and what came of it.
struct play {
  explicit play(action what, const std::string& type = "haproxy", std::set<std::string> resources = {})
    : core(what, type, std::make_shared<const std::set<std::string>>(std::move(resources))) {}

  systemd::operation core;
  std::vector<std::string> markers; // the programs that wrote or removed one; then() lets them succeed

  std::string run() const {
    auto all = core.next().arguments;
    if (all[0] == "/usr/bin/timeout") all.erase(all.begin(), all.begin() + 2);
    auto name = all[0].substr(all[0].rfind('/') + 1);
    if (name != "systemctl") return name + " " + all.back();
    std::string out;
    for (std::size_t i = 1; i < all.size(); ++i)
      if (!all[i].starts_with("--property")) out += (out.empty() ? "" : " ") + all[i];
    return out;
  }
  // "-> 7 the reason"; what is run next; "..." before it if the unit is on its way.
  std::string then(const outcome& how) {
    auto told = core.ended(how);
    if (!told && run().find(" /run/troupe/held/") != std::string::npos) {
      markers.push_back(run());
      told = core.ended(exited{});
    }
    if (!told) return (core.on_its_way() ? "... " : "") + run();
    if (auto* n = std::get_if<not_started>(&*told)) return "-> not started: " + n->reason;
    if (std::holds_alternative<stuck>(*told)) return "-> stuck";
    auto& e = std::get<exited>(*told);
    auto reason = ocf::read_error_output(e.error_output).reason;
    return fmt::format("-> {}{}{}", e.status, e.timed_out ? " late" : "", reason.empty() ? "" : " " + reason);
  }
};

constexpr auto stop = "stop haproxy.service";
const std::string look = "show haproxy.service trouped.service";
constexpr auto drop_in = "/run/systemd/system/haproxy.service.d/zz-troupe.conf";

TEST_CASE("names of units") {
  CHECK(systemd::unit_name("haproxy") == "haproxy.service");
  CHECK(systemd::unit_name("haproxy.service") == "haproxy.service");
  CHECK(systemd::unit_name("foo@bar") == "foo@bar.service");
  CHECK(systemd::unit_name("php8.2-fpm") == "php8.2-fpm.service");
  CHECK(systemd::unit_name("libvirtd.socket") == "libvirtd.socket");
}

TEST_CASE("how long systemd waits for a stop") {
  auto of = [](const char* text) { return systemd::read_state(std::string("TimeoutStopUSec=") + text).stop_within; };
  CHECK(of("1min 30s") == std::chrono::seconds{90});
  CHECK(of("500ms") == std::chrono::milliseconds{500});
  CHECK(of("1min 30.500000s") == std::chrono::milliseconds{90'500});
  CHECK(of("1d 1h") == std::nullopt);
  CHECK(of("infinity") == std::nullopt);
  for (const auto* shown : {"TimeoutStopUSec=infinity", "TimeoutUSec=2d", "SendSIGKILL=no\nTimeoutStopUSec=5s"})
    CHECK(systemd::read_state(shown).never_killed);
  CHECK_FALSE(systemd::read_state("TimeoutStopUSec=5s\nSendSIGKILL=yes").never_killed);
}

TEST_CASE("names in a list may be quoted") {
  CHECK(systemd::read_state(R"(ConsistsOf=a.service "b\\x2dc.service")").parts ==
        std::vector<std::string>{"a.service", R"(b\x2dc.service)"});
}

TEST_CASE("a monitor: what runs, what does not, what has failed") {
  auto of = [](const exited& shown, action what = action::monitor) { return play(what).then(shown); };
  CHECK(play(action::monitor).run() == "show haproxy.service");
  CHECK(of(unit("active", "running")) == "-> 0");
  CHECK(of(unit("active", "exited")) == "-> 0");
  CHECK(of(unit("reloading", "reload")) == "-> 0");
  CHECK(of(unit("active", "running", "Job=92\n")) == "-> 0"); // its stop waits for ours
  CHECK(of(unit("inactive", "dead")) == "-> 7 haproxy.service is inactive (dead)");
  CHECK(of(unit("inactive", "dead", "LoadState=not-found\n")) ==
        "-> 5 haproxy.service is not known to systemd on this node");
  CHECK(of(unit("failed", "failed", "Result=exit-code\nExecMainStatus=3\n")) ==
        "-> 1 haproxy.service is in the failed state (exit code 3)");
  CHECK(of(unit("failed", "failed", "Result=timeout\n")) == "-> 1 haproxy.service is in the failed state (timeout)");
  CHECK(of(unit("activating", "auto-restart", "Result=signal\nExecMainStatus=9\n")) ==
        "-> 1 haproxy.service is in the failed state (signal 9)");
}

TEST_CASE("a probe: what has failed does not run, unless something of it is left") {
  CHECK(play(action::probe).then(unit("failed", "failed", "Result=timeout\n")) ==
        "-> 7 haproxy.service is in the failed state (timeout)");
  CHECK(play(action::probe).then(unit("active", "running")) == "-> 0");
  CHECK(play(action::probe).then(unit("failed", "failed", "ControlGroup=/system.slice/haproxy.service\n")) ==
        "... show haproxy.service");
  CHECK(play(action::probe).then(unit("activating", "auto-restart", "Result=signal\nExecMainStatus=9\n")) ==
        "-> 1 haproxy.service is in the failed state (signal 9)");
}

TEST_CASE("what is on its way is looked at again, and when the time is over that is the reason") {
  play p(action::monitor);
  CHECK(p.then(unit("activating", "start-pre")) == "... show haproxy.service");
  CHECK(p.then(unit("deactivating", "stop-sigterm")) == "... show haproxy.service");
  CHECK(p.then(unit("inactive", "dead", "Job=17\n")) == "... show haproxy.service");
  SUBCASE("it comes to something") {
    CHECK(p.then(unit("active", "running")) == "-> 0");
  }
  SUBCASE("it does not") {
    CHECK(p.then(exited{143, true, {}, {}}) == "-> 143 late haproxy.service is inactive, with a job pending");
  }
}

TEST_CASE("systemd does not answer: asked again, and never taken for stopped") {
  for (auto what : {action::start, action::stop, action::monitor, action::probe}) {
    play p(what);
    auto again = "... " + p.run();
    CHECK(p.then(says(1, "Failed to connect to bus: No such file or directory\n")) == again);
    CHECK(p.then(prints("")) == again);
    CHECK(p.then(says(1, "Failed to connect to bus: Host is down\n")) == again);
    CHECK(p.then(exited{143, true, {}, {}}) ==
          "-> 143 late systemd does not respond: Failed to connect to bus: Host is down");
    CHECK(play(what).then(not_started{2, "no systemctl"}) == "-> not started: no systemctl");
    CHECK(play(what).then(stuck{"D state"}) == "-> stuck");
  }
}

TEST_CASE("a start: with a drop-in, and good only when systemd says that it runs") {
  play p(action::start);
  CHECK(p.then(unit("inactive", "dead")) == std::string("install ") + drop_in);
  CHECK(p.core.next().input == "# The cluster runs this unit; trouped removes this file when it stops it.\n"
                               "[Unit]\nBefore=trouped.service\n[Service]\nRestart=no\n");
  CHECK(p.then(exited{}) == "show haproxy.service");
  SUBCASE("systemd reads it by itself") {
    CHECK(p.then(unit("inactive", "dead")) == "start haproxy.service");
  }
  SUBCASE("systemd has to be told") {
    CHECK(p.then(unit("inactive", "dead", "NeedDaemonReload=yes\n")) == "daemon-reload");
    CHECK(p.then(exited{}) == "start haproxy.service");
  }
  SUBCASE("it runs") {
    p.then(unit("inactive", "dead"));
    CHECK(p.then(exited{}) == "show haproxy.service");
    CHECK(p.then(unit("active", "running")) == "-> 0");
  }
  SUBCASE("systemctl was content, and its program has ended") {
    p.then(unit("inactive", "dead"));
    p.then(exited{});
    CHECK(p.then(unit("failed", "failed", "Result=exit-code\nExecMainStatus=203\n")) ==
          "-> 1 haproxy.service failed to start (exit code 203); see `journalctl -u haproxy.service`");
  }
  SUBCASE("systemctl says why not") {
    p.then(unit("inactive", "dead"));
    p.then(
        says(1, "Job for haproxy.service failed because a timeout was exceeded.\nSee \"systemctl status\" for it.\n"));
    CHECK(p.then(unit("failed", "failed", "Result=timeout\n")) ==
          "-> 1 haproxy.service failed to start (timeout); see `journalctl -u haproxy.service`");
  }
}

TEST_CASE("a start that cannot begin") {
  play p(action::start);
  SUBCASE("no such unit: nothing is written") {
    CHECK(p.then(unit("inactive", "dead", "LoadState=not-found\n")) ==
          "-> 5 haproxy.service is not known to systemd on this node");
  }
  SUBCASE("no drop-in: systemd might restart it beside the cluster") {
    p.then(unit("inactive", "dead"));
    CHECK(p.then(says(1, "install: no space left\n")) == "-> 1 install: no space left");
  }
}

TEST_CASE("what is no service has no Restart=") {
  play p(action::start, "web.socket");
  p.then(unit("inactive", "dead"));
  CHECK(p.core.next().input.ends_with("[Unit]\nBefore=trouped.service\n"));
}

TEST_CASE("a stop: good when systemd says so, whatever systemctl said; then the drop-in goes") {
  play p(action::stop);
  CHECK(p.run() == look);
  CHECK(p.then(both(unit("active", "running"), daemon)) == stop);
  CHECK(p.then(says(1, "Remote peer disconnected\n")) == "show haproxy.service");
  SUBCASE("inactive") {
    CHECK(p.then(unit("inactive", "dead")) == std::string("rm ") + drop_in);
    CHECK(p.then(exited{}) == "show haproxy.service");
    SUBCASE("unloaded") {
      CHECK(p.then(unit("inactive", "dead")) == "-> 0");
    }
    SUBCASE("still loaded") {
      CHECK(p.then(unit("inactive", "dead", "NeedDaemonReload=yes\n")) == "daemon-reload");
      CHECK(p.then(says(1, "busy")) == "-> 0");
    }
    SUBCASE("no time is left: it is stopped all the same") {
      CHECK(p.then(exited{143, true, {}, {}}) == "-> 0");
    }
  }
  SUBCASE("failed, and nothing is left") {
    CHECK(p.then(unit("failed", "failed", "Result=timeout\n")) == std::string("rm ") + drop_in);
  }
  SUBCASE("failed, and it cannot be killed") {
    CHECK(p.then(unit("failed", "failed", "ControlGroup=/system.slice/haproxy.service\n")) == "... " + look);
    CHECK(p.then(exited{143, true, {}, {}}) ==
          "-> 143 late haproxy.service is failed, but still has processes; Remote peer disconnected");
  }
  SUBCASE("failed, and what is left is to outlive it") {
    CHECK(p.then(unit("failed", "failed", "KillMode=process\nControlGroup=/system.slice/haproxy.service\n")) ==
          std::string("rm ") + drop_in);
  }
  SUBCASE("failed, and its main process could not be killed") {
    CHECK(p.then(unit("failed", "failed", "KillMode=process\nResult=timeout\nControlGroup=/x\n")) == "... " + look);
  }
  SUBCASE("nothing is killed, and something lives on") {
    CHECK(p.then(unit("inactive", "dead", "KillMode=none\nControlGroup=/x\n")) == "... " + look);
  }
  SUBCASE("it runs on: the order was lost, or somebody has started it again, or it takes its time") {
    for (const auto& now : {unit("active", "running"), unit("activating", "auto-restart"),
                            unit("deactivating", "stop-sigterm"), unit("inactive", "dead", "Job=17\n")}) {
      CHECK(p.then(now) == "... " + look);
      CHECK(p.then(both(now, daemon)) == stop);
      CHECK(p.then(exited{}) == "show haproxy.service");
    }
    SUBCASE("and is heard") {
      CHECK(p.then(unit("inactive", "dead")) == std::string("rm ") + drop_in);
    }
    SUBCASE("to the end") {
      p.then(unit("active", "running"));
      CHECK(p.then(exited{143, true, {}, {}}) == "-> 143 late haproxy.service is active (running)");
    }
  }
}

TEST_CASE("a stop whose first order takes all of its time says what runs") {
  play p(action::stop);
  p.then(both(unit("active", "running"), daemon));
  CHECK(p.then(exited{143, true, {}, {}}) == "-> 143 late haproxy.service is active (running)");
}

// As Debian's postgresql.service and postfix.service are.
const auto shell = unit("active", "exited", "ConsistsOf=haproxy@main.service\n");
const auto empty_shell = unit("inactive", "dead", "ConsistsOf=haproxy@main.service\n");

TEST_CASE("a stop is good only when all that the unit stands for is down") {
  play p(action::stop);
  CHECK(p.then(both(shell, daemon)) == "show haproxy.service haproxy@main.service trouped.service");
  CHECK(p.then(both(both(shell, unit("active", "running", "RequiredBy=proxy.target web.service\n")), daemon)) ==
        "show haproxy.service haproxy@main.service proxy.target web.service trouped.service");
  auto all = [](const exited& one, const exited& part, const exited& target, const exited& needs) {
    return both(both(both(one, part), target), needs);
  };
  auto up = unit("active", "running"), target = unit("active", "active"), down = unit("inactive", "dead");
  const std::string four = "haproxy.service haproxy@main.service proxy.target web.service";
  SUBCASE("systemd knows their order") {
    CHECK(p.then(both(all(shell, up, target, down), daemon)) == "stop haproxy.service haproxy@main.service");
    CHECK(p.then(exited{}) == "show " + four);
    SUBCASE("a part runs on") {
      CHECK(p.then(all(empty_shell, up, target, down)) == "... show " + four + " trouped.service");
      CHECK(p.then(both(all(empty_shell, up, target, down), daemon)) == "stop haproxy.service haproxy@main.service");
      CHECK(p.then(exited{143, true, {}, {}}) == "-> 143 late haproxy.service is inactive (dead), but "
                                                 "haproxy@main.service is active (running)");
    }
    SUBCASE("another part has come up meanwhile") {
      auto now = unit("inactive", "dead", "ConsistsOf=haproxy@main.service haproxy@new.service\n");
      CHECK(p.then(all(now, down, target, down)) == "show " + four + " haproxy@new.service");
      CHECK(p.then(both(all(now, down, target, down), up)) ==
            "... show " + four + " haproxy@new.service trouped.service");
    }
    SUBCASE("all are down: a target is no program") {
      CHECK(p.then(all(empty_shell, down, target, down)) == std::string("rm ") + drop_in);
    }
  }
  SUBCASE("systemd has their stops wait for the daemon's: no order counts, and nobody stops by himself") {
    CHECK(p.then(both(all(shell, up, target, up), ending_daemon)) ==
          "stop --job-mode=ignore-dependencies haproxy.service haproxy@main.service web.service");
  }
}

TEST_CASE("a unit that is down while a part of it runs has not stopped") {
  for (auto what : {action::probe, action::monitor}) {
    play p(what);
    CHECK(p.then(empty_shell) == "show haproxy.service haproxy@main.service");
    SUBCASE("it runs") {
      CHECK(p.then(both(empty_shell, unit("active", "running"))) ==
            "-> 1 haproxy.service is inactive (dead), but haproxy@main.service is active (running)");
    }
    SUBCASE("it does not") {
      CHECK(p.then(both(empty_shell, unit("inactive", "dead"))) == "-> 7 haproxy.service is inactive (dead)");
    }
  }
}

TEST_CASE("a socket does not run, and is stopped all the same") {
  auto listens = unit("active", "listening");
  auto down = unit("inactive", "dead", "ConsistsOf=haproxy.socket\n");
  play probe(action::probe), stopped(action::stop);
  probe.then(down);
  CHECK(probe.then(both(down, listens)) == "-> 7 haproxy.service is inactive (dead)");
  stopped.then(both(down, daemon));
  CHECK(stopped.then(both(both(down, listens), daemon)) == "stop haproxy.socket haproxy.service");
  stopped.then(exited{});
  CHECK(stopped.then(both(down, listens)) == "... show haproxy.service haproxy.socket trouped.service");
}

TEST_CASE("a unit without a process is as healthy as what it stands for") {
  play p(action::monitor);
  CHECK(p.then(shell) == "show haproxy.service haproxy@main.service");
  auto failed = unit("failed", "failed", "Result=exit-code\nExecMainStatus=1\n");
  SUBCASE("it runs") {
    CHECK(p.then(both(shell, unit("active", "running"))) == "-> 0");
  }
  SUBCASE("it has failed") {
    CHECK(p.then(both(shell, failed)) ==
          "-> 1 haproxy.service is active (exited), but haproxy@main.service is in the failed state (exit code 1)");
  }
  SUBCASE("nothing was to run") {
    CHECK(p.then(both(shell, unit("inactive", "dead"))) == "-> 0");
  }
  SUBCASE("the one that it starts has ended") {
    CHECK(p.then(both(shell, unit("inactive", "dead", "WantedBy=haproxy.service\nConditionResult=yes\n"))) ==
          "-> 1 haproxy.service is active (exited), but haproxy@main.service is inactive (dead)");
  }
}

TEST_CASE("one of two parts is down") {
  auto verdict = [](const char* own_state, const char* active, const std::string& more) {
    const auto two = unit("active", own_state, "ConsistsOf=a.service b.service\n");
    play p(action::monitor);
    p.then(two);
    return p.then(both(both(two, unit("active", "running")), unit(active, active, more))).substr(0, 4);
  };
  const std::string required = "RequiredBy=haproxy.service\n", wanted = "WantedBy=haproxy.service\n";
  const std::string ran = "ConditionResult=yes\n";
  for (const auto* own_state : {"exited", "running"}) {
    CHECK(verdict(own_state, "failed", "") == "-> 0"); // the unit has not started it
    CHECK(verdict(own_state, "failed", required) == "-> 1");
    CHECK(verdict(own_state, "failed", "RequiredBy=a.service\n") == "-> 1");
    CHECK(verdict(own_state, "inactive", required + ran) == "-> 1");
    CHECK(verdict(own_state, "inactive", required) == "-> 0"); // a condition has skipped it
    CHECK(verdict(own_state, "inactive", required + ran + "Type=oneshot\n") == "-> 0");
    CHECK(verdict(own_state, "inactive", wanted + ran) == "-> 0");
  }
  CHECK(verdict("exited", "failed", wanted) == "-> 1");
  CHECK(verdict("running", "failed", wanted) == "-> 0");
}

TEST_CASE("a stop includes the unit's triggers, unless they are resources") {
  const auto triggered = unit("active", "running", "TriggeredBy=haproxy.socket\n");
  play p(action::stop), beside(action::stop, "haproxy", {"haproxy.socket"});
  p.then(both(triggered, daemon));
  CHECK(p.then(both(both(triggered, unit("active", "listening")), daemon)) == "stop haproxy.socket haproxy.service");
  CHECK(beside.then(both(triggered, daemon)) == stop);
}

TEST_CASE("a start includes only the triggers that are enabled") {
  const auto down = unit("inactive", "dead"), triggered = unit("inactive", "dead", "TriggeredBy=a.socket b.socket\n");
  play p(action::start);
  p.then(triggered);
  p.then(both(both(triggered, down), unit("inactive", "dead", "UnitFileState=enabled\n")));
  p.then(exited{});
  CHECK(p.then(down) == "start b.socket haproxy.service");
}

TEST_CASE("parts are ordered before the daemon once, and never into a cycle") {
  auto next = [](const std::string& of_part) {
    play p(action::monitor);
    p.core.adopt();
    p.then(shell);
    return p.then(both(shell, unit("active", "running", of_part)));
  };
  CHECK(next("DropInPaths=\n") == "install /run/systemd/system/haproxy@main.service.d/zz-troupe-order.conf");
  CHECK(next("DropInPaths=/run/zz-troupe-order.conf\n") == "-> 0");
  CHECK(next("After=basic.target multi-user.target\n") == "-> 0");
}

TEST_CASE("a unit that follows the daemon through others gets no order before it") {
  for (const bool is_cycle : {true, false}) {
    play p(action::start);
    CHECK(p.then(unit("inactive", "dead", "After=basic.target agent.service\n")) == "show -- agent.service");
    CHECK(p.then(prints("After=cloud-final.service\n")) == "show -- cloud-final.service");
    CHECK(p.then(prints(is_cycle ? "After=multi-user.target\n" : "After=basic.target\n")) ==
          std::string("install ") + drop_in);
    CHECK((p.core.next().input.find("Before=") == std::string::npos) == is_cycle);
  }
}

TEST_CASE("a timer does not catch up on its job") {
  play p(action::start, "job.timer");
  p.then(unit("inactive", "dead"));
  CHECK(p.core.next().input.ends_with("[Timer]\nPersistent=false\n"));
}

TEST_CASE("the marker has the unit's real name, and follows starts, stops and probes") {
  using lines = std::vector<std::string>;
  const std::string gated = "Id=real.service\nDropInPaths=/run/zz-troupe-gate.conf /run/zz-troupe.conf\n";
  const auto up = unit("active", "running", gated), down = unit("inactive", "dead", gated);
  const lines written{"install /run/troupe/held/real.service"}, removed{"rm /run/troupe/held/real.service"};
  auto markers = [](action what, const exited& shown, bool in_maintenance = false) {
    play p(what);
    if (!in_maintenance) p.core.adopt();
    p.then(shown);
    return p.markers;
  };
  CHECK(markers(action::start, down) == written);
  CHECK(markers(action::stop, both(up, daemon)) == removed);
  CHECK(markers(action::probe, up) == written);
  CHECK(markers(action::probe, up, true) == written);
  CHECK(markers(action::probe, down) == removed);
  CHECK(markers(action::probe, down, true).empty());
  CHECK(markers(action::monitor, down).empty());
}

TEST_CASE("a start waits a little for a resource that it requires, and then names it") {
  play p(action::start, "haproxy", {"haproxy.service", "data.mount"});
  const auto down = unit("inactive", "dead", "Requires=data.mount sysinit.target\n");
  const auto gated = unit("inactive", "dead", "DropInPaths=/run/zz-troupe-gate.conf\n");
  for (int i = 0; i < systemd::max_waits_for_needed; ++i) {
    CHECK(p.then(down) == "show -- data.mount");
    CHECK(p.then(gated) == "... show haproxy.service");
  }
  p.then(down);
  CHECK(p.then(gated) == std::string("install ") + drop_in);
  p.then(exited{});
  CHECK(p.then(down) == "start haproxy.service");
  p.then(says(1, "A dependency job for haproxy.service failed.\n"));
  CHECK(p.then(down).starts_with("-> 1 haproxy.service requires data.mount, whose resource does not run on this node"));
}

TEST_CASE("a unit with a broken part is alive, and a failed unit is not") {
  play broken(action::probe), failed(action::probe);
  broken.then(shell);
  CHECK(broken.then(both(shell, unit("failed", "failed"))).starts_with("-> 1"));
  CHECK(broken.core.was_seen_alive());
  failed.then(unit("activating", "auto-restart"));
  CHECK_FALSE(failed.core.was_seen_alive());
}

TEST_CASE("a stop that takes too long names the unit that it waits for") {
  const auto needed = unit("active", "running", "RequiredBy=report.service\n");
  play p(action::stop);
  p.then(both(needed, daemon));
  p.then(both(both(needed, unit("active", "running")), daemon));
  p.then(exited{});
  p.then(both(needed, unit("deactivating", "stop")));
  CHECK(p.then(exited{143, true, {}, {}}) ==
        "-> 143 late the stop of haproxy.service waits for report.service, which is still deactivating (stop)");
}

TEST_CASE("a part is shared only with an active unit that starts it") {
  const auto stopped = unit("inactive", "dead", "Id=haproxy.service\nConsistsOf=ship.service\n");
  auto probed = [&](const std::string& of_part, const exited& other) {
    const auto part = unit("active", "running", "PartOf=haproxy.service b.service\n" + of_part);
    play p(action::probe);
    p.then(stopped);
    CHECK(p.then(both(stopped, part)) == "show haproxy.service ship.service b.service");
    return p.then(both(both(stopped, part), other)).substr(0, 4);
  };
  CHECK(probed("WantedBy=b.service\n", unit("active", "running")) == "-> 7");
  CHECK(probed("WantedBy=b.service\n", unit("inactive", "dead")) == "-> 1");
  CHECK(probed("", unit("active", "running")) == "-> 1");
}

TEST_CASE("a stop that spares a shared part names the other units in their order") {
  const auto main = unit("active", "running", "Id=haproxy.service\nConsistsOf=ship.service\nRequiredBy=web.service\n");
  const auto ship = unit("active", "running", "PartOf=haproxy.service b.service\nWantedBy=b.service\n");
  const auto three = both(both(main, ship), unit("active", "running", "Id=web.service\nAfter=haproxy.service\n"));
  play p(action::stop);
  p.then(both(main, daemon));
  p.then(both(three, daemon));
  CHECK(p.then(both(both(three, unit("active", "running")), daemon)) ==
        "stop --job-mode=ignore-requirements web.service haproxy.service");
}

TEST_CASE("a unit that has exited with an error is quoted") {
  play p(action::monitor);
  CHECK(p.then(unit("failed", "failed", "Result=exit-code\nExecMainStatus=1\nInactiveExitTimestamp=today\n")) ==
        "journalctl _SYSTEMD_UNIT=haproxy.service");
  const std::string reason = "-> 1 haproxy.service is in the failed state (exit code 1)";
  SUBCASE("two lines") {
    CHECK(p.then(prints("test failed\nline 7 is wrong\n")) == reason + ": line 7 is wrong; test failed");
  }
  SUBCASE("no journal") {
    CHECK(p.then(not_started{2, "no journalctl"}) == reason);
  }
}

} // namespace troupe::systemd_test
