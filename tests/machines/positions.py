"""Promotion by position on real daemons, with an agent whose positions the tests choose."""
import subprocess

import pytest

from json_page import assert_documented
from lab.cluster import toml

NODES = ["n1", "n2", "n3"]


class Database:
    def __init__(self, c):
        self.c, self.dir = c, c.folder / "db"
        self.dir.mkdir()
        self.has(n1=1)
        c.form(c.config(f'[resource.db]\nagent = "ocf:troupe-test:replicated"\nparams = {{ dir = {toml(self.dir)} }}\n'
                        'monitor = { interval = "500ms" }\npromotable = { by-position = true }\n'))
        self.wait_for("n1", NODES)

    def has(self, **positions):
        for node, position in positions.items():
            (self.dir / "new").write_text(f"{position}\n")
            (self.dir / "new").rename(self.dir / f"{node}.position")

    def record(self, node="n2"):
        s = self.c[node].status()
        return s["cluster"]["replication"][0] if s and s["cluster"] and s["cluster"]["replication"] else None

    def members(self, node="n2"):
        return [each["node"] for each in self.record(node)["instances"] if each["synchronous"]]

    def wait_for(self, primary, members, node="n2"):
        self.c.wait(f"{primary} is the primary of {members}",
                    lambda: (r := self.record(node)) and r["primary"] == primary and self.members(node) == members)

    def unproven(self, node="n2"):
        return self.c.wait("no instance is complete", lambda: self.c[node].findings("primary-unproven"))[0]

    def promotions(self):
        return [line.split()[1] for line in (self.dir / "log").read_text().splitlines() if line.startswith("promote")]


@pytest.fixture
def db(make_lab):
    return Database(make_lab())


def test_the_higher_replica_is_promoted(db):
    db.has(n1=20, n2=3, n3=20)
    db.c.wait("status shows the lag", lambda: "db        n2    yes          17 rows" in db.c["n2"].troupe("status").out)
    assert_documented("status.cluster.replication", db.record())
    assert_documented("status.cluster.replication.instances", db.record()["instances"][0])
    db.c["n1"].machine.crash()
    db.c.wait("n3 is the primary", lambda: db.record()["primary"] == "n3")
    assert db.promotions() == ["n1", "n3"]


def test_without_a_complete_replica_only_an_operator_promotes(db):
    n2 = db.c["n2"]
    assert "has a primary" in n2.troupe("promote", "db", "n2", "--lose-data").err
    db.has(n1=20, n2=15, n3=10)
    (db.dir / "n3.restarted").touch()
    n2.order("standby", "n3", "--no-settle")
    (db.dir / "members").write_text("n1\n")
    db.wait_for("n1", ["n1"])
    assert n2.findings("primary-alone", node="n1")
    n2.order("unstandby", "n3")
    n2.order("standby", "n1", "--no-settle")
    found = db.unproven()
    assert (found["nodes"], found["command"]) == (["n1"], "troupe promote db n2 --lose-data"), found
    assert n2.troupe("promote", "db", "n2").status == 2
    assert db.promotions() == ["n1"]
    (db.dir / "members").unlink()
    n2.order("promote", "db", "n2", "--lose-data", "--settle")
    db.wait_for("n2", ["n2", "n3"])


def test_a_replica_that_has_lost_its_data_since_its_answer_is_not_promoted(db):
    n2 = db.c["n2"]
    db.has(n1=20, n2=20, n3=10)
    n2.order("ban", "db", "n2", "--promoted", "--yes")
    db.c["n1"].machine.crash()
    db.c.wait("n2 has answered", lambda: db.record()["instances"][1]["position"] == 20)
    n2.order("standby", "n2", "--yes", "--no-settle")
    db.c.wait("n2 has stopped", lambda: "n2 (in standby)" in db.unproven()["cause"])
    db.has(n2=0)
    (db.dir / "n2.restarted").touch()
    n2.order("unban", "db", "n2")
    n2.order("unstandby", "n2")
    db.c.wait("n2 is asked again", lambda: "it has restarted" in db.unproven()["cause"])
    assert db.promotions() == ["n1"]


@pytest.mark.slow
def test_a_switchover_goes_only_to_a_replica_without_lag(db):
    db.has(n1=20, n2=20, n3=3)
    db.c.wait("n3 lags", lambda: [each["lag"] for each in db.record()["instances"]] == [None, 0, 17])
    assert db.c["n1"].troupe("switchover", "db", "--to", "n3").status == 1
    db.c["n1"].order("switchover", "db", "--to", "n2")
    db.wait_for("n2", NODES)
    assert db.promotions() == ["n1", "n2"]


@pytest.mark.slow
def test_a_request_without_quorum_changes_nothing(db):
    db.has(n2=1, n3=0)
    db.c["n1"].cable.cut()
    (db.dir / "members").write_text("n1\n")
    db.c.wait("n2 is the primary", lambda: db.record()["primary"] == "n2")
    assert (db.dir / "shown").read_text() != "n1\n"


@pytest.mark.slow
def test_a_restore_keeps_a_running_primary_and_promotes_no_other(db):
    n2, saved = db.c["n2"], db.c.folder / "saved"
    n2.order("backup", saved)
    n2.order("set", "resource.db.priority", "5")
    n2.order("restore", saved, "--yes", "--settle")
    db.wait_for("n1", NODES)
    n2.order("stop", "db", "--settle")
    n2.order("restore", saved, "--yes")
    n2.order("start", "db")
    assert db.unproven() and db.record()["invalid"]
    assert db.promotions() == ["n1"]


@pytest.mark.slow
def test_recover_promotes_no_stale_copy(db):
    c = db.c
    c.power.broken.add("n1")  # so it stays off, and its log ends while it is the primary
    c["n1"].machine.crash()
    c.wait("n1 is lost", lambda: c["n2"].findings("node-unclean"))
    c["n2"].order("fence", "n1", "--confirmed-off", "--reason", "off", "--yes")
    c.wait("another node is the primary", lambda: db.record()["primary"] in ("n2", "n3"))
    for n in c:
        n.machine.crash()
    subprocess.run([c.bin / "troupe", "recover", "--config", c["n1"].folder / "node.toml", "--yes",
                    "--gone", "n2=burnt", "--gone", "n3=burnt"], check=True, timeout=60)
    c["n1"].machine.boot()
    assert db.unproven("n1")["command"] == "troupe promote db n1 --lose-data"
    assert db.promotions().count("n1") == 1
