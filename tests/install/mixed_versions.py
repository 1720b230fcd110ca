"""Lab clusters whose nodes run the programs of the last release or of this build."""
import contextlib
import re
import signal
import subprocess

import pytest

from lab.cluster import DEADLINE, Answer
from project import BIN, LAST_RELEASE, RELEASED_BIN, RELEASES, SOURCE

OLD, NEW = RELEASED_BIN, BIN
OLD_LEVEL = RELEASES[LAST_RELEASE]
NEW_LEVEL = int(re.search(r"known_level = (\d+)", (SOURCE / "messages/level.hpp").read_text())[1])
HAS_NEW_LEVEL = NEW_LEVEL > OLD_LEVEL

MARKS = [
    pytest.mark.slow,
    pytest.mark.skipif(not (OLD / "trouped").exists(), reason="run tools/build-release first"),
]
needs_new_level = pytest.mark.skipif(not HAS_NEW_LEVEL, reason="the release has the level of this build")


def troupe(programs, node, command, *args, status=0):
    """Runs the `troupe` of this directory against the node's daemon."""
    answer = Answer(subprocess.run([programs / "troupe", command, "--socket", node.control, *args],
                                   stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=4 * DEADLINE))
    assert answer.status == status, f"{programs}/troupe {command} {args} on {node.name}: {answer}"
    return answer


def install(node, programs):
    """Takes effect at the next start of the daemon."""
    link = node.folder / "trouped"
    link.unlink(missing_ok=True)
    link.symlink_to(programs / "trouped")
    node.machine.program[0] = str(link)


def programs_of_leader(c):
    return (c[c.leader()].folder / "trouped").readlink().parent


def wait_level(c, level, nodes=None):
    c.wait(f"the level is {level}", lambda: all(n.says()["cluster"]["level"] == level for n in nodes or c))


def finish_upgrade(node):
    """The last step of docs/guide/upgrade.md. `raise-level` is refused if there is no new level."""
    troupe(NEW, node, "raise-level", status=0 if HAS_NEW_LEVEL else 1)
    wait_level(node.cluster, NEW_LEVEL)


def form_old_cluster(c, config):
    for node in c:
        install(node, OLD)
    c.boot()
    troupe(OLD, c["n1"], "init", config)
    c.settled()
    wait_level(c, OLD_LEVEL)


@contextlib.contextmanager
def daemon_stopped(node, whole_cluster=False):
    """The procedure of docs/guide/upgrade.md. `whole_cluster` is the scope of the maintenance."""
    scope = [] if whole_cluster else [node.name]
    node.order("maintenance", "on", *scope)
    assert node.machine.signal_daemon(signal.SIGTERM) == 0
    yield
    node.machine.start_daemon()
    node.cluster.settled()
    node.order("maintenance", "off", *scope)


def replace_daemon(node, programs=NEW, whole_cluster=False):
    with daemon_stopped(node, whole_cluster):
        install(node, programs)


def elect(c, programs):
    """Makes a daemon of this version the leader. All nodes but one must run it."""
    if programs_of_leader(c) != programs:
        leader = c[c.leader()]
        others = [node for node in c if node is not leader]
        with daemon_stopped(leader):
            c.wait("another node leads", lambda: c.leader_now(others) not in (None, leader.name))
    assert programs_of_leader(c) == programs
