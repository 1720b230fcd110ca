"""Makes a machine on loopback fall silent, as after a power loss.

Killing its processes would not: the shared kernel refuses connections to their ports, so the host seems to be up.
"""
import contextlib
import os
import signal
from pathlib import Path


def freeze_descendants(ancestor: int) -> None:
    """One generation at a time, so that no process forks unseen."""
    assert ancestor > 1, "the machine is off"
    parents = {ancestor}
    while parents:
        children = set()
        for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
            with contextlib.suppress(OSError):  # the process has ended, or is hidden
                if int(Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()[1]) in parents:
                    os.kill(pid, signal.SIGSTOP)
                    children.add(pid)
        parents = children
