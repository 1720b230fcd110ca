"""A whole cluster that is fenced by messages on shared disks, with Debian's own sbd daemon on each machine of the lab.
"""
import pathlib
import time
from collections.abc import Callable

import pytest

from lab import sbd
from lab.cluster import Cluster, toml
from project import SOURCE

TOLERATE = 2  # seconds
EXAMPLE = SOURCE / "conf/examples/sbd.toml"


def config(c: Cluster, on: str) -> pathlib.Path:
    text = "".join(f'[resource.{name}]\nagent = "ocf:troupe:service"\npriority = {priority}\n'
                   f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                   f'monitor = {{ interval = "1s", timeout = "20s" }}\n' for name, priority in (("db", 5), ("site", 0)))
    text += f'[[location]]\nresource = "db"\nnode = "{on}"\nscore = 100\n'
    device = EXAMPLE.read_text().partition("\n[fence.disk]\n")[2]
    for shown, here in (('["n1", "n2"]', toml(list(c.nodes))), ("/dev/disk/by-id/scsi-shared", ",".join(c.disks))):
        assert shown in device, device
        device = device.replace(shown, here)
    device = f"[fence.disk]\n{device}"
    return c.config(text, fencing=device, tolerate=f"{TOLERATE}s", late_margin="1s")


def where(c: Cluster, node: str, of: str) -> list[str] | None:
    return (c.holders(c[node]) or {}).get(of)


def all_obey(c: Cluster) -> bool:
    """Each has said, of the boot that it is in, that its own sbd obeys."""
    n = c.up()[0]
    s, said = n.status(), n.troupe("attributes", "--json").json["attributes"]
    boots = {m["node"]: m["boot"] for m in s["cluster"]["members"]}
    words = {a["node"]: a["value"] for a in said if a["name"] == "sbd/disk"}
    return all(words.get(name) == str(boots[name]) for name in c.nodes)


def start(c: Cluster, on: str) -> None:
    c.form(config(c, on))
    wait_until_well(c)
    c.wait("db runs", lambda: where(c, on, "db") == [on])


def wait_until_well(c: Cluster) -> None:
    c.settled()
    c.wait("each one's sbd obeys", lambda: all_obey(c))


def elsewhere(c: Cluster, lost: str, what: str, trouble: Callable[[], None]) -> None:
    """After the trouble the lost machine is off, by itself or not, and `what` runs on another one."""
    rest = next(name for name in c.nodes if name != lost)
    began = time.time()
    trouble()
    c.wait(f"{lost} is off", lambda: not c[lost].machine.on())
    c[lost].machine.crash()  # what is left of it: its cable, its word in the log of runs
    c.wait(f"{what} runs elsewhere", lambda: (where(c, rest, what) or [lost]) != [lost])
    last = max(float(at) for at, _, name, act in c.run_log.lines() if (name, act) == (what, "start"))
    more = last - began - TOLERATE - sbd.MSGWAIT
    print(f"{what} was started elsewhere {more:.1f} s after tolerate and msgwait", flush=True)
    assert more > 0, "nothing was proved yet"


def returns(c: Cluster, lost: str) -> None:
    c[lost].machine.boot()
    wait_until_well(c)


@pytest.mark.parametrize("sbd_disks", [1], indirect=True)
@pytest.mark.slow
def test_two_nodes(sbd_disks, make_lab) -> None:
    """A cut link costs the one where less runs, and nobody else. Who returns is as good as before: it is the one that
    is left when the other loses its power."""
    c = make_lab(names=("n1", "n2"), disks=sbd_disks.paths)
    start(c, on="n1")
    c["n1"].order("move", "site", "n2")
    c.wait("site has moved", lambda: where(c, "n1", "site") == ["n2"])
    elsewhere(c, "n2", "site", c["n2"].cable.cut)
    assert c["n1"].machine.boots == 1 and c.run_log.starts("db") == ["n1"], c.run_log.starts("db")
    returns(c, "n2")
    elsewhere(c, "n1", "db", c["n1"].machine.crash)
    returns(c, "n1")


@pytest.mark.parametrize("sbd_disks", [3], indirect=True)
def test_three_nodes_and_a_broken_disk(sbd_disks, make_lab) -> None:
    """Of three disks one may fail, and is named."""
    c = make_lab(disks=sbd_disks.paths)
    sbd_disks.fail(2)
    start(c, on="n3")
    elsewhere(c, "n3", "db", c["n3"].cable.cut)
    c.wait("status names it", lambda: str(c.disks[2]) in str(c["n1"].findings("fence-disk-failed")))
