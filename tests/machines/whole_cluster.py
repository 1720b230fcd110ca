"""The main job with real processes: three machines, each a PID and a network namespace, services that leave a log of
their starts and stops, and what happens to clusters. Whatever a case does: the log must show that nothing ran twice.
"""
import concurrent.futures
import errno
import pathlib
import random
import signal
import subprocess

import pytest

from lab.cluster import toml
from lab.events import actions, events, indexes
from project import SOURCE

CLONES = ("cache", "worker")


def service(c, name, agent="ocf:troupe:service", more=""):
    return (f'[resource.{name}]\nagent = "{agent}"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
            f'monitor = {{ interval = "1s", timeout = "20s" }}\n{more}')


def services(c, db_on=None, more=""):
    """A service that can refuse to stop, a group of two, a clone."""
    text = service(c, "db", "ocf:troupe-test:stubborn") + service(c, "address") + service(c, "site")
    text += '[group.front]\nmembers = ["address", "site"]\n' + service(c, "cache", more="clone = {}\n")
    if db_on:
        text += f'[[location]]\nresource = "db"\nnode = "{db_on}"\nscore = 1000\n'
    return text + more


def config(c, file="cluster.toml", **how):
    return c.config(services(c, **how), file=file, tolerate="2s", restart_grace="5s", late_margin="1s")


# For cases where somebody is cut off and must not be lost, however slow the machine is.
PATIENT = {"tolerate": "16s", "restart_grace": "5s", "late_margin": "1s"}


def where(c, of="db", node=None):
    """The one node that runs it; None: none does, or something is under way."""
    nodes = (c.holders(node) or {}).get(of, [])
    return nodes[0] if len(nodes) == 1 else None


def all_run(c, nodes=("n1", "n2", "n3"), db_on=None):
    def so():
        h = c.holders()
        return h and set(h) == {"db", "address", "site", "cache"} and h["address"] == h["site"] and (
            h["cache"] == list(nodes) and h["db"][0] in ([db_on] if db_on else nodes) and h["site"][0] in nodes)
    c.wait(f"all services run on {nodes}", so)


def start(c, **how):
    c.form(config(c, **how))
    all_run(c, db_on=how.get("db_on"))


def place_db(c, leads):
    """db runs on the node that leads, or on one that does not: that node."""
    leader = c.leader()
    node = leader if leads else next(n.name for n in c if n.name != leader)
    c[node].order("apply", config(c, db_on=node))
    all_run(c, db_on=node)
    return node


def shots(c):
    """The machines that were switched off, in order."""
    return [name for _, action, name in c.power.acts if action == "off"]


def lost_and_fenced(c, gone):
    """Its services run elsewhere, after a proof and not before; it is back at last."""
    rest = [n for n in c if n.name != gone]
    # Not by `status`: where it would rather run on the other, it goes back as soon as that is there again.
    other = c.wait("db starts elsewhere", lambda: c.run_log.next_start("db", dead=gone))
    assert other != gone

    def story():
        return [indexes(rest[0], "node_lost", node=gone), indexes(rest[0], "fenced", node=gone, result="power"),
                actions(rest[0], "start", "db", node=other)]
    lost, dead, again = c.wait("all of it is told", lambda: all(found := story()) and found)
    assert lost[-1] < dead[-1] < again[-1], (lost, dead, again, rest[0].history())
    assert shots(c) == [gone]
    c.wait("the strip switched it on again", c[gone].machine.on)
    c.settled()
    all_run(c)


@pytest.fixture
def c(make_lab):
    return make_lab(clones=CLONES)


def test_holder_killed(c):
    start(c)
    gone = place_db(c, leads=False)
    c[gone].machine.crash()
    lost_and_fenced(c, gone)


@pytest.mark.slow
def test_holder_that_leads_killed(c):
    start(c)
    gone = place_db(c, leads=True)
    c[gone].machine.crash()
    lost_and_fenced(c, gone)


