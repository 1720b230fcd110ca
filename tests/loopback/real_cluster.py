"""Three real daemons on loopback: forming, commands, crashes, restarts, a lost disk, a wrong key."""
import concurrent.futures
import pathlib
import shutil
import socket
import struct
import subprocess
import threading

import pytest

from project import TROUPE, TROUPED
from real_nodes import DEADLINE
from lab.events import events


def standby(node, whom, reason="for the test"):
    return node.troupe("standby", whom, "--reason", reason)


def on_standby(node):
    s = node.status()
    return {d["subject"] for d in s["cluster"]["directives"]} if s and s["cluster"] else set()


def test_before_a_cluster(c):
    c["n1"].start()
    s = c["n1"].troupe("status")
    assert s.status == 1
    assert c["n1"].findings("no-cluster"), s
    refused = standby(c["n1"], "n2")
    assert refused.status == 1
    assert "`troupe init`" in refused.err, refused
    assert c["n2"].troupe("status").status == 3  # nobody there


def test_form_and_agree(c):
    leader = c.form()
    states = [n.status() for n in c]
    assert {s["leader"] for s in states} == {leader}
    assert len({s["cluster"]["lineage"] for s in states}) == 1
    for s in states:
        assert [m["node"] for m in s["cluster"]["members"]] == ["n1", "n2", "n3"]
    seen = {v["node"]: v["standing"] for v in c[leader].status()["cluster"]["voters"]}
    assert seen == {"n1": "votes", "n2": "votes", "n3": "votes"}
    again = c["n2"].troupe("init", c.folder / "cluster.toml")
    assert again.status == 1
    assert "already belongs to a cluster" in again.err, again


def test_init_on_all_nodes_at_once_forms_one_cluster(c):
    for n in c:
        n.start()
    file = c.config()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        answers = list(pool.map(lambda n: n.troupe("init", file), c))
    assert sorted(a.status for a in answers) == [0, 1, 1]
    assert all(a.status == 0 or "already belongs to a cluster" in a.err for a in answers), answers
    c.settled()
    assert len({n.status()["cluster"]["lineage"] for n in c}) == 1


def test_apply_from_any_node(c):
    c.form()
    before = c["n2"].version()
    done = c["n2"].troupe("apply", c.config(tolerate="600ms"), "--json")
    assert done.status == 0
    assert (done.json["applied"], done.json["replaced"]) == (True, before)
    version = done.json["index"]
    for n in c:
        c.wait(f"{n.name} has the new version", lambda: n.version() == version)
    timers = {t["name"]: t["ms"] for t in c["n1"].troupe("timers", "--json").json["timers"]}
    assert timers["tolerate"] == 600.0  # the cluster's own, not the default
    stale = c["n3"].troupe("apply", c.config(tolerate="700ms"), "--version", before)
    assert stale.status == 1
    assert "is not the active version" in stale.err, stale
    assert {n.version() for n in c} == {version}


def test_config_is_what_is_in_force(c):
    """An operator at another node, who has no copy of the file."""
    c.form()
    path = c.config(tolerate="600ms")
    with open(path, "a") as f:
        f.write('[resource.note]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\nmonitor = { interval = "7s" }\n'
                'params = { state = "a \\"b\\"\\nc" }\n')
    done = c["n1"].troupe("apply", path, "--json", "--no-agents")
    assert done.status == 0
    version = done.json["index"]
    c.wait("n3 has the new version", lambda: c["n3"].version() == version)
    printed = c["n3"].troupe("config")
    assert printed.status == 0
    head = printed.out.splitlines()[:4]
    assert head[0].endswith(f": version {version}."), head
    assert head[1].startswith("# Applied 2") and head[1].endswith(" on n1."), head
    assert head[3] == f"# To change it, edit this file and run `troupe apply FILE --version {version}`."
    copy = c.folder / "printed.toml"
    copy.write_text(printed.out)
    assert subprocess.run([TROUPE, "check", "--no-agents", copy], stdout=subprocess.DEVNULL, timeout=60).returncode == 0
    again = c["n3"].troupe("apply", copy, "--no-agents")
    assert (again.status, again.out) == (0, f"nothing changed: the configuration is identical to version {version}\n")
    assert {n.version() for n in c} == {version}
    told = c["n2"].troupe("config", "--json").json
    assert (told["version"], told["node"]) == (version, "n1")
    assert told["configuration"]["cluster"]["tolerate"] == "600ms"
    assert told["configuration"]["resource"]["note"]["params"] == {"state": 'a "b"\nc'}


