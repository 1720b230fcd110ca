"""Which node continues after a cut link or a shutdown, and with which votes."""
import signal

import pytest

from lab.address_observer import IPV4
from lab.cluster import toml
from machines.two_nodes import shots, start, voters, where

STUBBORN = "ocf:troupe-test:stubborn"


@pytest.fixture
def pair(make_lab):
    return make_lab(names=("n1", "n2"))


def service(c, on="n1"):
    return (f'[resource.db]\nagent = "ocf:troupe:service"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
            f'[[location]]\nresource = "db"\nnode = "{on}"\nscore = 100\n')


def is_stopping(node):
    return any(h["resource"] == "db" and h["open_act"] for h in node.says()["cluster"]["holders"])


def shut_down(node):
    assert node.machine.signal_daemon(signal.SIGTERM) == 0
    node.machine.crash()


def test_a_node_without_carrier_is_fenced_by_its_peer(pair):
    """The holder is n2. If the cut interrupts a commit, both nodes take their last turn, and n1 has the earlier one."""
    c = pair
    address = (f'[resource.vip]\nagent = "troupe:address"\nparams = {{ ip = "{IPV4}/24" }}\n'
               '[[colocation]]\nresource = "vip"\nwith = "db"\n')
    c.plain = True  # a fenced node stays off
    c.form(c.config(service(c, on="n2") + address, tolerate="2s"))
    c.wait("both vote", lambda: all(voters(n) == {"n1", "n2"} and n.says()["health"] == "ok" for n in c))
    c.wait("both know that n2 has the address", lambda: all(where(c, n, "vip") == ["n2"] for n in c))
    c["n2"].cable.cut()
    c.wait("a node is fenced", lambda: shots(c))
    assert shots(c) == ["n2"]
    c.wait("n1 has taken over", lambda: where(c, c["n1"]) == ["n1"])


@pytest.mark.slow
def test_a_node_in_standby_is_fenced_by_its_peer(pair):
    c = pair
    start(c, on="n1", agent=STUBBORN)
    c["n1"].machine.path("/run/hold-stop").touch()
    c["n1"].order("standby", "n1", "--no-settle")
    c.wait("both know of the stop", lambda: all(is_stopping(n) for n in c))
    c["n2"].cable.cut()
    c.wait("a node is fenced", lambda: shots(c))
    assert shots(c) == ["n1"]
    c.wait("n2 has taken over", lambda: where(c, c["n2"]) == ["n2"])


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["power-loss", "hang"])
def test_a_node_whose_peer_fails_during_its_shutdown_starts_alone(pair, fault):
    c = pair
    n1, n2 = c
    start(c, on="n1", agent=STUBBORN)
    hold = n1.machine.path("/run/hold-stop")
    hold.touch()
    n1.machine.tell(str(int(signal.SIGTERM)))
    c.wait("db is stopping", lambda: is_stopping(n1))
    assert n2.troupe("wait", "db", "--timeout", "2s").status == 1
    assert voters(n2) == {"n1", "n2"}
    if fault == "hang":
        n2.machine.signal_daemon(signal.SIGKILL)
        n2.cable.cut()
    else:
        n2.machine.crash()
    hold.unlink()
    n1.machine.expect("ended")
    n1.machine.crash()
    starts = len(c.run_log.starts("db"))
    n1.machine.boot()
    c.wait("n1 serves alone", lambda: c.run_log.starts("db")[starts:] == ["n1"])


@pytest.mark.slow
def test_nodes_that_shut_down_within_seconds_keep_their_votes(make_lab):
    c = make_lab()
    n1, n2, n3 = c
    c.form(c.config(service(c), tolerate="2s", boot_grace="5s"))
    c.wait("db runs", lambda: where(c, n1) == ["n1"] and len(voters(n1)) == 3)
    shut_down(n3)
    n2.machine.tell(str(int(signal.SIGTERM)))
    c.wait("n2 needs an election", lambda: "first reduces its voters" in n2.machine.log.read_text())
    shut_down(n1)
    n2.machine.expect("ended")
    n2.machine.start_daemon()
    n3.machine.boot()
    c.wait("n2 and n3 serve", lambda: len(c.run_log.starts("db")) > 1)


def test_shutdowns_in_turn_leave_quorum_to_the_last_node(make_lab):
    c = make_lab()
    n1, n2, n3 = c
    c.form(c.config(service(c), tolerate="2s"))
    c.wait("db runs", lambda: where(c, n1) == ["n1"] and len(voters(n1)) == 3)
    shut_down(n3)
    assert len(voters(n1)) == 3
    shut_down(n2)
    c.wait("n1 has quorum alone", lambda: voters(n1) == {"n1"} and n1.says()["leader"] == "n1")
    n1.order("attribute", "set", "n1", "rack", "1")
    for node in (n2, n3):
        node.machine.boot()
    c.wait("all vote again", lambda: len(voters(n1)) == 3)
    assert (c.run_log.starts("db"), shots(c)) == (["n1"], [])
