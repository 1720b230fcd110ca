"""restart, wait, --settle, ban, move and history. The tests check the agent's state as soon as a command returns."""
import os
import pty
import signal
import subprocess

import pytest

from gated_agent import GatedAgent, resource
from json_page import assert_documented
from lab.cluster import toml
from lab.events import actions
from operator_orders import at_terminal
from project import BIN, TROUPE

DB = resource("db", prefers="n1")
APP_AFTER_DB = resource("app", prefers="n2") + '[[order]]\nfirst = "db"\nthen = "app"\n'
PRIMARY = resource("db", "promotable = { score = 5 }", prefers="n1")


@pytest.fixture
def agent(c):
    return GatedAgent(c.folder)


def form(c, agent, resources):
    for n in c:
        n.write_config(**{"resource-agents": toml([agent.folder])})
        n.start()
    path = c.config(tolerate="3s", **{"restart-grace": '"60s"'})
    path.write_text(path.read_text() + resources)
    run(c, "init", path, "--settle")
    agent.new_calls()


def run(c, *args, status=0, on="n1"):
    answer = c[on].troupe(*args, "--json")
    assert answer.status == status, answer
    return answer.json


def directives(c):
    return c["n1"].status()["cluster"]["directives"]


def test_restart_follows_groups_and_orders(c, agent):
    form(c, agent, DB + resource("ip") + APP_AFTER_DB + '[group.shop]\nmembers = ["ip", "db"]\n')
    assert run(c, "restart", "shop")["settled"]
    assert agent.new_calls() == [
        "stop app n2", "stop db n1", "stop ip n1", "start ip n1", "start db n1", "start app n2"]
    run(c, "restart", "app", "--settle")
    assert agent.new_calls() == ["stop app n2", "start app n2"]
    assert directives(c) == []

    run(c, "stop", "app", "--settle")
    run(c, "maintenance", "on", "db", "--settle")
    for wrong in (["app"], ["db"], ["n1"], ["nothing"], ["ip", "--node", "n3"], ["ip", "--cancel"]):
        assert not run(c, "restart", *wrong, status=1)["applied"]
    assert agent.new_calls() == ["stop app n2"]


def test_a_removed_group_stops_in_reverse_order(c, agent):
    form(c, agent, resource("fs", prefers="n1") + resource("app") + '[group.web]\nmembers = ["fs", "app"]\n')
    agent.hold("stop app n1")
    run(c, "resource", "remove", "web", "--no-agents", "--no-settle")
    c.wait("app is stopping", lambda: agent.is_held("stop app n1"))
    assert actions(c["n1"], "stop", "fs") == []
    agent.release()
    c.wait("fs has stopped", lambda: not agent.nodes("fs") and actions(c["n1"], "stop", "fs"))
    run(c, "wait")
    assert agent.new_calls() == ["stop app n1", "stop fs n1"]


def test_rolling_restart_stops_at_the_first_failure(c, agent):
    form(c, agent, PRIMARY)
    run(c, "restart", "db")
    assert agent.new_calls() == ["stop db n2", "start db n2", "stop db n3", "start db n3",
                                 "demote db n1", "stop db n1", "start db n1", "promote db n1"]
    agent.fail("start db n2")
    failed = run(c, "restart", "db", status=1)
    assert failed["result"] == "blocked" and "told to fail" in failed["error"]
    assert directives(c)[0]["progress"] == {"state": "resource_failed", "step": None, "remaining": ["n1", "n3"]}
    assert_documented("status.cluster.directives.progress", directives(c)[0]["progress"])
    run(c, "restart", "db", status=1)
    agent.release()
    run(c, "cleanup", "db", "--settle")
    assert set(agent.new_calls()) == {"stop db n2", "start db n2"}
    assert directives(c) == []


@pytest.mark.slow
def test_operation_cancel_removes_an_aborted_restart(c, agent):
    form(c, agent, resource("db", "clone = {}"))
    agent.fail("start db n1")
    cancel = ["operation", "cancel", run(c, "restart", "db", status=1)["operation"]]
    assert run(c, *cancel, "--dry-run")["would_change"] and directives(c)
    assert run(c, *cancel)["changed"] and directives(c) == []
    assert not run(c, *cancel, "--if-needed")["changed"]


def test_restart_outlives_its_client_and_the_leader(c, agent):
    form(c, agent, resource("db", "clone = {}"))
    agent.hold("stop db n1")
    with subprocess.Popen([TROUPE, "restart", "db", "--socket", c["n2"].control]) as client:
        c.wait("the stop has begun", lambda: agent.is_held("stop db n1"))
        client.kill()
    leader = c[c.leader()]
    leader.kill()
    c.wait("there is a new leader", lambda: c.leader([n for n in c if n != leader]) != leader.name)
    leader.start()
    agent.release()
    run(c, "wait", "db")
    assert [call for call in agent.new_calls() if "start" in call] == ["start db n1", "start db n2", "start db n3"]
    assert agent.nodes("db") == ["n1", "n2", "n3"]


