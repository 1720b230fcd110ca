"""Nobody can switch a node off, but its own watchdog can: what accepts that word starts elsewhere, and never twice.
On machines of the lab, each with a simulated watchdog.
"""
import time

import pytest

from lab import watchdog
from lab.cluster import Cluster, toml

TOLERATE, WATCHDOG = 1, 5  # seconds; the second one follows from the first (`troupe timers`)


def start(c: Cluster) -> None:
    """db takes a watchdog's word, site does not; both run on n3, which does not lead at first."""
    text = "".join(f'[resource.{name}]\nagent = "ocf:troupe-test:stubborn"\n{accepts}'
                   f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                   f'monitor = {{ interval = "1s", timeout = "20s" }}\nstop = {{ timeout = "60s" }}\n'
                   f'[[location]]\nresource = "{name}"\nnode = "n3"\nscore = 100\n'
                   for name, accepts in (("db", 'accepts = ["reboot", "operator", "watchdog"]\n'), ("site", "")))
    c.form(c.config(text, fencing="", tolerate=f"{TOLERATE}s"))
    c.wait("both run on n3", lambda: (c.holders(c["n1"]) or {}).keys() == {"db", "site"})
    c.wait("n3 is guarded", lambda: "watchdog: armed" in c["n3"].machine.log.read_text(errors="replace"))
    at = (c["n1"].status() or {})["cluster"]["index"]
    c.wait("its leases follow", lambda: ((c["n1"].status() or {"cluster": {"index": 0}})["cluster"]["index"]) > at + 2)


def db_is_elsewhere(c: Cluster, since: float) -> None:
    c.wait("db runs elsewhere", lambda: c.run_log.starts("db")[1:])
    last = max(float(at) for at, _, name, act in c.run_log.lines() if (name, act) == ("db", "start"))
    more = last - since - TOLERATE - 2 * WATCHDOG
    print(f"db was started elsewhere {more:.1f} s after tolerate and two watchdog timeouts", flush=True)
    assert c.run_log.starts("site") == ["n3"], c.run_log.starts("site")


@pytest.fixture
def c(make_lab):
    if reason := watchdog.missing():
        pytest.skip(reason)
    return make_lab(watchdogs=True)


@pytest.mark.slow
def test_stops_in_time(c: Cluster) -> None:
    """Its machine lives on, and is welcome again."""
    start(c)
    since = time.time()
    c["n3"].cable.cut()
    db_is_elsewhere(c, since)
    assert c["n3"].machine.on()
    c["n3"].cable.mend()
    c.wait("n3 has joined again, and both run", lambda: (c.holders(c["n1"]) or {}).keys() == {"db", "site"})
    assert c["n3"].machine.boots == 1


def test_dies_with_what_does_not_stop(c: Cluster) -> None:
    start(c)
    c["n3"].machine.path("/run/hold-stop").touch()
    since = time.time()
    c["n3"].cable.cut()
    c.wait("its watchdog resets it", lambda: not c["n3"].machine.on())
    c["n3"].machine.crash()  # what is left of it
    db_is_elsewhere(c, since)
    c["n3"].machine.boot()
    c.wait("n3 has joined again, and both run", lambda: (c.holders(c["n1"]) or {}).keys() == {"db", "site"})


@pytest.mark.slow
def test_what_was_stopped_in_maintenance_is_pending(c: Cluster) -> None:
    start(c)
    c["n1"].order("maintenance", "on")
    c.wait("n3 knows", lambda: c["n3"].says()["cluster"]["directives"])
    for n in c:
        n.cable.cut()
    c.wait("n3 stops db", lambda: any((name, act) == ("db", "stop") for _, _, name, act in c.run_log.lines()))
    for n in c:
        n.cable.mend()
    c.wait("status tells that alone", lambda: len(c["n1"].says()["pending"]) == 1
           and c["n1"].findings("down-in-maintenance", resources=["db"]))
