"""Rolling upgrades from the last release: failovers, migrations, alerts, mixed clients, and `raise-level`."""
import concurrent.futures

import pytest

from lab.cluster import toml
from lab.events import events
from mixed_versions import (HAS_NEW_LEVEL, MARKS, NEW, NEW_LEVEL, OLD, OLD_LEVEL, elect, finish_upgrade,
                            form_old_cluster, needs_new_level, programs_of_leader, replace_daemon, troupe, wait_level)

pytestmark = MARKS

RESOURCES = ["app", "db", "spare", "vm"]

# The release sends each of these settings to its clients in a field that was meant for something else.
CONFIGURATION = """
[resource.db]
{service}
[resource.spare]
{service}
[resource.app]
{service}
[resource.vm]
agent = "ocf:troupe-test:guest"
params = {{ file = "{folder}/vm" }}
migrate = {{ timeout = "2m" }}
[[order]]
first = "db"
or = ["spare"]
then = "app"
[[location]]
resource = "app"
where = "rack == cold"
score = "-infinity"
[[ticket]]
name = "site"
resource = "spare"
on-loss = "freeze"
[alert.log]
program = "{folder}/alert"
events = ["node", "fencing", "resource", "attribute"]
[access]
standby = ["nobody"]
"""


class Upgrade:
    """A cluster that the released programs have formed."""

    def __init__(self, c):
        self.c = c
        self.alerts = c.folder / "alerts"
        self.alerts.touch()
        program = c.folder / "alert"
        program.write_text(f'#!/bin/sh\necho "$CRM_alert_kind $CRM_alert_node$CRM_alert_attribute_value" '
                           f'>> {self.alerts}\n')
        program.chmod(0o755)
        for node in c:
            node.machine.on_death = self.on_death
        service = f'agent = "ocf:troupe:service"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}'
        text = CONFIGURATION.format(service=service, folder=c.folder)
        form_old_cluster(c, c.config(text, late_margin="1s", tolerate="3s"))
        troupe(OLD, c["n1"], "ticket", "grant", "site")
        self.wait_healthy()
        self.configuration = self.read_configuration(c["n1"])

    def on_death(self, name):
        self.c.run_log.dead(name)
        vm = self.c.folder / "vm"
        if vm.exists() and vm.read_text().strip() == name:
            vm.unlink()

    @staticmethod
    def read_configuration(node):
        """As both versions print it. Comments are left out: they name the state of the cluster."""
        return [[line for line in troupe(programs, node, "config").out.splitlines() if not line.startswith("#")]
                for programs in (OLD, NEW)]

    def actions(self):
        return self.c.run_log.path.read_text(), (self.c.folder / "vm.log").read_text()

    def wait_healthy(self):
        c = self.c
        c.settled()
        c.wait("all resources run and status reports no problem",
               lambda: sorted(c.holders() or ()) == RESOURCES and all(n.troupe("status").status == 0 for n in c))

    def wait_alert(self, line, action):
        seen = len(self.alerts.read_text())
        action()
        self.c.wait(f"the alert '{line}'", lambda: line in self.alerts.read_text()[seen:].splitlines())

    def upgrade(self, node):
        before = self.actions()
        replace_daemon(node)
        self.wait_healthy()
        assert self.actions() == before

    def move(self, programs, resource, node):
        troupe(programs, node, "move", resource, node.name)
        self.c.wait(f"{resource} runs on {node.name}", lambda: (self.c.holders() or {}).get(resource) == [node.name])
        troupe(programs, node, "unmove", resource)
        self.wait_healthy()

    def migrate(self, programs, source, target):
        self.move(programs, "vm", source)
        seen = len(self.actions()[1])
        self.move(programs, "vm", target)
        assert [line for line in self.actions()[1][seen:].splitlines() if not line.startswith("validate-all")] == [
            f"migrate_to on {source.name}", f"stop on {source.name}", f"migrate_from on {target.name}"]

    def fail_over_from(self, node):
        self.move(NEW, "db", node)
        starts = len(self.c.run_log.starts("db"))
        self.wait_alert(f"node {node.name}", node.machine.crash)
        self.c.wait("db starts again", lambda: self.c.run_log.starts("db")[starts:])
        self.wait_healthy()

    def check_clients(self, node):
        """Each version reads what the other has written. A grant ends the freeze of the other's revoke."""
        before = self.actions()
        for writer, reader in ((OLD, NEW), (NEW, OLD)):
            self.wait_alert("attribute revoked", lambda: troupe(writer, node, "ticket", "revoke", "site"))
            assert troupe(reader, node, "ticket", "--json").json["tickets"][0]["is"] == "revoked"
            assert [d["subject"] for d in node.says()["cluster"]["directives"]] == ["spare"]
            troupe(reader, node, "ticket", "grant", "site")
            assert node.says()["cluster"]["directives"] == []
            self.wait_healthy()
            for question in (["status"], ["history"], ["why", "app"], ["attributes"], ["plan"], ["cleanup", "db"]):
                troupe(reader, node, *question)
        assert self.read_configuration(node) == self.configuration
        assert self.actions() == before

    def check_raised(self):
        """The settings are unchanged and still take effect."""
        c = self.c
        wait_level(c, NEW_LEVEL)
        self.wait_healthy()
        for node in c:
            assert self.read_configuration(node) == self.configuration
        [host] = c.wait("app runs", c.holders)["app"]
        self.wait_alert(f"attribute {host}cold", lambda: c["n1"].order("attribute", "set", host, "rack", "cold"))
        c.wait(f"app leaves {host}", lambda: (c.holders() or {}).get("app", [host]) != [host])


