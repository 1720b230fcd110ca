"""Runs the daemon of a plain machine: plain_init.py PROGRAM [ARGUMENT...]

Prints the daemon's pid. When the daemon or standard input ends, kills all descendants. As a subreaper, this process
inherits every orphan, so none escapes by fork or setsid. Exit status 0 confirms that all have ended.
"""
import contextlib
import ctypes
import os
import select
import signal
import sys
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36


def kill_descendants() -> None:
    """One generation at a time: the pid of a child cannot be reused before it is reaped here."""
    with contextlib.suppress(ChildProcessError):
        while True:
            for pid in filter(str.isdigit, os.listdir("/proc")):
                with contextlib.suppress(OSError):  # the process has ended, or is hidden
                    parent = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()[1]
                    if int(parent) == os.getpid():
                        os.kill(int(pid), signal.SIGKILL)
            os.wait()


def supervise(program: list[str]) -> None:
    signals, wakeup = os.pipe2(os.O_NONBLOCK | os.O_CLOEXEC)
    signal.set_wakeup_fd(wakeup)
    for number in (signal.SIGCHLD, signal.SIGTERM):
        signal.signal(number, lambda *_: None)
    daemon = os.posix_spawn(program[0], program, {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"}, setpgroup=0,
                            setsigdef=[signal.SIGPIPE],
                            file_actions=[(os.POSIX_SPAWN_OPEN, 0, os.devnull, os.O_RDONLY, 0),
                                          (os.POSIX_SPAWN_DUP2, 2, 1)])
    print(daemon, flush=True)
    while 0 not in select.select([0, signals], [], [])[0] and signal.SIGTERM not in os.read(signals, 4096):
        while ended := os.waitpid(-1, os.WNOHANG)[0]:
            if ended == daemon:
                return


def main() -> None:
    if ctypes.CDLL(None, use_errno=True).prctl(PR_SET_CHILD_SUBREAPER, ctypes.c_ulong(1)) != 0:
        sys.exit(f"cannot become a subreaper: {os.strerror(ctypes.get_errno())}")
    try:
        supervise(sys.argv[1:])
    finally:
        kill_descendants()


if __name__ == "__main__":
    main()
