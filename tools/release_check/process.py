"""Runs the command of a step within its time limit, and judges the result."""
import contextlib
import os
import re
import signal
import subprocess
import time
from pathlib import Path

from .step import Result, State, Step

CLEANUP_SECONDS = 60  # for an interrupted test to remove its machines
MAX_TAIL_BYTES = 65536
CANNOT_RUN_HERE = 77  # an exit status
COUNTS = re.compile(r"^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$", re.MULTILINE)
# These would select other programs or fewer tests than the record says.
IGNORED_VARIABLES = ("TROUPE_BUILD", "TROUPE_PACKAGES", "TROUPE_RELEASE", "TROUPE_RELEASED_BIN",
                     "TROUPE_RELEASED_PACKAGES", "PYTEST_ADDOPTS")


def judge(step: Step, status: int, output: str) -> tuple[State, str]:
    if status == CANNOT_RUN_HERE:
        return State.SKIPPED, "cannot run on this machine"
    if status != 0:
        return State.FAILED, f"exit status {status}"
    if not step.counts_tests:
        return State.PASSED, ""
    counts = list(COUNTS.finditer(output))
    if not counts:
        return State.FAILED, "the output has no count of tests"
    passed, failed, skipped = (int(number or 0) for number in counts[-1].groups())
    if failed or not passed + skipped:
        return State.FAILED, counts[-1][0]
    if not passed or (skipped and not step.may_skip):
        return State.SKIPPED, counts[-1][0]
    return State.PASSED, ""


def end(process: "subprocess.Popen[bytes]") -> None:
    """Ends the process group. SIGINT comes first, because it lets Python clean up."""
    with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
        try:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGINT)
                process.wait(CLEANUP_SECONDS)
        finally:
            os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def run(step: Step, root: Path, log: Path) -> Result:
    environment = {name: value for name, value in os.environ.items() if name not in IGNORED_VARIABLES}
    started = time.monotonic()
    with open(log, "w+b") as output:
        try:
            process = subprocess.Popen(step.command, cwd=root, env={**environment, "PYTHONUNBUFFERED": "1"},
                                       stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)
        except OSError as error:
            return Result(State.FAILED, f"cannot start {step.command[0]}: {error.strerror}")
        try:
            status = process.wait(step.limit)
        except subprocess.TimeoutExpired:
            return Result(State.FAILED, f"not finished after {step.limit:g} s", step.limit)
        finally:
            end(process)
        output.seek(max(0, log.stat().st_size - MAX_TAIL_BYTES))
        return Result(*judge(step, status, output.read().decode(errors="replace")), time.monotonic() - started)