def test_restart_keeps_the_primary_until_a_replica_can_be_promoted(c, agent):
    form(c, agent, PRIMARY)
    for name in ("n2", "n3"):
        run(c, "attribute", "set", name, "master-db", "-1")
    assert run(c, "restart", "db", "--node", "n1", status=1)["kind"] == "no-promotable-replica"
    index = run(c, "restart", "db", "--no-settle")["index"]
    c.wait("the restart waits", lambda: (index, "no-promotable-replica") in [
        (each["id"], each["cause"]["kind"]) for each in run(c, "operation", "list")["operations"] if each["cause"]])
    assert agent.new_calls() == ["stop db n2", "start db n2", "stop db n3", "start db n3"]
    run(c, "attribute", "set", "n2", "master-db", "1")
    run(c, "operation", "wait", str(index))
    assert "stop db n1" in agent.new_calls()


@pytest.mark.parametrize("command", [[TROUPE, "restart"], [BIN / "agent-commands/crm_resource", "--restart", "-r"]],
                         ids=["troupe", "crm_resource"])
def test_cancelled_restart_is_no_success(c, agent, command):
    form(c, agent, resource("db", "clone = {}"))
    agent.hold("stop db n1")
    socket = dict.fromkeys(["TROUPE_CONTROL", "TROUPE_SOCKET"], str(c["n1"].control))
    with subprocess.Popen([*command, "db"], env=socket) as client:
        c.wait("the stop has begun", lambda: agent.is_held("stop db n1"))
        run(c, "restart", "db", "--cancel", on="n2")
        agent.release()
        assert client.wait(60) == 1
    run(c, "wait")
    assert agent.new_calls() == ["stop db n1", "start db n1"]


def test_settle_returns_with_the_result(c, agent):
    form(c, agent, DB + APP_AFTER_DB)
    run(c, "stop", "db", "--settle")
    assert agent.new_calls() == ["stop app n2", "stop db n1"]
    run(c, "wait")
    run(c, "start", "db")
    run(c, "wait", "app", on="n3")
    assert agent.new_calls() == ["start db n1", "start app n2"]
    assert run(c, "set", "resource.app.params.value", "2", "--settle")["applied"]
    assert agent.new_calls() == ["stop app n2", "start app n2"]

    agent.hold("stop db n1")
    run(c, "standby", "n1", "--no-settle")
    early = c["n1"].troupe("start", "db", "--wait", "120", "--json")
    assert early.status == 0 and "settled" not in early.json and "add --settle" in early.err, early
    assert "--settle" not in c["n1"].troupe("start", "db").err + c["n1"].troupe("ticket", "--wait", "120").err
    late = run(c, "wait", "n1", "--timeout", "1", status=1)
    assert late["result"] == "timeout"
    assert_documented("wait", late)
    with subprocess.Popen([TROUPE, "standby", "n1", "--settle", "--socket", c["n2"].control],
                          stderr=subprocess.PIPE, text=True) as client:
        assert client.stderr.readline(), "progress is shown"
        agent.release()
        assert client.wait(60) == 0
    assert agent.nodes("db") in (["n2"], ["n3"]) and agent.nodes("app") == ["n2"]
    run(c, "shutdown", "--all", "--force", "--settle")
    assert agent.nodes("db") == [] and c["n1"].troupe("status").status == 3


def test_settle_fails_with_the_reason(c, agent):
    form(c, agent, DB + APP_AFTER_DB + resource("other", prefers="n3"))
    run(c, "maintenance", "on", "other")
    assert run(c, "standby", "n3", "--settle", status=1)["result"] == "blocked"
    run(c, "maintenance", "off", "other", "--settle")
    assert run(c, "move", "db", "n3", "--settle", status=1)["result"] == "blocked"
    run(c, "stop", "db", "--settle")
    for n in c:
        agent.fail(f"start db {n.name}")
    for command in (["start", "db", "--settle"], ["wait", "app"]):
        failed = run(c, *command, status=1)
        assert failed["result"] == "blocked" and "told to fail" in failed["error"]
    run(c, "stop", "other", "--settle")  # an older problem of another resource does not count
    run(c, "wait", "other")
    run(c, "wait", "nothing", status=1)
    run(c, "wait", "--timeout", "soon", status=2)
    run(c, "start", "db", "--timeout", "5", status=2)


def test_settle_waits_for_recovery_after_maintenance(c, agent):
    form(c, agent, resource("db", 'monitor = { interval = "1s" }', prefers="n1"))
    run(c, "maintenance", "on", "--settle")
    agent.crash("db n1")
    c.wait("the crash is seen", lambda: c["n1"].findings("down-in-maintenance"))
    run(c, "maintenance", "off", "--settle")
    assert agent.nodes("db") == ["n1"]


