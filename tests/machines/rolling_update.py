"""`troupe rolling` on lab machines. A stand-in for ssh passes each command to the test, which acts as the node."""
import concurrent.futures
import contextlib
import json
import os
import pathlib
import signal
import subprocess
import threading

import pytest

import promotion
from gated_agent import GatedAgent, resource
from json_page import assert_documented
from lab import address_client
from lab.cluster import CONTROL
from lab.network import Switch
from project import TROUPE

SSH = """#!/bin/sh
cd "${0%/*}" || exit 255
while [ "$1" = -o ]; do shift 2; done
[ ! -e "closed-$1" ] || exit 255
[ "$2" = "lab-update 'two words'" ] || exit 0
: > "asked-$1"
until [ -s "exit-$1" ]; do [ -e ssh ] || exit 255; sleep 0.05; done
read -r code < "exit-$1"
rm "exit-$1"
exit "$code"
"""
DB = resource("db", prefers="n2")


class Operator:
    def __init__(self, c, cleanup):
        self.c, self.cleanup = c, cleanup
        (c.folder / "ssh").write_text(SSH)

    def start(self, *options, on="n1"):
        """Runs on the machine, so that its reboot ends the process."""
        process = self.cleanup.enter_context(subprocess.Popen(
            ["nsenter", "-t", str(self.c[on].machine.first), "--net", "--pid", "--mount", TROUPE, "rolling", "--json",
             "--socket", CONTROL, "--ssh", f"sh {self.c.folder}/ssh", *options,
             *([] if "--pause" in options else ["--pause", "0"]), "--", "lab-update", "two words"],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True))
        self.cleanup.callback(process.kill)
        return process

    def file(self, kind, name):
        return self.c.folder / f"{kind}-{self.c[name].cable.host}"

    def next_node(self):
        """The node on which the command now runs. It must be empty, and the others online."""
        [name] = self.c.wait("the command runs", lambda: [n for n in self.c.nodes if self.file("asked", n).exists()],
                             promotion.PATIENCE)
        self.file("asked", name).unlink()
        cluster = self.c[name].says()["cluster"]
        assert name not in [h["node"] for h in cluster["holders"]]
        assert {m["state"] for m in cluster["members"]} == {"joined"}
        return name

    def exit(self, name, code=0):
        self.file("exit", name).write_text(f"{code}\n")
        self.c.wait("ssh has ended", lambda: not self.file("exit", name).exists())

    def serve(self, *names, code=0):
        for name in names:
            assert self.next_node() == name
            self.exit(name, code)

    def reboot(self, name):
        machine = self.c[name].machine
        assert machine.signal_daemon(signal.SIGTERM) == 0
        machine.crash(silently=False)
        machine.boot()


def outcome(process, status=0):
    out = process.communicate(timeout=120)[0]
    assert process.returncode == status, out
    return json.loads(out)


def requests(c):
    return [(d["kind"], d["subject"]) for d in c["n2"].says()["cluster"]["directives"]]


@pytest.fixture
def agent(folder):
    return GatedAgent(folder)


@pytest.fixture
def form(make_lab, agent):
    with contextlib.ExitStack() as cleanup:
        def make(resources, names=("n1", "n2", "n3"), **settings):
            c = make_lab(names=names, resource_agents=[agent.folder])
            path = c.config(resources(c) if callable(resources) else resources, tolerate="4s", **settings)
            path.write_text(path.read_text().replace("[node.w]\n", "[node.w]\nwitness = true\n"))
            c.form(path)
            c["n1"].order("wait")
            return c, Operator(c, cleanup)
        yield make


