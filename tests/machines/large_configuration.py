"""A configuration that is large enough for the daemon to apply it on its worker thread."""
import pytest

from lab.cluster import toml
from machines.whole_cluster import service

RESOURCES = 10
RULES = 600  # for each resource


def dormant():
    text = ""
    for i in range(RESOURCES):
        text += f'[resource.r{i}]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\n'
        for rack in range(RULES):
            text += f'[[location]]\nresource = "r{i}"\nwhere = {toml(f"rack == {rack}")}\nscore = 1\n'
    return text


@pytest.mark.slow
def test_small_changes_lead_to_a_snapshot_that_a_restart_reads(make_lab):
    c = make_lab()
    c.form(c.config("", tolerate="4s"))
    c["n1"].order("apply", c.config(dormant(), tolerate="20s"), "--no-agents")
    for priority in range(1, 13):
        c["n1"].order("set", "resource.r0.priority", priority, "--no-agents")
    follower = next(node for node in c if node.name != c.leader())
    c.wait("a snapshot bounds the replay", lambda: list((follower.folder / "data").glob("snapshot-*")))
    expected = c["n1"].order("config").out
    assert "priority = 12" in expected
    follower.machine.restart_daemon()
    c.wait("the follower has the configuration", lambda: follower.troupe("config").out == expected)


def test_the_executor_follows_changes_before_and_after_a_restart(make_lab):
    c = make_lab()
    c.form(c.config("", tolerate="4s"))
    db = service(c, "db") + '[[location]]\nresource = "db"\nnode = "n2"\nscore = 1000\n'
    c["n1"].order("apply", c.config(db + dormant(), tolerate="20s"), "--no-agents")
    c.wait("db runs on n2", lambda: c.holders() == {"db": ["n2"]})
    c["n2"].machine.restart_daemon()
    c["n1"].order("set", "resource.db.target", "stopped", "--no-agents")
    c.wait("db has stopped", lambda: c.holders() == {})
    assert len(c.run_log.starts("db")) == 1 and c.power.acts == []
