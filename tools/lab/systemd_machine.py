"""A machine whose process 1 is a real systemd: PID, mount, network, cgroup, host name and IPC namespaces of its own. It
knows no units but those that it is given, and ends with the process that holds it. Needs root and a cgroup2 that can be written.
"""
import os
import pathlib
import shutil
import signal
import subprocess

from .cluster import cgroup2
from .machine import missing
from .waiting import wait_for

SYSTEMD = "/usr/lib/systemd/systemd"
UNITS = "/run/systemd/system"
OF_THIS_COMPUTER = pathlib.Path("/lib/systemd/system")
# For sessions of users, as logind makes them.
LOGINS = ("dbus.service", "dbus.socket", "systemd-logind.service", "user.slice", "user@.service",
          "user-runtime-dir@.service")
PATIENCE = 60  # seconds for anything that is awaited
# What every service depends on by default, without what a real machine does there.
TARGETS = ("sysinit", "basic", "shutdown", "machine")
SET_UP = f"""set -e
echo $$ > "$1/cgroup.procs"
exec unshare --mount --net --pid --fork --kill-child --mount-proc --cgroup --uts --ipc sh -ec '
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /etc/systemd
mkdir -p /run/none /run/troupe {UNITS}
mount -t cgroup2 cgroup2 /sys/fs/cgroup
ip link set lo up
cp "$1"/* {UNITS}
export container=lab SYSTEMD_UNIT_PATH={UNITS} SYSTEMD_GENERATOR_PATH=/run/none SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/run/none
exec {SYSTEMD} --system --unit=machine.target --log-target=console' sh "$2"
"""


def check_possible():
    """Why there can be none; empty: there can."""
    if reason := missing():
        return reason
    if not os.path.exists(SYSTEMD):
        return f"{SYSTEMD} is missing: install systemd"
    return "" if cgroup2() else "cgroup2 cannot be written"


def units_of_this_computer(names):
    """{name: text}, for a machine that is to have the same."""
    return {name: (OF_THIS_COMPUTER / name).read_text() for name in names}


class SystemdMachine:
    def __init__(self, folder, units):
        """`units`: {name: text}."""
        self.folder, self.log = folder, folder / "systemd.log"
        files = folder / "units"
        files.mkdir()
        for name in TARGETS:
            (files / f"{name}.target").write_text("[Unit]\nDefaultDependencies=no\n")
        for name, text in units.items():
            (files / name).write_text(text)
        self.cgroup = cgroup2() / f"troupe-systemd-{os.getpid()}-{folder.name}"
        self.cgroup.mkdir()
        with open(self.log, "ab") as log:
            self.holder = subprocess.Popen(["sh", "-c", SET_UP, "sh", self.cgroup, files], stdin=subprocess.DEVNULL,
                                           stdout=log, stderr=log, start_new_session=True)
        self.first = 0
        self.wait("systemd answers", self.answers)

    def answers(self):
        assert self.holder.poll() is None, self.log.read_text(errors="replace")
        children = pathlib.Path(f"/proc/{self.holder.pid}/task/{self.holder.pid}/children").read_text(encoding="ascii")
        self.first = int(children.split()[0]) if children else 0
        return self.first and self.run("systemctl", "is-system-running").stdout.strip() == "running"

    def run(self, *command):
        """On this machine, with the files of this computer."""
        return subprocess.run(["nsenter", "-t", str(self.first), "--mount", "--net", "--pid", "--cgroup", "--uts", "--ipc",
                               *map(str, command)], capture_output=True, text=True, timeout=2 * PATIENCE)

    def systemctl(self, *command):
        done = self.run("systemctl", *command)
        assert done.returncode == 0, f"systemctl {command}: {done.stderr}"
        return done.stdout.strip()

    def show(self, unit, name):
        return self.systemctl("show", "--value", f"--property={name}", unit)

    def path(self, inside):
        return pathlib.Path(f"/proc/{self.first}/root{inside}")

    def wait(self, what, so):
        """Asked for again until it is so."""
        return wait_for(what, so, PATIENCE)

    def end(self):
        """All of its processes die with its first one."""
        if self.first:
            os.kill(self.first, signal.SIGKILL)
        else:
            self.holder.kill()
        self.holder.wait(PATIENCE)
        for path, _, _ in os.walk(self.cgroup, topdown=False):
            os.rmdir(path)
        shutil.rmtree(self.folder)
