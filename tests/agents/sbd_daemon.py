"""The fence agent sbd against Debian's own sbd daemon, on one, two and three loop devices, one of which fails.

It runs in namespaces of its own, where it cannot reset this computer (tools/lab/sbd.py).
"""
import os
import subprocess
import sys
import time

import pytest

from lab import sbd
from lab.waiting import wait_for
from project import BIN, SOURCE


class Machine:
    def __init__(self, folder, disks):
        self.log = folder / "log"
        self.log.write_text("")
        command = ["setpriv", "--pdeathsig", "KILL", "unshare", "--mount", "--pid", "--fork", "--kill-child",
                   "--mount-proc", "--propagation", "private", sys.executable, "-m", "lab.sbd_machine",
                   str(self.log), *disks]
        self.process = subprocess.Popen(command, cwd=SOURCE / "tools")

    def end(self):
        self.process.kill()
        self.process.wait()


def ask(disks, action, **more):
    said = {"action": action, "devices": ",".join(disks.paths), **more}
    done = subprocess.run([BIN / "troupe-fence-sbd"], input="".join(f"{k}={v}\n" for k, v in said.items()), text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=120, check=False)
    return done.returncode, done.stdout.strip()


@pytest.mark.parametrize("sbd_disks, failing", [(1, 0), (2, 1), (3, 1)], indirect=["sbd_disks"])
def test_fencing(sbd_disks, failing, folder, request):
    disks, count = sbd_disks, len(sbd_disks.paths)
    assert ask(disks, "monitor", self="n1")[0] == 1, "nobody obeys yet"
    node = Machine(folder, disks.paths)
    request.addfinalizer(node.end)
    wait_for("the daemon obeys", lambda: ask(disks, "monitor", self="n1")[0] == 0,
             details=node.log.read_text)
    assert ask(disks, "status", plug="n1") == (0, "Status: ON"), "it is on"
    for number in range(count - failing, count):
        disks.fail(number)
    enough = count - failing > count // 2
    if enough and failing:
        found = ask(disks, "monitor", self="n1")
        assert found[0] == 0 and found[1].startswith(disks.paths[-1] + ": "), ("it is named", found)
    sent = ask(disks, "off", plug="N1", self="n2")
    assert (sent[0] == 0) == enough, ("off", sent)
    began = time.monotonic()
    found = ask(disks, "status", plug="n1")
    assert found == (2, "Status: OFF") if enough else found[0] == 1, ("read back", found)
    assert not enough or time.monotonic() - began >= sbd.MSGWAIT, "not before its time"
    if not enough:
        found = ask(disks, "status", plug="n1", devices=disks.paths[0])
        assert found == (0, "Status: ON"), ("no message lies on the good one", found)
        return
    wait_for("the daemon has obeyed", lambda: "reset" in node.log.read_text(),
             details=node.log.read_text)
    if failing:
        return
    node.end()
    node = Machine(folder, disks.paths)  # it boots, and takes the message away
    request.addfinalizer(node.end)
    wait_for("it is on again", lambda: ask(disks, "status", plug="n1", rejoin="1") == (0, "Status: ON"),
             details=node.log.read_text)
    with open(disks.paths[0], "r+b", buffering=0) as disk:  # as `sbd message n1 exit` does
        disk.seek(2 * 512)
        disk.write(b"\x04n2".ljust(512, b"\0"))
        os.fsync(disk.fileno())
    wait_for("the daemon ends in order", lambda: "command exit" in node.log.read_text(),
             details=node.log.read_text)
    sent = ask(disks, "off", plug="n1", self="n2")
    assert sent[0] == 1 and "an exit message" in sent[1], ("nobody is shot who would not obey", sent)
    assert ask(disks, "status", plug="n1") == (0, "Status: ON"), "nor proved dead"
