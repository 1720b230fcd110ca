"""The watchdog proof holds with the drivers of Linux, and the watchdog resets no healthy node."""
import signal
import time

import pytest

from lab import watchdog
from lab.cluster import toml

TOLERATE, TIMEOUT, LEASE = 2, 10, 22.5  # seconds; see `troupe timers`


@pytest.fixture
def c(make_lab):
    if reason := watchdog.missing():
        pytest.skip(reason)
    cluster = make_lab(watchdogs=True)
    cluster.form(config(cluster, ""))
    return cluster


def config(c, text):
    return c.config(text, fencing="", tolerate=f"{TOLERATE}s", boot_grace="10s")


def logged(node, text):
    return text in node.machine.log.read_text(errors="replace")


def run_db(c, node):
    node.order("apply", config(c, f'''
[resource.db]
agent = "ocf:troupe-test:stubborn"
accepts = ["reboot", "operator", "watchdog"]
params = {{ log = {toml(c.run_log.path)}, run = "/run" }}
[[location]]
resource = "db"
node = "{node.name}"
score = 100
'''))
    c.wait("db runs", lambda: c.holders(node) == {"db": [node.name]})


def run_guarded_db(c, node):
    run_db(c, node)
    index = node.says()["cluster"]["index"]
    c.wait("leases are renewed", lambda: node.says()["cluster"]["index"] > index + 2)


def follower_and_leader(c):
    leader = c[c.leader()]
    return next(n for n in c if n is not leader), leader


def holds_for(seconds, condition):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        assert condition()
        time.sleep(0.2)


def test_driver_without_magic_close_gets_no_lease(c):
    c["n3"].machine.path(watchdog.NO_MAGIC_CLOSE).touch()
    run_db(c, c["n3"])
    c.wait("n3 has tried the device", lambda: logged(c["n3"], "watchdog: "))
    assert logged(c["n3"], "lacks WDIOF_MAGICCLOSE")
    assert c["n3"].findings("watchdog-missing", node="n3")


@pytest.mark.slow
def test_close_by_a_dying_daemon_feeds(c):
    node, _ = follower_and_leader(c)
    run_guarded_db(c, node)
    node.machine.tell(str(int(signal.SIGSTOP)))
    time.sleep(0.6 * TIMEOUT)
    node.machine.signal_daemon()
    c.wait("the watchdog resets the node", lambda: not node.machine.on())
    node.machine.crash()
    c.wait("db fails over", lambda: c.run_log.starts("db")[1:])
    assert c.run_log.faults() == []


@pytest.mark.slow
def test_nowayout_resets_no_healthy_node(c):
    node, leader = follower_and_leader(c)
    node.machine.path(watchdog.NOWAYOUT).touch()
    run_guarded_db(c, node)
    assert node.machine.signal_daemon(signal.SIGTERM) == 0
    holds_for(TIMEOUT + 2, node.machine.on)
    assert logged(node, "nowayout")
    node.machine.start_daemon()
    c.settled()
    leader.order("move", "db", node.name)
    c.wait("db is back", lambda: c.holders(node) == {"db": [node.name]})
    node.machine.signal_daemon()
    c.wait("the short timeout applies again", lambda: not node.machine.on())


@pytest.mark.slow
def test_stop_for_a_dead_node_keeps_the_proof(c):
    node, leader = follower_and_leader(c)
    run_guarded_db(c, node)
    node.machine.crash()
    leader.order("move", "db", leader.name, "--no-settle")
    c.wait("db fails over", lambda: c.run_log.starts("db")[1:], limit=3 * LEASE)


@pytest.mark.slow
def test_shutdown_in_maintenance_withdraws_the_lease(c):
    leader = c[c.leader()]
    others = [n for n in c if n is not leader]
    run_guarded_db(c, leader)
    leader.order("maintenance", "on")
    leader.order("shutdown", "--all", "--force", "--no-settle")
    for n in c:
        n.machine.expect("ended")
    for n in others:
        n.machine.start_daemon()
    c.settled(others)
    c.wait("the old leader is lost", lambda: any(m["state"] == "lost" for m in others[0].says()["cluster"]["members"]))
    others[0].order("maintenance", "off")
    holds_for(LEASE + 10, lambda: leader.machine.on() and c.run_log.starts("db") == [leader.name])
