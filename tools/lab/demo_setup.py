"""The checks and the build that precede the demo."""
import os
import re
import select
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from . import network
from .cluster import SOURCE
from .machine import Refused

PROGRESS_SECONDS = 15.0  # between two lines, if the output is not a terminal
NINJA_STEP = re.compile(rb"\[(\d+)/(\d+)\] ")


def check_computer(folder: Path) -> None:
    if not all(os.access(path, os.R_OK) for path in ("/proc/1/stat", "/proc/sys/kernel/random/boot_id")):
        raise Refused("cannot read the boot id or process 1 in /proc. Use Linux, with /proc mounted without hidepid.")
    if os.path.lexists(folder) and (folder.is_symlink() or not folder.is_dir() or folder.stat().st_uid != os.getuid()):
        raise Refused(f"{folder} exists and is not your directory. Remove it.")
    check_writable(folder.parent, "In a read-only container, mount a tmpfs there.")
    try:
        network.free_ports(1)
    except OSError as error:
        raise Refused("cannot listen on 127.0.0.1. Enable loopback with `ip link set lo up`.") from error


def check_writable(directory: Path, advice: str) -> None:
    try:
        tempfile.TemporaryFile(dir=directory).close()
    except OSError as error:
        raise Refused(f"cannot write to {directory}: {error.strerror}. {advice}") from error


def check_programs(directory: Path) -> None:
    for program in (directory.resolve() / "troupe", directory.resolve() / "trouped"):
        try:
            done = subprocess.run([program, "--version"], capture_output=True, text=True)
            problem = (done.stderr.strip() or f"exit status {done.returncode}") if done.returncode else ""
        except OSError as error:
            problem = error.strerror
        if problem:
            raise Refused(f"cannot run {program}: {problem}. Correct --bin, or omit it to build the programs.")


def check_build_tools() -> None:
    """tools/build installs the tools if there is apt, and meson checks the libraries before it compiles."""
    check_writable(SOURCE / "build" if (SOURCE / "build").exists() else SOURCE, "Use a clone that you own.")
    missing = [tool for tool in ("bash", "meson", "ninja", "pkg-config") if not shutil.which(tool)]
    if missing and not shutil.which("apt-get"):
        raise Refused(f"the build needs {', '.join(missing)}. Install your system's equivalents of the Debian packages "
                      "in tools/dev/packages.")


def run_with_progress(command: list[str]) -> int:
    """Replaces ninja's lines with a status that also advances during a long step. Other output passes through."""
    terminal = sys.stdout.isatty()
    erase, interval = ("\r\x1b[K", 1.0) if terminal else ("", PROGRESS_SECONDS)
    started = shown = time.monotonic()
    steps, rest = "", b""

    def show(end: str) -> None:
        minutes, seconds = divmod(int(time.monotonic() - started), 60)
        print(f"{erase}  {minutes}:{seconds:02}  {steps or 'preparing the build'}", end=end, flush=True)

    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          env={**os.environ, "NINJA_STATUS": "[%f/%t] ", "PYTHONUNBUFFERED": "1"}) as process:
        assert process.stdout
        while True:
            if select.select([process.stdout], [], [], max(0, shown + interval - time.monotonic()))[0]:
                if not (data := os.read(process.stdout.fileno(), 65536)):
                    break
                *lines, rest = (rest + data).split(b"\n")
                for line in lines:
                    if step := NINJA_STEP.match(line):
                        steps = f"build step {int(step[1])} of {int(step[2])}"
                    else:
                        print(erase + line.decode(errors="replace"), flush=True)
            if time.monotonic() >= shown + interval:
                shown = time.monotonic()
                if steps or not terminal:  # before the first step, sudo may be asking for a password
                    show("" if terminal else "\n")
    if rest:
        print(erase + rest.decode(errors="replace"), flush=True)
    if steps:
        show("\n")
    return process.returncode


def build() -> None:
    print("Building Troupe. The first build takes 5 to 15 minutes on two cores.", flush=True)
    if run_with_progress([str(SOURCE / "tools/build"), "--node"]) != 0:
        raise Refused("the build failed. Fix the error above, and run tools/demo again.\n"
                      "If the compiler was killed for lack of memory, set TROUPE_JOBS=1.")
