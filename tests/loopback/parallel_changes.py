"""Changes that overlap in time, with real daemons on loopback."""
import concurrent.futures
import contextlib
import os
import pty
import select
import subprocess

import pytest

from project import TROUPE
from real_nodes import DEADLINE
from restricted_nodes import apply, form, succeeds

DB = '[resource.db]\nagent = "ocf:test:db"\n'


@pytest.fixture
def n1(c):
    form(c)
    apply(c, DB)
    return c["n1"]


@contextlib.contextmanager
def confirmed_afterwards(node, *words):
    """Runs the block while the command waits for its confirmation. Yields a dict that then has `status` and `err`."""
    keyboard, terminal = pty.openpty()
    result, shown = {}, b""
    with subprocess.Popen([TROUPE, *map(str, words), "--socket", node.control], stdin=terminal, stderr=terminal,
                          stdout=subprocess.DEVNULL) as command:
        try:
            while b"Type yes" not in shown:
                assert select.select([keyboard], [], [], DEADLINE)[0], shown
                shown += os.read(keyboard, 4096)
            yield result
        finally:
            os.write(keyboard, b"yes\n")
            result["status"] = command.wait(DEADLINE)
    result["err"] = os.read(keyboard, 4096).decode()
    os.close(keyboard)
    os.close(terminal)


def configuration(node):
    return node.troupe("config", "--json").json["configuration"]


def test_independent_changes_all_succeed(c, n1):
    """There are more of them than the cluster keeps versions."""
    names = [f"r{i}" for i in range(24)]
    changes = [["resource", "add", name, "ocf:test:db", "--no-agents", "--stopped", "--group", "g"] for name in names]
    changes += [["set", "cluster.stickiness", "7", "--no-agents"], ["resource", "remove", "db"],
                ["set", "node.n2.attributes.rack", "2", "--no-agents"]]
    nodes = list(c)
    for node in nodes:
        succeeds(node, "wait")
    with concurrent.futures.ThreadPoolExecutor(len(changes)) as pool:
        list(pool.map(lambda i: succeeds(nodes[i % 3], *changes[i]), range(len(changes))))
    c.wait("n1 has all changes", lambda: n1.version() == max(node.version() for node in c))
    result = configuration(n1)
    assert sorted(result["resource"]) == sorted(result["group"]["g"]["members"]) == sorted(names)
    assert (result["cluster"]["stickiness"], result["node"]["n2"]["attributes"]) == (7, {"rack": "2"})


def test_a_change_conflicts_only_with_what_it_read(n1):
    with confirmed_afterwards(n1, "set", "resource.db.priority", 1, "--no-agents") as first:
        succeeds(n1, "set", "resource.db.params.port", "80", "--no-agents")
    assert first["status"] == 0, first
    with confirmed_afterwards(n1, "set", "resource.db.priority", 2, "--no-agents") as second:
        succeeds(n1, "set", "resource.db.priority", "3", "--no-agents")
    assert second["status"] == 1 and "resource.db.priority" in second["err"], second
    db = configuration(n1)["resource"]["db"]
    assert (db["priority"], db["params"]) == (3, {"port": "80"})


@pytest.mark.parametrize("departure, restriction", [("remove g", "stop g"), ("detach g db", "ban g n1"),
                                                    ("detach g db", "constraint add ticket billing g")])
@pytest.mark.slow
def test_a_member_does_not_escape_a_simultaneous_restriction(n1, departure, restriction):
    succeeds(n1, "resource", "add", "ip", "ocf:test:db", "--no-agents", "--stopped", "--group", "g")
    succeeds(n1, "group", "add", "g", "db", "--before", "ip")
    with confirmed_afterwards(n1, "group", *departure.split()) as first:
        succeeds(n1, *restriction.split())
    assert first["status"] == 1, first
    assert configuration(n1)["group"]["g"]["members"] == ["db", "ip"]


@pytest.mark.slow
def test_a_member_leaves_beside_unrelated_changes(n1):
    succeeds(n1, "group", "add", "g", "db")
    with confirmed_afterwards(n1, "group", "remove", "g") as first:
        succeeds(n1, "ban", "db", "n2")
        succeeds(n1, "constraint", "add", "location", "db", "n1", "score=5")
    assert first["status"] == 0, first
    assert "group" not in configuration(n1)


def test_two_additions_that_claim_one_address_are_not_merged(n1):
    add = ("ocf:heartbeat:IPaddr2", "ip=192.0.2.10", "--no-agents", "--stopped")
    with confirmed_afterwards(n1, "resource", "add", "one", *add) as first:
        succeeds(n1, "resource", "add", "two", *add)
    assert first["status"] == 1
    assert set(configuration(n1)["resource"]) == {"db", "two"}


def test_an_exported_file_is_stale_also_below_a_comment(c, n1):
    path = c.folder / "exported.toml"
    version = n1.version()
    path.write_text("# our cluster\n" + n1.troupe("config").out)
    succeeds(n1, "set", "resource.db.priority", "3", "--no-agents")
    refused = n1.troupe("apply", path, "--no-agents", "--version", str(version), "--json").json
    assert (refused["kind"], refused["subjects"]) == ("conflict", {"changed": "resource.db.priority"})
    assert n1.troupe("apply", path, "--no-agents", "--json").json["kind"] == "conflict"


def test_a_file_without_nodes(c, n1):
    path = c.folder / "without_nodes.toml"
    nodes = configuration(n1)["node"]
    name = configuration(n1)["cluster"]["name"]
    path.write_text(f'[cluster]\nname = "{name}"\ntolerate = "3s"\nfencing = "off"\n' + DB)
    succeeds(n1, "diff", path, "--keep-nodes")
    path.write_text("node.n2.attributes.rack = '2'\n" + path.read_text())
    succeeds(n1, "apply", path, "--keep-nodes", "--no-agents")
    nodes["n2"]["attributes"] = {"rack": "2"}
    assert configuration(n1)["node"] == nodes


def test_a_restore_does_not_undo_what_its_preview_did_not_show(c, n1):
    backup = c.folder / "backup"
    succeeds(n1, "attribute", "set", "n1", "rack", "1")
    succeeds(n1, "set", "resource.db.target", "stopped")  # so that `start` leaves a request
    succeeds(n1, "backup", backup)
    succeeds(n1, "start", "db")
    succeeds(n1, "attribute", "set", "n1", "rack", "2")
    for newer, named in ((["attribute", "set", "n1", "rack", "3"], "attribute rack"), (["stop", "db"], "db: ")):
        with confirmed_afterwards(n1, "restore", backup) as restore:
            succeeds(c["n2"], *newer)
        assert restore["status"] == 1 and named in restore["err"], restore
    with confirmed_afterwards(n1, "restore", backup) as restore:
        succeeds(c["n2"], "standby", "n3")
    assert restore["status"] == 0, restore
    assert {d["subject"] for d in n1.status()["cluster"]["directives"]} == {"db", "n3"}


def test_the_resources_of_a_node_are_listed_for_scripts(c, n1):
    succeeds(n1, "move", "db", "n2", "--settle")
    succeeds(c["n2"], "wait")
    assert [succeeds(node, "status", "--active-here").out for node in c] == ["", "db\n", ""]
