"""`troupe drill`, `troupe device test`, and the periodic check of plugs."""
import json
import signal
from concurrent.futures import ThreadPoolExecutor

import pytest

from catalog import add, add_strip, agents_of, append_to_config, form, ok, runs_on
from json_page import assert_documented
from secret_values import seal


def problems(c, *command):
    answer = c["n1"].troupe(*command, "--json")
    assert answer.json["ok"] == (answer.status == 0)
    for check in answer.json["checks"]:
        assert_documented("drill.checks", check)
    return answer.status, {(x["node"], x["target"] or x["resource"], x["check"], x["result"])
                           for x in answer.json["checks"] if x["result"] != "passed"
                           and (c.cgroup or (x["check"], x["result"]) != ("node", "warning"))}  # see without_cgroups.py


def drill(c, *more):
    return problems(c, "drill", "--no-devices", *more)


def actions(directory):
    return [line.split()[0] for line in (directory / "calls").read_text().splitlines()]


def locate(c, name, node, score):
    append_to_config(c, f'[[location]]\nresource = "{name}"\nnode = "{node}"\nscore = {score}\n')


def test_drill_finds_what_a_node_lacks(c):
    form(c)
    add(c, "db", "--stopped", "--secret", "login=db")
    assert drill(c) == (1, {(n.name, "db", "secret", "failed") for n in c})
    seal(c["n1"], "db", "planted-value")
    assert drill(c) == (0, set())
    (agents_of(c["n2"]) / "validate-all.sh").write_text('echo "$OCF_RESKEY_login was rejected"; exit 6')
    (agents_of(c["n3"]) / "store").unlink()
    assert drill(c) == (1, {("n2", "db", "validate-all", "failed"), ("n3", "db", "agent", "failed")})
    assert "(secret) was rejected" in c["n1"].troupe("drill").out
    locate(c, "db", "n3", '"-infinity"')
    (agents_of(c["n2"]) / "validate-all.sh").write_text("exit 3")
    assert drill(c) == (0, {("n2", "db", "validate-all", "skipped")})
    assert {action for n in c for action in actions(agents_of(n))} == {"monitor", "meta-data", "validate-all"}


def test_a_configured_command_tests_each_node(c):
    form(c)
    add(c, "db", "--secret", "login=db", "--stopped")
    seal(c["n1"], "db", "planted-value")
    ok(c, "start", "db", "--settle")
    script = '[ ! -e "$0/hangs" ] || sleep 600; [ -e "$0/bad" ] || exit 0; yes $OCF_RESKEY_login | head -999; exit 1'
    for n in c:
        (c.folder / f"test-{n.name}").mkdir()
    ok(c, "set", "resource.db.drill.command", json.dumps(["/bin/sh", "-c", script, f"{c.folder}/test-{{node}}"]))
    assert drill(c) == (0, set())
    (c.folder / "test-n2/bad").touch()
    assert drill(c) == (1, {("n2", "db", "command", "failed")})
    failed, = [x for x in c["n1"].troupe("drill", "--json").json["checks"] if x["result"] == "failed"]
    assert failed["exit_code"] == 1 and "(secret)" in failed["output"]
    assert len(failed["output"]) <= 1024 and "planted-value" not in failed["output"]
    (c.folder / "test-n3/hangs").touch()
    ok(c, "set", "resource.db.drill.timeout", "1s")
    assert drill(c, "--node", "n3") == (1, {("n3", "db", "command", "failed")})
    ok(c, "set", "resource.db.drill.command", json.dumps(["/bin/sh", "-c", 'echo "$@"; exit 1', "sh", "--password",
                                                         "planted-argument"]))
    shown = c["n1"].troupe("drill", "--node", "n1").out
    assert "--password" in shown and "planted-argument" not in shown
    assert c["n1"].troupe("set", "resource.db.drill.command", '["nginx", "-t"]').status != 0
    assert [action for n in c for action in actions(agents_of(n))].count("start") == 1


