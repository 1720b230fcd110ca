"""Two nodes, each with a fence device: either goes on alone, and nothing runs twice; and two with a witness.
On machines of the lab.
"""
import pathlib
import re
import signal
import subprocess
import threading
import time

import pytest

from lab.cluster import toml
from lab.findings import select
from lab.events import events
from lab.power import FAILED
from project import SOURCE


def config(c, on, agent="ocf:troupe:service", action="off", **settings):
    text = "".join(f'[resource.{name}]\nagent = "{agent}"\npriority = {priority}\n'
                   f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                   f'monitor = {{ interval = "1s", timeout = "20s" }}\n'
                   for name, priority in (("db", 5), ("site", 0)))
    text += f'[[location]]\nresource = "db"\nnode = "{on}"\nscore = 100\n'
    device = (f'[fence.power]\nagent = "fence_pid"\ntargets = ["n1", "n2"]\naction = "{action}"\n'
              f'params = {{ switch = {toml(c.power.path)} }}\ntimeout = "15s"\n')  # the length of a turn
    path = c.config(text, fencing=device, tolerate="2s", **settings)
    path.write_text(path.read_text().replace("[node.w]\n", "[node.w]\nwitness = true\n"))
    return path


def where(c, node, of="db"):
    return (c.holders(node) or {}).get(of)


def links(node):
    """Whom it hears."""
    return {link["peer"] for link in node.says()["links"] if link["datagrams"]}


def voters(node):
    s = node.status()
    return s and s["cluster"] and {v["node"] for v in s["cluster"]["voters"] if v["standing"] == "votes"}


def start(c, on="n1", **how):
    """Both vote, and all runs: the other node's name."""
    c.form(config(c, on, **how))
    c.wait("both vote", lambda: all(voters(n) == {"n1", "n2"} and n.says()["leader"] for n in c))
    c.wait("all runs", lambda: where(c, c["n1"]) == [on] and where(c, c["n1"], "site"))
    return "n2" if on == "n1" else "n1"


def shots(c):
    return [name for _, action, name in c.power.acts if action == "off"]


CMAPCTL = """#!/bin/sh
[ "$1" = -g ] && echo "$2 (u32) = 1" && exit
for n in 1 2; do
  echo "nodelist.node.$((2 - n)).name (str) = n$n"
  echo "nodelist.node.$((2 - n)).nodeid (u32) = $n"
done
"""


@pytest.fixture
def c(make_lab, request):
    return make_lab(names=("n1", "n2", "w") if request.node.name.startswith("test_witness") else ("n1", "n2"))


def test_the_lock_manager_waits_for_the_proof(c):
    """As dlm_controld calls its fence agent. tools/test-storage has the real one."""
    def on(node, *command):
        return ["nsenter", "-t", str(c[node].machine.first), "--net", "--pid", "--mount", "env", "-i",
                f"PATH={c.folder}:{c.bin / 'agent-commands'}:/usr/bin", *map(str, command)]

    start(c)
    (c.folder / "corosync-cmapctl").write_text(CMAPCTL)
    (c.folder / "corosync-cmapctl").chmod(0o755)
    asked = on("n1", "crm_attribute", "--type", "crm_config", "--name", "stonith-enabled", "--query", "--quiet")
    assert subprocess.run(asked, capture_output=True, text=True, timeout=60).stdout == "true\n"
    c.power.broken.add("n2")
    fencer = SOURCE / "agents/resource.d/troupe/.dlm/dlm_stonith"
    with subprocess.Popen(on("n1", fencer), stdin=subprocess.PIPE) as asks:
        asks.stdin.write(b"node=2\nfail_time=1\n")
        asks.stdin.close()
        c.wait("the device fails", lambda: events(c["n2"], "fence_failed", node="n2"))
        back = subprocess.run(on("n2", "stonith_admin", "--fence", "n1"), capture_output=True, text=True, timeout=60)
        assert back.returncode != 0 and "n2 is itself about to be fenced" in back.stderr, back
        assert asks.poll() is None
        c.power.broken.clear()
        assert asks.wait(60) == 0
    assert shots(c) == ["n2"] and not c["n2"].machine.on()


