"""Nodes never power each other off, and a resource that accepts only a power proof returns after a power cut."""
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

TWO, THREE = ("n1", "n2"), ("n1", "n2", "n3")

# Its state is in /run, so a reboot ends both the resource and the fault.
AGENT = """#!/bin/sh
state=/run/$OCF_RESOURCE_INSTANCE.state
case $1 in
meta-data) echo '<resource-agent name="volume"><parameters/><actions>
  <action name="start"/><action name="stop"/><action name="monitor"/></actions></resource-agent>' ;;
start) touch "$state" ;;
stop) [ ! -e /run/broken ] && rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7; [ ! -e /run/broken ] ;;
esac
"""


def volume(name, node, more=""):
    return (f'[resource.{name}]\nagent = "ocf:order:volume"\nmonitor = {{ interval = "1s" }}\n{more}\n'
            f'[[location]]\nresource = "{name}"\nnode = "{node}"\nscore = 100\n')


def running_on(node):
    return sorted(path.stem for path in node.machine.path("/run").glob("*.state"))


def wait_until_healthy(lab, resources):
    lab.wait("all nodes are healthy", lambda: all(n.machine.on() and n.troupe("status").status == 0 for n in lab), 120)
    lab.wait("each resource runs once", lambda: sorted(r for n in lab for r in running_on(n)) == sorted(resources), 120)


def slow_power_off(lab, seconds):
    """Delays each `off`, which then completes even if its caller is dead.

    Returns a list that gets (target, resources on the target, nodes that are on) for each node that loses power.
    """
    act, seen = lab.power.act, []

    def slowly(action, plug):
        if action == "off" and plug not in lab.power.broken:
            time.sleep(seconds)
            if lab[plug].machine.on():
                seen.append((plug, running_on(lab[plug]), len(lab.up())))
        return act(action, plug)
    lab.power.act = slowly
    return seen


@pytest.fixture
def form(make_lab, tmp_path):
    agent = tmp_path / "order/volume"
    agent.parent.mkdir()
    agent.write_text(AGENT)
    agent.chmod(0o755)

    def make(names, resources):
        lab = make_lab(names=names, resource_agents=[tmp_path])
        lab.form(lab.config("".join(volume(*r) for r in resources), tolerate="3s", late_margin="2s"))
        wait_until_healthy(lab, [r[0] for r in resources])
        lab.wait("all nodes vote", lambda: "survives" in lab["n1"].troupe("status").out)
        return lab
    return make


@pytest.mark.parametrize("names", [TWO, pytest.param(THREE, marks=pytest.mark.slow)], ids=len)
def test_stops_fail_on_all_nodes(form, names):
    lab = form(names, [(f"data-{name}", name) for name in names])
    offs = slow_power_off(lab, 2)
    for node in lab:
        node.machine.path("/run/broken").touch()
    lab.wait("each node is fenced", lambda: {target for target, _, _ in offs} == set(names), 120)
    assert all(nodes_on == len(names) for _, _, nodes_on in offs), offs
    wait_until_healthy(lab, [f"data-{name}" for name in names])


def test_requested_fencing_keeps_quorum(form):
    lab = form(THREE, [("db", "n1")])
    n1 = lab["n1"]
    lab["n3"].order("leave", "--settle")
    assert [w["kind"] for w in n1.troupe("fence", "n2", "--dry-run", "--json").json["warnings"]] == ["gives-up-vote"]
    act, voters_at_off = lab.power.act, []

    def watch(action, plug):
        if action == "off":
            voters_at_off.append([v["node"] for v in n1.says()["cluster"]["voters"]])
        return act(action, plug)
    lab.power.act = watch
    n1.order("fence", "n2", "--settle")
    assert voters_at_off[0] == ["n1"]
    lab.wait("n2 votes again", lambda: len(n1.says()["cluster"]["voters"]) == 2)
    assert running_on(n1) == ["db"]


def test_a_wait_for_fencing_fails_if_the_request_is_cancelled(form):
    lab = form(THREE, [("db", "n2")])
    lab.power.delays["n2"] = 15  # of the reading before the `off`
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(lab["n1"].troupe, "fence", "n2", "--force", "--settle", "--timeout", "25s")
        lab.wait("an attempt has begun", lambda: lab["n3"].says()["cluster"]["fence_attempts"])
        lab["n3"].order("fence", "n2", "--take-back")
    assert waiting.result().status == 1 and "cancelled" in waiting.result().err
    assert running_on(lab["n2"]) == ["db"]


@pytest.mark.slow
def test_daemon_restart_during_a_cut(form):
    lab = form(TWO, [("db", "n1")])
    offs = slow_power_off(lab, 6)
    lab.power.broken.update(TWO)
    lab["n2"].cable.cut()

    def failures():
        return lab["n1"].machine.log.read_text().count("cannot fence n2")

    lab.wait("n1 retries", lambda: failures() >= 2, 120)
    lab["n1"].machine.restart_daemon()
    before = failures()
    lab.wait("the new daemon tries", lambda: failures() > before, 120)
    lab.power.broken.clear()
    lab.wait("one node is fenced", lambda: offs, 120)
    survivor = next(n for n in lab if n.name != offs[0][0])
    lab.wait("db runs on the other node", lambda: lab.holders(survivor) == {"db": [survivor.name]})
    assert f"fencing of {survivor.name} started" not in lab[offs[0][0]].machine.log.read_text()


@pytest.mark.parametrize("names", [TWO, THREE], ids=len)
@pytest.mark.slow
def test_power_only_resource_returns_after_a_power_cut(form, names):
    lab = form(names, [("db", "n1", 'accepts = ["power"]'), ("web", "n1")])
    lab["n1"].order("maintenance", "on", "db")
    offs = slow_power_off(lab, 0)
    for node in lab:
        node.machine.crash()
    lab.boot()
    lab.wait("web runs on n1 again", lambda: running_on(lab["n1"]) == ["web"])
    assert offs == []
    lab["n1"].order("maintenance", "off", "db")
    lab.wait("n1 is fenced", lambda: offs)
    wait_until_healthy(lab, ["db", "web"])
    assert offs == [("n1", [], len(names))]
