"""Directives belong to an origin, and records to their resource (docs/reference/requests.md#operator-requests)."""
import os
import pty
import select
import subprocess

from catalog import add, add_strip, append_to_config, form, ok, runs_on
from json_page import assert_documented
from pacemaker_commands import out
from project import TROUPE


def directives(c):
    return c["n1"].troupe("status", "--json").json["cluster"]["directives"]


def origins(c, subject):
    return [claim["origin"]["kind"] for d in directives(c) if d["subject"] == subject
            for claim in (d, *d["other_claims"])]


def need_ticket(c, name, policy):
    append_to_config(c, f'[[ticket]]\nname = "{name}"\nresource = "db"\non-loss = "{policy}"\n')
    ok(c, "ticket", "grant", name)


def test_a_site_and_an_operator_end_only_their_own_standby(c):
    form(c)
    for node in "n2", "n3":
        ok(c, "set", f"node.{node}.site", "b")
    ok(c, "standby", "n2", "--reason", "bad disk")
    ok(c, "standby", "b")
    assert origins(c, "n2") == ["operator", "site"]
    assert_documented("status.cluster.directives.other_claims", directives(c)[0]["other_claims"][0])
    assert_documented("status.cluster.directives.origin", directives(c)[0]["origin"])

    backup = c.folder / "backup"
    ok(c, "backup", backup)
    assert "n2 is still in standby" in ok(c, "unstandby", "b").out
    assert (origins(c, "n2"), origins(c, "n3")) == (["operator"], [])
    ok(c, "restore", backup, "--yes")
    remaining = ok(c, "unstandby", "n2", "--json").json["remaining_claims"]
    assert [claim["origin"]["name"] for claim in remaining] == ["b"]


def test_a_node_lifts_its_own_standby_behind_an_operators(c):
    form(c)
    c["n3"].end()
    c.wait("n3 has left", lambda: origins(c, "n3") == ["node_shutdown"])
    ok(c, "standby", "n3")
    assert origins(c, "n3") == ["operator", "node_shutdown"]
    c["n3"].start()
    c.wait("only the operator's claim is left", lambda: origins(c, "n3") == ["operator"])


def test_a_rollback_restores_a_stop_and_an_addition_does_not(c):
    form(c)
    add(c, "db", "--settle")
    ok(c, "stop", "db", "--reason", "corrupt", "--settle")
    ok(c, "resource", "remove", "db")
    assert directives(c) == []
    assert "db stays stopped (corrupt)" in ok(c, "rollback", "--settle").out
    assert (origins(c, "db"), runs_on(c, "db")) == (["operator"], [])
    ok(c, "resource", "remove", "db")
    add(c, "db", "--settle")
    assert runs_on(c, "db")


def test_crm_ticket_freezes_and_a_grant_ends_only_its_own_freeze(c):
    form(c)
    add(c, "db", "--stopped")
    for name in "ab":
        need_ticket(c, name, "freeze")
    ok(c, "start", "db", "--settle")
    ok(c, "ticket", "revoke", "a")
    out(c, "crm_ticket -t b --revoke --force")
    assert "db is still in maintenance" in ok(c, "ticket", "grant", "a").out
    assert [d["origin"]["name"] for d in directives(c) if d["kind"] == "maintenance"] == ["b"]


def test_a_revocation_fences_no_node_that_was_not_confirmed(c):
    form(c)
    add_strip(c, 1, 2, 3)
    add(c, "db", "--stopped")
    need_ticket(c, "pay", "fence")
    ok(c, "move", "db", "n2")
    ok(c, "start", "db", "--settle")
    keyboard, terminal = pty.openpty()
    with subprocess.Popen([TROUPE, "ticket", "revoke", "pay", "--socket", c["n1"].control],
                          stdin=terminal, stdout=terminal, stderr=terminal) as revoke:
        try:
            assert select.select([keyboard], [], [], 60)[0]
            assert b"n2 will be fenced" in os.read(keyboard, 4096)
            ok(c, "move", "db", "n3", "--settle")
            os.write(keyboard, b"pay\n")
            assert revoke.wait(60) == 1
        finally:
            revoke.kill()
            os.close(keyboard)
            os.close(terminal)
    c.wait("db is stopped gracefully", lambda: not runs_on(c, "db"))
    assert not any("off" in calls.read_text() for calls in c.folder.glob("*/fence/calls"))
