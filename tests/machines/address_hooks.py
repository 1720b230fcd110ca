"""The hooks of an address, with real scripts. They write into /run, which each machine has of its own."""
import json
import signal
import subprocess
import time

import pytest

from lab import address_client, machine
from lab.cluster import DEADLINE
from lab.events import actions
from lab.keepalived import inside
from lab.network import Switch

IP = f"{Switch.PREFIX}200"
STATES = ("active", "backup", "fault", "stopped")
TRACK = ('track = { command = ["/usr/bin/test", "!", "-e", "/run/unhealthy"], interval = "200ms", timeout = "20s", '
         'required = true }\n')
NOTE = 'echo "$TROUPE_STATE" >>/run/calls'


@pytest.fixture
def c(make_lab):
    return make_lab()


def hook(script=NOTE, on=STATES, **keys):
    keys = {"on": list(on), "command": ["/bin/sh", "-c", script], **keys}
    return "{ " + ", ".join(f"{key} = {json.dumps(value)}" for key, value in keys.items()) + " }"


def address(*hooks, more="", name="vip", ip=IP):
    return (f'[resource.{name}]\nagent = "troupe:address"\nparams = {{ ip = "{ip}/24" }}\n{more}'
            + (f"hook = [{', '.join(hooks)}]\n" if hooks else ""))


def config(c, resources):
    """The address prefers n1, and then n2."""
    preferences = "".join(f'[[location]]\nresource = "vip"\nnode = "{name}"\nscore = {score}\n'
                          for name, score in (("n1", 2000), ("n2", 1000)))
    return c.config(resources + (preferences if resources else ""), fencing="", tolerate="3s")


def form(c, resources):
    """Adds the address when all nodes have joined, so that n1 is its first holder."""
    c.form(config(c, ""))
    apply(c, resources)
    await_holder(c, "n1")
    return list(c)


def apply(c, resources):
    c["n1"].order("apply", config(c, resources))


def await_holder(c, name):
    c.wait(f"{name} has the address", lambda: address_client.holders(c, IP) == [name])


def add_by_hand(node):
    subprocess.run([*inside(node), "ip", "address", "add", f"{IP}/24", "dev", "eth0"], check=True, timeout=DEADLINE)


def file(node, name):
    return node.machine.path(f"/run/{name}")


def calls(node, name="calls"):
    return file(node, name).read_text().splitlines() if file(node, name).exists() else []


def expect(node, *lines, name="calls"):
    node.cluster.wait(f"{node.name} has run {lines}", lambda: calls(node, name)[-len(lines):] == list(lines))


def start_afresh(*nodes):
    """The holder may have been `backup` before its first start."""
    for node in nodes:
        expect(node, "active" if node.name == "n1" else "backup")
        file(node, "calls").unlink()


def lives(node, pid):
    stat = node.machine.path(f"/proc/{pid}/stat")
    try:
        return stat.read_text().split()[2] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def failures(node):
    return [(each["node"], each["resource"]) for each in node.findings("hook-failed")]


def test_hooks_follow_the_state_of_the_address(c):
    details = 'echo "$TROUPE_RESOURCE $TROUPE_IP $TROUPE_PREVIOUS_STATE" >>/run/details'
    n1, n2, n3 = form(c, address(hook(details, nodes=["n2", "n3"]), hook(), more=TRACK))
    start_afresh(n1, n2, n3)
    assert calls(n3, "details") == [f"vip {IP} "]

    file(n1, "unhealthy").touch()
    expect(n1, "fault")
    expect(n2, "active")
    assert calls(n2, "details")[-1] == f"vip {IP} backup"
    file(n1, "unhealthy").unlink()
    expect(n1, "active")
    expect(n2, "backup")
    assert (calls(n1), calls(n2), calls(n3)) == (["fault", "backup", "active"], ["active", "backup"], [])

    n1.order("stop", "vip")
    expect(n1, "active", "stopped")
    expect(n3, "stopped")
    n1.order("start", "vip")
    expect(n3, "stopped", "backup")
    expect(n1, "active")

    assert n1.machine.signal_daemon(signal.SIGTERM) == 0
    assert calls(n1)[-2:] == ["active", "stopped"]
    expect(n2, "active")
    assert calls(n1, "details") == []


@pytest.mark.slow
def test_a_hanging_hook_is_killed_with_its_children_and_delays_no_move(c):
    n1, n2, _ = form(c, address(hook(f"trap '' TERM; sleep 600 & echo $! >>/run/children; {NOTE}; wait", timeout="1h")))
    expect(n1, "active")
    expect(n2, "backup")
    n1.order("standby", "n1", "--no-settle")
    await_holder(c, "n2")
    moved = time.monotonic()
    expect(n2, "backup", "active")
    assert time.monotonic() - moved < 15
    assert [lives(n2, pid) for pid in calls(n2, "children")] == [False, True]
    expect(n1, "active", "backup")


