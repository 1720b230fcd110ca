"""`troupe backup` and `troupe restore`, with real daemons on loopback."""
import os
import pty
import shutil
import subprocess

import pytest

from json_page import assert_documented
from project import TROUPE
from real_nodes import DEADLINE
from restricted_nodes import DB, apply, calls, form, start, succeeds
from secret_values import NEW, VALUE, got, seal


@pytest.fixture
def backup(c):
    """A backup in which db is stopped, and may only run on n1."""
    form(c)
    n1 = c["n1"]
    seal(n1, "db", VALUE)
    apply(c, DB)
    for words in (["stop", "db", "--settle"], ["standby", "n2"], ["ban", "db", "n3", "--expires", "1h"],
                  ["attribute", "set", "n1", "rack", "7"]):
        succeeds(n1, *words)
    (c.folder / "passphrase").write_text("correct horse\n")
    path = c.folder / "cluster.backup"
    saved = succeeds(n1, "backup", path, "--passphrase-file", c.folder / "passphrase", "--json").json
    assert (saved["directives"], saved["attributes"], saved["secrets"], saved["passphrase"]) == (3, 1, 1, True)
    assert_documented("backup", saved)
    assert path.stat().st_mode & 0o777 == 0o600
    assert VALUE not in path.read_text() and "[resource.db]" not in path.read_text()
    return path


def directives(c):
    return {d["kind"]: d for d in c["n1"].status()["cluster"]["directives"]}


def wipe(c):
    for node in c:
        node.kill()
        shutil.rmtree(node.folder / "data")


def restore_and_check(c, backup, *options, on_new_machines=False):
    n1 = c["n1"]
    for node in c:
        (node.folder / "calls").write_text("")
    assert succeeds(n1, "restore", backup, "--json", "--settle", *options).json["applied"]
    assert ("maintenance" in directives(c)) == on_new_machines
    succeeds(n1, "maintenance", "off", "--if-needed", "--settle")
    assert set(directives(c)) == {"target role", "standby", "ban"}
    assert 3_000_000 < directives(c)["ban"]["left_ms"] < 3_610_000
    assert ("rack", "7") in [(a["name"], a["value"]) for a in n1.troupe("attributes", "--json").json["attributes"]]
    assert {call for node in c for call in calls(node)} <= {f"monitor {VALUE}"}
    assert not succeeds(n1, "restore", backup, "--json", *options).json["applied"]
    succeeds(n1, "start", "db")
    c.wait("db starts with its password", lambda: got(n1.folder / "calls", f"start {VALUE}"))


def test_into_the_running_cluster(c, backup):
    n1 = c["n1"]
    for words in (["unstandby", "n2"], ["attribute", "unset", "n1", "rack"], ["start", "db", "--as-configured"]):
        succeeds(n1, *words)
    apply(c)
    succeeds(n1, "wait")
    seal(n1, "db", NEW)
    planned = succeeds(n1, "restore", backup, "--dry-run", "--json").json
    assert_documented("restore", planned)
    assert planned["secrets_set"] == ["db"]
    restore_and_check(c, backup)


@pytest.mark.slow
def test_members_of_a_stopped_group_stay_stopped(c, backup):
    n1 = c["n1"]
    succeeds(n1, "start", "db")
    succeeds(n1, "backup", backup, "--force", "--no-passphrase")
    apply(c, DB + '[group.newer]\nmembers = ["db"]\n')
    succeeds(n1, "start", "db", "--as-configured")
    succeeds(n1, "stop", "newer", "--settle")
    succeeds(n1, "restore", backup, "--settle")
    assert [h for h in n1.status()["cluster"]["holders"] if h["resource"] == "db"] == []


def test_onto_new_machines(c, backup):
    wipe(c)
    shutil.copy(c["n2"].folder / "identity.key", c.folder / "old.key")
    for node in c:
        node.new_machine()
    form(c)
    (c.folder / "wrong").write_text("another passphrase\n")
    assert c["n1"].troupe("restore", backup).status == 1
    assert c["n1"].troupe("restore", backup, "--passphrase-file", c.folder / "wrong").status == 1
    succeeds(c["n1"], "restore", backup, "--identity", c.folder / "old.key", "--dry-run")
    assert c["n1"].version() == 0
    restore_and_check(c, backup, "--passphrase-file", c.folder / "passphrase", on_new_machines=True)


def test_other_machines_start_nothing_until_the_maintenance_ends(c, backup):
    n1 = c["n1"]
    succeeds(n1, "start", "db", "--settle")
    succeeds(n1, "backup", backup, "--force", "--passphrase-file", c.folder / "passphrase")
    succeeds(n1, "stop", "db")
    wipe(c)
    for node in c:
        node.new_machine()
    form(c)
    for options in (["--settle"], ["--exact", "--settle"]):
        restored = succeeds(n1, "restore", backup, "--passphrase-file", c.folder / "passphrase", "--json", *options)
        assert restored.json["maintenance"] and n1.status()["cluster"]["holders"] == []
    succeeds(n1, "maintenance", "off", "--settle")
    assert [h["resource"] for h in n1.status()["cluster"]["holders"]] == ["db"]


def test_secrets_that_depend_on_the_node_keys_are_no_success(c, backup):
    path = c.folder / "plain.backup"
    answer = c["n1"].troupe("backup", path, "--json")
    assert (answer.status, answer.json["kind"], answer.json["secrets"]) == (1, "invalid-backup", 1)
    succeeds(c["n1"], "restore", path, "--dry-run")
    succeeds(c["n1"], "backup", path, "--force", "--no-passphrase")


@pytest.mark.slow
def test_after_the_loss_of_all_data_directories(c, backup):
    wipe(c)
    for node in c:
        start(node)
    restore_and_check(c, backup)


def test_bad_input_changes_nothing(c, backup):
    n1 = c["n1"]
    text = backup.read_text()
    succeeds(n1, "unstandby", "n2")
    assert n1.troupe("backup", backup).status == 1
    assert backup.read_text() == text
    for bad in ("", text[:-20], text.replace('"data"', '"date"'), text.replace(" 2 ", " 3 ", 1),
                n1.troupe("config").out):
        (c.folder / "bad").write_text(bad)
        answer = n1.troupe("restore", c.folder / "bad", "--json")
        assert answer.status == 1 and answer.json["error"], answer
    keyboard, terminal = pty.openpty()
    os.write(keyboard, b"no\n")
    declined = subprocess.run([TROUPE, "restore", backup, "--socket", n1.control], stdin=terminal, stderr=terminal,
                              timeout=DEADLINE)
    os.close(keyboard)
    os.close(terminal)
    assert declined.returncode == 1
    succeeds(n1, "set", "cluster.name", "other", "--no-agents")
    assert n1.troupe("restore", backup).status == 1
    assert "standby" not in directives(c)
    succeeds(n1, "restore", backup, "--other-cluster")
    succeeds(n1, "backup", backup, "--force", "--no-passphrase")
    assert backup.read_text() != text
