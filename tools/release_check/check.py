"""Runs the steps that have not passed, and records each result at once."""
import contextlib
import dataclasses
import fcntl
import json
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from . import process
from .step import Result, State, Step
from .tree import Tree


class Check:
    def __init__(self, tree: Tree, directory: Path):
        self.tree, self.root, self.directory = tree, tree.root, directory
        self.builds: dict[tuple[Step, str], Result] = {}  # by commit, because a fix can arrive during the check

    def file(self, step: Step, suffix: str) -> Path:
        return self.directory / f"{step.name}.{suffix}"

    def result(self, step: Step) -> Result:
        try:
            record = json.loads(self.file(step, "json").read_text())
            return Result(State(record["state"]), record["reason"], record["seconds"], record["commit"])
        except (OSError, ValueError, KeyError, TypeError):  # a record that was cut off counts as none
            return Result(State.NOT_RUN)

    def forget(self, step: Step) -> None:
        self.file(step, "json").unlink(missing_ok=True)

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
        commit = self.tree.commit()
        result = self._build(step, commit) or self._run(step, commit)
        record = self.file(step, "json")
        record.parent.mkdir(parents=True, exist_ok=True)
        record.write_text(json.dumps({"commit": commit, "state": result.state.value,
                                      "reason": result.reason, "seconds": round(result.seconds)}) + "\n")

    def _build(self, step: Step, commit: str) -> Result | None:
        """Returns the failure, if a build that the step needs fails."""
        for build in step.needs:
            if (build, commit) not in self.builds:
                self.builds[build, commit] = self._build(build, commit) or self._run(build, commit)
            if (result := self.builds[build, commit]).state is not State.PASSED:
                return Result(State.FAILED, f"needs {build.name}: {result.reason}")
        return None

    def _run(self, step: Step, commit: str) -> Result:
        log = self.file(step, "log")
        log.parent.mkdir(parents=True, exist_ok=True)
        print(f"  {step.name} at {commit} ... ", end="", file=sys.stderr, flush=True)
        with self._lock(f"shared/{step.shares or step.name}", wait=True):
            result = process.run(step, self.root, log)
        print(f"{result.state.value} ({result.seconds:.0f} s)", result.reason, file=sys.stderr, flush=True)
        if result.state is State.PASSED:
            return result
        return dataclasses.replace(result, reason=f"{result.reason}; see {log.relative_to(self.root)}")


def step_line(step: Step, result: Result) -> str:
    duration = "" if result.state is State.NOT_RUN else f"{result.seconds:.0f} s"
    return f"  {result.state.value:9}{result.commit:15}{duration:>7}  {step.name}  {result.reason}".rstrip()


def summary(part: str, results: list[Result]) -> str:
    counts = Counter(result.state for result in results)
    problems = [state for state in State if counts[state] and state is not State.PASSED]
    overall = next(state for state in State if counts[state])
    return (f"{part:12}{overall.value.upper():10}{counts[State.PASSED]} of {len(results)} steps passed"
            + "".join(f", {counts[state]} {state.value}" for state in problems))
