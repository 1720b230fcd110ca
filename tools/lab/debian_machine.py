"""A machine with a Debian of its own, which its systemd boots as it would in a container. What is written there lies
in a layer above a folder that `tools/dev/debian-root` has filled; this computer gets nothing of it. Needs root.
"""
import contextlib
import os
import pathlib
import pty
import re
import select
import signal
import subprocess
from collections.abc import Callable
from typing import TypeVar

from .cluster import cgroup2
from .network import Cable
from .waiting import wait_for

PATIENCE = 600  # seconds for anything that is awaited: apt, too
# The kernel is this computer's: its settings, modules, clock and devices are kept from the machine.
BOOT = """set -e
base=$1 folder=$2 address=$3; root=$folder/root
mount -t overlay overlay -o "lowerdir=$base,upperdir=$folder/written,workdir=$folder/work" "$root"
cd "$root"
mount -t proc proc proc; mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys; mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs dev
for each in null zero full random urandom tty; do cp -a /dev/$each dev/; done
mkdir dev/pts; mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts; ln -s pts/ptmx dev/ptmx
[ ! -e "$folder/shared" ] || mount --bind "$folder/shared" lab
until ip link show eth0 >/dev/null 2>&1; do sleep 0.05; done
ip link set lo up; ip address add "$address" dev eth0; ip link set eth0 up
pivot_root . mnt; umount -l /mnt
exec env -i container=lab /usr/bin/setpriv --bounding-set -sys_time,-sys_module,-sys_rawio,-syslog /lib/systemd/systemd
"""
ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root",
               "LANG": "C.UTF-8", "TERM": "xterm"}
QUESTIONS = {"[Y/n] ": "y", "Type yes to apply the change: ": "yes"}  # prompts and their answers
T = TypeVar("T")


def wait(what: str, so: Callable[[], T]) -> T:
    return wait_for(what, so, PATIENCE)


class DebianMachine:
    def __init__(self, name: str, base: pathlib.Path, folder: pathlib.Path, cable: Cable, address: str):
        self.name, self.base, self.folder, self.cable, self.address = name, base, folder, cable, address
        for each in ("root", "work", "written/etc"):
            (folder / each).mkdir(parents=True)
        (folder / "written/etc/hostname").write_text(name + "\n")
        (folder / "written/etc/machine-id").write_text(os.urandom(16).hex() + "\n")
        self.cgroup: pathlib.Path = cgroup2() / f"troupe-debian-{os.getpid()}-{name}"
        self.holder: subprocess.Popen[bytes] | None = None
        self.first = 0

    def power_on(self) -> None:
        self.cgroup.mkdir()
        with open(self.folder / "boot.log", "ab") as log:
            self.holder = subprocess.Popen(
                ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', self.cgroup, "setpriv", "--pdeathsig", "KILL",
                 "unshare", "--mount", "--net", "--pid", "--cgroup", "--uts", "--ipc", "--fork", "--kill-child",
                 "sh", "-c", BOOT, "sh", self.base, self.folder, f"{self.address}/24"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
        children = pathlib.Path(f"/proc/{self.holder.pid}/task/{self.holder.pid}/children")
        self.first = wait("it has a process", lambda: self.must_be_on() and int(children.read_text() or 0))
        self.cable.connect(self.first)
        wait("systemd runs", lambda: self.must_be_on() and
             pathlib.Path(f"/proc/{self.first}/comm").read_text() == "systemd\n")
        wait("it has booted", lambda: self.run("systemctl is-system-running").stdout in ("running\n", "degraded\n"))

    def must_be_on(self) -> bool:
        assert self.holder and self.holder.poll() is None, (self.folder / "boot.log").read_text()
        return True

    def power_off(self) -> None:
        if not self.holder:
            return
        if self.holder.poll() is None:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.first or self.holder.pid, signal.SIGKILL)
        self.holder.wait(PATIENCE)
        self.holder, self.first = None, 0
        self.cable.remove()
        for path, _, _ in os.walk(self.cgroup, topdown=False):
            os.rmdir(path)

    def path(self, inside: str) -> pathlib.Path:
        return pathlib.Path(f"/proc/{self.first}/root{inside}")

    def entering(self, line: str) -> list[str]:
        return ["nsenter", "-t", str(self.first), "--all", "bash", "-c", f"cd; {line}"]

    def run(self, line: str) -> "subprocess.CompletedProcess[str]":
        """As a script does."""
        return subprocess.run(self.entering(line), capture_output=True, text=True, timeout=PATIENCE, env=ENVIRONMENT,
                              stdin=subprocess.DEVNULL)

    def type(self, line: str, answers: dict[str, str] | None = None) -> tuple[int, str]:
        """At a terminal: the exit status, and all that was shown."""
        ours, theirs = pty.openpty()
        shell = subprocess.Popen(["setsid", "--ctty", *self.entering(line)], stdin=theirs, stdout=theirs, stderr=theirs,
                                 env={**ENVIRONMENT, "NO_COLOR": "1", "PAGER": "cat"})
        os.close(theirs)
        shown = ""
        with contextlib.suppress(OSError):  # how a terminal says that nobody is left at it
            while select.select([ours], [], [], PATIENCE)[0]:
                shown += re.sub(r"\x1b\[[0-9;?]*[a-zA-Z]|\r", "", os.read(ours, 65536).decode(errors="replace"))
                for question, answer in {**QUESTIONS, **(answers or {})}.items():
                    if shown.endswith(question):
                        os.write(ours, f"{answer}\n".encode())
        os.close(ours)
        return shell.wait(PATIENCE), shown
