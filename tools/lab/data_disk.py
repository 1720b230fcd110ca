"""A filesystem of its own for one node's data directory, which can stall or fill up. Needs root."""
import contextlib
import errno
import shutil
import signal
import subprocess

from .cluster import Node
from .machine import Refused

SIZE = "128M"
BLOCK = 1024  # the smallest block of ext4, in bytes


def run(*command: object, check: bool = True) -> int:
    return subprocess.run([str(word) for word in command], check=check, capture_output=True).returncode


class DataDisk:
    """A freeze lasts until thaw() or until the node loses power."""

    def __init__(self, node: Node) -> None:
        self.path, image = node.folder / "data", node.folder / "data.img"
        self.machine, self.frozen = node.machine, False
        self.path.mkdir(exist_ok=True)
        if not shutil.which("mkfs.ext4"):
            raise Refused("needs mkfs.ext4")
        run("mkfs.ext4", "-q", image, SIZE)
        if run("mount", "-o", "loop", image, self.path, check=False):
            raise Refused("needs loop devices")
        node.cluster.undo.callback(run, "umount", "--lazy", self.path)
        node.cluster.undo.callback(self.thaw)
        crash = node.machine.crash

        def crash_and_thaw(silently: bool = True) -> None:  # a process that waits for a frozen filesystem cannot exit
            with self.machine.lock:
                if self.frozen and self.machine.plug is not None:
                    node.cable.cut()
                    with contextlib.suppress(ProcessLookupError):
                        signal.pidfd_send_signal(self.machine.plug, signal.SIGKILL)
                    self.thaw()
                crash(silently)
        setattr(node.machine, "crash", crash_and_thaw)

    def freeze(self) -> None:
        assert self.path.is_mount()
        with self.machine.lock:
            run("fsfreeze", "--freeze", self.path)
            self.frozen = True

    def thaw(self) -> None:
        with self.machine.lock:
            if self.frozen:
                self.frozen = False
                run("fsfreeze", "--unfreeze", self.path)

    def fill(self) -> None:
        assert self.path.is_mount() and not self.frozen
        with open(self.path / "FILLER", "ab", buffering=0) as filler:
            for size in (BLOCK * BLOCK, BLOCK):
                try:
                    while filler.write(bytes(size)):
                        pass
                except OSError as error:
                    if error.errno != errno.ENOSPC:
                        raise

    def free(self) -> None:
        (self.path / "FILLER").unlink(missing_ok=True)
