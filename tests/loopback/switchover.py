"""`troupe switchover`, and the warnings of `troupe move`."""
import subprocess

import pytest

from catalog import add, agents_of, append_to_config, form, ok, runs_on
from json_page import assert_documented
from project import SOURCE, TROUPE

PAGE = SOURCE / "docs/reference/requests.md"
PROMOTABLE = """
[resource.db]
agent = "ocf:test:store"
params = { port = 1 }
monitor = [{ interval = "1s", role = "promoted" }, { interval = "2s", role = "started" }]
promotable = {}
"""


def switchover(c, *args, status=0, asked="n1"):
    answer = c[asked].troupe("switchover", *args, "--json")
    assert answer.status == status, answer
    return answer.json


def hook(node, action, script):
    (agents_of(node) / f"{action}.sh").write_text(script)


def calls(c, action):
    return [(n.name, line.split()[1]) for n in c for line in (agents_of(n) / "calls").read_text().splitlines()
            if line.split()[0] == action]


def directives(node):
    return node.status()["cluster"]["directives"]


def form_group(c, node="n1"):
    form(c)
    add(c, "disk", "--group", "g")
    add(c, "web", "--group", "g")
    ok(c, "move", "g", node, "--settle")
    ok(c, "unmove", "g", "--settle")


def set_scores(c, *scores):
    for n, score in zip(c, scores):
        ok(c, "attribute", "set", n.name, "master-db", score)


def form_database(c):
    form(c)
    for n in c:
        hook(n, "promote", 'touch "$here/primary"')
        hook(n, "demote", 'rm -f "$here/primary"')
        hook(n, "stop", 'rm -f "$here/primary"')
        hook(n, "monitor", '[ ! -e "$here/primary" ] || exit 8')
    append_to_config(c, PROMOTABLE)
    set_scores(c, 1001, 1, 1)
    ok(c, "wait")
    assert primaries(c) == ["n1"]


def primaries(c):
    return [n.name for n in c if (agents_of(n) / "primary").exists()]


def test_a_group_switches_over_and_stays(c):
    form_group(c)
    stops = calls(c, "stop")
    planned = switchover(c, "web", "--to", "n3", "--dry-run")
    assert (planned["result"], planned["from"], planned["resources"]) == ("possible", "n1", ["disk", "web"])
    assert "start web on n3" in ok(c, "switchover", "web", "--to", "n3", "--dry-run").out
    assert calls(c, "stop") == stops and directives(c["n1"]) == []
    hook(c["n3"], "start", "sleep 0.3")
    done = switchover(c, "web", "--to", "n3", asked="n2")
    assert_documented("JSON of a switchover", {**done, "plan": None}, PAGE)
    assert (done["result"], done["from"], done["to"]) == ("succeeded", "n1", "n3")
    assert 600 <= done["downtime_ms"] < 60_000
    ok(c, "wait")
    assert runs_on(c, "disk") == runs_on(c, "web") == ["n3"] and directives(c["n1"]) == []
    assert "Downtime: " in ok(c, "switchover", "g").out


def test_a_failed_check_refuses_a_switchover_and_warns_a_move(c):
    form_group(c)
    stops = calls(c, "stop")
    hook(c["n2"], "validate-all", '[ $OCF_RESOURCE_INSTANCE = web ] || exit 5')
    for more in ([], ["--dry-run"]):
        refused = switchover(c, "g", "--to", "n2", *more, status=1)
        assert (refused["result"], refused["kind"]) == ("refused", "check-failed")
        assert (refused["subjects"]["resource"], refused["subjects"]["node"]) == ("disk", "n2")
    assert switchover(c, "g", "--to", "n9", status=1)["kind"] == "unknown-node"
    assert calls(c, "stop") == stops
    assert switchover(c, "g")["to"] == "n3"
    warned = ok(c, "move", "g", "n2", "--settle").err
    assert "warning: disk fails the validate-all check on n2" in warned and "troupe unmove g" in warned
    assert runs_on(c, "web") == ["n2"]
    assert switchover(c, "g", "--to", "n1", status=1)["kind"] == "pinned"


def test_a_failed_start_returns_to_the_source(c):
    form_group(c, "n3")
    starts = calls(c, "start")
    hook(c["n2"], "start", '[ $OCF_RESOURCE_INSTANCE = disk ] || exit 1')
    failed = switchover(c, "g", "--to", "n2", status=1)
    assert (failed["result"], failed["kind"], failed["returned"]) == ("failed", "start-failed", True)
    assert runs_on(c, "disk") == runs_on(c, "web") == ["n3"] and directives(c["n1"]) == []
    assert [each for each in calls(c, "start") if each[0] == "n1"] == [each for each in starts if each[0] == "n1"]


def test_only_a_current_replica_is_promoted(c):
    form_database(c)
    assert switchover(c, "db", "--to", "n2", status=1)["kind"] == "replica-behind"
    assert calls(c, "demote") == []
    set_scores(c, 1001, 1, 1000)
    assert switchover(c, "db")["to"] == "n3"
    ok(c, "wait")
    assert primaries(c) == ["n3"] and directives(c["n1"]) == []
    assert "warning: the replica of db on n2 is behind" in ok(c, "move", "db", "n2", "--settle").err
    assert primaries(c) == ["n2"]


@pytest.mark.slow
def test_a_replica_that_falls_behind_during_the_demotion_is_not_promoted(c):
    form_database(c)
    set_scores(c, 1001, 1000, 1)
    hook(c["n1"], "demote", 'rm -f "$here/primary"; crm_attribute -N n2 -n master-db -l forever -v 1')
    failed = switchover(c, "db", "--to", "n2", status=1)
    assert (failed["kind"], failed["returned"], failed["promotion_begun"]) == ("replica-behind", True, False)
    assert {node for node, _ in calls(c, "promote")} == {"n1"} and primaries(c) == ["n1"]


@pytest.mark.slow
def test_a_switchover_outlives_its_command_and_the_leader(c):
    form_group(c)
    leader = c.leader()
    source, target = (n.name for n in c if n.name != leader)
    if source != "n1":
        switchover(c, "g", "--to", source)
    gate = agents_of(c[target]) / "gate"
    hook(c[target], "start", 'touch "$here/waiting"; until [ -e "$here/gate" ]; do sleep 0.1; done')
    with subprocess.Popen([TROUPE, "switchover", "g", "--to", target, "--socket", c[source].control]) as client:
        c.wait("the start has begun", (agents_of(c[target]) / "waiting").exists)
        client.kill()
    c[leader].kill()
    c[leader].start()
    c.leader()
    gate.touch()
    newest = c[source].troupe("operation", "list", "--json").json["operations"][-1]
    assert c[source].troupe("operation", "wait", newest["id"]).status == 0
    assert runs_on(c, "web") == [target] and directives(c[source]) == []
