"""Two departures at once must keep quorum with the `troupe` of a release, and with new daemons at its level."""
import concurrent.futures
import subprocess

import pytest

import upgrade_operations
from gated_agent import GatedAgent
from mixed_versions import NEW, OLD, finish_upgrade

pytestmark = upgrade_operations.pytestmark


@pytest.fixture
def upgraded(make_lab, folder):
    agent = GatedAgent(folder)
    cluster = upgrade_operations.Upgrade(make_lab(resource_agents=[agent.folder]), agent)
    for name in cluster.c.nodes:
        cluster.upgrade(name)
    return cluster


def exit_codes(c, programs, *calls):
    def run(call):
        return subprocess.run([programs / "troupe", *call[1:], "--socket", c[call[0]].control],
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=120).returncode
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return sorted(pool.map(run, calls))


@pytest.mark.parametrize("programs, raised", [(NEW, False), (OLD, False), (OLD, True)],
                         ids=["new-client", "old-client", "old-client-new-level"])
def test_only_one_of_two_voters_leaves(upgraded, programs, raised):
    if raised:
        finish_upgrade(upgraded.c["n1"])
    assert exit_codes(upgraded.c, programs, ("n2", "leave", "--settle"), ("n3", "leave", "--settle")) == [0, 1]
    upgraded.run(NEW, "n1", "standby", "n1")  # needs quorum


def test_two_removals_by_an_old_client_keep_quorum(upgraded):
    finish_upgrade(upgraded.c["n1"])
    calls = [("n1", "node", "remove", name, "--timeout", "20s") for name in ("n2", "n3")]
    assert exit_codes(upgraded.c, OLD, *calls)[0] == 0
    upgraded.run(NEW, "n1", "standby", "n1")


def test_a_new_client_removes_a_node_at_the_old_level(upgraded):
    upgraded.run(NEW, "n1", "node", "remove", "n2")
    assert [m["node"] for m in upgraded.c["n1"].says()["cluster"]["members"]] == ["n1", "n3"]
    assert len(upgraded.agent.nodes("db")) == 1