@pytest.mark.slow
def test_configuration_far_larger_than_a_slot(c):
    """Two megabytes in a few resources. (Thousands of them: tools/sim/large_command.test.cpp; here they would all be
    probed, and this is no test of how many processes a machine can start.)"""
    tolerate = "5s"  # a sanitized daemon is busy with this change for long
    leader = c.form(tolerate=tolerate)
    other = next(n for n in c if n.name != leader)
    path = c.config(tolerate)
    with open(path, "a") as f:
        for i in range(40):
            f.write(f'[resource.service-{i}]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\n'
                    f'monitor = {{ interval = "10s" }}\nparams = {{ note = "{"0123456789" * 5000}" }}\n')
    done = other.troupe("apply", path, "--json", "--no-agents")  # none has such a parameter
    assert done.status == 0, done
    version = done.json["index"]
    for n in c:
        c.wait(f"{n.name} has the new version", lambda: n.version() == version)
    asked = standby(c[leader], other.name)
    assert asked.status == 0, asked
    other.kill()
    other.start()
    c.wait("it has read all pieces again", lambda: other.version() == version and other.name in on_standby(other))


def test_start_while_an_earlier_life_still_answers(c):
    """As a child does for a moment that was not its program yet when its daemon was killed."""
    node = c["n1"]
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(str(node.control))
    listener.listen()

    def until_it_looks():
        caller_id = None
        while node.process is None or caller_id != node.process.pid:
            caller, _ = listener.accept()
            caller_id = struct.unpack("iII", caller.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0]
        listener.close()

    earlier = threading.Thread(target=until_it_looks, daemon=True)
    earlier.start()
    node.start()
    earlier.join(DEADLINE)
    assert not earlier.is_alive(), "it did not look whether anybody is there"


def test_leader_killed(c):
    c.form()
    old = c.leader()
    session = c[old].session()
    c[old].kill()
    rest = [n for n in c if n.name != old]
    c.wait("another leads", lambda: (name := c.leader(rest)) != old and name)
    assert standby(rest[0], old).status == 0
    c[old].start()
    c.wait("it joins in a new session", lambda: (c[old].session() or 0) > session)
    c.wait("it has caught up", lambda: old in on_standby(c[old]))
    c.wait("all agree", lambda: c.leader())


def test_all_killed(c):
    c.form()
    assert standby(c["n1"], "n2").status == 0
    version, lineage = c["n1"].version(), c["n1"].status()["cluster"]["lineage"]
    sessions = {n.name: n.session() for n in c}
    for n in c:
        n.kill()
    for n in c:
        n.start()
    c.settled()
    for n in c:
        c.wait("what was decided is there", lambda: on_standby(n) == {"n2"})
        assert (n.version(), n.status()["cluster"]["lineage"]) == (version, lineage)
        assert n.session() > sessions[n.name]
    assert c["n3"].troupe("unstandby", "n2").status == 0


def votes(seen_by, name):
    s = seen_by.status()
    return s and s["cluster"] and {"node": name, "standing": "votes"} in s["cluster"]["voters"]


def test_voter_lost_its_disk(c):
    c.form()
    assert standby(c["n1"], "n2").status == 0
    leader = c.leader()
    wiped = next(n for n in c if n.name != leader)
    wiped.kill()
    shutil.rmtree(wiped.folder / "data")
    wiped.start()
    c.wait("it has the state again", lambda: on_standby(wiped) == {"n2"})
    c.wait("it is elected with its new journal", lambda: all(votes(n, wiped.name) for n in c))
    assert events(wiped, "voters_changed", nodes=["n1", "n2", "n3"])
    # Its vote counts: without it there is no majority.
    other = next(n for n in c if n.name not in (wiped.name, c.leader()))
    other.kill()
    assert standby(wiped, "n1").status == 0


