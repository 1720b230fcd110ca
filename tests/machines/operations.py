"""`leave` and `node remove` as operations of the cluster, and `troupe operation`."""
import contextlib
import subprocess

import pytest

from gated_agent import GatedAgent, resource
from json_page import assert_documented
from project import TROUPE

FOUR = ("n1", "n2", "n3", "n4")


@pytest.fixture
def agent(folder):
    return GatedAgent(folder)


@pytest.fixture
def form(make_lab, agent):
    def make(resources, names=("n1", "n2", "n3"), **options):
        c = make_lab(names=names, resource_agents=[agent.folder], **options)
        c.form(c.config(resources, tolerate="4s"))
        c["n1"].order("wait")
        return c
    return make


@contextlib.contextmanager
def in_background(node, *words):
    with subprocess.Popen([TROUPE, *words, "--socket", str(node.control)], stdin=subprocess.DEVNULL,
                          stdout=subprocess.DEVNULL) as process:
        try:
            yield process
        finally:
            process.kill()


def operations(node):
    return node.order("operation", "list", "--json").json["operations"]


def refusal(node, *words):
    answer = node.troupe(*words, "--json")
    assert answer.status == 1, answer
    return answer.json["kind"], answer.json["subjects"]


def test_a_removal_outlives_its_command_and_its_leader(form, agent):
    c = form(resource("db", prefers="n4"), FOUR)
    agent.hold("stop db n4")
    with in_background(c["n1"], "node", "remove", "n4"):
        c.wait("db stops", lambda: agent.is_held("stop db n4"))
    leader = c[c.leader()]
    other = next(node for node in c if node.name not in (leader.name, "n4"))
    assert c.wait("status shows it", lambda: other.findings("operation-running", node="n4"))
    [running] = operations(other)
    assert_documented("operation.operations", running)
    assert (running["kind"], running["state"], running["step"]) == ("remove-node", "running", "drain")
    leader.machine.crash()
    agent.release()
    assert other.order("operation", "wait", running["id"], "--json").json["result"] == "succeeded"
    assert "[node.n4]" not in other.order("config").out


@pytest.mark.slow
def test_a_removal_reserves_its_node_until_it_is_cancelled(form, agent):
    c = form(resource("db", prefers="n3"))
    agent.hold("stop db n3")
    with in_background(c["n1"], "node", "remove", "n3") as removal:
        c.wait("db stops", lambda: agent.is_held("stop db n3"))
        number = operations(c["n1"])[0]["id"]
        reserved = ("voter-reserved", {"node": "n2", "nodes": ["n3"], "operation": number})
        c.wait("n2 knows of it", lambda: c["n2"].findings("operation-running"))
        assert refusal(c["n2"], "leave") == reserved
        assert refusal(c["n1"], "node", "remove", "n2") == reserved
        assert c["n2"].order("operation", "cancel", number, "--json").json["result"] == "cancelled"
        assert removal.wait(60) == 1
    agent.release()
    c["n1"].order("wait")
    assert c["n1"].says()["cluster"]["directives"] == []
    assert refusal(c["n1"], "operation", "cancel", number)[0] == "already-ended"
    assert refusal(c["n1"], "operation", "wait", number + 1000)[0] == "unknown-operation"
    c["n2"].order("leave", "--settle")


@pytest.mark.slow
def test_a_leave_fails_if_its_daemon_is_killed(form, agent):
    c = form(resource("db", prefers="n3"))
    agent.hold("stop db n3")
    with in_background(c["n3"], "leave", "--settle") as leave:
        c.wait("db stops", lambda: agent.is_held("stop db n3"))
        c["n3"].machine.signal_daemon()
        assert leave.wait(60) == 1


@pytest.mark.slow
def test_a_leave_warns_of_a_resource_that_only_its_node_may_run(form):
    c = form(resource("db", prefers="n3"))
    for name in ("n1", "n2"):
        c["n3"].order("ban", "db", name)
    [warning] = c["n3"].order("leave", "--json").json["warnings"]
    assert (warning["kind"], warning["node"], warning["resource"]) == ("stops-with-node", "n3", "db")


def test_a_node_stays_if_its_resource_cannot_start_elsewhere(form, agent):
    c = form(resource("db", prefers="n3"))
    for name in ("n1", "n2"):
        agent.fail(f"start db {name}")
    number = c["n3"].troupe("leave", "--json", "--no-settle").json["operation"]  # it may have failed already
    assert refusal(c["n1"], "operation", "wait", number)[0] == "start-failed"
    c.wait("db is back", lambda: agent.nodes("db") == ["n3"])
    assert c["n1"].findings("operation-failed", node="n3")
    assert refusal(c["n1"], "node", "remove", "n3")[0] == "start-failed"
    agent.release()
    c["n1"].order("cleanup", "db")
    assert not c["n1"].findings("operation-failed")
    c["n3"].order("leave", "--settle")
    assert agent.nodes("db") in (["n1"], ["n2"])


@pytest.mark.parametrize("monitor", ['monitor.interval = "1h"', pytest.param("", marks=pytest.mark.slow)])
def test_a_node_stays_until_its_successor_is_stable(form, agent, monitor):
    c = form(resource("db", monitor, prefers="n3"))
    number = c["n3"].order("leave", "--json", "--no-settle").json["operation"]
    c.wait("the operation watches db", lambda: (operations(c["n1"])[0]["cause"] or {}).get("kind") == "stabilizing")
    [successor] = agent.nodes("db")
    agent.crash(f"db {successor}")
    assert refusal(c["n1"], "operation", "wait", number)[0] == "unstable"
    c.wait("db is back", lambda: agent.nodes("db") == ["n3"])
    c["n3"].order("leave", "--settle")


@pytest.mark.slow
def test_the_only_primary_stays_and_a_local_resource_stops(form, agent):
    c = form(resource("db", 'promotable = {}\ntarget = "started"') + resource("local", prefers="n3"), clones=["db"])
    for name in ("n1", "n2"):
        c["n1"].order("ban", "local", name)
    c["n1"].order("attribute", "set", "n3", "master-db", "10")
    c["n1"].order("set", "resource.db.target", "promoted", "--settle")
    assert refusal(c["n3"], "leave")[0] == "last-primary"
    assert refusal(c["n1"], "node", "remove", "n3")[0] == "last-primary"
    c["n1"].order("attribute", "set", "n2", "master-db", "5")
    assert refusal(c["n1"], "node", "remove", "n3")[0] == "last-copy"
    c["n3"].order("leave", "--settle")
    assert "promote db n2" in agent.new_calls()
    assert agent.nodes("local") == []
