"""A wrong plug proves nothing, a failed power-on is retried, and no node loses power without need."""
import threading

import pytest

from lab.events import events

# Its state is in /run, so a reboot ends both the resource and the fault.
AGENT = """#!/bin/sh
state=/run/$OCF_RESOURCE_INSTANCE.state
case $1 in
meta-data) echo '<resource-agent name="volume"><parameters/><actions>
  <action name="start"/><action name="stop"/><action name="monitor"/></actions></resource-agent>' ;;
start) [ ! -e /run/broken ] && touch "$state" ;;
stop) [ ! -e /run/broken ] && rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7 ;;
esac
"""
RESOURCES = """
[resource.db]
agent = "ocf:plugs:volume"
[resource.new]
agent = "ocf:plugs:volume"
target = "stopped"
[[location]]
resource = "db"
node = "{}"
score = 100
"""


def hosts_of_db(lab):
    return [n.name for n in lab.up() if n.machine.path("/run/db.state").exists()]


def switched(lab, action):
    return [plug for _, done, plug in lab.power.acts if done == action]


def intercept(lab, answer):
    """`answer(action, plug)` returns what the power strip says instead, or None."""
    act = lab.power.act
    lab.power.act = lambda action, plug: answer(action, plug) or act(action, plug)


def wait_for_finding(lab, kind, node):
    return lab.wait(kind, lambda: lab["n1"].findings(kind, node=node), 60)


@pytest.fixture
def form(make_lab, tmp_path):
    agent = tmp_path / "plugs/volume"
    agent.parent.mkdir()
    agent.write_text(AGENT)
    agent.chmod(0o755)

    def make(names=("n1", "n2", "n3")):
        lab = make_lab(names=names, resource_agents=[tmp_path])
        lab.form(lab.config(RESOURCES.format(names[-1]), late_margin="2s"))
        lab.wait("db runs", lambda: hosts_of_db(lab) == [names[-1]])
        lab.wait("all nodes vote", lambda: "survives" in lab["n1"].troupe("status").out)
        return lab
    return make


def test_a_node_that_answers_after_its_power_off_is_not_fenced(form):
    lab, calls, miswired = form(), [], [True]

    def other_machine(action, plug):
        if plug != "n3" or not miswired:
            return None
        if action != "status":
            calls.append(action)
            return 0, "Success"
        return (2, "Status: OFF") if calls[-1:] == ["off"] else (0, "Status: ON")
    intercept(lab, other_machine)
    answer = lab["n1"].troupe("fence", "n3")
    assert answer.status == 1 and "n3 was not fenced" in answer.err, answer
    wait_for_finding(lab, "plug-not-connected", "n3")
    assert not lab["n1"].says()["cluster"]["directives"]
    lab.wait("the other machine has power", lambda: calls == ["off", "on"])
    assert not events(lab["n1"], "fenced")
    lab.wait("db runs on n3", lambda: hosts_of_db(lab) == ["n3"] and lab.holders() == {"db": ["n3"]})
    assert len(events(lab["n1"], "fence_started")) == 1

    miswired.clear()
    lab.wait("a new request is accepted", lambda: lab["n1"].troupe("fence", "n3", "--no-settle").status == 0)
    lab.wait("the plug is trusted", lambda: not lab["n1"].findings("plug-not-connected"))
    assert switched(lab, "off") == ["n3"]


@pytest.mark.slow
def test_both_of_two_swapped_plugs_are_distrusted(form):
    lab = form()
    tested = next(name for name in ("n1", "n2") if name != lab.leader())
    other = "n3" if lab.leader() != "n3" else "n2"
    act = lab.power.act
    lab.power.act = lambda action, plug: act(action, {tested: other, other: tested}.get(plug, plug))
    asked, boots = lab[lab.leader()], lab[other].machine.boots
    asked.order("fence", tested, "--no-settle")
    lab.wait("the other node has rebooted", lambda: lab[other].machine.boots > boots and lab[other].machine.on())
    lab.wait("its plug is distrusted", lambda: asked.findings("plug-swapped", node=other), 60)
    assert asked.findings("plug-not-connected", node=tested)
    assert not events(asked, "fenced")