def test_stops_at_a_failure_and_resumes(form):
    c, operator = form(DB)
    c["n1"].order("standby", "n3")
    assert outcome(operator.start("--dry-run"))["remaining"] == ["n2", "n3", "n1"]
    first = operator.start()
    assert operator.next_node() == "n2"
    for options, on in (([], "n3"), (["--resume"], "n3"), (["--resume"], "n1")):
        assert outcome(operator.start(*options, on=on), 1)["done"] == []
    operator.exit("n2", 100)
    assert_documented("rolling", outcome(first, 1))
    assert requests(c) == [("standby", "n2"), ("standby", "n3"), ("rolling", "")]
    assert c["n1"].says()["health"] == "warning"
    assert "rolling_stopped" in [e["kind"] for e in c["n1"].history()]
    outcome(operator.start(), 1)

    second = operator.start("--resume", on="n3")
    operator.serve("n2")
    operator.serve("n1", code=255)  # without a reboot, nobody knows whether the command has completed
    assert outcome(second, 1)["remaining"] == ["n1", "n3"]
    third = operator.start("--resume", "--skip", on="n2")
    operator.serve("n3")
    assert outcome(third)["done"] == ["n1", "n3"]
    assert requests(c) == [("standby", "n3")]
    assert [o["kind"] for o in c["n2"].says()["cluster"]["operations"]] == []
    for path in (c["n1"].folder / "data").rglob("*"):
        assert not path.is_file() or b"lab-update" not in path.read_bytes(), path


@pytest.mark.slow
def test_refuses_before_it_changes_anything(form, agent):
    c, operator = form(DB)
    operator.file("closed", "n3").touch()
    outcome(operator.start(), 1)
    outcome(operator.start("--node", "n9"), 1)
    for name in ("n1", "n3"):
        c["n1"].order("ban", "db", name)
    outcome(operator.start("--exclude", "n3"), 1)
    assert agent.new_calls() == ["start db n2"]
    allowed = operator.start("--node", "n2", "--allow-outage")
    operator.serve("n2")
    outcome(allowed)
    assert agent.new_calls() == ["stop db n2", "start db n2"]
    c["n1"].order("unban", "db")
    c["n3"].order("leave", "--settle")
    outcome(operator.start("--exclude", "n3"), 1)
    assert requests(c) == [("standby", "n3")]


@pytest.mark.slow
@pytest.mark.parametrize("cleaned_up", [False, True], ids=["advised", "after_cleanup"])
def test_operation_cancel_abandons_a_failed_update(form, cleaned_up):
    c, operator = form(DB)
    process = operator.start()
    operator.serve("n2", code=100)
    outcome(process, 1)
    [finding] = c["n1"].findings("operation-failed")
    assert "--resume" in finding["way_out"]
    if cleaned_up:
        c["n1"].order("cleanup")
        assert "troupe rolling --resume" in c["n1"].troupe("status").out
    cancelled = c["n1"].troupe(*finding["command"].split()[1:])
    assert cancelled.status == 0 and "troupe unstandby n2" in cancelled.out, cancelled
    c.wait("only the standby remains", lambda: requests(c) == [("standby", "n2")])
    assert not c["n1"].findings("operation-failed")
    c["n1"].order("unstandby", "n2", "--settle")
    outcome(operator.start("--dry-run"))


@pytest.mark.slow
def test_a_wait_reports_a_failed_stop_and_the_fencing(form, agent):
    c, _ = form(DB)
    agent.fail("stop db n2")
    agent.crash("db n2")  # no monitor notices it. The agent's state would outlast the fencing
    drained = c["n1"].troupe("standby", "n2", "--settle", "--json")
    assert [(i["kind"], i["node"]) for i in drained.json["incidents"]] == [("stop-failed", "n2"), ("node-fenced", "n2")]
    assert drained.status == 0 and "db failed to stop on n2" in drained.err, drained
    c.settled()
    assert c["n1"].troupe("fence", "n2", "--settle", "--json").json["incidents"] == []


@pytest.mark.slow
def test_stops_if_the_command_breaks_the_node(form, agent):
    c, operator = form(resource("db", "stickiness = 0", prefers="n2"))
    process = operator.start()
    agent.fail("start db n2")
    operator.serve("n2")
    assert outcome(process, 1)["done"] == []
    c["n2"].order("rolling", "--cancel")
    assert requests(c) == []


