"""conf/examples/gfs2.toml for real: Corosync, dlm_controld and GFS2 on two emulated machines.

Both count in one file, under a lock, and note outside of it each number that they have written. No number may come
twice, and the lock manager may give up no member that is not proved dead. Who has the locks already counts on
meanwhile.
"""
import contextlib
import os
import pathlib
import re
import subprocess
from collections.abc import Iterator

from . import guest, network
from .cluster import SOURCE, Cluster
from .events import events

MODULES = ("crc32c_generic", "dlm", "gfs2")
MOUNTED = "/run/files"
POWER_PORT = 623
COROSYNC = """totem {{
  version: 2
  cluster_name: files
  token: 15000
}}
system {{
  state_dir: /run
}}
logging {{
  to_stderr: yes
}}
quorum {{
  provider: corosync_votequorum
  two_node: 1
}}
nodelist {{
{nodes}}}
"""
BOOT = """#!/bin/sh
# What udev and systemd would do, and the users of the file system.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
lab=${0%/*} name=$(hostname)
mkdir -p /dev/shm /dev/misc /run/files /run/lock
mount -t tmpfs shm /dev/shm
mount -t tmpfs log /var/log
for each in dlm-control dlm-monitor dlm_plock; do ln -s ../$each /dev/misc/$each; done
socat UNIX-LISTEN:/run/power.sock,fork TCP:"$(cat "$lab/strip")" &
corosync -f -c "$lab/corosync.conf" &
corosync=$!
while sleep 1; do
  ! rm "$lab/$name/hang" 2>/dev/null || kill -STOP $corosync
done &
while sleep 1; do
  ! grep -q ' gfs2 ' /proc/mounts || flock /run/files/lock sh -c '
    next=$(($(cat /run/files/count 2>/dev/null) + 1))
    echo $next | dd of=/run/files/count conv=fsync,notrunc status=none && echo $next >> "$0"' "$lab/$name/counted"
done &
"""


@contextlib.contextmanager
def reachable_strip(c: Cluster) -> Iterator[None]:
    """An emulated machine cannot use a socket of this computer's files."""
    assert isinstance(c.network, network.Switch)
    (c.folder / "strip").write_text(f"{guest.PORTAL}:{POWER_PORT}")
    with subprocess.Popen(["setpriv", "--pdeathsig", "KILL", "nsenter", "-t", str(c.network.holder.pid), "-n", "socat",
                           f"TCP-LISTEN:{POWER_PORT},fork", f"UNIX-CONNECT:{c.power.path}"]) as relay:
        try:
            yield
        finally:
            relay.kill()


def prepare(c: Cluster, disk: pathlib.Path) -> pathlib.Path:
    """The disk and the machines' files; returns cluster.toml."""
    disk.touch()
    os.truncate(disk, 128 << 20)
    subprocess.run(["mkfs.gfs2", "-qO", "-p", "lock_dlm", "-t", "files:shared", "-j", "2", "-J", "8", disk], check=True,
                   stdout=subprocess.DEVNULL)
    nodes = "".join(f"  node {{\n    name: {n.name}\n    nodeid: {i}\n    ring0_addr: {n.cable.host}\n  }}\n"
                    for i, n in enumerate(c, 1) if n.name != "w")
    (c.folder / "corosync.conf").write_text(COROSYNC.format(nodes=nodes))
    (c.folder / "boot").write_text(BOOT)
    (c.folder / "boot").chmod(0o755)
    services = "[resource.locks]" + (SOURCE / "conf/examples/gfs2.toml").read_text().partition("[resource.locks]")[2]
    slow = 'start = { timeout = "5m" }\nstop = { timeout = "5m" }\nmonitor = { timeout = "2m", '
    services = (services.replace("/dev/disk/by-id/scsi-shared", "/dev/sda").replace("/srv/files", MOUNTED)
                .replace("monitor = { ", slow))
    power = ('witness = true\n[fence.power]\nagent = "fence_pid"\ntargets = ["n1", "n2"]\n'
             'params = { switch = "/run/power.sock" }\ntimeout = "1m"\n')
    return pathlib.Path(c.config(services, fencing=power, tolerate="20s", late_margin="2s"))


def run(c: Cluster, guests: dict[str, guest.Guest], file: pathlib.Path) -> None:
    step = guest.Steps(c)

    def counted(name: str) -> list[str]:
        noted = pathlib.Path(c[name].folder) / "counted"
        return noted.read_text().split() if noted.exists() else []

    def count_on(what: str, *names: str) -> None:
        before = {name: len(counted(name)) for name in names}
        step(what, lambda: all(len(counted(name)) >= before[name] + 3 for name in names))

    def gave_up(name: str, other: int) -> bool:
        return re.search(rb"fence result %d pid \d+ result 0" % other, c[name].machine.log.read_bytes()) is not None

    def shots() -> list[str]:
        return [plug for _, action, plug in c.power.acts if action == "off"]

    with reachable_strip(c):
        for each in guests.values():
            each.boot()
        c["w"].machine.boot()
        step("the cluster is formed", lambda: c["w"].troupe("init", file).status == 0)
        count_on("both count", "n1", "n2")

        guests["n2"].crash()
        step("n2 has lost its power, and is proved dead", lambda: events(c["w"], "fenced", node="n2"))
        step("the lock manager of n1 gives it up", lambda: gave_up("n1", 2))
        count_on("n1 counts on", "n1")
        with guests["n2"].lock:
            if not guests["n2"].on():
                guests["n2"].boot()
        count_on("n2 is back, and both count", "n1", "n2")
        assert set(shots()) <= {"n2"}, shots()

        c.power.acts.clear()
        c.power.broken.add("n1")
        (c["n1"].folder / "hang").touch()
        step("only the Corosync of n1 hangs: n2 asks for its death, and the device fails twice",
             lambda: len(events(c["w"], "fence_failed", node="n1")) >= 2)
        assert not gave_up("n2", 1), "n2 has given n1 up, which lives"
        c.power.broken.clear()
        step("the device works again, and n2 gives n1 up", lambda: gave_up("n2", 1))
        count_on("n2 counts on", "n2")
        count_on("n1 is back, and both count", "n1", "n2")
        assert shots() == ["n1"], shots()

        c["w"].order("standby", "n1")
        step("n1 is on standby", lambda: c.holders(c["w"]) == {"locks": ["n2"], "files": ["n2"]})
        count_on("n2 counts on, and nobody was shot for it", "n2")
        assert shots() == ["n1"], shots()
    numbers = counted("n1") + counted("n2")
    assert len(numbers) == len(set(numbers)), "a number was written twice"
