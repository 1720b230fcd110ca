"""`troupe debug-start` shows the agent's output and never starts a second copy."""
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from catalog import add, agents_of, append_to_config, form, ok, runs_on
from drill import actions
from json_page import assert_documented
from secret_values import seal


def starts(c):
    return sum(actions(agents_of(n)).count("start") for n in c)


def assert_refused(c, *args):
    answer = c["n1"].troupe("debug-start", *args, "--json", "--wait", "5")
    assert (answer.status, list(answer.json)) == (1, ["error", "kind", "subjects"]), answer


def test_the_whole_output_is_shown(c):
    form(c)
    seal(c["n1"], "db", "planted-value")
    add(c, "db", "--stopped", "--secret", "login=db")
    hook = agents_of(c["n2"]) / "start.sh"
    hook.write_text('seq 3000; echo "$OCF_RESKEY_login" >&2; exit 6')
    answer = c["n1"].troupe("debug-start", "db", "--node", "n2", "--json")
    assert_documented("debug-start", answer.json)
    assert (answer.status, answer.json["exit_code"]) == (1, 6)
    assert answer.json["output"].split() == [*map(str, range(1, 3001)), "(secret)"]
    hook.write_text('echo "trace=$OCF_TRACE_RA"')
    assert ok(c, "debug-start", "db", "--node", "n2", "--trace", "--json").json["output"] == "trace=1\n"
    c.wait("it is stopped again", lambda: not runs_on(c, "db"))
    assert starts(c) == 2


def test_a_trace_reaches_only_the_operator(c):
    form(c)
    add(c, "db", "--stopped")
    (agents_of(c["n1"]) / "start.sh").write_text("echo ERROR: derived-from-a-secret >&2; exit 1")
    assert "derived-from-a-secret" in c["n1"].troupe("debug-start", "db", "--trace").out
    c.wait("it is cleaned up", lambda: "stop" in actions(agents_of(c["n1"])))
    assert "derived-from-a-secret" not in ok(c, "why", "db").out + ok(c, "history").out + c["n1"].log.read_text()


@pytest.mark.slow
def test_only_one_of_concurrent_requests_starts(c):
    form(c)
    add(c, "db", "--stopped")
    ok(c, "maintenance", "on", "db")
    with ThreadPoolExecutor(3) as pool:
        statuses = list(pool.map(lambda n: n.troupe("debug-start", "db").status, c))
    assert (sorted(statuses), starts(c), len(runs_on(c, "db"))) == ([0, 1, 1], 1, 1)


@pytest.mark.slow
def test_an_interrupted_start_stays_under_control(c):
    form(c)
    add(c, "db", "--stopped")
    hook = agents_of(c["n2"]) / "start.sh"
    hook.write_text('touch "$state"; while [ -e "$here/start.sh" ]; do sleep 0.1; done')
    with subprocess.Popen([c.troupe, "debug-start", "db", "--socket", c["n2"].control]) as client:
        c.wait("the start has begun", lambda: runs_on(c, "db"))
        client.kill()
    ok(c, "move", "db", "n3", "--no-settle")
    ok(c, "start", "db")
    assert_refused(c, "db")
    assert starts(c) == 1
    hook.unlink()
    c.wait("the cluster has moved it", lambda: runs_on(c, "db") == ["n3"])


def test_unsafe_starts_are_refused(c):
    form(c)
    for name, *more in (("disk", "--group=g"), ("db", "--group=g"), ("geo",), ("manual",),
                        ("costly", "--set=start.on-fail=standby")):
        add(c, name, "--stopped", *more)
    append_to_config(c, '[[ticket]]\nname = "site"\nresource = "geo"\n')
    ok(c, "maintenance", "on", "manual")
    ok(c, "standby", "n2")
    for args in ["db"], ["g"], ["geo"], ["costly"], ["disk", "--node=n2"]:
        assert_refused(c, *args)
    (agents_of(c["n3"]) / "manual.running").touch()
    assert_refused(c, "manual")
    assert starts(c) == 0
    ok(c, "debug-start", "disk")