@pytest.mark.slow
def test_a_resource_returns_if_the_patched_node_cannot_run_it(form, agent):
    c, operator = form(resource("db", prefers="n1"), names=("n1", "n2"))
    process = operator.start()
    agent.fail("start db n2")
    operator.serve("n2")
    assert outcome(process, 1)["kind"] == "start-failed"
    c.wait("db is back on n1", lambda: c.holders() == {"db": ["n1"]})
    assert not operator.file("asked", "n1").exists()


@pytest.mark.slow
def test_a_fenced_node_is_not_done(form):
    c, operator = form(DB)
    process = operator.start()
    assert operator.next_node() == "n2"
    assert c["n3"].troupe("leave").status == 1
    c["n1"].order("fence", "n2", "--settle")
    operator.exit("n2", 255)
    result = outcome(process, 1)
    assert (result["kind"], result["done"]) == ("node-fenced", [])
    c.settled()
    resumed = operator.start("--resume", "--exclude", "n1,n3")
    operator.serve("n2")
    assert outcome(resumed)["done"] == ["n2"]


@pytest.mark.slow
def test_outlives_the_leader_and_its_client(form):
    c, operator = form(DB, restart_grace="60s")
    first = operator.start("--node", "n2,n3")
    assert operator.next_node() == "n2"
    c[c.leader()].machine.restart_daemon()
    c.settled()
    operator.exit("n2")
    assert operator.next_node() == "n3"
    second = operator.start("--resume", "--force", "--skip", on="n2")
    assert outcome(second)["done"] == ["n3"]
    operator.exit("n3")
    assert outcome(first, 1)["kind"] == "taken-over"
    assert requests(c) == []


def refusal_of_leave(node):
    answer = node.troupe("leave", "--json")
    assert answer.status == 1, answer
    return answer.json["kind"]


@pytest.mark.slow
def test_a_cancelled_update_reserves_its_node_until_the_reboot_is_over(form):
    c, operator = form(DB)
    process = operator.start("--expect-reboot")
    assert operator.next_node() == "n2"
    c["n3"].order("rolling", "--cancel")
    c.wait("only the standby remains", lambda: requests(c) == [("standby", "n2")])
    assert c["n3"].findings("operation-running", node="n2")
    assert refusal_of_leave(c["n3"]) == "voter-reserved"
    operator.exit("n2")
    c.wait("the result is stored", lambda: [o["step"] for o in c["n3"].says()["cluster"]["operations"]] == ["rejoin"])
    assert refusal_of_leave(c["n3"]) == "voter-reserved"
    operator.reboot("n2")
    result = outcome(process, 1)
    assert (result["kind"], result["done"]) == ("cancelled", [])
    assert not operator.file("asked", "n3").exists()


@pytest.mark.slow
def test_an_operator_frees_the_node_of_a_killed_client(form):
    c, operator = form(DB)
    process = operator.start()
    assert operator.next_node() == "n2"
    [client] = pathlib.Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()  # of nsenter
    os.kill(int(client), signal.SIGKILL)
    c["n3"].order("rolling", "--cancel")
    assert refusal_of_leave(c["n3"]) == "voter-reserved"
    operator.exit("n2")
    c["n3"].order("rolling", "--cancel", "--force")
    assert c["n3"].says()["cluster"]["operations"] == []
    c["n3"].order("leave", "--settle")


@pytest.mark.slow
def test_keeps_the_standby_of_an_operator(form):
    c, operator = form(DB)
    c["n1"].order("standby", "n3", "--expires", "1h")
    process = operator.start("--exclude", "n1", "--node", "n2,n3")
    assert operator.next_node() == "n2"
    c["n1"].order("standby", "n2", "--reason", "bad disk")
    operator.exit("n2")
    operator.serve("n3")
    assert outcome(process)["done"] == ["n2", "n3"]
    directives = c["n1"].says()["cluster"]["directives"]
    assert [(d["subject"], d["left_ms"] is None) for d in directives] == [("n2", True), ("n3", False)]