@pytest.mark.slow
def test_the_lock_manager_does_not_fence_the_next_boot(c):
    def run(*command, **options):
        environment = {"PATH": f"{c.folder}:{c.bin / 'agent-commands'}:/usr/bin",
                       "TROUPE_CONTROL": str(c["n1"].control)}
        return subprocess.check_output(command, env=environment, text=True, timeout=120, **options)

    start(c)
    (c.folder / "corosync-cmapctl").write_text(CMAPCTL)
    (c.folder / "corosync-cmapctl").chmod(0o755)
    failed = int(time.time())
    c["n2"].machine.crash()
    assert int(c.wait("n2 is fenced", lambda: run("stonith_admin", "--history", "n2", "--quiet"))) >= failed
    c["n2"].machine.boot()
    c.wait("n2 is back", lambda: "n2" in run("crm_node", "--partition"))
    before = shots(c)
    run(SOURCE / "agents/resource.d/troupe/.dlm/dlm_stonith", input=f"fail_time={failed}\nnode=2\n")
    assert shots(c) == before and c["n2"].machine.on()


def vouch_for_n2(c):
    return subprocess.run([c.bin / "troupe", "fence", "n2", "--confirmed-off", "--reason", "it is dark", "--socket",
                           c["n1"].control], input="n2\n", capture_output=True, text=True, timeout=60).returncode == 0


def lose_what_accepts_only_power(c):
    """db is left on n2, which is dead by an operator's word; its board does not answer. The configuration's file."""
    path = config(c, "n2")
    path.write_text(path.read_text().replace("[resource.db]\n", '[resource.db]\naccepts = ["power"]\n'))
    c.form(path)
    c.wait("db runs, and both vote", lambda: where(c, c["n1"]) == ["n2"] and voters(c["n1"]) == {"n1", "n2"})
    c.power.broken.add("n2")
    c["n2"].machine.crash()
    c.wait("the word is taken", lambda: vouch_for_n2(c))
    c.wait("it counts", lambda: events(c["n1"], "fenced", node="n2"))
    return path


def test_a_device_proves_what_a_word_could_not(c):
    lose_what_accepts_only_power(c)
    c.wait("status names the way", lambda: c["n1"].findings("power-fencing-needed", command="troupe fence n2"))
    c.power.broken.clear()
    c["n1"].order("fence", "n2")
    c.wait("db is started", lambda: where(c, c["n1"]) == ["n1"])


@pytest.mark.slow
def test_an_operator_lets_a_service_accept_his_word(c):
    path = lose_what_accepts_only_power(c)
    c.wait("status names the way", lambda: c["n1"].findings("power-fencing-needed", node="n2"))
    path.write_text(path.read_text().replace('["power"]', '["power", "operator"]'))
    c["n1"].order("apply", path)
    assert vouch_for_n2(c)
    c.wait("db is started", lambda: where(c, c["n1"]) == ["n1"])


@pytest.mark.slow
def test_who_asks_for_a_death_gets_no_proof_that_its_resource_refuses(c):
    lose_what_accepts_only_power(c)
    for resource, dead in (("site", True), ("db", False)):
        asked = subprocess.run(["nsenter", "-t", str(c["n1"].machine.first), "--net", "--pid", "--mount", "env", "-i",
                                f"OCF_RESOURCE_INSTANCE={resource}", c.bin / "agent-commands/stonith_admin",
                                "--fence", "n2", "--timeout", "1"], timeout=60)
        assert (asked.returncode == 0) == dead, resource


def test_either_is_lost_and_returns(c):
    for lost, rest in (("n1", "n2"), ("n2", "n1")):
        if lost == "n1":
            start(c, on=lost, action="reboot")
        else:
            c[rest].order("move", "db", lost)
            c.wait("db has moved", lambda: where(c, c[rest]) == [lost])
        c[lost].machine.crash()
        c.wait("the other one has it all",
               lambda: where(c, c[rest]) == [rest] and where(c, c[rest], "site") == [rest])
        c.wait("it is switched on, learns, and votes again", lambda: c[lost].machine.on() and all(
            voters(n) == {"n1", "n2"} and n.says()["leader"] for n in c))
        c.wait("status says so", lambda: c[rest].says()["survives"].startswith("survives the loss of either node"))
        if lost == "n1":
            # db prefers n1, and returns after late-margin. Nothing moves a resource without a preference.
            assert c.wait("nothing is under way", lambda: where(c, c[rest], "site")) == [rest]


