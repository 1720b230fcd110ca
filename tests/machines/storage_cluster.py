"""A node that is shut out of a disk writes no more, whatever lives on there: conf/examples/scsi.toml with Debian's
fence_scsi and fence_mpath on machines of the lab. The disk is a stand-in; tools/test-storage has a real one.
"""
import pathlib
import re

import pytest

from lab import reservations
from lab.cluster import Cluster, toml
from lab.reservations import STAND_IN, Disk
from project import SOURCE

EXAMPLE = (SOURCE / "conf/examples/scsi.toml").read_text()
SCSI = f'sg_persist_path = {toml(STAND_IN)}, sg_turs_path = "/bin/true"'
MULTIPATH = f'mpathpersist_path = {toml(STAND_IN)} }}\nplugs = {{ n1 = "a1", n2 = "a2"'
SITE = ('[resource.site]\nagent = "ocf:troupe:service"\nparams = {{ log = {}, run = "/run" }}\n'
        'monitor = {{ interval = "1s" }}\n')


def config(c: Cluster, disk: Disk, agent: str = "fence_scsi", more: str = "") -> pathlib.Path:
    """The example's device and proofs. Who is cut off stops nothing here: only the disk keeps him from writing."""
    device = "[fence.disks]" + EXAMPLE.partition("[fence.disks]")[2].replace("fence_scsi", agent)
    programs = SCSI if agent == "fence_scsi" else MULTIPATH
    device = device.replace('"/dev/disk/by-id/scsi-shared"', f"{toml(disk.path)}, {programs}")
    accepts = re.findall("^accepts = .*", EXAMPLE, re.MULTILINE)[0]
    data = (f'[resource.data]\nagent = "ocf:troupe-test:writer"\n'
            f'params = {{ write = "{STAND_IN} --write -d {disk.path}" }}\n'
            f'monitor = {{ interval = "1s" }}\n{accepts}\n[[location]]\nresource = "data"\nnode = "n1"\nscore = 100\n')
    return c.config(data + more, fencing="witness = true\n" + device, tolerate="1s", late_margin="1s",
                    no_quorum="freeze")


def start(c: Cluster, disk: Disk, agent: str = "fence_scsi", more: str = "") -> None:
    c.form(config(c, disk, agent, more))
    c.wait("n1 writes", lambda: disk.writers() == ["n1"])
    c.wait("its start is known", lambda: (c.holders(c["n2"]) or {}).get("data") == ["n1"])


def calls(c: Cluster, node: str) -> list[str]:
    path = c[node].machine.path("/run/writer.calls")
    return path.read_text().splitlines() if path.exists() else []


def says(c: Cluster, kind: str, **subjects: object) -> None:
    c.wait(f"status shows {kind}", lambda: c["n2"].findings(kind, **subjects))


def cut_off(c: Cluster, disk: Disk) -> None:
    c["n1"].cable.cut()
    c.wait("n2 writes, and n1 tries in vain", lambda: "n2" in disk.writers() and ("n1", "refused") in disk.story())
    assert disk.writers() == ["n1", "n2"] and disk.registered() == ["n2"], disk.story()


@pytest.fixture
def c(make_lab):
    if reason := reservations.missing():
        pytest.skip(reason)
    return make_lab(names=("n1", "n2", "w"))


@pytest.fixture
def disk(c):
    return Disk(c)


def test_is_shut_out_until_it_boots(c: Cluster, disk: Disk) -> None:
    start(c, disk)
    assert calls(c, "n1")[0] == calls(c, "n2")[0] == "monitor keyed"
    plan = c["n2"].order("plan", "--fail", "n1").out
    assert "revoke the storage access of n1 with disks, executed by n2" in plan, plan
    assert "start data on n2" in plan, plan
    cut_off(c, disk)

    c["n1"].cable.mend()
    c.wait("what was left on n1 is stopped", lambda: "stop keyed" in calls(c, "n1"))
    says(c, "storage-fenced", node="n1")
    assert "n1 is fenced from its storage" in c["n2"].troupe("why", "data").out
    assert disk.story().count(("n1", "registers")) == 1 and disk.writers() == ["n1", "n2"], disk.story()

    # A crash before the stop is reported would begin another fence attempt, whose gate delays the failback.
    c.wait("the stop is in the log", lambda: c.holders(c["n2"]) == {"data": ["n2"]})
    c["n1"].machine.crash()
    c["n1"].machine.boot()
    c.wait("it is let in again, and gets the service back", lambda: disk.writers() == ["n1", "n2", "n1"])


@pytest.mark.slow
def test_by_multipath_and_the_address_waits(c: Cluster, disk: Disk) -> None:
    site = SITE.format(toml(c.run_log.path)) + '[[location]]\nresource = "site"\nnode = "n1"\nscore = 100\n'
    start(c, disk, "fence_mpath", site)
    c.wait("site runs", lambda: (c.holders(c["n2"]) or {}).get("site") == ["n1"])
    cut_off(c, disk)
    says(c, "storage-fencing-insufficient", node="n1", resources=["site"])
    assert c.run_log.starts("site") == ["n1"]
    refused = c["n2"].troupe("fence", "n1")
    assert refused.status != 0 and "no fence device can power off n1" in refused.err, refused


@pytest.mark.slow
def test_a_disk_that_has_forgotten_its_keys_proves_nothing(c: Cluster, disk: Disk) -> None:
    start(c, disk)
    disk.forget()
    c["n1"].cable.cut()
    says(c, "fencing-failed", cause="reservation key of n2: the device reports the node as off")
    assert disk.writers() == ["n1"], disk.story()


@pytest.mark.slow
def test_a_node_that_cannot_be_let_in_holds_nobody_up(c: Cluster, disk: Disk) -> None:
    disk.deaf("n1")
    c.form(config(c, disk))
    c.wait("n2 writes", lambda: disk.writers() == ["n2"])
    says(c, "unfencing-failed", node="n1", cause="disks: exit code 1")
    disk.deaf("n1", False)
    c.wait("it gets the service", lambda: disk.writers() == ["n2", "n1"])


@pytest.mark.slow
def test_what_cannot_be_stopped_loses_its_disk(c: Cluster, disk: Disk) -> None:
    start(c, disk)
    c["n1"].machine.path("/run/refuse-stop").touch()
    c["n2"].order("standby", "n1", "--no-settle")
    c.wait("n2 writes, and n1 tries in vain", lambda: "n2" in disk.writers() and ("n1", "refused") in disk.story())
    assert disk.writers() == ["n1", "n2"], disk.story()
