"""conf/examples/scsi.toml for real: Debian's fence_scsi and sg_persist on two emulated machines.

The cable of the machine that writes is cut, and it goes on trying. The disk's own content says whether it wrote again
after the other one had begun. Then it comes back, and at last it is rebooted.
"""
import os
import pathlib
import re

from . import guest
from .cluster import SOURCE, Cluster

MODULES = ()
SECTOR = 512
WRITE = """#!/bin/sh
# Each machine has a sector of its own, and writes the time into it.
name=$(hostname)
if date +%s.%N | dd of=/dev/sda bs=512 seek="${name#n}" conv=sync,notrunc oflag=direct; then :; else
  echo refused >> "${0%/*}/$name/refusals"
fi
"""
PERSIST = """#!/bin/sh
# tgt knows PREEMPT, but not PREEMPT AND ABORT. It takes the key away just the same.
for word; do
  shift
  if [ "$word" = -A ]; then set -- "$@" -P; else set -- "$@" "$word"; fi
done
exec /usr/bin/sg_persist "$@"
"""


def prepare(c: Cluster, disk: pathlib.Path) -> pathlib.Path:
    """The disk and the machines' files; returns cluster.toml."""
    disk.write_bytes(bytes(8 << 20))
    write, persist = c.folder / "write", c.folder / "persist"
    for path, script in ((write, WRITE), (persist, PERSIST)):
        path.write_text(script)
        path.chmod(0o755)
    example = (SOURCE / "conf/examples/scsi.toml").read_text()
    device = "[fence.disks]" + example.partition("[fence.disks]")[2].replace(
        '"/dev/disk/by-id/scsi-shared"', f'"/dev/sda", sg_persist_path = "{persist}", power_timeout = 120')
    device += 'timeout = "5m"\nbudget = "5m"\n'  # emulated, on a busy computer, a call takes more than a minute
    accepts = re.findall("^accepts = .*", example, re.MULTILINE)[0]
    data = (f'[resource.data]\nagent = "ocf:troupe-test:writer"\nparams = {{ write = "{write}; sleep 2" }}\n'
            f'{accepts}\nmonitor = {{ interval = "30s", timeout = "60s" }}\n'
            '[[location]]\nresource = "data"\nnode = "n1"\nscore = 100\n')
    return pathlib.Path(c.config(data, fencing="witness = true\n" + device, tolerate="20s", late_margin="2s",
                                 no_quorum="freeze"))


def run(c: Cluster, guests: dict[str, guest.Guest], file: pathlib.Path) -> None:
    step = guest.Steps(c)

    def written_by(name: str) -> bytes:
        with open(c.folder / "disk", "rb") as disk:
            return os.pread(disk.fileno(), SECTOR, SECTOR * int(name[1:])).rstrip(b"\0")

    def refusals() -> int:
        noted = c["n1"].folder / "refusals"
        return len(noted.read_text().splitlines()) if noted.exists() else 0

    for each in guests.values():
        each.boot()
    c["w"].machine.boot()
    step("the cluster is formed", lambda: c["w"].troupe("init", file).status == 0)
    step("n1 writes", lambda: written_by("n1") and c.holders(c["w"]) == {"data": ["n1"]})
    assert not written_by("n2") and refusals() == 0

    c["n1"].cable.cut()
    step("its cable is cut, and n2 writes", lambda: written_by("n2"))
    last, before = written_by("n1"), refusals()
    step("the disk refuses n1 again and again", lambda: refusals() >= before + 3)

    c["n1"].cable.mend()
    step("n1 is back, and stays shut out", lambda: c["w"].findings("storage-fenced", node="n1")
         and any(m["node"] == "n1" and m["state"] == "joined" for m in c["w"].says()["cluster"]["members"]))
    step("what was left there is stopped", lambda: b" stopped on n1 (took" in c["n1"].machine.log.read_bytes())
    assert written_by("n1") == last, "n1 has written after n2 had begun"

    guests["n1"].crash()
    guests["n1"].boot()
    step("n1 is rebooted, let in, and writes again", lambda: written_by("n1") != last)
