"""A machine that is only a tree of processes, for computers that refuse namespaces.

It boots once. The daemon identifies a boot by the kernel and process 1, and a fenced boot never joins again.
"""
import os
import subprocess
import sys
import threading
from collections.abc import Callable
from pathlib import Path

from .machine import PATIENCE, Refused, remove_cgroup

INIT = Path(__file__).with_name("plain_init.py")


class PlainMachine:
    def __init__(self, name: str, folder: Path, program: list[str], cgroup: "Path | None" = None):
        self.name, self.folder, self.program, self.cgroup = name, folder, program, cgroup
        self.log = folder / "log"
        self.lock = threading.RLock()  # the power strip has its own threads
        self.on_death: Callable[[str], None] = lambda name: None
        self._init: "subprocess.Popen[bytes] | None" = None
        for directory in ("data", "run/troupe"):
            (folder / directory).mkdir(parents=True)
        (folder / "machine-id").write_text(os.urandom(16).hex() + "\n")

    def path(self, inside: str) -> Path:
        """The file that this machine uses instead of a path in /run."""
        return self.folder / inside.lstrip("/")

    def boot(self) -> None:
        with self.lock, open(self.log, "ab") as log:
            if (self.folder / "pid").exists():
                raise Refused(f"{self.name} cannot reboot without a PID namespace")
            if self.cgroup:
                self.cgroup.mkdir(parents=True, exist_ok=True)
            self._init = subprocess.Popen([sys.executable, "-I", "-S", str(INIT), *self.program], stdin=subprocess.PIPE,
                                          stdout=subprocess.PIPE, stderr=log, start_new_session=True)
            assert self._init.stdout
            if not (daemon := self._init.stdout.readline()):
                self._init.communicate(timeout=PATIENCE)
                self._init = None
                raise Refused(f"{self.name} did not start: {self.log.read_text().strip()}")
            (self.folder / "pid").write_bytes(daemon)  # killing this process cuts the power

    @property
    def first(self) -> int:
        """The pid of the ancestor of all its processes."""
        assert self._init, f"{self.name} is off"
        return self._init.pid

    def on(self) -> bool:
        """Also true if plain_init.py was killed, because its processes may still run."""
        with self.lock:
            return self._init is not None and self._init.poll() != 0

    def crash(self) -> None:
        """Returns when all processes of the machine have ended."""
        with self.lock:
            if self._init is None:
                return
            assert self._init.stdin and self._init.stdout
            self._init.stdin.close()
            self._init.stdout.close()
            if self._init.wait(PATIENCE) != 0:
                raise Refused(f"processes of {self.name} may still run, because {INIT.name} failed or was killed")
            self._init = None
            self.on_death(self.name)

    def end(self) -> None:
        self.crash()
        remove_cgroup(self.cgroup)