@pytest.mark.slow
def test_leader_killed_that_does_not_hold_it(c):
    start(c)
    while place_db(c, leads=False) == (leader := c.leader()):
        pass  # another one leads by now
    starts = len(c.run_log.starts("db"))
    c[leader].machine.crash()
    c.wait("it is fenced and back", lambda: shots(c) == [leader] and c[leader].machine.on())
    c.settled()
    all_run(c)
    assert len(c.run_log.starts("db")) == starts


@pytest.mark.slow
def test_holder_cut_off(c):
    """It lives, and its services with it, until it is switched off; nothing starts elsewhere before."""
    start(c)
    gone = place_db(c, leads=False)
    c[gone].cable.cut()
    lost_and_fenced(c, gone)


def test_leader_cut_off(c):
    start(c)
    gone = place_db(c, leads=True)
    c[gone].cable.cut()
    lost_and_fenced(c, gone)


@pytest.mark.slow
def test_apply_where_the_news_has_not_come(c):
    """What is in force there is not so elsewhere: it is no success to apply that."""
    old = c.config(services(c), **PATIENT)
    new = c.config(services(c, more='[resource.extra]\nagent = "ocf:heartbeat:Dummy"\n'), file="new.toml", **PATIENT)
    c.form(old)
    all_run(c)
    leader = c.leader()
    cut, other = [n for n in c if n.name != leader]
    cut.cable.cut()
    version = other.order("apply", new, "--json").json["replaced"]
    with concurrent.futures.ThreadPoolExecutor() as beside:
        asked = beside.submit(cut.troupe, "apply", old, "--version", version, "--wait", "60")
        c.wait("it asks the others", lambda: asked.done() or cut.troupe("actors").out.count("console/") > 1)
        cut.cable.mend()
        done = asked.result()
    assert (done.status, "is not the active version" in done.err) == (1, True)
    assert "extra" in cut.order("config").out


def process_of(c, node, resource):
    return int(c[node].machine.path(f"/run/troupe-service-{resource}").read_text().split()[0])


def by_hand(c, node, resource, action, log=None):
    """As somebody does who works on a service."""
    agent = SOURCE / "agents/resource.d/troupe/service"
    given = [f"OCF_RESOURCE_INSTANCE={resource}", f"OCF_RESKEY_log={log or c.run_log.path}", "OCF_RESKEY_run=/run",
             f"OCF_RESKEY_CRM_meta_on_node={node}"]
    done = subprocess.run(["nsenter", "-t", str(c[node].machine.first), "--net", "--pid", "--mount", "env", *given,
                           agent, action], capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stderr) == (0, "")


def test_started_elsewhere_in_maintenance(c):
    """The cluster finds it there when the maintenance ends, and starts it nowhere else beside it."""
    start(c)
    was = where(c)
    other = next(n.name for n in c if n.name != was)
    c[other].order("maintenance", "on", "db")
    by_hand(c, was, "db", "stop")
    by_hand(c, other, "db", "start")
    c[other].order("maintenance", "off", "db")
    c.wait("it is found", lambda: events(c[other], "probe_result", node=other, resource="db", result="started"))
    c.wait("it runs once", lambda: (w := where(c)) and c.run_log.running().get("db") == [w])


@pytest.mark.slow
def test_started_after_the_first_look(c):
    """By systemd a moment later, or by hand at any time: it is found and ended, soon by itself, at once by a cleanup."""
    start(c)
    holder = where(c)
    other = next(n for n in c if n.name != holder)
    for times in (1, 2):
        by_hand(c, other.name, "db", "start", log=c.folder / "by-hand.log")
        if times == 2:
            other.order("cleanup", "db")
        c.wait("it was stopped there", lambda: len(actions(other, "stop", "db", node=other.name)) == times, limit=120)
        c.wait("it runs where it did", lambda: where(c) == holder)
    assert (c.run_log.starts("db"), shots(c)) == ([holder], [])