@pytest.mark.slow
def test_a_mount_on_another_node_is_no_failure(c):
    form(c)
    add(c, "disk", "--group", "g")
    add(c, "db", "--group", "g")
    locate(c, "g", "n1", 1000)
    ok(c, "wait")
    assert runs_on(c, "db") == ["n1"]
    needs_disk = '[ $OCF_RESOURCE_INSTANCE = disk ] || [ -e "$here/disk.running" ] || exit 5'
    for n in c:
        (agents_of(n) / "validate-all.sh").write_text(needs_disk)
    assert drill(c) == (0, {(n, "db", "validate-all", "inconclusive") for n in ("n2", "n3")})
    (agents_of(c["n2"]) / "validate-all.sh").unlink()  # n2 shows that the check needs no disk
    assert drill(c) == (1, {("n3", "db", "validate-all", "failed")})


@pytest.mark.slow
def test_an_unreachable_node_is_unchecked(c):
    form(c)
    add(c, "db", "--stopped")
    silent = next(n for n in ("n2", "n3") if n != c.leader())
    c[silent].process.send_signal(signal.SIGSTOP)
    assert drill(c) == (1, {(silent, None, "node", "unchecked")})


@pytest.mark.slow
def test_hanging_drills_are_bounded_and_starve_no_monitor(c):
    form(c)
    add(c, "db", "--clone", "--monitor", "100ms")
    here = agents_of(c["n2"])
    (here / "validate-all.sh").write_text('while [ -e "$here/validate-all.sh" ]; do sleep 0.2; done')
    with ThreadPoolExecutor(5) as pool:
        drills = [pool.submit(drill, c, "--node", "n2") for _ in range(5)]
        c.wait("two checks hang", lambda: (here / "calls").exists() and actions(here).count("validate-all") >= 2)
        monitors = actions(here).count("monitor")
        c.wait("monitors continue", lambda: actions(here).count("monitor") > monitors + 15)
        hanging = actions(here).count("validate-all")
        (here / "validate-all.sh").unlink()
        assert hanging == 2
        assert [each.result() for each in drills] == [(0, set())] * 5


def test_a_device_is_tested_from_every_node_for_every_plug(c):
    form(c)
    add_strip(c, 1, 2, 3)
    checks = ok(c, "device", "test", "strip", "--json").json["checks"]
    assert {(x["node"], x["target"]) for x in checks if x["target"]} == {(a.name, b.name) for a in c for b in c}
    ok(c, "set", "fence.strip.plugs", '{ n1 = "1", n2 = "2,9", n3 = "8" }')
    (c["n3"].folder / "fence/no-route").touch()
    expected = {(n, target, "plug", "failed") for n in ("n1", "n2") for target in ("n2", "n3")}
    assert problems(c, "device", "test") == problems(c, "drill") == (1, expected | {("n3", None, "device", "failed")})
    assert {action for n in c for action in actions(n.folder / "fence")} == {"metadata", "monitor", "status"}


@pytest.mark.slow
def test_a_mistyped_plug_ends_the_promise_of_failover_for_its_node(c):
    form(c)
    append_to_config(c, '[fence.strip]\nagent = "fence_strip"\ntargets = ["n1", "n2", "n3"]\nparams = { ip = "x" }\n'
                        'plugs = { n1 = "1", n2 = "2", n3 = "33" }\n'
                        '[resource.db]\nagent = "ocf:test:store"\nparams = { port = 1 }\n'
                        '[[location]]\nresource = "db"\nnode = "n3"\nscore = 100\n')

    def obstacle():
        return (c["n1"].status()["survival"] or {}).get("obstacle") or {}
    c.wait("status knows", lambda: obstacle().get("kind") == "fence-device-failing")
    assert [f["node"] for f in c["n1"].findings("fence-target-failing")] == ["n3"]
    assert not c["n1"].findings("fence-device-failing")
    ok(c, "move", "db", "n2")
    c.wait("the device still covers n2", lambda: c["n1"].status()["survival"]["tolerated_losses"] == 1)
    ok(c, "set", "fence.strip.plugs.n3", "3")
    c.wait("the finding is gone", lambda: not c["n1"].findings("fence-target-failing"))