def test_a_node_is_added_and_replaced(c):
    c.form()
    late = c.add("n4")
    late.start()
    assert c["n2"].troupe("apply", c.config()).status == 0

    def all_see_it():
        return all(any(m["node"] == "n4" and m["state"] == "joined" for m in n.status()["cluster"]["members"]) for n in c)
    c.wait("it has joined", lambda: late.session() and all_see_it())
    assert standby(late, "n1").status == 0  # it speaks for the cluster like any other
    # Its machine is replaced: another identity, an empty data folder.
    assert late.end() == 0
    del c.nodes["n4"]
    assert c["n2"].troupe("apply", c.config()).status == 0
    shutil.rmtree(late.folder / "data")
    late.new_machine()
    c.nodes["n4"] = late
    late.start()
    assert c["n3"].troupe("apply", c.config()).status == 0
    c.wait("the new machine has joined", lambda: late.session() and all_see_it())
    # So may a voter's, in one step, and the new one votes.
    voter = next(n for n in c if n.name not in ("n4", c.leader()))
    assert voter.end() == 0
    shutil.rmtree(voter.folder / "data")
    voter.new_machine()
    assert late.troupe("apply", c.config()).status == 0
    voter.start()
    c.wait("the new machine votes", lambda: all(votes(n, voter.name) for n in c))


@pytest.mark.slow
def test_all_founders_are_replaced(c):
    """Who comes then has a configuration to begin with that names machines which are gone, under the names of others."""
    c.form()
    for founder in list(c):
        assert founder.end() == 0
        shutil.rmtree(founder.folder / "data")
        founder.new_machine()
        founder.write_config()
        other = next(n for n in c if n is not founder)
        assert other.troupe("apply", c.config()).status == 0
        founder.start()
        c.wait(f"the new {founder.name} votes", lambda: all(votes(n, founder.name) for n in c))
    late = c.add("n4")
    late.start()
    assert c["n1"].troupe("apply", c.config()).status == 0
    c.wait("it has joined", late.session)


def test_another_node_votes_for_one_that_is_gone(c):
    c.form()
    late = c.add("n4")
    late.start()
    assert c["n2"].troupe("apply", c.config()).status == 0
    c.wait("it has joined", late.session)
    gone = next(n for n in c if n.name not in ("n4", c.leader()))
    assert gone.end() == 0
    del c.nodes[gone.name]
    assert late.troupe("apply", c.config()).status == 0
    c.wait("n4 votes in its place", lambda: all(votes(n, "n4") for n in c))
    assert {v["node"] for v in late.status()["cluster"]["voters"]} == {n.name for n in c}


def test_wrong_key(c):
    c.form()
    leader = c.leader()
    other = next(n for n in c if n.name != leader)
    other.kill()
    other.new_key()  # the others pin the one before
    other.start()

    def refused():
        return any(r["why"] == "wrong key" and r["count"] > 0 for r in c[leader].status()["refused"])
    c.wait("it is turned away, and that is counted", refused)
    text = c[leader].troupe("status").out
    line = text.split("Connections rejected by")[1].split("wrong key")[1].splitlines()[0]
    assert line.endswith(f", as {other.name}"), text
    c.wait("the pending say it", lambda: c[leader].findings("connection-rejected", node=other.name))
    assert other.session() is None
    told = c.wait("it says what may be wrong", lambda: other.findings("peers-unreachable"))
    assert leader in told[0]["nodes"], told


def test_history(c):
    c.form()
    assert standby(c["n1"], "n2", "new disk").status == 0
    refused = standby(c["n1"], "n9")
    assert refused.status == 1
    assert "there is no node 'n9'" in refused.err, refused

    def told(node):
        return events(node, "standby_on", node="n2", cause="new disk")
    for n in c:
        event = c.wait(f"{n.name} tells it", lambda: told(n))[0]
        assert (event["node"], event["reason"], event["outcome"]) == ("n1", "operator request", "applied")
        assert event["user"].endswith(")") and "(" in event["user"], event
    c["n3"].kill()
    c["n3"].start()
    assert len(c.wait("a restart keeps it", lambda: told(c["n3"]))) == 1
    last = c["n1"].troupe("history", "--last", "1")
    assert len(last.out.splitlines()) == 1