@pytest.mark.slow
def test_a_failure_is_retried_and_reported_with_the_end_of_its_output(c):
    script = f'{NOTE}; test -e /run/fixed && exit; echo early >&2; seq 100000; echo "refused $2"; exit 3'
    failing = hook(on=["active"], retries=100, command=["/bin/sh", "-c", script, "sh", "--password", "hunter22"])
    n1, n2, _ = form(c, address(failing, hook("echo next >>/run/calls", on=["active"])))
    expect(n1, "active", "active")
    for node in (n1, n2):
        [found] = c.wait(f"{node.name} warns", lambda: node.findings("hook-failed"))
        assert (found["node"], found["resource"]) == ("n1", "vip")
        assert found["cause"].startswith("exit code 3: ") and "; 100000; refused " in found["cause"]
        assert "hunter22" not in node.troupe("status", "--json").out + node.machine.log.read_text()
    file(n1, "fixed").touch()
    expect(n1, "active", "next")
    c.wait("the warning is gone", lambda: n2.says()["health"] == n1.says()["health"] == "ok")
    assert actions(n1, "stop", "vip") == []


@pytest.mark.slow
def test_a_restarted_daemon_repeats_only_an_interrupted_run(c):
    script = f"echo $$ >/run/pid; {NOTE}; if test -e /run/hang; then sleep 600; fi; test ! -e /run/fail"
    n1, n2, n3 = form(c, address(hook(script), more=TRACK))
    start_afresh(n1, n2, n3)
    for name in ("hang", "unhealthy"):
        file(n3, name).touch()
    expect(n3, "fault")
    [pid] = calls(n3, "pid")
    file(n3, "hang").rename(file(n3, "fail"))
    n3.machine.restart_daemon()
    expect(n3, "fault", "fault")
    assert not lives(n3, pid)
    c.wait("n3 warns", lambda: failures(n3))

    for node in (n3, n2):
        node.machine.restart_daemon()
        c.settled()
    c.wait("n3 still warns", lambda: failures(n3))
    n1.order("stop", "vip")
    for node in (n2, n3):
        expect(node, "stopped")
    assert (calls(n2), calls(n3)) == (["stopped"], ["fault", "fault", "stopped"])


@pytest.mark.slow
def test_no_hook_runs_in_maintenance(c):
    n1, n2, n3 = form(c, address(hook(), more=TRACK))
    start_afresh(n1, n2, n3)
    n1.order("maintenance", "on", "--settle")
    file(n3, "unhealthy").touch()
    c.wait("n3 has noticed", lambda: "/usr/bin/test failed" in n3.machine.log.read_text())
    assert n1.machine.signal_daemon(signal.SIGTERM) == 0
    n1.machine.start_daemon()
    c.settled()
    assert calls(n1) + calls(n3) == []
    n1.order("maintenance", "off")
    expect(n3, "fault")
    n1.order("stop", "vip")
    for node in c:
        expect(node, "stopped")
    assert (calls(n1), calls(n2)) == (["stopped"], ["stopped"])


@pytest.mark.slow
def test_a_later_hook_waits_for_a_change_and_runs_after_the_removal(c):
    n1, n2, _ = form(c, address())
    has_it = f'echo "$TROUPE_STATE $(ip -o address show to {IP} | wc -l)" >>/run/calls'
    apply(c, address(hook()))
    apply(c, address(hook(has_it)))
    c.wait("the hooks are known", lambda: all("node/hooks" in node.order("actors").out for node in c))
    assert actions(n1, "stop", "vip") == []
    n1.order("address", "remove", "vip")
    c.wait("the hooks are over", lambda: all("node/hooks" not in node.order("actors").out for node in c))
    assert calls(n1) == calls(n2) == ["stopped 0"]


@pytest.mark.slow
def test_a_new_member_does_not_interrupt_an_active_group(c):
    n1, n2, _ = form(c, address(hook()))
    start_afresh(n1, n2)
    second = address(hook("echo second >>/run/calls", on=["active"]), name="vip2", ip=f"{Switch.PREFIX}201")
    apply(c, address(hook()) + second + '[group.front]\nmembers = ["vip", "vip2"]\n')
    expect(n1, "second")
    n1.order("stop", "vip2", "--settle")
    n1.order("stop", "vip")
    expect(n1, "stopped")
    assert calls(n1) == ["second", "stopped"]


@pytest.mark.slow
def test_an_adopted_address_runs_no_hook_on_its_holder(c):
    c.form(config(c, ""))
    add_by_hand(c["n1"])
    apply(c, address(hook()))
    expect(c["n2"], "backup")
    c.wait("all is well", lambda: c.holders() == {"vip": ["n1"]} and c["n1"].says()["health"] == "ok")
    c["n1"].order("standby", "n1")
    expect(c["n1"], "backup")
    assert calls(c["n1"]) == ["backup"]


