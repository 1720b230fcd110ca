"""Exit status 0 of a command in a script means that what it ends has ended."""
import contextlib
import os
import subprocess

import pytest

from daily_commands import DB, PRIMARY, form, run
from gated_agent import GatedAgent, resource
from project import TROUPE
from real_nodes import DEADLINE

TICKET = '[[ticket]]\nname = "site"\nresource = "db"\n'
ENDS_DB = ["stop db", "standby n1", "ban db n1", "move db n2", "resource remove db", "ticket revoke site",
           "ticket standby site"]
ENDS_DAEMON = ["leave", "leave --force", "shutdown --all --yes"]


@pytest.fixture
def agent(c):
    gated = GatedAgent(c.folder)
    yield gated
    gated.release()


def form_with_ticket(c, agent):
    form(c, agent, "")
    run(c, "apply", with_resources(c, DB + TICKET), "--no-agents")
    run(c, "ticket", "grant", "site", "--settle")
    assert agent.nodes("db") == ["n1"]


def with_resources(c, resources):
    path = c.folder / "next.toml"
    path.write_text(c["n1"].troupe("config").out + resources)
    return path


@contextlib.contextmanager
def launched(c, line):
    with subprocess.Popen([TROUPE, *line.split(), "--socket", c["n1"].control], stdin=subprocess.DEVNULL,
                          stdout=subprocess.DEVNULL) as client:
        try:
            yield client
        finally:
            client.kill()


def outlasts(c, agent, client, call):
    """A command that does not wait has exited by the time that a later wait has timed out."""
    c.wait(f"{call} has begun", lambda: agent.is_held(call))
    assert run(c, "wait", "--timeout", "1s", status=1)["result"] == "timeout"
    return client.poll() is None


def slow_except(lines, *fast):
    return [pytest.param(line, marks=() if line in fast else pytest.mark.slow) for line in lines]


@pytest.mark.parametrize("line", slow_except(ENDS_DB, "standby n1", "resource remove db", "ticket revoke site"))
def test_it_waits_for_the_stop_and_not_for_a_start(c, agent, line):
    form_with_ticket(c, agent)
    for call in ("stop db n1", "start db n2", "start db n3"):
        agent.hold(call)
    with launched(c, line + " --json") as client:
        assert outlasts(c, agent, client, "stop db n1")
        (agent.folder / "hold stop db n1").unlink()
        assert (client.wait(DEADLINE), agent.nodes("db")) == (0, [])


@pytest.mark.parametrize("line", slow_except(ENDS_DAEMON, "shutdown --all --yes"))
def test_it_waits_for_the_daemon(c, agent, line):
    form(c, agent, DB)
    agent.hold("stop db n1")
    with launched(c, line) as client:
        assert outlasts(c, agent, client, "stop db n1")
        agent.release()
        assert client.wait(DEADLINE) == 0 and "n1" not in agent.nodes("db") and not c["n1"].answers()


@pytest.mark.parametrize("line", slow_except(ENDS_DB + ENDS_DAEMON, "stop db", "leave"))
def test_maintenance_is_no_success(c, agent, line):
    form_with_ticket(c, agent)
    run(c, "maintenance", "on", "db")
    answer = run(c, *line.split(), status=1)
    assert (answer["kind"], answer["changed"], agent.nodes("db")) == ("not-settled", True, ["n1"])
    assert "troupe maintenance off db" in answer["error"]


def test_a_failed_stop_is_no_success_even_when_repeated(c, agent):
    form(c, agent, DB)
    agent.fail("stop db n1")
    for line in ("stop db", "stop db", "resource remove db", "resource remove db --if-needed"):
        assert run(c, *line.split(), status=1)["result"] == "blocked"


def test_a_killed_daemon_is_no_success(c, agent):
    form(c, agent, DB)
    agent.hold("stop db n1")
    with launched(c, "shutdown --all --yes") as client:
        c.wait("db is stopping", lambda: agent.is_held("stop db n1"))
        c["n1"].kill()
        assert client.wait(DEADLINE) == 1


def test_the_move_of_a_primary_waits_for_its_demotion(c, agent):
    form(c, agent, PRIMARY)
    for call in ("demote db n1", "promote db n2"):
        agent.hold(call)
    with launched(c, "move db n2") as client:
        assert outlasts(c, agent, client, "demote db n1")
        (agent.folder / "hold demote db n1").unlink()
        assert (client.wait(DEADLINE), agent.new_calls()) == (0, ["demote db n1"])


def test_the_wait_can_be_limited_or_omitted(c, agent):
    form(c, agent, DB)
    agent.hold("stop db n1")
    assert "settled" not in run(c, "stop", "db", "--no-settle")
    assert run(c, "stop", "db", "--timeout", "1s", status=1)["result"] == "timeout"
    of_agent = subprocess.run([TROUPE, "stop", "db", "--socket", c["n1"].control], timeout=DEADLINE,
                              env={**os.environ, "OCF_RESOURCE_INSTANCE": "db"})
    assert (of_agent.returncode, agent.nodes("db")) == (0, ["n1"])


def test_an_agent_does_not_wait_for_itself(c, agent):
    """Its environment is cleared, as by sudo."""
    script = agent.folder / "test/gated"
    drain = f'[ "$1" != stop ] || env -i {TROUPE} standby n1 --socket {c["n1"].control} || exit 1\n'
    script.write_text(script.read_text().replace("case $1 in\n", drain + "case $1 in\n"))
    form(c, agent, DB)
    run(c, "stop", "db")
    assert agent.new_calls() == ["stop db n1"]


@pytest.mark.parametrize("dependency", ['[group.web]\nmembers = ["db", "app"]\n',
                                        '[[order]]\nfirst = "db"\nthen = "app"\n',
                                        '[[colocation]]\nresource = "app"\nwith = "db"\n'])
def test_a_removal_leaves_no_dependent_behind(c, agent, dependency):
    form(c, agent, DB + resource("app") + dependency)
    for before in ("wait", "stop db"):  # the removal of a stopped one would start app
        run(c, *before.split())
        assert run(c, "resource", "remove", "db", status=1)["kind"] == "in-use"
    run(c, "stop", "app")
    run(c, "resource", "remove", "db", "--settle")
    assert agent.nodes("db") == agent.nodes("app") == []


@pytest.mark.parametrize("requests", [["stop app --expires 1h"], ["maintenance on app", "stop app --no-settle"]])
def test_a_dependent_whose_stop_is_deferred_or_expires_still_counts(c, agent, requests):
    form(c, agent, DB + resource("app") + '[group.web]\nmembers = ["db", "app"]\n')
    for request in ("wait", *requests):
        run(c, *request.split())
    refused = c["n1"].troupe("resource", "remove", "db")
    assert refused.status == 1 and "app would run without db" in refused.err, refused
    assert agent.nodes("db") != []


def test_an_outdated_file_is_refused(c, agent):
    form(c, agent, DB)
    old = with_resources(c, resource("app"))
    run(c, "apply", old, "--no-agents")
    assert not run(c, "apply", old, "--no-agents")["changed"]
    run(c, "resource", "add", "mail", "ocf:test:gated", "--settle")
    for options in ([], ["--yes"], ["--dry-run"]):
        assert run(c, "apply", old, "--no-agents", *options, status=1)["kind"] == "conflict"
    assert run(c, "apply", old, "--no-agents", "--version", c["n1"].version(), "--dry-run")["would_change"]
    assert agent.nodes("mail")
    old.write_text("".join(line for line in old.read_text().splitlines(True) if not line.startswith("#:")))
    run(c, "apply", old, "--no-agents", "--settle")
    assert not agent.nodes("mail")
