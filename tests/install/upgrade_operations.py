"""The released commands in each phase of a rolling upgrade, with both versions of `troupe` and of the leader."""
import pytest

from gated_agent import GatedAgent, resource
from mixed_versions import (MARKS, NEW, OLD, elect, finish_upgrade, form_old_cluster, needs_new_level,
                            replace_daemon, troupe)

pytestmark = MARKS

SERVICES = (resource("db", "stickiness = 100", prefers="n2") + resource("web", "clone = {}")
            + '[[ticket]]\nname = "site"\nresource = "db"\non-loss = "stop"\n')
# Stands in for ssh, and connects nowhere. The command fails while the file `broken` exists.
SSH = """cd "${0%/*}" || exit 255
while [ "$1" = -o ]; do shift 2; done
[ "$2" = patch ] || exit 0
echo "$1" >> patched
[ ! -e broken ]
"""


class Upgrade:
    def __init__(self, c, agent):
        self.c, self.agent = c, agent
        (c.folder / "ssh").write_text(SSH)
        form_old_cluster(c, c.config(SERVICES, late_margin="1s", tolerate="4s"))
        self.run(OLD, "n1", "ticket", "grant", "site")
        self.wait_idle()

    def run(self, programs, name, command, *args, status=0):
        return troupe(programs, self.c[name], command, *args, status=status)

    def wait_idle(self):
        self.run(NEW, "n1", "wait")
        self.agent.new_calls()

    def upgrade(self, name, leader=None):
        replace_daemon(self.c[name])
        if leader:
            elect(self.c, leader)
        self.wait_idle()

    def rolling(self, programs, name, *options, status=0):
        return self.run(programs, name, "rolling", "--json", "--ssh", f"sh {self.c.folder}/ssh",
                        "--pause", "0", *options,
                        "--", "patch", status=status).json

    def directives(self):
        return [(d["kind"], d["subject"]) for d in self.c["n1"].says()["cluster"]["directives"]]

    def stop_an_update(self, programs, name):
        (self.c.folder / "broken").touch()
        assert self.rolling(programs, name, "--node", "n3", status=1)["remaining"] == ["n3"]
        (self.c.folder / "broken").unlink()
        self.c.wait("n3 stays in standby", lambda: self.directives() == [("standby", "n3"), ("rolling", "")])

    def resume_the_update(self, programs, name):
        assert self.rolling(programs, name, "--resume")["done"] == ["n3"]
        self.wait_idle()
        assert self.directives() == []

    def check_commands(self, programs, other, name):
        """`other` resumes the rolling update that `programs` has begun."""
        self.run(programs, name, "restart", "web")
        assert self.agent.new_calls() == [f"{verb} web {n}" for n in self.c.nodes for verb in ("stop", "start")]
        [source] = self.agent.nodes("db")
        target = "n2" if source == "n1" else "n1"
        self.run(programs, name, "switchover", "db", "--to", target)
        assert self.agent.new_calls() == [f"stop db {source}", f"start db {target}"]
        self.stop_an_update(programs, name)
        self.resume_the_update(other, name)
        self.run(programs, name, "ticket", "revoke", "site", "--settle")
        assert self.agent.nodes("db") == []
        self.run(programs, name, "ticket", "grant", "site", "--settle")
        assert len(self.agent.nodes("db")) == 1
        self.run(programs, "n3", "leave", "--settle")
        self.c.wait("n3 has left", lambda: self.c["n1"].says()["cluster"]["members"][2]["state"] == "left")
        assert self.c["n3"].machine.expect("ended") == "0"
        self.c["n3"].machine.start_daemon()
        self.c.settled()
        self.c.wait("the standby of n3 has ended", lambda: self.directives() == [])
        self.wait_idle()


@pytest.fixture
def cluster(make_lab, folder):
    agent = GatedAgent(folder)
    return Upgrade(make_lab(resource_agents=[agent.folder]), agent)


@pytest.mark.parametrize("programs, other", [(NEW, OLD), (OLD, NEW)], ids=["new-client", "old-client"])
def test_commands_work_in_each_phase(cluster, programs, other):
    cluster.upgrade("n1", leader=OLD)
    cluster.check_commands(programs, other, "n2")
    cluster.upgrade("n3", leader=NEW)
    cluster.check_commands(programs, other, "n1")
    cluster.upgrade("n2")
    finish_upgrade(cluster.c["n1"])
    cluster.check_commands(programs, other, "n1")
    cluster.run(programs, "n1", "node", "remove", "n3", "--yes")


@pytest.mark.parametrize("programs, upgraded", [(NEW, "n1"), (NEW, "n3"), (OLD, "n1")],
                         ids=["new-removes-old", "old-daemon-removes-new", "old-client"])
def test_node_remove_with_mixed_versions(cluster, programs, upgraded):
    cluster.upgrade(upgraded)
    cluster.run(programs, "n1", "node", "remove", "n3", "--yes")
    assert [m["node"] for m in cluster.c["n1"].says()["cluster"]["members"]] == ["n1", "n2"]
    assert cluster.agent.nodes("web") == ["n1", "n2"]


@needs_new_level
def test_unfinished_work_continues_after_raise_level(cluster):
    for name in cluster.c.nodes:
        cluster.upgrade(name)
    cluster.stop_an_update(NEW, "n1")
    cluster.wait_idle()
    cluster.agent.hold("stop web n1")
    cluster.run(NEW, "n1", "restart", "web", "--no-settle")
    cluster.c.wait("the stop has begun", lambda: cluster.agent.is_held("stop web n1"))
    cluster.run(NEW, "n1", "raise-level")
    cluster.agent.release()
    cluster.run(NEW, "n1", "wait")
    assert cluster.agent.new_calls() == ["stop web n1", "start web n1", "stop web n2", "start web n2"]
    cluster.resume_the_update(NEW, "n2")