@pytest.mark.slow
def test_all_down_and_one_stays_away(c):
    """Nothing speaks of it as if it were there, and an operator's word ends the wait for it."""
    start(c, db_on="n3")
    for n in c:
        n.machine.crash()
    for name in ("n1", "n2"):
        c[name].machine.boot()
    c.settled([c["n1"], c["n2"]])
    for name in ("n1", "n2"):
        c.wait("n3 is said to be missed", lambda: c[name].findings("node-suspected", node="n3", cause="boot-grace"))
    assert "db may still be active on n3" in c["n1"].troupe("why", "db").out
    assert "fence n3 with power" in c["n2"].troupe("plan").out
    subprocess.run([c.bin / "troupe", "fence", "n3", "--confirmed-off", "--reason", "its plug is pulled", "--socket",
                    c["n1"].control], input="n3\n", capture_output=True, text=True, timeout=60, check=True)
    c.wait("db runs elsewhere", lambda: len(c.run_log.starts("db")) > 1)


def test_daemon_restarted(c):
    """Its services go on, and are the same processes; nobody is fenced."""
    start(c)
    node = where(c)
    before = process_of(c, node, "db"), c.run_log.lines(), c[node].says()["session"]
    c[node].machine.restart_daemon()
    c.wait("it joins anew", lambda: (s := c[node].status()) and s["session"] and s["session"] > before[2])
    all_run(c, db_on=node)
    assert (process_of(c, node, "db"), c.run_log.lines()) == before[:2]
    assert shots(c) == []


def test_all_down_and_up(c):
    start(c)
    for n in c:
        n.machine.crash()
    for n in c:
        n.machine.boot()
    c.settled()
    all_run(c)
    assert shots(c) == []


@pytest.mark.slow
def test_apply_from_any_node(c):
    start(c)
    extra = ""
    for n in c:
        extra += service(c, f"by-{n.name}")
        n.order("apply", config(c, more=extra))
        c.wait(f"what {n.name} brought runs", lambda: where(c, f"by-{n.name}"))
    n.order("apply", config(c))
    c.wait("what is no longer wanted is stopped", lambda: not any(r.startswith("by-") for r in c.run_log.running()))
    all_run(c)
    assert shots(c) == []


def test_failed_stop_is_fenced(c):
    start(c)
    gone = where(c)
    c[gone].machine.path("/run/refuse-stop").touch()
    c[gone].order("standby", gone, "--no-settle")
    c.wait("db runs elsewhere", lambda: c.run_log.running().get("db", [gone]) != [gone])
    assert shots(c) == [gone]
    c.wait("it is on again", c[gone].machine.on)
    c.settled()
    c[gone].order("unstandby", gone)
    all_run(c)


@pytest.mark.slow
def test_process_dies(c):
    """It is started again where it was."""
    start(c)
    node, starts = where(c), c.run_log.starts("db")
    dead = process_of(c, node, "db")
    c[node].machine.kill_inside(dead)
    c.wait("it is started again", lambda: len(c.run_log.starts("db")) > len(starts))
    all_run(c, db_on=node)
    assert c.run_log.starts("db") == starts + [node]
    assert process_of(c, node, "db") != dead
    assert shots(c) == []


def test_process_dies_long_before_its_monitor(c):
    """It is noticed when it dies, and started again."""
    hourly = service(c, "db").replace('interval = "1s"', 'interval = "1h"')
    c.form(c.config(hourly, tolerate="2s", late_margin="1s"))
    node = c.wait("db runs", lambda: where(c))
    for again in (2, 3):
        c[node].machine.kill_inside(process_of(c, node, "db"))
        c.wait("it is started again", lambda: c.run_log.starts("db") == [node] * again)
        c.wait("it runs", lambda: where(c) == node)


@pytest.mark.slow
def test_standby_moves(c):
    start(c)
    node = where(c)
    rest = tuple(n.name for n in c if n.name != node)
    c[node].order("standby", node)
    all_run(c, nodes=rest)
    assert all(node not in nodes for nodes in c.run_log.running().values()), c.run_log.running()
    c[node].order("unstandby", node)
    all_run(c)
    assert shots(c) == []


