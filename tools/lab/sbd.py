"""Disks that machines share, and Debian's own sbd daemon on each machine, which ends it when a message tells it to.

That daemon would reset this whole computer. So nothing that could do that can be reached from a machine: the kernel's
triggers are hidden, reboot() is not allowed, /dev is the machine's own, and two -Z have the daemon end in place of a
reset. Process 1 then ends with it (init.py), which is the reset of a machine here.
"""
import os
import pathlib
import shutil
import stat
import subprocess
import sys

TRIGGERS = ("/proc/sysrq-trigger", "/proc/sys/kernel/sysrq")
HARMLESS = ("null", "zero", "full", "random", "urandom", "tty")
WATCHDOG, MSGWAIT = 5, 9  # seconds; the daemon gives up its start if the first look at a disk takes longer
PID = pathlib.Path("/run/sbd.pid")
NEEDED = ("sbd", "losetup", "setpriv", "unshare")


class Disks:
    """Loop devices that were prepared for SBD. Needs root."""

    def __init__(self, folder: pathlib.Path, count: int) -> None:
        self.files = [folder / f"disk{i}" for i in range(count)]
        self.paths: list[str] = []
        for file in self.files:
            file.write_bytes(bytes(1 << 20))
            found = subprocess.run(["losetup", "-f", "--show", str(file)], check=True, text=True,
                                   stdout=subprocess.PIPE)
            self.paths.append(found.stdout.strip())
            subprocess.run(["sbd", "-d", self.paths[-1], "-1", str(WATCHDOG), "-4", str(MSGWAIT), "create"], check=True,
                           stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def fail(self, number: int) -> None:
        """From now on it can be neither read nor written."""
        os.truncate(self.files[number], 0)

    def end(self) -> None:
        for path in self.paths:
            subprocess.run(["losetup", "-d", path], check=False)


def missing() -> str:
    """Why there can be none; empty: there can."""
    for program in NEEDED:
        if shutil.which(program) is None:
            return f"{program} is not installed"
    if subprocess.run(["unshare", "--mount", "--pid", "--fork", "true"], capture_output=True).returncode != 0:
        return "sbd needs root with PID and mount namespaces"
    tried = subprocess.run(["losetup", "-f"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)
    return "" if tried.returncode == 0 else "there are no loop devices"


# --- inside of a machine, by its process 1 ---

def hide_triggers() -> None:
    """Who writes there resets the computer, from whatever namespace."""
    for path in TRIGGERS:
        if not os.path.exists(path):
            continue
        subprocess.run(["mount", "--no-mtab", "--bind", "/dev/null", path], check=True)
        if os.stat(path).st_rdev != os.makedev(1, 3):
            sys.exit(f"{path} cannot be hidden")


def own_devices(disks: list[str]) -> None:
    """A /dev with nothing in it that belongs to this computer, but for the disks."""
    os.makedirs("/mnt", exist_ok=True)
    subprocess.run(["mount", "--no-mtab", "-t", "tmpfs", "none", "/mnt"], check=True)
    named = [f"/dev/{name}" for name in HARMLESS if os.path.exists(f"/dev/{name}")]
    subprocess.run(["cp", "-a", *named, *disks, "/mnt/"], check=True)
    os.mknod("/mnt/watchdog", 0o600 | stat.S_IFCHR, os.makedev(1, 3))  # one that never strikes
    os.mkdir("/mnt/shm")
    for name, target in (("fd", "/proc/self/fd"), ("stdin", "fd/0"), ("stdout", "fd/1"), ("stderr", "fd/2")):
        os.symlink(target, f"/mnt/{name}")
    subprocess.run(["mount", "--no-mtab", "--move", "/mnt", "/dev"], check=True)


def start(name: str, disks: list[str]) -> None:
    """Until the daemon watches the disks, or has given up. It goes on as a child of process 1. Triggers are hidden."""
    named = [word for disk in disks for word in ("-d", disk)]
    # With -Z the daemon ends at the time of its warning (-5), not of its watchdog. That is 3 s unless it is told,
    # and its first look at a disk on which it has no slot yet takes as long.
    subprocess.run(["setpriv", "--bounding-set=-sys_boot", "sbd", *named, "-n", name, "-p", str(PID), "-R", "-Z", "-Z",
                    "-5", str(WATCHDOG), "-W", "-w", "/dev/watchdog", "-T", "watch"],
                   stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                   env={**os.environ, "SBD_PACEMAKER": "no", "SBD_SYNC_RESOURCE_STARTUP": "no"}, check=False)


def is_daemon(pid: int) -> bool:
    return PID.exists() and PID.read_text().strip() == str(pid)