@pytest.mark.parametrize("names", [("n1", "n2"), ("n1", "n2", "n3")], ids=len)
def test_mixed_versions_fail_over_and_raise_the_level(make_lab, names):
    c = make_lab(names=names)
    cluster = Upgrade(c)
    new, old = c["n1"], c["n2"]
    cluster.upgrade(new)
    for node, other, programs in ((new, old, NEW), (old, new, OLD)):
        cluster.check_clients(node)
        cluster.migrate(programs, node, other)
        cluster.fail_over_from(node)
        assert node.troupe("raise-level").status == 1
    refused = new.troupe("raise-level")
    assert ("not every node" in refused.err, "already" in refused.err) == (HAS_NEW_LEVEL, not HAS_NEW_LEVEL), refused
    for name in names[1:]:
        cluster.upgrade(c[name])

    before = cluster.actions()
    finish_upgrade(new)
    cluster.check_clients(new)
    assert cluster.actions() == before
    cluster.migrate(OLD, new, old)
    cluster.fail_over_from(new)
    cluster.check_raised()


@pytest.mark.parametrize("leader, upgraded", [(OLD, ["n3"]), (NEW, ["n1", "n2"])], ids=["old-leader", "new-leader"])
def test_a_leader_fences_a_node_of_the_other_version(make_lab, leader, upgraded):
    c = make_lab()
    cluster = Upgrade(c)
    for name in upgraded:
        cluster.upgrade(c[name])
    elect(c, leader)
    cluster.fail_over_from(c["n3"])
    for programs in (OLD, NEW):
        boots = c["n3"].machine.boots
        troupe(programs, c["n1"], "fence", "n3", "--yes")
        c.wait("n3 boots again", lambda: c["n3"].machine.boots > boots)
        cluster.wait_healthy()
    assert [node.machine.boots for node in c] == [1, 1, 4]
    assert programs_of_leader(c) == leader


@needs_new_level
@pytest.mark.parametrize("cut_off", [2, 1, 0], ids=["before-commit", "one-node-behind", "after-commit"])
def test_power_cut_during_raise_level(make_lab, cut_off):
    c = make_lab()
    cluster = Upgrade(c)
    for node in c:
        cluster.upgrade(node)
    leader = c[c.leader()]
    commits = cut_off < 2

    def last_write():
        return max(file.stat().st_mtime_ns for file in (leader.folder / "data").glob("journal*"))

    behind = [node for node in c if node is not leader][:cut_off]
    for node in behind:
        node.cable.cut()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        written = last_write()
        request = pool.submit(leader.troupe, "raise-level")
        if commits:
            assert request.result().status == 0
        else:
            c.wait("the leader writes to its journal", lambda: last_write() > written or request.done())
        wait_level(c, NEW_LEVEL if commits else OLD_LEVEL, [leader])
        assert all(node.says()["cluster"]["level"] == OLD_LEVEL for node in behind)
        for node in c:
            node.machine.crash()
    c.boot()
    cluster.wait_healthy()
    if not commits:
        assert request.result().status != 0
        wait_level(c, OLD_LEVEL)
        leader.order("raise-level")
    cluster.check_raised()


def test_history_across_an_upgrade_and_a_downgrade(loopback):
    loopback.trouped = OLD / "trouped"
    loopback.form()
    node = loopback["n1"]
    for step, programs in enumerate((NEW, OLD, NEW)):
        troupe(NEW, node, "maintenance", "on", "n3", "--reason", f"step {step}")
        troupe(NEW, node, "maintenance", "off", "n3")
        node.kill()
        loopback.trouped = programs / "trouped"
        node.start()
        loopback.settled()
        expected = [f"step {each}" for each in range(step + 1)]
        loopback.wait("the history has each entry once", lambda: expected == [
            e["subjects"]["cause"] for e in events(node, "maintenance_on", name="n3")])
        assert not events(node, "other", applied=None)
        assert expected[-1] in troupe(OLD, node, "history", "--last", "100").out