def test_group_keeps_its_order(c):
    start(c)
    node = where(c, "site")
    c[node].order("standby", node)
    all_run(c, nodes=tuple(n.name for n in c if n.name != node))
    acts = [(what, act) for _, _, what, act in c.run_log.lines() if what in ("address", "site")]
    assert acts == [
        ("address", "start"), ("site", "start"), ("site", "stop"), ("address", "stop"), ("address", "start"),
        ("site", "start")]


def test_asked_to_end(c):
    """SIGTERM drains a node: what runs there goes elsewhere first, and nobody is fenced."""
    start(c)
    node = where(c)
    rest = tuple(n.name for n in c if n.name != node)
    assert c[node].machine.signal_daemon(signal.SIGTERM) == 0
    assert all(node not in nodes for nodes in c.run_log.running().values()), c.run_log.running()
    all_run(c, nodes=rest)
    c[node].machine.start_daemon()
    c.settled()
    all_run(c)
    assert shots(c) == []
    refused = [e for n in c for e in n.history() if e["outcome"] != "applied"]
    assert refused == []  # of an everyday restart nothing reads like a fault


def test_services_wait_for_a_reboot(c):
    """shutdown-lock: they start where they were, unless an operator wants them sooner."""
    c.form(c.config(services(c), shutdown_lock="1h"))
    all_run(c)
    node = where(c, "site")
    other = next(n for n in c if n.name != node)

    def leave():
        assert c[node].machine.signal_daemon(signal.SIGTERM) == 0
        c.wait("the status tells who waits", lambda: any(
            "site" in f["resources"] for f in other.findings("shutdown-locked", node=node)))
        assert f"waiting for {node} to rejoin" in other.troupe("why", "site").out
    leave()
    c[node].machine.crash()
    c[node].machine.boot()
    all_run(c)
    assert c.run_log.starts("site") == [node, node]
    leave()
    other.order("start", "front")
    c.wait("it runs elsewhere", lambda: where(c, "site", other) not in (None, node))
    assert shots(c) == []


def test_released_and_taken_up_again(c):
    """on-removal: it runs on through a restart of its daemon, and is found when it is configured again."""
    start(c)
    node = where(c)
    without = c.config(services(c).removeprefix(service(c, "db", "ocf:troupe-test:stubborn")), on_removal="release")
    assert "keep running" in c[node].order("plan", without).out
    c[node].order("apply", "--yes", without)
    assert c[node].machine.signal_daemon(signal.SIGTERM) == 0
    c[node].machine.start_daemon()
    c.settled()
    assert list(c.run_log.running()["db"]) == [node]
    c[node].order("apply", config(c))
    all_run(c, db_on=node)
    assert c.run_log.starts("db") == [node]


@pytest.mark.slow
def test_leaves_although_its_standby_is_lifted(c):
    """A node that an operator has on standby is asked to end; then the standby is lifted, while a stop is under way."""
    start(c)
    node = where(c)
    rest = tuple(n.name for n in c if n.name != node)
    other = c[rest[0]]
    hold = c[node].machine.path("/run/hold-stop")
    hold.touch()
    other.order("standby", node, "--no-settle")

    c.wait("its stop is under way", lambda: other.findings("action-running", resource="db", node=node, action="stop"))
    c[node].machine.tell(str(int(signal.SIGTERM)))
    c.wait("it has begun to leave", lambda: "leaving the cluster" in c[node].machine.log.read_text())
    other.order("unstandby", node)
    c.wait("it leaves all the same", lambda: other.findings("node-leaving", node=node))
    hold.unlink()
    assert int(c[node].machine.expect("ended")) == 0
    c.wait("it has left", lambda: {m["node"]: m["state"] for m in other.says()["cluster"]["members"]}[node] == "left")
    all_run(c, nodes=rest)
    assert shots(c) == []
    c[node].machine.start_daemon()
    c.settled()
    all_run(c)