def test_trace(c):
    leader = c.form()
    asked, lost = (n for n in c if n.name != leader)
    areas = {"consensus": leader, "loss-watch": leader, "placing": leader, "detector": asked.name, "executor": asked.name}

    def told(area):
        return (c.folder / area).read_text()
    looking = []
    try:
        for area, node in areas.items():
            with open(c.folder / area, "w") as out:
                looking.append(subprocess.Popen([TROUPE, "trace", area, "--node", node, "--socket", asked.control],
                                                stdout=out, stderr=subprocess.STDOUT))
        for area in areas:
            c.wait(f"{area} is looked at", lambda: "Tracing" in told(area))
        path = c.config()
        with open(path, "a") as f:
            f.write('[resource.web]\nagent = "ocf:troupe:nameplate"\nparams = { file = "/x" }\ntarget = "stopped"\n'
                    'monitor = { interval = "10s" }\n')
        assert asked.troupe("apply", path).status == 0
        c.wait("the executor looks for it", lambda: "  web: probe" in told("executor"))
        c.wait("another node's decisions", lambda: " committed\n" in told("consensus"))
        lost.kill()
        c.wait("the detector finds out", lambda: f"  {lost.name} marked as faulty" in told("detector"))
        c.wait("so does the leader", lambda: f"  {lost.name}: no answer for " in told("loss-watch"))
        c.wait("nothing moves for it", lambda: "  placement unchanged\n" in told("placing"))
    finally:
        for process in looking:
            process.kill()
            process.wait(DEADLINE)
    assert asked.troupe("trace", "weather").status == 2
    refused = asked.troupe("trace", "detector", "--node", "n9")
    assert refused.status == 1
    assert "there is no node n9" in refused.err, refused


def test_fence_and_move_are_refused_with_the_way_out(c):
    c.form()
    cases = {("fence", "n2"): "no fence device has n2 as a target", ("fence", "n9"): "there is no node n9",
             ("fence", "n2", "--confirmed-off", "--reason", "unplugged"): "is online, so it cannot be confirmed off",
             ("move", "db", "n2", "--expires", "1h"): "no resource or group 'db'", ("unmove", "db"): "db has no move request to cancel"}
    for args, why in cases.items():
        done = c["n1"].troupe(*args)
        assert (args, done.status) == (args, 1)
        assert why in done.err, done


def test_cleanup_of_a_group_is_that_of_its_members(c):
    c.form()
    path = c.config()
    with open(path, "a") as f:
        for name in "ab":
            f.write(f'[resource.{name}]\nagent = "ocf:troupe:nameplate"\nparams = {{ file = "/{name}" }}\n'
                    'target = "stopped"\nmonitor = { interval = "10s" }\n')
        f.write('[group.g]\nmembers = ["b", "a"]\n')
    assert c["n1"].troupe("apply", path).status == 0
    version = c["n1"].version()
    c.wait("n2 knows the group", lambda: c["n2"].version() == version)
    done = c["n2"].troupe("cleanup", "g", "--node", "n3")
    assert done.status == 0
    assert done.out.startswith("Fail counts of g on n3 cleared"), done
    assert [e["subjects"] for e in events(c["n2"], "cleanup", applied=None)] == [
        {"node": "n3", "resource": "b"}, {"node": "n3", "resource": "a"}]
    for args, why in {("h",): "there is no resource or group 'h'", ("g", "--node", "n9"): "there is no node 'n9'"}.items():
        refused = c["n2"].troupe("cleanup", *args)
        assert refused.status == 1
        assert why in refused.err, refused


def test_a_service_goes_by_what_is_said_of_nodes_and_a_failure_empties_one(c):
    c.form()
    plate, path = c.folder / "plate", c.config()
    with open(path, "a") as f:
        f.write(f'[resource.plate]\nagent = "ocf:troupe:nameplate"\nparams = {{ file = "{plate}" }}\n'
                'monitor = { interval = "500ms", on-fail = "standby" }\n'
                '[[location]]\nresource = "plate"\nwhere = "site != berlin"\nscore = "-infinity"\n')
    assert c["n2"].troupe("apply", path).status == 0
    c.wait("nobody may run it", lambda: "no node is allowed to run it" in c["n1"].troupe("why", "plate").out)
    for node in ("n3", "n2"):
        assert c["n1"].troupe("attribute", "set", node, "site", "Berlin").out == f"site of {node} is Berlin\n"
    at = c.wait("it follows", lambda: plate.exists() and plate.read_text().strip())
    other = {"n2": "n3", "n3": "n2"}[at]
    assert c["n1"].troupe("attribute", "unset", at, "site").status == 0
    c.wait("it leaves a node that has moved", lambda: plate.exists() and plate.read_text().strip() == other)
    c.wait("it is watched", lambda: "plate runs on" in c["n1"].troupe("why", "plate").out)
    assert c["n1"].troupe("attribute", "set", at, "site", "berlin").status == 0
    plate.unlink()
    c.wait("its failure empties the node", lambda: other in on_standby(c["n1"]))
    assert f"plate failed on {other}" in c["n1"].troupe("why", other).out
    c.wait("it goes on elsewhere", lambda: plate.exists() and plate.read_text().strip() == at)
    assert c["n1"].troupe("attribute", "set", at, "site").status == 1
    assert [c["n1"].troupe("attribute", "set", at, "slowest-off", t).status for t in ("45", "1h", "45s")] == [1, 1, 0]


