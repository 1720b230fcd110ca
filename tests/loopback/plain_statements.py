"""What commands and `status` say about an old secret, the age and effect of requests, and a slow switchover."""
import re

import pytest

from catalog import add, form, ok
from project import SOURCE
from secret_values import seal


def listed_requests(node):
    section = re.search(r"^Operator requests\n((?:  .*\n)*)", node.troupe("status").out, re.MULTILINE)
    return [" ".join(line.split()) for line in section[1].splitlines()] if section else []


def add_program(c, name, command, *more):
    for n in c:
        (n.folder / "agents/troupe").symlink_to(SOURCE / "agents/resource.d/troupe")
    ok(c, "resource", "add", name, "--command", command, *more, "--settle")


def test_a_running_program_keeps_the_old_secret(c):
    form(c)
    assert "old value" not in seal(c["n1"], "key", "first-value")
    add_program(c, "worker", "sleep 7301", "--secret", "KEY=key")
    add(c, "db", "--secret", "login=key", "--settle")
    add(c, "idle", "--secret", "login=key", "--stopped")
    assert not c["n1"].findings("secret-outdated")
    said = seal(c["n1"], "key", "second-value")
    assert "worker keeps the old value until it restarts" in said
    assert "db is active, and may keep the old value" in said and "idle" not in said
    finding, = c["n1"].findings("secret-outdated")
    assert (finding["name"], finding["resources"]) == ("key", ["worker"])
    ok(c, "restart", "worker", "--settle")
    assert not c["n1"].findings("secret-outdated")
    ok(c, "stop", "worker", "--settle")


def test_requests_show_their_age_and_only_if_they_have_an_effect(c):
    form(c)
    add(c, "shop", "--stopped")
    ok(c, "start", "shop", "--settle")
    start, = listed_requests(c["n1"])
    assert re.fullmatch(r'shop target: started by \S+, \d+s ago \(overrides `target = "stopped"`; .*\)', start)
    ok(c, "set", "resource.shop.target", "started")
    assert listed_requests(c["n1"]) == []
    ok(c, "standby", "n3")
    c.wait("the age grows", lambda: re.fullmatch(r"n3 standby by \S+, ([2-9]|\d\d+)s ago", *listed_requests(c["n1"])))


@pytest.mark.slow
def test_a_slow_stop_is_named_as_the_cause_of_the_downtime(c):
    form(c)
    add_program(c, "shop", "env --ignore-signal=TERM sleep 7302", "--set", "stop.timeout=11s")
    source, = [h["node"] for h in c["n1"].status()["cluster"]["holders"]]
    target = next(n.name for n in c if n.name != source)
    said = ok(c, "switchover", "shop", target).out
    assert f"the stop of shop on {source} took" in said and "SIGTERM" in said
    assert re.search(f"the stop of shop on {source} took .*; service resumed on {target}",
                     ok(c, "history", "--outages").out)
    ok(c, "stop", "shop", "--settle")