@pytest.mark.slow
def test_found_lost_while_it_leaves(c):
    """Its last word is refused, for its session is over: it takes another one, instead of saying it again and again."""
    start(c)
    node = next(n.name for n in c if n.name != c.leader())
    rest = tuple(n.name for n in c if n.name != node)
    other = c[c.leader()]

    def state():
        return {m["node"]: m["state"] for m in other.says()["cluster"]["members"]}[node]
    other.order("standby", node)
    all_run(c, nodes=rest)
    for number in (signal.SIGSTOP, signal.SIGTERM):
        c[node].machine.tell(str(int(number)))
    c.wait("it is lost", lambda: state() == "lost")
    c[node].machine.tell(str(int(signal.SIGCONT)))
    c.wait("it has left", lambda: state() == "left")
    assert int(c[node].machine.expect("ended")) == 0
    refused = [e for e in other.history() if e["outcome"] != "applied"]
    assert len(refused) <= 3, refused
    assert shots(c) == []


@pytest.mark.slow
def test_daemon_exchanged_in_maintenance(c):
    """In maintenance SIGTERM leaves the services running, and the next daemon has them again: nothing is started, stopped
    or fenced. Who is still away when maintenance ends is lost like others: its services are wanted again."""
    start(c)
    node = where(c)
    other = c[next(n.name for n in c if n.name != node)]
    acts = list(c.run_log.lines())

    def ends_for_a_while():
        assert c[node].machine.signal_daemon(signal.SIGTERM) == 0
        c.wait("the others know that it comes back", lambda: {m["node"]: m["state"] for m in other.says()["cluster"][
            "members"]}[node] == "detached")
    other.order("maintenance", "on")
    ends_for_a_while()
    c[node].machine.start_daemon()
    c.settled()
    c.wait("it is on standby no more", lambda: "standby" not in other.troupe("status").out)
    other.order("maintenance", "off")
    all_run(c)
    assert list(c.run_log.lines()) == acts
    assert shots(c) == []
    other.order("maintenance", "on")
    ends_for_a_while()
    other.order("maintenance", "off")
    lost_and_fenced(c, node)


def fill_disk(c, node):
    """Nothing more gets onto its data disk; what lies there already has its room."""
    with open(c[node].folder / "data/fill", "wb", buffering=0) as fill:
        try:
            while True:
                fill.write(bytes(4096))
        except OSError as e:
            assert e.errno == errno.ENOSPC


def grow_journals(c, node):
    """Large configurations, one after the other, until the next segment is due."""
    note = '[resource.idle-{}]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\nmonitor = {{ interval = "10s" }}\n'
    for i in range(3):
        more = "".join(f'{note.format(k)}params = {{ note = "{random.randbytes(20000).hex()}" }}\n' for k in range(40))
        c[node].order("apply", config(c, more=more), "--no-agents")  # none has such a parameter


@pytest.mark.slow
def test_agents_have_their_folder(c):
    """/run is empty when a machine has booted, and agents expect the cluster to make their folder there."""
    start(c)
    note = '[resource.note]\nagent = "ocf:heartbeat:Dummy"\nmonitor = { interval = "10s" }\n'
    c["n1"].order("apply", config(c, more=note))
    node = c.wait("note runs", lambda: where(c, "note"))
    assert c[node].machine.path("/run/resource-agents/Dummy-note.state").exists()