def test_after_a_power_cut(c):
    """The last one starts at once, alone. The other one starts nothing before it can talk to it."""
    start(c, on="n1")
    c["n1"].machine.crash()
    c.wait("n2 has gone on alone", lambda: where(c, c["n2"]) == ["n2"])
    assert c["n2"].says()["survival"]["tolerated_losses"] == 0, c["n2"].says()["survives"]
    c["n2"].machine.crash()

    c["n1"].machine.boot()
    c.wait("n1 answers", lambda: c["n1"].status())
    starts = len(c.run_log.starts("db"))
    c.wait("it says for whom it waits",
           lambda: c["n1"].findings("quorum-needs-peer", nodes=["n2"]))
    assert shots(c) == [], shots(c)  # who has just booted shoots nobody
    c["n1"].machine.crash()

    c["n2"].machine.boot()
    # Before it has looked, its log still says what ran until the power cut.
    c.wait("n2 serves alone", lambda: c.run_log.starts("db")[starts:] == ["n2"] and where(c, c["n2"]) == ["n2"])
    c["n1"].machine.boot()
    c.wait("both vote again", lambda: all(voters(n) == {"n1", "n2"} and n.says()["leader"] for n in c))
    c.wait("db returns to its preferred node", lambda: c.run_log.starts("db")[starts:] == ["n2", "n1"])


def test_the_link_is_cut(c):
    """Both live: one is switched off, where less runs. What is important does not even move."""
    rest = start(c, on="n1", action="reboot")
    c.wait("no device is measured", lambda: c["n1"].says()["survival"]["unmeasured"] == ["n1", "n2"])
    c[rest].order("move", "site", rest)
    c.wait("site has moved", lambda: where(c, c["n1"], "site") == [rest])
    c[rest].cable.cut()
    c.wait("one is switched off, and is back", lambda: shots(c) and c[rest].machine.on() and all(
        voters(n) == {"n1", "n2"} and n.says()["leader"] for n in c))
    assert shots(c) == [rest], shots(c)
    assert c.run_log.starts("db") == ["n1"], c.run_log.starts("db")
    assert f"{rest} is lost: it had power but did not answer, so n1 powered it off" in c["n1"].troupe("history").out
    c.wait("how long that took is noted", lambda: "slowest-off" in c[rest].troupe("attributes").out)
    c.wait("one device is measured", lambda: c["n1"].says()["survival"]["unmeasured"] == ["n1"])


@pytest.mark.slow
def test_a_daemon_that_starts_anew_gives_up_the_first_shot(c):
    """For it the maintenance ends later, so its turn might come in the same moment as that of the other one."""
    start(c, on="n1")
    c["n1"].order("maintenance", "on", "--expires", "8s")
    c.wait("neither is behind", lambda: c["n1"].says()["cluster"]["index"] == c["n2"].says()["cluster"]["index"])
    c["n2"].cable.cut()
    c.wait("it holds its fire", lambda: c["n1"].findings("fencing-delayed", cause="maintenance"))
    c["n1"].machine.restart_daemon()
    c.wait("one has gone on", lambda: shots(c) and any(voters(n) == {n.name} for n in c.up()))
    assert shots(c) == ["n1"], shots(c)


