"""Only members are peers, although node.toml still lists a removed node as a seed."""
import signal

import pytest

from project import TROUPE, TROUPED
from real_nodes import own_cluster
from restricted_nodes import succeeds


@pytest.fixture
def c():
    with own_cluster(TROUPE, TROUPED, names=["n1", "n2", "n3", "n4"]) as cluster:
        cluster.form(tolerate="3s")
        yield cluster


def await_session(c, node):
    c.wait(f"{node.name} has joined", lambda: node.session() or node.must_live())


def rejects(node):
    return node.status()["refused"]


@pytest.mark.parametrize("saved_members", [True, False], ids=["restart", "first_start_after_an_upgrade"])
def test_a_removed_seed_gets_nothing(c, saved_members):
    n1, n4 = c["n1"], c["n4"]
    assert n4.end() == 0
    succeeds(n1, "node", "remove", "n4", "--yes")
    succeeds(n1, "set", "cluster.attributes.word", "MARK")
    n4.start()
    members = [c["n3"], c["n2"], n1]
    for node in members:
        c.wait(f"{node.name} has the change", lambda: "MARK" in node.troupe("config").out)
        assert node.end() == 0
        if not saved_members:
            (node.folder / "data/members").unlink(missing_ok=True)
        others = [each for each in members if each is not node]
        alone = node.log.read_text().count("no quorum yet")
        try:
            for other in others:  # so that the node cannot join yet
                other.process.send_signal(signal.SIGSTOP)
            node.start()
            if saved_members:
                c.wait(f"{node.name} rejects n4", lambda: rejects(node))
            else:
                c.wait(f"{node.name} is alone with n4", lambda: node.log.read_text().count("no quorum yet") > alone)
        finally:
            for other in others:
                other.process.send_signal(signal.SIGCONT)
        await_session(c, node)
        c.wait(f"{node.name} rejects n4", lambda: rejects(node))
        assert "MARK" not in n4.troupe("config").out


@pytest.mark.slow
def test_a_node_whose_known_peers_are_gone_returns_without_its_list_of_members(c):
    n4 = c["n4"]
    assert n4.end() == 0
    for name in ("n5", "n6", "n7"):
        new = c.add(name)
        succeeds(c["n1"], "apply", c.config(tolerate="3s"))
        new.start()
        await_session(c, new)
    for name in ("n1", "n2", "n3"):
        succeeds(c["n5"], "node", "remove", name, "--yes")
        del c.nodes[name]
    n4.write_config()
    n4.start()
    c.wait("n4 ignores its new seeds", lambda: "ignoring seed n5" in n4.log.read_text())
    c.wait("its status names the remedy", lambda: n4.findings("newer-members-rejected", node="n4"))
    n4.kill()
    (n4.folder / "data/members").unlink()
    n4.start()
    await_session(c, n4)