def test_full_disk(c):
    """The data disk of a node that leads and serves is full: it is drained, not fenced, and says why; with room it
    comes back, and votes."""
    for n in c:
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=48m", "none", n.folder / "data"], check=True)
        c.undo.callback(subprocess.run, ["umount", "--lazy", n.folder / "data"], check=True)
    start(c)
    node = place_db(c, leads=True)
    other = next(n.name for n in c if n.name != node)
    fill_disk(c, node)

    def history_is_told_off():
        for state in ("on", "off"):  # each is a line of the history
            c[other].order("maintenance", state, "cache")
        return c[node].findings("history-not-written", node=node)
    c.wait("its status says that the history ends", history_is_told_off)
    assert c[node].troupe("status").status == 1
    grow_journals(c, other)
    assert c[node].machine.expect("ended") == "1"
    rest = [n for n in c if n.name != node]
    c.wait("db runs elsewhere", lambda: where(c, node=rest[0]) not in (None, node))  # and stays: `node` is away
    assert any("data disk is full" in e["subjects"].get("cause", "") for e in events(rest[0], "standby_on", node=node))
    assert "data disk is full" in rest[0].troupe("why", node).out
    said = rest[0].troupe("status")
    assert said.status == 1
    assert rest[0].findings("node-left", node=node, cause="data disk is full") and rest[0].findings("quorum-at-risk"), said
    (c[node].folder / "data/fill").unlink()
    c[node].machine.start_daemon()
    leader = c.settled()  # who votes, it knows

    def standings():
        return {v["node"]: v["standing"] for v in c[leader].says()["cluster"]["voters"]}
    c.wait("all vote again", lambda: standings() == {"n1": "votes", "n2": "votes", "n3": "votes"})
    c.wait("it is on standby no more", lambda: not rest[0].says()["cluster"]["directives"])
    assert shots(c) == []


def test_broken_configuration(c):
    """What can be neither started nor stopped has one node fenced, and not one after the other."""
    start(c)
    leader = c[c.leader()]
    leader.order("apply", config(c, more=service(c, "broken", "ocf:troupe-test:broken")))
    c.wait("one was fenced", lambda: shots(c))
    spared = c.wait("the next one is spared", lambda: next(
        (n.name for n in c.up() if n.findings("fencing-withheld", resources=["broken"])), None))
    c.wait("the strip switched it on again", c[shots(c)[0]].machine.on)
    leader = c[c.settled()]
    c.wait("all else runs", lambda: {s: len(on) for s, on in c.run_log.running().items()} ==
           {"db": 1, "address": 1, "site": 1, "cache": 3})
    assert len(shots(c)) == 1
    stopped = next(p["node"] for p in leader.says()["cluster"]["holders"] if p["resource"] == "broken")
    assert "is not fenced for it" in leader.troupe("why", stopped).out, (spared, leader.troupe("why", stopped))
    leader.order("fence", stopped, "--no-settle")  # an operator may
    c.wait("it was fenced", lambda: shots(c)[1:] == [stopped])


@pytest.mark.slow
def test_agent_gone(c):
    """What could be started and cannot be stopped any more, anywhere, has one node fenced, and not all."""
    start(c)
    worker = service(c, "worker", "ocf:troupe-test:vanishing", more="clone = {}\n")
    c[c.leader()].order("apply", config(c, more=worker))
    c.wait("it runs everywhere", lambda: len((c.holders() or {}).get("worker", [])) == 3)
    pathlib.Path(f"{c.run_log.path}.gone").touch()
    c.wait("one was fenced", lambda: shots(c))
    c.wait("the other two are spared", lambda: any(
        len(n.findings("fencing-withheld", resources=["worker"])) == 2
        for n in c.up()))
    c.wait("the strip switched it on again", c[shots(c)[0]].machine.on)
    c.settled()
    c.wait("all else runs", lambda: {s: len(on) for s, on in c.run_log.running().items() if s != "worker"} ==
           {"db": 1, "address": 1, "site": 1, "cache": 3})
    assert len(shots(c)) == 1
    pathlib.Path(f"{c.run_log.path}.gone").unlink()  # mended: what is held is stopped, and nobody else fenced
    c[c.leader()].order("cleanup", "worker")
    c.wait("it runs everywhere again", lambda: len((c.holders() or {}).get("worker", [])) == 3)
    assert len(shots(c)) == 1