@pytest.mark.parametrize("boots_late", [False, True])
@pytest.mark.slow
def test_the_shot_lands_after_the_link_is_back(c, boots_late):
    """Its target gets nothing to do meanwhile, and not the only vote either: somebody has to switch it on again."""
    start(c, on="n1", action="off" if boots_late else "reboot", no_quorum="freeze", late_margin="3s")
    c["n1"].order("move", "site", "n1")
    asked, lands, at_once = threading.Event(), threading.Event(), c.power.act

    def slow_board(action, plug):
        if action == "off":
            asked.set()
            lands.wait(120)
        return at_once(action, plug)

    def leave_failed():
        return c["n1"].findings("operation-failed")

    def n2_has_all():
        return (c["n2"].machine.boots == 2 and c["n2"].status()
                and voters(c["n2"]) == {"n2"} and where(c, c["n2"]) == ["n2"])

    def words():
        return len(events(c["n1"], "fence_may_complete"))

    c.power.act = slow_board
    try:
        c["n2"].cable.cut()
        c.wait("n1 shoots", asked.is_set)
        c["n2"].cable.mend()
        c.wait("status says so", lambda: c["n2"].findings("late-fencing-possible", node="n2"))
        c["n1"].order("leave", "--no-settle")
        c.wait("n1 leaves", lambda: c["n2"].findings("node-leaving", node="n1"))
        before = words()
        c.wait("for longer than late-margin", lambda: words() > before + 3)
        assert "n2" not in c.run_log.starts("db") and voters(c["n1"]) == {"n1", "n2"}
        assert where(c, c["n1"]) == ["n1"], "the leave has stopped db, although n2 cannot start it"
    finally:
        lands.set()
    c.wait("the leave ends", lambda: n2_has_all() or leave_failed())
    if boots_late:
        c["n2"].machine.boot()
    if leave_failed():  # n2 was missed before it had booted
        assert c.run_log.starts("db") == ["n1"], leave_failed()
        c.wait("n1 serves again, and n2 votes", lambda: where(c, c["n1"]) == ["n1"] and voters(c["n1"]) == {"n1", "n2"})
        c.wait("n1 can leave", lambda: c["n1"].troupe("leave", "--dry-run").status == 0)
        c["n1"].troupe("leave", "--wait", "1", "--no-settle")
    c.wait("n2 is back, and has it all", n2_has_all)


@pytest.mark.slow
def test_a_hung_power_on_does_not_delay_quorum(c):
    """The link returns during the power-off, so n1 powers n2 on again before it has quorum without n2."""
    start(c, on="n1", action="reboot", no_quorum="freeze", late_margin="3s")
    called = {"off": threading.Event(), "on": threading.Event()}
    may_end = {"off": threading.Event(), "on": threading.Event()}
    at_once = c.power.act

    def slow_device(action, plug):
        if action in called:
            called[action].set()
            hangs = not may_end[action].is_set()
            may_end[action].wait(120)
            if hangs and action == "on":
                return FAILED, "timed out"
        return at_once(action, plug)

    c.power.act = slow_device
    try:
        c["n2"].cable.cut()
        c.wait("n1 begins the power-off", called["off"].is_set)
        c["n2"].cable.mend()
        c.wait("the link is back", lambda: c["n2"].findings("late-fencing-possible", node="n2"))
        may_end["off"].set()
        c.wait("n1 begins the power-on", called["on"].is_set)
        c.wait("n1 has quorum alone", lambda: voters(c["n1"]) == {"n1"} and c["n1"].says()["leader"])
        may_end["on"].set()
        c.wait("a second power-on brings n2 back", lambda: voters(c["n1"]) == {"n1", "n2"})
    finally:
        for event in may_end.values():
            event.set()


@pytest.mark.slow
def test_work_on_the_network(c):
    """In maintenance nothing stops and nobody is switched off for a cut link, until that ends by itself."""
    rest = start(c, on="n1", action="reboot")
    began = time.monotonic()
    c["n1"].order("maintenance", "on", "--expires", "15s")
    c[rest].cable.cut()
    c.wait("neither hears the other", lambda: all(not links(n) for n in c))
    c.wait("it is over: one is switched off, and is back", lambda: shots(c) and c[rest].machine.on() and all(
        voters(n) == {"n1", "n2"} and n.says()["leader"] for n in c))
    first = min(when for when, action, _ in c.power.acts if action == "off")
    assert first >= began + 15, first - began
    ended = [line for line in c.run_log.lines() if line[3] == "stop"]
    assert ended == [], ended


@pytest.mark.slow
def test_fenced_by_order_in_maintenance(c):
    """The other one has no majority once the shot has landed. It goes on alone all the same."""
    rest = start(c, on="n1")
    c["n1"].order("maintenance", "on")
    c["n1"].order("fence", rest)
    c.wait("n1 is the only voter", lambda: voters(c["n1"]) == {"n1"} and c["n1"].says()["leader"])


