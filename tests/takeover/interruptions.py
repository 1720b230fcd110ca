"""A takeover or a handback is killed, or loses a node, and is then resumed or undone."""
import pytest

from takeover import shop
from takeover.steps import blockers, interrupt, managers, shop_cluster, takeover, troupe_status, undisturbed, wait

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1800)]


def test_resume_after_each_step():
    with shop_cluster("n1", "n2") as c:
        for options, manager in (("", "troupe"), ("--undo", "pacemaker")):
            seen = set()
            with undisturbed(c):
                while step := interrupt(c["n1"], options, lambda line: line not in seen):
                    seen.add(step)
                    assert len(managers(c)) <= 1, step
            assert len(seen) >= 10 and managers(c) == {manager}


def test_undo_of_an_unfinished_takeover():
    with shop_cluster("n1", "n2") as c:
        for step in ("trouped on n2", "Pacemaker into maintenance", "Pacemaker on n2", "Probing"):
            with undisturbed(c):
                assert interrupt(c["n1"], "", lambda line: step in line)
                takeover(c["n2"], "--undo --yes")
            assert managers(c) == {"pacemaker"}, step


def test_status_reports_that_no_manager_is_in_control():
    def unfinished(node):
        return [f["node"] for f in troupe_status(node)["findings"] if f["kind"] == "takeover-unfinished"]

    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        for options, step in (("", "Probing"), ("--undo", "Starting Corosync")):
            assert interrupt(n1, options, lambda line: step in line)
            wait("both nodes report it", lambda: unfinished(n1) == unfinished(n2) == ["n1"])
            assert n2.run("troupe status").returncode == 1
            takeover(n2, "--yes")
            assert unfinished(n1) == []
            wait("the problem ends", lambda: not unfinished(n2))


def test_writes_of_hooks_are_kept():
    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        pacemaker, troupe = "/usr/sbin/crm_attribute -t crm_config", "/usr/libexec/troupe/crm_attribute -t crm_config"
        n1.must(f"{pacemaker} -n a -v SOK && {pacemaker} -n b -v SOK")
        for options, step, value, reader in (("", "Pacemaker on n1", "SFAIL", troupe),
                                             ("--undo", "Checking Pacemaker", "SWAIT", pacemaker)):
            assert interrupt(n1, options, lambda line: step in line)
            if not options:
                n1.must("systemctl stop pacemaker")
                wait("n2 is the controller", lambda: n2.run("crmadmin -D -q").stdout == "n2\n")
            n2.must(f"{pacemaker} -n a -v {value}")
            n1.must(f"{troupe} -n b -v {value}")
            takeover(n1, f"--yes {options}")
            assert n1.must(f"{reader} -n a -G -q && {reader} -n b -G -q").split() == [value, value]


def test_reboot_in_the_middle():
    with shop_cluster("n1", "n2", "n3") as c:
        n1, primary = c["n1"], shop.primary(c)
        replica = next(n for n in (c["n3"], c["n2"]) if n is not primary)
        replica.must("attrd_updater -n position -U 7")
        actions = c.actions()
        assert interrupt(n1, "", lambda line: "Pacemaker on n1" in line)
        replica.crash()
        assert blockers(n1) == {("node-unreachable", replica.name)}
        replica.boot()
        assert replica.must("systemctl is-active pacemaker trouped").split() == ["active"] * 2
        assert managers(c) == set()

        answer = takeover(n1, "--yes", status=1)
        assert {"action": "start", "resource": "redis", "node": replica.name} in answer["actions"]
        assert (answer["manager"], managers(c), c.actions(), c.power.acts) == (None, set(), actions, [])
        assert "position" not in n1.must("troupe attributes")
        takeover(n1, "--yes --allow-actions")
        assert shop.primary(c) is primary
        n1.must("troupe wait --timeout 5m")
        assert {line.split()[0] for line in c.actions()[len(actions):]} == {"start"}

        with undisturbed(c):  # a cancelled handback, then a new cluster next to processes that the old one started
            assert interrupt(n1, "--undo", lambda line: "Pacemaker's probes" in line)
            takeover(n1, "--yes")
            takeover(n1, "--undo --yes")
            c.settle()
            takeover(replica, "--yes")
        assert managers(c) == {"troupe"}
