"""Runs the steps that have not passed on the current files, and records each result at once."""
import contextlib
import fcntl
import json
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from . import process
from .step import Result, State, Step
from .subject import Tree

SAVED = "tools/release_check/passed"  # a line for each step: its name and the digest with which it passed


class Check:
    def __init__(self, tree: Tree, directory: Path, steps: list[Step]):
        self.root, self.directory = tree.root, directory
        # Taken before any build, so that an edit between a build and its test is noticed too.
        self.digests = {step: tree.digest(step) for step in steps}
        self.builds: dict[Step, Result] = {}
        lines = (self.root / SAVED).read_text().splitlines() if (self.root / SAVED).exists() else []
        self.saved = {name: digest for name, _, digest in (line.partition(" ") for line in lines)}

    def file(self, step: Step, suffix: str) -> Path:
        return self.directory / f"{step.name}.{suffix}"

    def result(self, step: Step) -> Result:
        """A result of this machine for the current subject overrides a saved pass."""
        local = self._recorded(step)
        if local.state in (State.NOT_RUN, State.OUTDATED) and self.saved.get(step.name) == self.digests[step]:
            return Result(State.PASSED, "saved")
        return local

    def save(self) -> None:
        """Replaces the saved passes with those of this check's steps."""
        (self.root / SAVED).write_text("".join(f"{step.name} {digest}\n" for step, digest in self.digests.items()
                                               if self.result(step).state is State.PASSED))

    def _recorded(self, step: Step) -> Result:
        try:
            record = json.loads(self.file(step, "json").read_text())
            if record["digest"] != self.digests[step]:
                return Result(State.OUTDATED, "its subject has changed")
            return Result(State(record["state"]), record["reason"], record["seconds"])
        except (OSError, ValueError, KeyError, TypeError):  # a record that was cut off counts as none
            return Result(State.NOT_RUN)

    def complete(self, step: Step) -> None:
        """Leaves a step alone while another check runs it."""
        with self._lock(step.name, wait=False) as locked:
            if locked and self.result(step).state is not State.PASSED:
                self._complete(step)

    @contextlib.contextmanager
    def _lock(self, name: str, wait: bool) -> Iterator[bool]:
        path = self.directory / "locks" / f"{name}.lock"
        path.parent.mkdir(parents=True, exist_ok=True)
        with open(path, "w") as file:
            locked = False
            with contextlib.suppress(BlockingIOError):
                fcntl.flock(file, fcntl.LOCK_EX | (0 if wait else fcntl.LOCK_NB))
                locked = True
            yield locked

    def _complete(self, step: Step) -> None:
        result = self._build(step) or self._run(step)
        if Tree(self.root).digest(step) != self.digests[step]:
            result = Result(State.OUTDATED, "its subject changed during the check")
        record = self.file(step, "json")
        record.parent.mkdir(parents=True, exist_ok=True)
        record.write_text(json.dumps({"digest": self.digests[step], "state": result.state.value,
                                      "reason": result.reason, "seconds": round(result.seconds)}) + "\n")

    def _build(self, step: Step) -> Result | None:
        """Returns the failure, if a build that the step needs fails."""
        for build in step.needs:
            if build not in self.builds:
                self.builds[build] = self._build(build) or self._run(build)
            if self.builds[build].state is not State.PASSED:
                return Result(State.FAILED, f"needs {build.name}: {self.builds[build].reason}")
        return None

    def _run(self, step: Step) -> Result:
        log = self.file(step, "log")
        log.parent.mkdir(parents=True, exist_ok=True)
        print(f"  {step.name} ... ", end="", file=sys.stderr, flush=True)
        with self._lock(f"shared/{step.shares or step.name}", wait=True):
            result = process.run(step, self.root, log)
        print(f"{result.state.value} ({result.seconds:.0f} s)", result.reason, file=sys.stderr, flush=True)
        if result.state is State.PASSED:
            return result
        return Result(result.state, f"{result.reason}; see {log.relative_to(self.root)}", result.seconds)


def summary(part: str, results: list[Result]) -> str:
    counts = Counter(result.state for result in results)
    problems = [state for state in State if counts[state] and state is not State.PASSED]
    overall = next(state for state in State if counts[state])
    return (f"{part:12}{overall.value.upper():10}{counts[State.PASSED]} of {len(results)} steps passed"
            + "".join(f", {counts[state]} {state.value}" for state in problems))