def test_its_board_is_lost_with_it(c):
    """What the other one runs goes on; the rest waits for an operator's word, which `status` names."""
    rest = start(c, on="n1")
    c[rest].order("move", "site", rest)
    c.wait("site has moved", lambda: where(c, c[rest], "site") == [rest])
    c.power.broken.add("n1")
    c["n1"].machine.crash()
    c.wait("status names the way out", lambda: c[rest].findings("quorum-needs-fencing", node="n1"))
    c.wait("fencing fails twice", lambda: c[rest].machine.log.read_text().count("cannot fence n1: power") >= 2)
    rehearsed = c[rest].troupe("rehearse")
    assert rehearsed.status == 1 and rehearsed.out.startswith("NO QUORUM"), rehearsed
    sites = c.run_log.starts("site")
    assert c.run_log.starts("db") == ["n1"], c.run_log.starts("db")
    told = subprocess.run([c.bin / "troupe", "fence", "n1", "--confirmed-off", "--reason", "both cords are out",
                           "--socket", c[rest].control], input="n1\n", capture_output=True, text=True, timeout=60)
    assert told.returncode == 0, told
    assert "n1 may still be running db." in told.stdout + told.stderr, told
    c.wait("the rest is started", lambda: where(c, c[rest]) == [rest])
    assert c.run_log.starts("site") == sites and where(c, c[rest], "site") == [rest]


@pytest.mark.slow
def test_a_survivor_without_a_watchdog_keeps_serving(c):
    start(c, on="n2")
    c["n2"].order("set", "resource.db.accepts=power,reboot,operator,watchdog", "--settle")
    c.power.broken.add("n1")
    c["n1"].machine.crash()
    # The pauses between four rounds are longer than `no-contact-stop`.
    c.wait("fencing fails four times", lambda: c["n2"].machine.log.read_text().count("cannot fence n1: power") >= 4)
    assert [act for _, _, name, act in c.run_log.lines() if name == "db" and act in ("start", "stop")] == ["start"]


@pytest.mark.slow
def test_an_operator_s_word_counts_in_maintenance(c):
    rest = start(c, on="n1")
    c[rest].order("maintenance", "on")
    c.power.broken.add("n1")
    c["n1"].machine.crash()
    c.wait("his word is taken", lambda: subprocess.run(
        [c.bin / "troupe", "fence", "n1", "--confirmed-off", "--reason", "both cords are out", "--socket",
         c[rest].control], input="n1\n", capture_output=True, text=True, timeout=60).returncode == 0)
    c[rest].order("maintenance", "off")
    c.wait("db is started", lambda: where(c, c[rest]) == [rest])


@pytest.mark.slow
def test_a_daemon_that_starts_anew_waits_for_nobody_who_is_off(c):
    rest = start(c, on="n1", boot_grace="1h")
    assert "start db on n2" in c[rest].order("plan", "--fail", "n1").out
    cut = next(loss for loss in c[rest].troupe("rehearse", "--json").json["losses"] if loss["kind"] == "network")
    assert [s["fate"] for s in cut["services"]] == ["moves"] and "fences the other" in cut["why"], cut
    c["n1"].machine.crash()
    c[rest].machine.restart_daemon()
    c.wait("db runs there", lambda: where(c, c[rest]) == [rest])


@pytest.mark.slow
def test_who_boots_alone_stops_what_its_system_has_started(c):
    start(c, on="n1", agent="ocf:troupe-test:enabled", no_quorum="freeze")
    c["n1"].machine.crash()
    c.wait("n2 has gone on alone", lambda: where(c, c["n2"]) == ["n2"])
    c["n2"].machine.crash()  # n1 cannot tell that from a cable that is cut
    pathlib.Path(f"{c.run_log.path}.n1.enabled").touch()
    c["n1"].machine.boot()
    c.wait("it has stopped it, and says so", lambda: c["n1"].status() and c["n1"].findings(
        "stopped-without-quorum", node="n1", cause="started outside the cluster"))