def test_wait_does_not_trust_an_isolated_node(c, agent):
    form(c, agent, DB)
    for name in ("n2", "n3"):
        c[name].process.send_signal(signal.SIGSTOP)
    assert run(c, "wait", "--timeout", "1", status=1)["result"] == "timeout"


@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGSTOP], ids=["killed", "frozen"])
@pytest.mark.slow
def test_wait_notices_a_failure_before_the_cluster(c, agent, how):
    form(c, agent, resource("db", "clone = {}"))
    leader = c.leader()
    next(n for n in c if n.name != leader).process.send_signal(how)
    run(c, "wait", "db", "--timeout", "1", status=1, on=leader)


@pytest.mark.slow
def test_demotion_settles_without_its_dependents(c, agent):
    form(c, agent, PRIMARY + resource("ip") + '[[colocation]]\nresource = "ip"\nwith = { promoted = "db" }\n')
    run(c, "start", "db", "--role", "started", "--settle")
    assert sorted(agent.new_calls()) == ["demote db n1", "stop ip n1"]


def test_a_stop_demotes_a_primary_after_its_dependents(c, agent):
    form(c, agent, PRIMARY + resource("disk") + resource("ip") +
         '[[order]]\nfirst = "disk"\nthen = { promote = "db" }\n[[order]]\nfirst = { promote = "db" }\nthen = "ip"\n')
    run(c, "stop", "disk", "--settle")
    assert [call.rpartition(" ")[0] for call in agent.new_calls()] == ["stop ip", "demote db", "stop disk"]


@pytest.mark.slow
def test_demotion_settles_with_a_demoted_dependent(c, agent):
    form(c, agent, PRIMARY + resource("log", "promotable = { score = 5 }") +
         '[[colocation]]\nresource = { promoted = "log" }\nwith = { promoted = "db" }\n')
    run(c, "start", "db", "--role", "started", "--settle", "--timeout", "30s")
    assert sorted(agent.new_calls()) == ["demote db n1", "demote log n1"]
    assert c["n1"].findings("not-promoted") and not c["n1"].findings("primary-undecided")


@pytest.mark.slow
def test_settle_fails_if_a_new_dependency_stops_unpromoted_instances(c, agent):
    form(c, agent, PRIMARY + resource("disk", 'target = "stopped"'))
    run(c, "start", "db", "--role", "started", "--settle")
    run(c, "constraint", "add", "order", "disk", "db", "--settle", status=1)
    assert agent.nodes("db") == []


def test_move_of_a_pinned_resource_is_refused(c, agent):
    form(c, agent, DB.replace("score = 10", 'score = "infinity"'))
    run(c, "move", "db", status=1)
    assert directives(c) == []


def test_ban_and_unban(c, agent):
    form(c, agent, DB + resource("web", "clone = {}"))
    run(c, "ban", "db", "n2", "--reason", "slow disk")
    run(c, "ban", "db", "--settle")
    assert agent.nodes("db") == ["n3"]
    assert [(d["kind"], d["node"]) for d in directives(c)] == [("ban", "n1"), ("ban", "n2")]
    for view in (["status"], ["why", "db"], ["why", "n2"]):
        assert "slow disk" in c["n1"].troupe(*view).out
    assert at_terminal(c["n1"], "ban", "db", types="no\n")[0] == 1
    for wrong in (["move", "db"], ["ban", "web"], ["ban", "db", "n9"], ["ban", "x", "n1"], ["unban", "db", "n3"],
                  ["ban", "db", "n3", "--promoted"]):
        run(c, *wrong, status=1)
    run(c, "unban", "db", "n2")
    run(c, "move", "db", "--settle")
    assert agent.nodes("db") == ["n2"]
    run(c, "unmove", "db")
    run(c, "unban", "db")
    run(c, "ban", "web", "n2", "--settle")
    assert agent.nodes("web") == ["n1", "n3"]
    run(c, "ban", "web", "n2", "--expires", "1s")
    c.wait("the ban expires", lambda: directives(c) == [] and len(agent.nodes("web")) == 3)


def test_move_and_ban_of_the_promoted_role(c, agent):
    form(c, agent, PRIMARY)
    run(c, "ban", "db", "n2", "--promoted")
    run(c, "move", "db", "--settle")
    assert agent.new_calls() == ["demote db n1", "promote db n3"]
    run(c, "ban", "db", "--promoted", "--settle")
    assert agent.new_calls() == ["demote db n3", "promote db n1"]