@pytest.mark.parametrize("names", [("n1", "n2", "n3"), ("n1", "n2")], ids=len)
@pytest.mark.slow
def test_a_plug_that_reads_off_proves_nothing_until_it_reads_on(form, names):
    lab, target, unused = form(names), names[-1], [True]
    intercept(lab, lambda action, plug: (2, "Status: OFF") if unused and (action, plug) == ("status", target) else None)
    assert lab["n1"].troupe("device", "test").status == 1
    wait_for_finding(lab, "plug-reads-off", target)
    lab[target].machine.crash()
    lab.wait("fencing fails", lambda: "known to be wrong" in lab["n1"].troupe("status").out, 60)
    assert not switched(lab, "off") and not hosts_of_db(lab)

    unused.clear()
    lab[target].machine.boot()
    lab.wait("the plug is trusted", lambda: hosts_of_db(lab) and not lab["n1"].findings("plug-reads-off"), 90)


def test_a_power_on_outlives_its_executor(form):
    lab, busy = form(), [True]
    intercept(lab, lambda action, plug: (1, "busy") if busy and (action, plug) == ("on", "n3") else None)
    lab["n3"].machine.crash()
    assert "busy" in str(wait_for_finding(lab, "power-on-failing", "n3"))
    lab[lab.leader()].machine.crash()
    busy.clear()
    lab.wait("n3 is on", lab["n3"].machine.on, 60)


@pytest.mark.slow
def test_the_first_failed_call_is_shown_at_once(form):
    lab, calls, shown = form(), [], threading.Event()

    def fails_and_then_hangs(action, plug):
        if plug == "n3" and (calls or action == "off"):
            calls.append(action)
            return (1, "no route") if len(calls) == 1 or not shown.wait(30) else None
        return None
    intercept(lab, fails_and_then_hangs)
    lab["n3"].machine.crash()
    assert "no route" in str(wait_for_finding(lab, "fence-call-failed", "n3"))
    assert calls.count("off") == 1
    shown.set()
    lab.wait("db fails over", lambda: hosts_of_db(lab))


@pytest.mark.slow
def test_a_debug_start_does_not_fence_its_node(form):
    lab = form()
    lab["n3"].machine.path("/run/broken").touch()
    assert lab["n1"].troupe("debug-start", "new", "--node", "n3").status != 0
    wait_for_finding(lab, "fencing-withheld", "n3")
    assert not switched(lab, "off")


@pytest.mark.slow
def test_a_node_that_returns_with_its_device_keeps_its_power(form):
    lab, calls, linked = form(), [], threading.Event()

    def through_the_link(action, plug):
        if plug != "n3":
            return None
        calls.append(action)
        return None if linked.wait(3) else (1, "no route")
    intercept(lab, through_the_link)
    lab["n3"].cable.cut()
    wait_for_finding(lab, "fencing-failed", "n3")
    calls.clear()
    lab.wait("the device is called again", lambda: calls)
    lab["n3"].cable.mend()
    linked.set()
    # The fault of a target is kept for a minute, and the next check can be up to a minute later.
    lab.wait("the attempt has ended", lambda: lab["n1"].troupe("status").status == 0 and hosts_of_db(lab), 180)
    assert not switched(lab, "off")


@pytest.mark.slow
def test_the_plug_of_a_node_that_stays_off_after_an_outage_is_not_wrong(form):
    lab, readings = form(), []
    for node in lab:
        node.machine.crash()
    intercept(lab, lambda action, plug: readings.append(plug) if action == "status" else None)
    for name in ("n1", "n2"):
        lab[name].machine.boot()
    lab.wait("a node has read the plug three times", lambda: readings.count("n3") >= 5, 90)
    assert not lab["n1"].findings("fence-target-failing")
    assert "fence n3 with power" in lab["n1"].troupe("plan").out
    assert lab["n1"].troupe("device", "test").out.count("(plug n3): off\n") == 2


@pytest.mark.slow
def test_a_device_test_without_quorum_accepts_the_plugs_of_dead_nodes(form):
    lab = form()
    for name in ("n2", "n3"):
        lab[name].machine.crash()
    lab.wait("n1 has no quorum", lambda: lab["n1"].findings("no-quorum"))
    lab.wait("both plugs read off", lambda: lab["n1"].troupe("device", "test").out.count("): off\n") == 2)
    assert not lab["n1"].findings("fence-target-failing")