def test_maintenance_holds_for_a_daemon_that_starts_anew(c):
    """The last thing that it has learned is not yet on its disk when the link is cut."""
    start(c, on="n1")
    follower = next(n for n in c if n.name != c.leader())

    def rests():
        return follower.machine.log.read_text().count("Not fencing: the cluster is in maintenance")

    follower.order("maintenance", "on")
    follower.cable.cut()
    c.wait("it fences nobody", rests)
    follower.machine.signal_daemon()
    before = rests()
    follower.machine.start_daemon()
    c.wait("nor does the next daemon", lambda: rests() > before or shots(c))
    assert shots(c) == [], shots(c)


def test_leaves_in_order(c):
    """It takes its vote along: the other one can start anew, alone."""
    rest = start(c, on="n1")
    assert c["n1"].machine.signal_daemon(signal.SIGTERM) == 0
    c.wait("the other one has it all", lambda: where(c, c[rest]) == [rest])
    assert voters(c[rest]) == {rest}
    c[rest].machine.restart_daemon()
    c.wait("it leads alone", lambda: (s := c[rest].status()) and s["leader"] == rest and where(c, c[rest]) == [rest])
    assert shots(c) == [], shots(c)
    c["n1"].machine.start_daemon()
    c.wait("both vote again", lambda: all(voters(n) == {"n1", "n2"} and n.says()["leader"] for n in c))


@pytest.mark.slow
def test_after_a_shutdown_the_first_daemon_waits_for_the_other(c):
    start(c, on="n1")
    for first, second in (c, reversed(list(c))):
        def gave_up():
            return first.machine.log.read_text().count("have no quorum without it")

        def has_one_voter():  # a node that leaves a moment before its peer gives up its vote
            s = first.status()
            return s and s["cluster"] and sum(v["standing"] == "votes" for v in s["cluster"]["voters"]) == 1

        c.wait("both vote", lambda: all(voters(n) == {"n1", "n2"} for n in c))
        first.order("shutdown", "--all", "--force")
        for n in c:
            n.machine.expect("ended")
        before = gave_up()
        first.machine.start_daemon()
        c.wait("it has read the power of the other one", lambda: gave_up() > before or has_one_voter() or shots(c))
        assert shots(c) == [], shots(c)
        second.machine.start_daemon()
        c.wait("all is as before", lambda: all((s := n.status()) and not s["pending"] for n in c) and where(c, first))


def form_with_witness(c):
    """db runs on n1, site on n2, and w votes."""
    c.form(config(c, on="n1"))
    c.wait("all vote", lambda: all(voters(n) == {"n1", "n2", "w"} and n.says()["leader"] for n in c))
    c["n1"].order("move", "site", "n2")
    c.wait("both run", lambda: where(c, c["n1"]) == ["n1"] and where(c, c["n1"], "site") == ["n2"])


def says_the_link_is_cut(node, one, other):
    said = node.says()
    return (any({f["node"], f["name"]} == {one, other} for f in select(said, "link-down"))
            and said["survival"] and said["survival"]["obstacle"]["kind"] == "cut-link")


@pytest.mark.slow
def test_witness_and_the_link_between_the_two_is_cut(c):
    """It passes on what both say: nothing stops, nobody is shot, and what is ordered on either side is done."""
    form_with_witness(c)
    for name in ("n1", "n2"):
        c[name].cable.isolate()
    c.wait("they do not hear each other", lambda: links(c["n1"]) == links(c["n2"]) == {"w"})
    for name in ("n1", "n2"):
        for order, there in (("stop", None), ("start", ["n2"])):
            c[name].order(order, "site")
            c.wait(f"site: {order}, as {name} was told", lambda: where(c, c[name], "site") == there)
    for name, other in (("n1", "n2"), ("n2", "n1")):
        c.wait(f"{name} says so", lambda: c[name].findings("node-unreachable", node=other))
    c.wait("all say what hangs on the witness", lambda: all(says_the_link_is_cut(n, "n1", "n2") for n in c))
    answer = c["w"].troupe("leave")
    assert answer.status == 1 and "without w they lose contact" in str(answer), answer
    for name in ("n1", "n2"):
        c[name].cable.isolate(False)
    c.wait("they hear each other", lambda: all(len(links(n)) == 2 for n in c))
    assert c.run_log.starts("db") == ["n1"], c.run_log.starts("db")
    assert shots(c) == [], shots(c)