@pytest.mark.slow
def test_command_in_brackets_is_not_a_list(form):
    c, _ = form(DB)
    out = c.folder / "out"
    subprocess.run(["nsenter", "-t", str(c["n1"].machine.first), "--net", "--pid", "--mount", TROUPE, "rolling",
                    "--socket", CONTROL, "--ssh", "false", "--node", "n1", "--pause", "0", "--",
                    f"[ -d / ] && echo a,b >{out} && [ -d / ]"], stdin=subprocess.DEVNULL, check=True, timeout=120)
    assert out.read_text() == "a,b\n"


def test_the_only_voter_cannot_be_spared(form):
    _, operator = form(DB, names=("n1", "n2"), fencing="")
    assert outcome(operator.start(), 1)["result"] == "blocked"


@pytest.mark.slow
def test_the_only_voter_reboots_if_all_resources_have_pair_failover(form):
    ip = f"{Switch.PREFIX}200"
    vip = f'[resource.vip]\nagent = "troupe:address"\nparams = {{ ip = "{ip}/24" }}\npair-failover = true\n'
    c, operator = form(vip, names=("n1", "n2"), fencing="")
    operator.start("--pause", "2m")
    for name, other in (("n2", "n1"), ("n1", "n2")):
        operator.serve(name)
        operator.reboot(name)
        assert address_client.holders(c, ip) == [other]
    c.wait("the cluster has completed the update", lambda: requests(c) == [])
    c["n2"].order("wait")
    assert {each["planned"] for each in c["n1"].order("history", "--outages", "--json").json} == {True}


@pytest.mark.parametrize("names", [("n1", "n2"), pytest.param(("n1", "n2", "w"), marks=pytest.mark.slow)],
                         ids=["two_nodes", "witness"])
def test_reboots(form, agent, names):
    c, operator = form(DB, names=names, **({"fencing": ""} if "w" in names else {}))
    operator.start("--pause", "2m")
    for name, code in zip([*names[1:], "n1"], (255, 0, 0)):
        operator.serve(name, code=code)
        operator.reboot(name)
    c.wait("the cluster has completed the update", lambda: requests(c) == [])
    c["n2"].order("wait")
    assert len(agent.nodes("db")) == 1
    assert "off" not in [action for _, action, _ in c.power.acts]


@pytest.mark.slow
@pytest.mark.skipif(not all(map(os.path.exists, promotion.REDIS)), reason="needs redis-server and resource-agents")
def test_rolling_reboot_loses_no_write(form):
    """Redis keeps nothing on disk here, so the data survives only if each replica has caught up in time."""
    c, operator = form(promotion.redis)
    confirmed, stop = [], threading.Event()

    def write():
        while not stop.wait(0.05):
            for node in c.up():
                with contextlib.suppress(ValueError, IndexError):  # demoted between SET and WAIT
                    if promotion.written(c, node.name, key := f"key{len(confirmed)}", "x"):
                        confirmed.append(key)

    def more_writes():
        count = len(confirmed)
        c.wait("the client can write", lambda: len(confirmed) > count + 3)

    with concurrent.futures.ThreadPoolExecutor() as pool:
        writer = pool.submit(write)
        try:
            more_writes()
            operator.start("--expect-reboot")
            rebooted = []
            for _ in c:
                rebooted.append(name := operator.next_node())
                operator.exit(name)
                more_writes()  # `reboot` has returned, but the node is still up
                assert ("standby", name) in requests(c)
                operator.reboot(name)
            c.wait("the cluster has completed the update", lambda: requests(c) == [])
            c["n2"].order("wait")
            more_writes()
        finally:
            stop.set()
        writer.result()
    assert sorted(rebooted) == list(c.nodes)
    promotion.replicate_from(c, promotion.NODES, promotion.wait_promoted(c, "redis"))
    for name in c.nodes:
        assert set(confirmed) <= set(promotion.ask(c, name, "KEYS", "*").split())
    assert "off" not in [action for _, action, _ in c.power.acts]