def failed_plate(c, on_fail, more=""):
    """Its file, which is taken away from a service that runs and is watched."""
    c.form()
    path, plate = c.config(), c.folder / "plate"
    path.write_text(path.read_text() + f'[resource.plate]\nagent = "ocf:troupe:nameplate"\nparams = {{ file = "{plate}" }}\n'
                    f'monitor = {{ interval = "500ms", on-fail = "{on_fail}" }}\n' + more)
    assert c["n2"].troupe("apply", path).status == 0
    c.wait("it is watched", lambda: "plate runs on" in c["n1"].troupe("why", "plate").out)
    plate.unlink()
    return plate


def test_what_is_blocked_was_not_stopped(c):
    failed_plate(c, "block")
    told = c.wait("it is left alone", lambda: c["n1"].findings("on-fail-blocked", resource="plate"))
    assert told[0]["command"] == "troupe cleanup plate", told


def test_start_lifts_what_on_fail_has_stopped_in_a_group(c):
    plate = failed_plate(c, "stop", '[group.door]\nmembers = ["plate"]\n')
    c.wait("it is stopped for that", lambda: "by on-fail" in c["n1"].troupe("status").out)
    assert c["n1"].troupe("start", "door").status == 0
    c.wait("it runs again", plate.exists)


def test_tickets(c):
    c.form()
    path, files = c.config(), {name: c.folder / name for name in ("plate", "frozen")}
    with open(path, "a") as f:
        for name, file in files.items():
            f.write(f'[resource.{name}]\nagent = "ocf:troupe:nameplate"\nparams = {{ file = "{file}" }}\n'
                    'monitor = { interval = "500ms" }\n')
        f.write('[[ticket]]\nname = "berlin"\nresource = "plate"\n'
                '[[ticket]]\nname = "berlin"\nresource = "frozen"\non-loss = "freeze"\n')
    assert c["n2"].troupe("apply", path).status == 0
    c.wait("both wait for it", lambda: c["n1"].findings("ticket-not-granted", name="berlin", resources=["frozen", "plate"]))
    assert "did you mean 'berlin'" in c["n1"].troupe("ticket", "grant", "berlim").err
    assert c["n1"].troupe("ticket", "grant", "berlin").out == "ticket berlin is granted\n"
    user = c.folder.owner()
    assert any((e["user"] or "").startswith(user) for e in events(c["n1"], "ticket_changed", name="berlin"))
    c.wait("both run", lambda: all(f.exists() for f in files.values()))
    c.wait("all know", lambda: "frozen runs on" in c["n3"].troupe("why", "frozen").out)
    assert c["n3"].troupe("ticket", "revoke", "berlin", "--json").json["left_alone"] == ["frozen"]
    c.wait("one of them stops", lambda: not files["plate"].exists())
    assert files["frozen"].exists()
    c.wait("status tells them apart", lambda: c["n1"].findings("active-without-ticket", resources=["frozen"])
           and c["n1"].findings("ticket-not-granted", resources=["plate"]))
    assert [t["is"] for t in c["n2"].troupe("ticket", "--json").json["tickets"]] == ["revoked"] * 2
    assert c["n2"].troupe("ticket", "standby", "berlin").status == 0
    c.wait("standby stops what was frozen", lambda: not files["frozen"].exists())
    assert c["n2"].troupe("ticket", "grant", "berlin").status == 0
    c.wait("it runs again", lambda: files["plate"].exists())
    assert on_standby(c["n2"]) == set()  # no order stands any more


STRIP = r"""#!/bin/sh
while IFS='=' read -r key value; do
  case $key in action) action=$value ;; plug) plug=$value ;; esac
done
case $action in
metadata) echo '<?xml version="1.0"?><resource-agent name="fence_strip">
<parameters><parameter name="plug"/></parameters>
<actions><action name="on"/><action name="off"/><action name="status"/><action name="monitor"/></actions>
</resource-agent>' ;;
off) echo "$plug" >> "$0.log"; touch "$0.$plug" ;;
on) rm -f "$0.$plug" ;;
status) [ ! -e "$0.$plug" ] || { echo "Status: OFF"; exit 2; }; echo "Status: ON" ;;
esac
"""