@pytest.mark.slow
def test_witness_and_the_link_between_followers_is_cut(c):
    """Both hear the leader, so nothing is passed on. All are told all the same: its loss would leave no majority."""
    form_with_witness(c)
    leader = c.leader()
    followers = [n for n in c if n.name != leader]
    for n in followers:
        n.cable.isolate()
    c.wait("all say so", lambda: all(says_the_link_is_cut(n, *(f.name for f in followers)) for n in c))
    for n in followers:
        n.cable.isolate(False)
    c.wait("it is mended", lambda: all(n.says()["survives"] == "survives the loss of any one node" for n in c))


@pytest.mark.slow
def test_witness_is_lost_and_then_a_node(c):
    """No service hangs on it, and the others need it no more; when it is back it votes again."""
    form_with_witness(c)
    before = {r: c.run_log.starts(r) for r in ("db", "site")}
    c["w"].machine.crash()
    c.wait("the two vote by themselves", lambda: all(voters(c[n]) == {"n1", "n2"} for n in ("n1", "n2")))
    assert {r: c.run_log.starts(r) for r in before} == before and shots(c) == [], (c.run_log.lines(), shots(c))
    c["n1"].machine.crash()
    c.wait("n2 has it all", lambda: where(c, c["n2"]) == ["n2"] and where(c, c["n2"], "site") == ["n2"])
    c["w"].machine.boot()
    c["n1"].machine.boot()
    c.wait("all vote again", lambda: all(voters(n) == {"n1", "n2", "w"} and n.says()["leader"] for n in c))


@pytest.mark.slow
def test_witness_is_down_and_a_node_reboots(c):
    """The node gets its vote back, and takes over when its peer fails."""
    form_with_witness(c)
    c["w"].machine.crash()
    c.wait("the two vote by themselves", lambda: all(voters(c[n]) == {"n1", "n2"} for n in ("n1", "n2")))
    c["n2"].machine.crash()
    c.wait("n1 has it all", lambda: voters(c["n1"]) == {"n1"} and where(c, c["n1"], "site") == ["n1"])
    c["n2"].machine.boot()
    c.wait("both vote again", lambda: all(voters(c[n]) == {"n1", "n2"} and c[n].says()["leader"] for n in ("n1", "n2")))
    c["n1"].machine.crash()
    c.wait("n2 has it all", lambda: where(c, c["n2"]) == ["n2"] and where(c, c["n2"], "site") == ["n2"])


@pytest.mark.slow
def test_witness_has_the_log_for_who_was_lost_first(c):
    """Both nodes are down, and the one with the older log returns alone."""
    form_with_witness(c)
    c["n1"].machine.crash()
    c.wait("n2 has it all", lambda: where(c, c["n2"]) == ["n2"])
    c["n2"].order("stop", "site")
    c.wait("site is stopped", lambda: where(c, c["n2"], "site") is None)
    c["n2"].machine.crash()
    c["n1"].machine.boot()
    c.wait("n1 has it all", lambda: c.run_log.starts("db") == ["n1", "n2", "n1"] and where(c, c["n1"]) == ["n1"])
    assert where(c, c["n1"], "site") is None  # and knows what it was not told


def test_witness_as_in_the_example(c):
    """conf/examples/two-nodes.toml, with this lab's keys, addresses and agents."""
    text = (SOURCE / "conf/examples/two-nodes.toml").read_text()
    for n in c:
        text = re.sub(rf"(\[node\.{n.name}\]\n)key = .*\naddresses = .*",
                      rf"\1key = {toml(n.key)}\naddresses = {toml([n.address])}", text)
    text = re.sub('"fence_ipmilan"(\n.*\n)params = .*',
                  rf'"fence_pid"\1params = {{ switch = {toml(c.power.path)} }}', text)
    text = re.sub('"ocf:heartbeat:pgsql"\nparams = .*',
                  f'"ocf:troupe:service"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}', text)
    (c.folder / "cluster.toml").write_text(text)
    c.form(c.folder / "cluster.toml")
    lost, = c.wait("db runs", lambda: where(c, c["w"]))
    c[lost].machine.crash()
    c.wait("it runs on the other one", lambda: where(c, c["w"]) == list({"n1", "n2"} - {lost}))
    assert shots(c) == [lost], shots(c)
