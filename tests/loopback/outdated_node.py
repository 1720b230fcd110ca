"""A command that changes something never succeeds from the state of a node that has no quorum."""
import concurrent.futures
import subprocess

import pytest

from catalog import add, form, ok
from project import TROUPE
from real_nodes import DEADLINE

WITHOUT_EFFECT = ["constraint add location a n1 score=infinity --if-needed", "group add g a",
                  "constraint add location a n1 score=infinity --replace", "group remove x --if-needed",
                  "constraint remove location a n2 --if-needed", "resource remove x --if-needed",
                  "address remove x --if-needed", "alert remove x --if-needed", "device remove x --if-needed",
                  "secret remove x --if-needed", "node remove x --if-needed", "evacuation complete n2 --if-needed",
                  "set resource.a.priority 0", "switchover g --to n1 --if-needed", "debug-start a --if-needed",
                  "token create --dry-run", "token revoke 0123456789 --if-needed --dry-run"]


def failures(node, *options):
    with concurrent.futures.ThreadPoolExecutor(len(WITHOUT_EFFECT)) as pool:
        answers = pool.map(lambda line: node.troupe(*line.split(), *options), WITHOUT_EFFECT)
    return {line: answer.err for line, answer in zip(WITHOUT_EFFECT, answers) if answer.status != 0}


def isolate_n1(c):
    c["n2"].kill()
    c["n3"].kill()


def test_nothing_to_do_needs_quorum(c):
    form(c)
    add(c, "a", "--group", "g")
    ok(c, "constraint", "add", "location", "a", "n1", "score=infinity", "--settle")
    n1 = c["n1"]
    assert failures(n1) == {}
    isolate_n1(c)
    assert list(failures(n1, "--wait", 1)) == WITHOUT_EFFECT


@pytest.mark.slow
def test_a_listing_without_quorum_names_no_node(c):
    form(c)
    add(c, "a", "--group", "g")
    ok(c, "move", "g", "n2", "--settle")

    def group():
        return ok(c, "group", "list", "--json").json["groups"][0]
    assert group()["runs_on"] == ["n2"]
    isolate_n1(c)
    c.wait("n1 has noticed", lambda: "UNKNOWN" in group()["state"])
    assert group()["runs_on"] == []


@pytest.mark.slow
def test_a_preview_waits_for_an_election(c):
    form(c)
    add(c, "a", "--settle")
    isolate_n1(c)
    c.wait("n1 has no leader", lambda: not c["n1"].status()["leader"])
    words = ["node", "remove", "n3", "--dry-run"]
    assert c["n1"].troupe(*words, "--wait", 1, "--json").json["kind"] == "no-quorum"
    with subprocess.Popen([TROUPE, *words, "--wait", str(DEADLINE), "--socket", c["n1"].control], text=True,
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as command:
        assert "waiting" in command.stderr.readline()
        c["n2"].start()
        c["n3"].start()
        assert "refused: no quorum" not in command.stderr.read()