@pytest.mark.slow
def test_agent_broken(c):
    """What no call of its agent can be asked about, on any node and after any boot: one node is fenced for it, once,
    however soon its failures are forgotten."""
    start(c)
    worker = service(c, "worker", "ocf:troupe-test:vanishing", more='clone = {}\nfailure-timeout = "3s"\n')
    c[c.leader()].order("apply", config(c, more=worker))
    c.wait("it runs everywhere", lambda: len((c.holders() or {}).get("worker", [])) == 3)
    pathlib.Path(f"{c.run_log.path}.gone").write_text("2")
    c.wait("one was fenced", lambda: shots(c))
    c.wait("the strip switched it on again", c[shots(c)[0]].machine.on)
    leader, back = c[c.settled()], shots(c)[0]

    def held_up():
        told = leader.says()["cluster"]
        return any(m["not_probed"] for m in told["members"]) or any(
            h["resource"] == "worker" and h["node"] == back for h in told["holders"])
    c.wait("its next boot cannot be asked either, and is not held up by that", lambda: not held_up())
    c.wait("all else runs", lambda: {s: len(on) for s, on in c.run_log.running().items() if s != "worker"} ==
           {"db": 1, "address": 1, "site": 1, "cache": 3})
    assert len(shots(c)) == 1
    pathlib.Path(f"{c.run_log.path}.gone").unlink()
    c[c.leader()].order("cleanup", "worker")
    c.wait("it runs everywhere again", lambda: len((c.holders() or {}).get("worker", [])) == 3)
    assert len(shots(c)) == 1


@pytest.mark.slow
def test_started_by_its_system(c):
    """A node that held nothing crashes, and is switched on again. Its system has started what runs elsewhere: that ends at
    once, though a late shot may still land, and nothing else does."""
    c.form(c.config(service(c, "db", "ocf:troupe-test:enabled"), tolerate="2s", late_margin="1h"))
    holder = c.wait("db runs", lambda: where(c))
    back = next(n for n in c if n.name not in (holder, c.leader()))
    pathlib.Path(f"{c.run_log.path}.{back.name}.enabled").touch()
    back.machine.crash()
    c.wait("the strip switched it on again", lambda: shots(c) == [back.name] and back.machine.on())
    leader = c[c.settled()]
    c.wait("it was stopped there", lambda: actions(leader, "stop", "db", node=back.name))
    c.wait("db runs where it did", lambda: where(c) == holder)
    assert c.run_log.starts("db") == [holder]
    assert events(leader, "action_requested", applied=None, action="stop", resource="db", node=holder) == []
    assert shots(c) == [back.name]


@pytest.mark.slow
def test_short_partition(c):
    """Cut off for less than `tolerate`: nobody is lost, and the leader's stream, which TCP would try again only much
    later, is dialled anew at once. Whether it is stuck at that moment is chance: so more than once. With 16s silence
    shows after 8s: TCP tries again 6.2s and 12.6s after the first loss, and gives a stream up after 10s."""
    c.form(c.config(services(c), **PATIENT))
    all_run(c)
    leader = c[c.leader()]
    follower = next(n for n in c if n is not leader)

    def heard():
        return {li["peer"]: li["datagrams"] for li in leader.says()["links"]}[follower.name]

    def stuck():  # whoever hears of the other first ends it
        return any(f"TCP connection to {other.name} is stalled" in one.machine.log.read_text()
                   for one, other in ((leader, follower), (follower, leader)))

    def caught_up():
        return follower.says()["chosen"] == leader.says()["chosen"]
    for number in range(6):
        follower.cable.cut()
        note = f'[resource.idle-{number}]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\n'
        leader.order("apply", c.config(services(c, more=note), **PATIENT))  # goes into the stream
        c.wait("it is silent", lambda: not heard())
        follower.cable.mend()
        c.wait("it is heard", heard)
        c.wait("it knows what was applied", caught_up)
        if stuck():
            break
    assert stuck(), leader.machine.log.read_text()
    assert events(leader, "node_lost", node=follower.name) == []
    assert shots(c) == []
    all_run(c)