def test_standby_of_the_last_node_asks(c, agent):
    form(c, agent, DB)
    for name, typed, status in (("n2", "", 0), ("n3", "", 0), ("n1", "no\n", 1)):
        assert at_terminal(c["n1"], "standby", name, types=typed)[0] == status
    assert [d["subject"] for d in directives(c)] == ["n2", "n3"]
    status, seen = at_terminal(c["n1"], "standby", "n1", types="yes\n")
    assert (status, agent.nodes("db")) == (0, []), seen
    run(c, "unstandby", "n1")
    for dry_run in (["--dry-run"], []):  # a script is not asked
        answer = c["n1"].troupe("standby", "n1", "--json", *dry_run)
        assert answer.status == 0 and "warning: db " in answer.err, answer
        assert [(w["kind"], w["subjects"]["resources"]) for w in answer.json["warnings"]] == [("would-stop", ["db"])]
    assert "warnings" not in c["n1"].troupe("unstandby", "n1", "--json").json
    forced = c["n1"].troupe("leave", "--force", "--dry-run", "--json").json
    assert [w["kind"] for w in forced["warnings"]] == ["last-copy", "stops-with-node"]


def test_a_terminal_shows_the_progress_until_the_result(c, agent):
    form(c, agent, DB)
    agent.hold("stop db n1")
    keyboard, terminal = pty.openpty()
    # A test run in the background inherits SIGINT as ignored.
    with subprocess.Popen(["env", "--default-signal=INT", TROUPE, "stop", "db", "--socket", c["n1"].control],
                          stdin=terminal, stdout=terminal, stderr=terminal) as client:
        os.close(terminal)
        seen = b""
        while b"waiting:" not in seen:
            seen += os.read(keyboard, 4096)  # fails when the command has ended
        client.send_signal(signal.SIGINT)
    os.close(keyboard)
    assert [d["subject"] for d in directives(c)] == ["db"]
    for option in ("--no-settle", "--dry-run"):
        assert at_terminal(c["n1"], "stop", "db", option)[0] == 0
    assert agent.nodes("db") == ["n1"]
    agent.release()
    status, seen = at_terminal(c["n1"], "stop", "db")
    assert (status, agent.nodes("db")) == (0, []) and "Settled" in seen, seen

    agent.fail("start db n1")
    started = run(c, "start", "db", "--settle")
    assert [(i["kind"], i["resource"], i["node"]) for i in started["incidents"]] == [("start-failed", "db", "n1")]
    assert_documented("wait.incidents", started["incidents"][0])
    assert run(c, "maintenance", "on", "db", "--settle")["incidents"] == []
    status, seen = at_terminal(c["n1"], "stop", "db")
    assert status == 1 and "not settled" in seen, seen


def test_history_by_name_and_time(c, agent):
    def resources(entries):
        return {each["subjects"].get("resource") for e in entries for each in [e, *e["parts"]]} - {None}

    form(c, agent, DB + resource("db2") + '[group.shop]\nmembers = ["db2"]\n')
    index = run(c, "restart", "db")["index"]
    everything = run(c, "history", "db", "--since", "1h")
    assert resources(everything) == {"db"}
    assert resources(run(c, "history", "shop")) == {"db2"}
    at = next(e["at"] for e in everything if e["index"] == index)
    assert run(c, "history", "db", "--since", at)[0]["kind"] == "restart_requested"
    assert run(c, "history", "db", "--last", "2") == everything[-2:]
    assert run(c, "history", "db2", "--since", at) == []
    assert "node_joined" in [e["kind"] for e in run(c, "history", "n3")]
    run(c, "history", "nothing", status=1)
    run(c, "history", "--since", "soon", status=2)
    run(c, "history", "--since", "1m", "--until", "1h", status=2)
    assert run(c, "history", "db", "--since", "1h", "--until", at) == [e for e in everything if e["at"] <= at]
    assert "probe: db is stopped" in c["n1"].troupe("history", "--all", "--verbose").out
    assert "probe:" not in c["n1"].troupe("history", "--all").out
    assert "probe_result" in [part["kind"] for e in everything for part in e["parts"]]
    assert len(c["n1"].troupe("history", "--last", 7).out.splitlines()) == 7


@pytest.mark.slow
def test_history_shows_more_entries_than_one_answer_has(c, agent):
    names = [f"r{i}" for i in range(40)]
    form(c, agent, "".join(resource(name, 'target = "stopped"') for name in names))
    for _ in range(55):
        run(c, "stop", *names)
    newest = [e["index"] for e in run(c, "history", "--last", 1500)]
    everything = run(c, "history", "--all")
    indexes = [e["index"] for e in everything]
    assert indexes == sorted(set(indexes)) and [e["kind"] for e in everything].count("target_role_set") == 2200
    assert newest == [index for index in indexes if index <= newest[-1]][-1500:]
    text = c["n1"].troupe("history", "--since", "1h")
    assert (text.out.count("set to stopped"), text.err) == (2200, "")
