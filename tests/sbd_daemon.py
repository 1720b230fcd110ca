#!/usr/bin/env python3
"""The fence agent sbd against Debian's own sbd daemon, on one, two and three loop devices, one of which fails.

It runs in namespaces of its own, where it cannot reset this computer (tools/lab/sbd.py).

Usage: sbd_daemon.py BIN. Needs root; closes with `N passed, N failed`.
"""
import os
import pathlib
import socket
import subprocess
import sys
import tempfile
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
from lab import sbd  # noqa: E402

results = []


def machine(log, disks):
    """Process 1: devices of its own, then the daemon; what that logs goes to a file."""
    subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/run"], check=True)
    sbd.hide_triggers()
    sbd.own_devices(disks)
    messages = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    messages.bind("/dev/log")
    threading.Thread(target=sbd.start, args=("n1", disks)).start()  # it waits until somebody reads what it logs
    with open(log, "ab", buffering=0) as out:
        while True:
            out.write(messages.recv(8192) + b"\n")


# --- outside ---

class Machine:
    def __init__(self, folder, disks):
        self.log = folder / "log"
        self.log.write_text("")
        command = ["setpriv", "--pdeathsig", "KILL", "unshare", "--mount", "--pid", "--fork", "--kill-child",
                   "--mount-proc", "--propagation", "private", sys.executable, os.path.abspath(__file__), "--machine",
                   str(self.log), *disks]
        self.process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def end(self):
        self.process.kill()
        self.process.wait()


def ask(disks, action, **more):
    said = {"action": action, "devices": ",".join(disks.paths), **more}
    done = subprocess.run([BIN / "troupe-fence-sbd"], input="".join(f"{k}={v}\n" for k, v in said.items()), text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=120, check=False)
    return done.returncode, done.stdout.strip()


def wait_for(what, seconds=60):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if what():
            return True
        time.sleep(0.2)
    return False


def check(what, good, seen=""):
    results.append(bool(good))
    if not good:
        print(f"FAILED: {what}: {seen}", flush=True)


def case(count, failing):
    name = f"{count} disks, {failing} of them failing"
    with tempfile.TemporaryDirectory() as made:
        folder = pathlib.Path(made)
        disks = sbd.Disks(folder, count)
        node = None
        try:
            check(f"{name}: nobody obeys yet", ask(disks, "monitor", self="n1")[0] == 1)
            node = Machine(folder, disks.paths)
            check(f"{name}: the daemon obeys", wait_for(lambda: ask(disks, "monitor", self="n1")[0] == 0),
                  (ask(disks, "monitor", self="n1"), node.log.read_text()))
            check(f"{name}: it is on", ask(disks, "status", plug="n1") == (0, "Status: ON"))
            for number in range(count - failing, count):
                disks.fail(number)
            enough = count - failing > count // 2
            if enough and failing:
                found = ask(disks, "monitor", self="n1")
                check(f"{name}: it is named", found[0] == 0 and found[1].startswith(disks.paths[-1] + ": "), found)
            sent = ask(disks, "off", plug="N1", self="n2")
            check(f"{name}: off", (sent[0] == 0) == enough, sent)
            began = time.monotonic()
            found = ask(disks, "status", plug="n1")
            check(f"{name}: read back", found == (2, "Status: OFF") if enough else found[0] == 1, found)
            check(f"{name}: not before its time", not enough or time.monotonic() - began >= sbd.MSGWAIT)
            if not enough:
                found = ask(disks, "status", plug="n1", devices=disks.paths[0])
                check(f"{name}: no message lies on the good one", found == (0, "Status: ON"), found)
                return
            check(f"{name}: the daemon has obeyed", wait_for(lambda: "reset" in node.log.read_text()),
                  node.log.read_text())
            if failing:
                return
            node.end()
            node = Machine(folder, disks.paths)  # it boots, and takes the message away
            check(f"{name}: it is on again",
                  wait_for(lambda: ask(disks, "status", plug="n1", rejoin="1") == (0, "Status: ON")),
                  node.log.read_text())
            with open(disks.paths[0], "r+b", buffering=0) as disk:  # as `sbd message n1 exit` does
                disk.seek(2 * 512)
                disk.write(b"\x04n2".ljust(512, b"\0"))
                os.fsync(disk.fileno())
            check(f"{name}: the daemon ends in order", wait_for(lambda: "command exit" in node.log.read_text()),
                  node.log.read_text())
            sent = ask(disks, "off", plug="n1", self="n2")
            check(f"{name}: nobody is shot who would not obey", sent[0] == 1 and "told to exit" in sent[1], sent)
            check(f"{name}: nor proved dead", ask(disks, "status", plug="n1") == (0, "Status: ON"))
        finally:
            if node:
                node.end()
            disks.end()


if sys.argv[1] == "--machine":
    machine(sys.argv[2], sys.argv[3:])
BIN = pathlib.Path(sys.argv[1]).resolve()
if why := sbd.missing():
    print(f"skipped: the real sbd daemon: {why}\n0 passed, 0 failed, 1 skipped")
    sys.exit(77)
for number, broken in ((1, 0), (2, 1), (3, 1)):
    case(number, broken)
print(f"{sum(results)} passed, {len(results) - sum(results)} failed")
sys.exit(0 if all(results) else 1)