def test_a_ticket_whose_loss_fences(c):
    strip = c.folder / "fence_strip"
    strip.write_text(STRIP)
    strip.chmod(0o755)
    for n in c:
        n.write_config(**{"fence-agents": f'["{c.folder}"]'})
    c.form()
    path, plate = c.config(), c.folder / "plate"
    with open(path, "a") as f:
        f.write(f'[resource.plate]\nagent = "ocf:troupe:nameplate"\nparams = {{ file = "{plate}" }}\n'
                'monitor = { interval = "500ms" }\n'
                '[fence.strip]\nagent = "fence_strip"\ntargets = ["n1", "n2", "n3"]\n'
                '[[ticket]]\nname = "berlin"\nresource = "plate"\non-loss = "fence"\n')
    assert c["n2"].troupe("apply", path).status == 0
    assert c["n2"].troupe("ticket", "grant", "berlin").status == 0
    at = c.wait("it runs", lambda: plate.exists() and plate.read_text().strip())
    other = next(n for n in c if n.name != at)
    c.wait("all know", lambda: f"plate runs on {at}" in other.troupe("why", "plate").out)
    assert other.troupe("ticket", "revoke", "berlin", "--json").json["fenced"] == [at]
    log = pathlib.Path(f"{strip}.log")
    c.wait("its node is switched off", lambda: log.exists() and log.read_text() == at + "\n")


def test_a_group_is_promoted_as_a_whole(c):
    agents = pathlib.Path(__file__).resolve().parents[1] / "resource.d"
    for n in c:
        n.write_config(**{"resource-agents": f'["{agents}"]'})
    c.form()
    path, file = c.config(), c.folder / "role"
    log = pathlib.Path(f"{file}.log")
    with open(path, "a") as f:
        for name in ("z-disk", "a-log"):
            f.write(f'[resource.{name}]\nagent = "ocf:troupe-test:role"\nparams = {{ file = "{file}" }}\n'
                    'monitor = { interval = "500ms" }\npromotable = { score = 1 }\n')
        f.write('[group.disks]\nmembers = ["z-disk", "a-log"]\nclone = {}\n')
    assert c["n1"].troupe("apply", path).status == 0

    def roles(word):
        lines = log.read_text().splitlines() if log.exists() else []
        return [line.split()[1:] for line in lines if line.startswith(word)]

    first = c.wait("both are promoted", lambda: len(roles("promote")) == 2 and roles("promote"))
    assert [name for name, _ in first] == ["z-disk", "a-log"]
    at = first[0][1]
    assert first[1][1] == at
    other = next(n for n in c if n.name != at)
    assert other.troupe("standby", at).status == 0
    then = c.wait("both are promoted elsewhere", lambda: len(roles("promote")) == 4 and roles("promote")[2:])
    assert [name for name, _ in then] == ["z-disk", "a-log"]
    assert then[0][1] == then[1][1] != at, then
    assert roles("demote") == [["a-log", at], ["z-disk", at]]


def test_a_guest_moves_while_it_runs(c):
    agents = pathlib.Path(__file__).resolve().parents[1] / "resource.d"
    for n in c:
        n.write_config(**{"resource-agents": f'["{agents}"]'})
    c.form()
    vm, path = c.folder / "vm", c.config()
    with open(path, "a") as f:
        f.write(f'[resource.vm]\nagent = "ocf:troupe-test:guest"\nparams = {{ file = "{vm}" }}\nmigrate = {{}}\n'
                'monitor = { interval = "500ms" }\n')
    assert c["n1"].troupe("apply", path).status == 0
    c.wait("it runs", lambda: "vm runs on" in c["n1"].troupe("why", "vm").out)
    at = vm.read_text().strip()
    to = next(n.name for n in c if n.name != at)
    plan = c[at].troupe("plan", "--standby", at, "--json").json["steps"]
    assert any((s["action"], s["resource"], s["node"]) == ("migrate-to", "vm", at) for s in plan), plan
    assert c["n1"].troupe("move", "vm", to).status == 0
    log = pathlib.Path(f"{vm}.log")
    c.wait("it has come", lambda: f"migrate_from on {to}" in log.read_text() and
           f"vm runs on {to}" in c["n2"].troupe("why", "vm").out)
    assert log.read_text().splitlines() == [
        f"start on {at}", f"validate-all on {to}", f"migrate_to on {at}", f"stop on {at}", f"migrate_from on {to}"]
    assert vm.read_text().strip() == to
    assert pathlib.Path(f"{vm}.source").read_text().strip() == at