@pytest.mark.slow
def test_a_shutdown_waits_for_its_hooks_but_the_move_does_not(c):
    waits = hook(f"{NOTE}; until test -e /run/go; do sleep 0.1; done", on=["stopped"], timeout="1h")
    hangs = hook("echo hangs >>/run/calls; sleep 600", on=["stopped"], timeout="1s", retries=100)
    n1, n2, _ = form(c, address(waits, hangs, hook("echo last >>/run/calls", on=["stopped"])))
    n1.machine.tell(str(int(signal.SIGTERM)))
    await_holder(c, "n2")
    c.wait("n1 only waits for hooks", lambda: "waits for its `stopped` hooks" in n1.troupe("status").err)
    c.settled([n2, c["n3"]])
    file(n1, "go").touch()
    assert n1.machine.expect("ended") == "0"
    assert calls(n1) == ["stopped", "hangs", "last"]


@pytest.mark.slow
def test_a_background_process_survives_later_runs_and_a_restart(c):
    chatters = "(while echo alive && echo alive >&2; do echo >>/run/ticks; sleep 0.1; done) & echo $! >/run/pid"
    n1, _, n3 = form(c, address(hook(chatters, on=["backup"]), hook(f"{NOTE}; sleep 600", timeout="500ms"), more=TRACK))
    expect(n3, "backup")
    [pid] = calls(n3, "pid")
    file(n3, "unhealthy").touch()
    expect(n3, "fault")
    assert n3.machine.signal_daemon(signal.SIGTERM) == 0
    n3.machine.start_daemon()
    expect(n3, "stopped", "fault")
    ticks = len(calls(n3, "ticks"))
    c.wait("it still writes", lambda: len(calls(n3, "ticks")) > ticks + 2)
    assert lives(n3, pid)


@pytest.mark.slow
def test_a_hook_runs_as_its_user_and_a_drill_runs_none(c):
    if not machine.can_change_user():
        pytest.skip("needs to change the user")
    whoami = hook('echo "I am $(id -un), $TROUPE_STATE"; exit 1', on=["active"], user="nobody")
    absent = [hook(on=["fault"], command=["/bin/true"], user="no-such-user"),
              hook(on=["fault"], command=["/no/such/program"]),
              hook(on=["fault"], command=["/elsewhere"], nodes=["n2"]), hook(on=["fault"])]
    n1, _, _ = form(c, address(whoami, *absent))
    c.wait("it has run", lambda: n1.findings("hook-failed", cause="I am nobody, active"))
    checks = [each for each in n1.troupe("drill", "--json").json["checks"]
              if each["check"] == "program" and each["node"] == "n1"]
    assert sorted((each["item"], each["result"]) for each in checks) == [
        ("/bin/sh", "passed"), ("/bin/sh", "passed"), ("/bin/true", "failed"), ("/no/such/program", "failed")]
    assert "user no-such-user does not exist" in n1.troupe("drill").out
    assert calls(n1) == []


@pytest.mark.slow
def test_hooks_run_and_warn_without_quorum(c):
    n1, n2, _ = form(c, address(hook(f"{NOTE}; test $TROUPE_PREVIOUS_STATE != active || test -e /run/unhealthy",
                                     on=["backup"], nodes=["n1"]),
                                hook(on=["active", "fault", "stopped"]), more=TRACK))
    expect(n1, "active")
    address_client.partition(c, "n1")
    expect(n1, "active", "backup")
    expect(n2, "active")
    c.wait("n1 warns", lambda: failures(n1) == [("n1", "vip")])
    file(n1, "unhealthy").touch()
    expect(n1, "backup", "fault")
    c.wait("the warning is gone", lambda: n1.status() and not failures(n1))
    assert n1.machine.signal_daemon(signal.SIGTERM) == 0
    assert calls(n1)[-2:] == ["fault", "stopped"]


@pytest.mark.slow
def test_a_stand_in_runs_its_hooks(make_lab):
    c = make_lab(names=("n1", "n2"))
    c.form(config(c, ""))
    n1, n2 = c
    add_by_hand(n1)
    apply(c, address(hook(), more="pair-failover = true\n"))
    expect(n2, "backup")
    c.wait("n1 has adopted the address", lambda: c.holders() == {"vip": ["n1"]} and n1.says()["health"] == "ok")
    assert calls(n1) == []
    n1.machine.crash()
    expect(n2, "backup", "active")
    assert n2.machine.signal_daemon(signal.SIGTERM) == 0
    assert calls(n2) == ["backup", "active", "stopped"]
    for node in (n2, n1):  # each boots alone, although the log has n1 as the adopted holder
        n2.machine.crash()
        node.machine.boot()
        expect(node, "active")