def test_why_and_plan(c):
    c.form()
    assert standby(c["n1"], "n2", "new disk").status == 0
    why = c.wait("n3 knows it", lambda: (told := c["n3"].troupe("why", "n2")).out.count("new disk") == 2 and told)
    assert why.status == 0
    lines = why.out.splitlines()
    assert lines[0] == "n2 is online"
    assert lines[1].startswith("n2 is in standby, by ") and lines[1].endswith(": new disk"), why
    told = c["n3"].troupe("why", "n2", "--json").json
    assert [e["reason"] for e in told["chain"]] == ["operator request", "node joined"]  # and its join
    assert c["n1"].troupe("why", "n9").status == 1

    assert c["n1"].troupe("plan").out.splitlines()[-1] == "No resource will be restarted or moved."
    more = c.config()
    more.write_text(more.read_text() + '[resource.db]\nagent = "ocf:heartbeat:Dummy"\n')
    plan = c["n3"].troupe("plan", more, "--json")
    assert plan.status == 0
    assert [(s["wave"], s["what"]) for s in plan.json["steps"]] == (
        ([(1, f"probe db on {n}") for n in ("n1", "n2", "n3")] +
         [(1, "db: new -> n1"), (2, "start db on n1")]))
    assert [s["action"] for s in plan.json["steps"]] == 4 * [None] + ["start"]
    assert [c["subject"] for c in plan.json["changes"]] == ["resource db"]
    assert c["n1"].version() == c["n2"].version()
    lost = c["n3"].troupe("plan", more, "--fail", "n1", "--fail", "n2", "--json").json
    assert "NO FENCING" in " ".join(lost["notices"]), lost
    assert lost["steps"] == []
    assert lost["leaderless"] and lost["obstacle"]["kind"] == "no-quorum", lost
    assert c["n3"].troupe("plan", "--standby", "n9").status == 1


def test_init_with_a_wrong_key_of_its_own_forms_nothing(c):
    for n in c:
        n.start()
    wrong = c.config()
    wrong.write_text(wrong.read_text().replace(c["n1"].key, c["n1"].new_key("other.key")))
    refused = c["n1"].troupe("init", wrong)
    assert refused.status == 1
    assert "this node's key does not match" in refused.err, refused
    answer = c["n1"].troupe("init", c.config())  # and nobody has kept anything of the first one
    assert answer.status == 0
    c.settled()


def test_what_an_apply_must_not_do(c):
    c.form()
    version = c["n1"].version()
    same = c["n2"].troupe("apply", c.config())
    assert (same.status, same.out) == (0, f"nothing changed: the configuration is identical to version {version}\n")
    wrong = c.config()
    wrong.write_text(wrong.read_text().replace(c["n2"].key, c["n2"].new_key("other.key")))
    for command in ("plan", "apply"):
        refused = c["n1"].troupe(command, wrong)
        assert refused.status == 1
        assert "the key of an online node" in refused.out + refused.err, refused
    assert c["n1"].troupe("apply", "/nonexistent", "--json").json["error"] == (
        "/nonexistent cannot be used; nothing was done")
    assert c["n1"].version() == version


def test_what_agents_would_refuse_is_not_applied(c):
    c.form()
    version = c["n1"].version()
    path = c.config()
    with open(path, "a") as f:
        f.write('[resource.plate]\nagent = "ocf:troupe:nameplate"\nparams = { fil = "/x" }\ntarget = "stopped"\n'
                'monitor = { interval = "10s" }\n')
    for command in ("plan", "apply"):
        refused = c["n2"].troupe(command, path)
        assert (refused.status, refused.out) == (1, "")
        assert "resource.plate.params.fil: not a parameter of ocf:troupe:nameplate; did you mean 'file'?" in refused.err, refused
        assert "add --no-agents" in refused.err, refused
    assert c["n2"].version() == version
    assert c["n2"].troupe("apply", path, "--no-agents").status == 0
    c.wait("it is applied", lambda: c["n2"].version() != version)
    path.write_text(path.read_text().replace("ocf:troupe:nameplate", "ocf:nobody:nothing"))
    done = c["n2"].troupe("apply", path)
    assert done.status == 0  # it need not run here
    assert "parameters not checked: ocf:nobody:nothing: " in done.err, done
    assert c["n2"].troupe("attributes", "n3").out == "No attributes are set on n3\n"
    nobody = c["n2"].troupe("attributes", "n4")
    assert (nobody.status, nobody.err) == (1, "troupe: there is no node 'n4'; did you mean 'n1'?\n")


def test_a_device_that_proves_nothing_is_refused_where_it_is_new(c):
    c.form()
    path = c.config()
    disks = '[fence.disks]\nagent = "fence_scsi"\ntargets = ["n1", "n2", "n3"]\n'
    path.write_text(path.read_text() + disks)
    refused = c["n2"].troupe("apply", path)
    assert refused.status == 1
    assert "error: fence.disks.agent: fence_scsi only cuts off storage or network access" in refused.err, refused
    assert c["n2"].troupe("apply", path, "--no-agents").status == 0  # as an earlier version has let it in
    path.write_text(c.config(tolerate="600ms").read_text() + disks)
    on = c["n2"].troupe("apply", path, "--verbose")
    assert on.status == 0
    assert "warning: fence.disks.agent: fence_scsi only cuts off storage or network access" in on.err, on


@pytest.mark.slow
def test_a_boot_that_was_proved_dead_says_so(c):
    c.form()
    other = next(n for n in c if n.name != c.leader())
    other.kill()
    one = next(n for n in c if n is not other)

    def here():
        return next(m["state"] for m in one.status()["cluster"]["members"] if m["node"] == other.name)
    c.wait("it is lost", lambda: here() == "lost")
    c.leader([n for n in c if n is not other])  # only with one a word counts
    word = subprocess.run([TROUPE, "fence", other.name, "--confirmed-off", "--reason", "unplugged", "--socket", one.control],
                          input=other.name + "\n", text=True, capture_output=True, timeout=60)
    assert (word.returncode, word.stderr[-200:] if word.returncode else "") == (0, "")
    other.start()
    told = c.wait("it says why it does not join", lambda: (s := other.status()) and s["kept-out"])
    assert "was fenced" in told, told
    refused = events(one, "node_joined", applied=False, node=other.name)
    assert len(refused) <= 2, refused


def test_ends_in_order(c):
    c.form()
    for n in c:
        assert n.end() == 0
        assert not n.control.exists()
        assert "shutdown complete" in n.log.read_text()
        assert n.troupe("status").status == 3


def test_no_majority(c):
    c.form()
    c["n1"].kill()
    c["n2"].kill()
    c.wait("it knows no leader", lambda: c["n3"].status()["leader"] is None)
    waits = c["n3"].troupe("standby", "n3", "--wait", "1")
    assert waits.status == 1
    assert "no answer within 1s" in waits.err, waits
    for question in (["why", "n3"], ["plan"]):
        told = c["n3"].troupe(*question)
        assert told.out.startswith("NO QUORUM"), told
        assert c["n3"].troupe(*question, "--json").json["unled_as_of"], question
    assert c["n3"].troupe("plan").status == 1


def test_start_refused(c):
    one, two = c["n1"], c["n2"]
    one.start()
    cases = {
        "data": (f'"{one.folder / "data"}"', 1, "in use"),
        "listen": (f'["127.0.0.1:{one.port}"]', 1, "address already in use"),
        "control": (f'"{one.control}"', 1, "is in use by another daemon"),
        "identity": ('"/nonexistent/key"', 2, "/nonexistent/key"),
        "nmae": ('"n2"', 2, "did you mean 'name'?"),
    }
    if c.cgroup:
        cases["cgroup"] = (f'"{c.cgroup / "n1"}"', 1, "is in use by another daemon")
    occupied = two.folder / "occupied"  # the folder of the scopes cannot be made
    occupied.mkdir()
    (occupied / "scopes").touch()
    cases["control "] = (f'"{occupied / "control"}"', 1, f"cannot make the directory {occupied / 'scopes'}: ")
    for key, (value, status, why) in cases.items():
        two.write_config(**{key.strip(): value})
        two.log.unlink(missing_ok=True)
        with open(two.log, "wb") as log:
            done = subprocess.run([TROUPED, "--config", two.folder / "node.toml"], stderr=log, timeout=60)
        text = two.log.read_text()
        assert (key, done.returncode) == (key, status)
        assert why in text, (key, text)
    assert one.troupe("actors").status == 0
