"""Shrinks a run of the simulator while it still exposes a bug. For save-plant and save-bug."""
import dataclasses
import json
import os
import pathlib
import re
import subprocess
import tomllib
from collections.abc import Callable, Iterable
from typing import Any, TypeVar

ROOT = pathlib.Path(__file__).resolve().parents[2]
SIM = ROOT / os.environ.get("TROUPE_BUILD", "build") / "bin/troupe-sim"
MAX_REJECTIONS = 6  # in a row, in one step; a race is lost by almost any change
MAX_OTHER_SEEDS = 30  # of which one must find the bug too
SPARE_MS = 30_000  # after the violation, so that it may come later with other timing
# Every drawn cluster has these keys, and few plants need them.
TUNING = {"restart-grace", "boot-grace", "late-margin", "mass-loss", "stickiness", "priority", "start", "stop",
          "promote", "demote", "retries", "timeout", "budget"}

Fault = dict[str, Any]
Item = TypeVar("Item")


@dataclasses.dataclass(frozen=True)
class Section:
    """A table of cluster.toml. Each key is one line."""
    header: str
    lines: tuple[str, ...]

    @property
    def kind(self) -> str:
        return self.header.strip("[]").partition(".")[0]

    @property
    def name(self) -> str:
        return self.header.strip("[]").partition(".")[2].strip('"')

    def mentions(self, names: Iterable[str]) -> bool:
        return any(f'"{name}"' in line for name in names for line in self.lines)


@dataclasses.dataclass(frozen=True)
class Run:
    seed: int
    draws: list[str]
    settings: dict[str, Any]
    faults: list[Fault]
    cluster: list[Section]

    @staticmethod
    def parse(text: str) -> "Run":
        keys = tomllib.loads(text)
        tables = [table.splitlines() for table in keys.pop("cluster", "").split("\n\n") if table]
        faults = [fault for fault in keys.pop("fault") if fault["kind"] != "heal"]
        # This draw has only added to the plan. In a plan without that phase, it would turn the aimed draws off.
        draws = [name for name in keys.pop("draws") if name != "unattended"]
        del keys["tick"]  # always the default
        return Run(keys.pop("seed"), draws, keys, faults, [Section(table[0], tuple(table[1:])) for table in tables])

    def text(self) -> str:
        lines = key_lines({"seed": self.seed, "draws": self.draws, **self.settings})
        if self.faults:
            lines += ["fault = [", *("  { " + ", ".join(key_lines(fault)) + " }," for fault in self.faults), "]"]
        if self.cluster:
            tables = [table for table in self.cluster if table.lines or table.kind != "node"]
            lines += ["cluster = '''", *(line for table in tables for line in (table.header, *table.lines)), "'''"]
        return "\n".join(lines) + "\n"

    def but(self, **changes: Any) -> "Run":
        return dataclasses.replace(self, **changes)

    def resources(self) -> list[str]:
        return [table.name for table in self.cluster if table.kind == "resource"]

    def with_resources(self, kept: list[str]) -> "Run":
        """Also removes the groups that become empty, and the tables that name something removed."""
        gone = set(self.resources()) - set(kept)
        tables = []
        for table in self.cluster:
            if table.kind == "group":
                members = [name for name in tomllib.loads("\n".join(table.lines))["members"] if name not in gone]
                others = [line for line in table.lines if not line.startswith("members =")]
                table = Section(table.header, (*key_lines({"members": members}), *others))
                gone |= set() if members else {table.name}
            tables.append(table)
        return self.but(cluster=[table for table in tables if table.name not in gone
                                 and (table.kind in ("node", "resource") or not table.mentions(gone))])

    def optional_tables(self) -> list[Section]:
        """Fence devices stay: most judges expect them."""
        return [table for table in self.cluster if table.kind not in ("cluster", "node", "resource", "fence")]

    def with_tables(self, kept: list[Section]) -> "Run":
        gone = [table for table in self.optional_tables() if table not in kept]
        return self.but(cluster=[table for table in self.cluster if table not in gone])

    def optional_keys(self) -> list[tuple[str, str]]:
        keys = {(table.kind, line.split()[0]) for table in self.cluster for line in table.lines
                if table.kind in ("cluster", "resource", "fence")}
        return sorted(key for key in keys if key[1] not in ("name", "agent", "targets"))

    def with_keys(self, kept: list[tuple[str, str]]) -> "Run":
        gone = set(self.optional_keys()) - set(kept)
        return self.but(cluster=[
            Section(table.header, tuple(line for line in table.lines if (table.kind, line.split()[0]) not in gone))
            for table in self.cluster])

    def ending_after(self, violation_ms: int) -> "Run":
        faults = [fault for fault in self.faults if milliseconds(fault["at"]) <= violation_ms]
        end, old_end = (violation_ms + SPARE_MS) // 1000 * 1000, milliseconds(self.settings["faults-for"])
        if end >= old_end:
            return self.but(faults=faults)
        settings = {"machines": self.settings["machines"], "faults-for": f"{end // 1000}s", "never-heals": True}
        if (unattended := milliseconds(self.settings.get("unattended-for", "0s")) - (old_end - end)) > 0:
            settings["unattended-for"] = f"{unattended}ms"
        return self.but(faults=faults, settings=settings | ({"calm": True} if "calm" in self.settings else {}))


@dataclasses.dataclass(frozen=True)
class Violation:
    at_ms: int
    text: str

    def gist(self, resources: Iterable[str]) -> list[str]:
        """Its first words, without names and numbers. They tell one judge of an invariant from another."""
        words = re.findall(r"[\w-]+", self.text)
        return [word for word in words if word.isalpha() and word not in resources][:4]


def key_lines(keys: dict[str, Any]) -> list[str]:
    return [f"{key} = {json.dumps(value)}" for key, value in keys.items()]


def milliseconds(time: str) -> int:
    number = time.rstrip("minsu")
    return int(int(number) * {"min": 60_000, "s": 1000, "ms": 1, "us": 1e-3, "ns": 1e-6}[time[len(number):]])


def simulate(*arguments: object, program: pathlib.Path = SIM) -> "subprocess.CompletedProcess[str]":
    return subprocess.run([program, *map(str, arguments)], capture_output=True, text=True, check=False)


@dataclasses.dataclass(frozen=True)
class Simulator:
    """The bug is in `program` with `options`. This build is clean without them."""
    invariant: str
    text: str
    folder: pathlib.Path
    program: pathlib.Path = SIM
    options: tuple[str, ...] = ()

    def scenario(self, run: Run) -> tuple[object, ...]:
        (self.folder / "run.toml").write_text(run.text())
        return "run", "--scenario", self.folder / "run.toml"

    def play_bug(self, run: Run, *options: object) -> str:
        return simulate(*self.scenario(run), *self.options, *options, program=self.program).stdout

    def is_clean(self, run: Run) -> bool:
        return simulate(*self.scenario(run)).returncode == 0

    def violation(self, run: Run) -> Violation | None:
        pattern = rf"([\d.]+)s VIOLATED {self.invariant}: (.*{re.escape(self.text)}.*)"
        found = re.search(pattern, self.play_bug(run))
        return Violation(int(float(found[1]) * 1000), found[2]) if found else None

    def injected_faults(self, run: Run) -> list[Fault]:
        """Those of the plan, and those that were aimed during the run."""
        self.play_bug(run, "--trace", self.folder / "trace")
        faults = []
        trace = (self.folder / "trace").read_text()
        for at, kind, rest in re.findall(r"([\d.]+)s world +fault began: (\S+)(.*)", trace):
            keys = re.sub(r" ([a-z-]+)=", r"\n\1 = ", re.sub(r"lasts=(\S+)", r'lasts="\1"', rest))
            faults.append({"at": f"{round(float(at) * 1000)}ms", "kind": kind, **tomllib.loads(keys)})
        return [fault for fault in faults if fault["kind"] != "heal"]


class Shrinker:
    """Keeps each simplification after which the same judge still finds the bug."""

    def __init__(self, simulator: Simulator, run: Run, violation: Violation) -> None:
        self.simulator, self.run, self.violation = simulator, run, violation
        self.names = [table.name for table in run.cluster]

    def finds(self, run: Run) -> Violation | None:
        found = self.simulator.violation(run)
        return found if found and found.gist(self.names) == self.violation.gist(self.names) else None

    def attempt(self, candidate: Run, seeds: int = 1) -> bool:
        """Any change also changes the timing, so a large step deserves several seeds."""
        if candidate == self.run:
            return True
        for seed in range(candidate.seed, candidate.seed + seeds):
            if found := self.finds(candidate.but(seed=seed)):
                self.run, self.violation = candidate.but(seed=seed), found
                return True
        return False

    def reduce(self, items: list[Item], keeping: Callable[[Run, list[Item]], Run]) -> None:
        """Tries to remove all items, then halves, quarters and so on."""
        chunks, rejections = [items] if items else [], 0
        while chunks and rejections < MAX_REJECTIONS:
            chunk = chunks.pop(0)
            rest = [item for item in items if item not in chunk]
            if self.attempt(keeping(self.run, rest)):
                items, rejections = rest, 0
                continue
            rejections += 1
            if len(chunk) > 1:
                chunks += [chunk[:len(chunk) // 2], chunk[len(chunk) // 2:]]

    def shorten(self) -> None:
        self.attempt(self.run.ending_after(self.violation.at_ms))

    def keep_named_resources(self) -> None:
        words = re.findall(r"[\w-]+", self.violation.text)
        named = [name for name in self.run.resources() if name in words]
        self.attempt(self.run.with_resources(named or self.run.resources()[-1:]), seeds=3)

    def reduce_resources(self) -> None:
        self.reduce(self.run.resources(), Run.with_resources)

    def write_out_faults(self) -> None:
        """A calm run has no aimed draws and no disruptive requests, so its file shows all that happens."""
        faults = self.simulator.injected_faults(self.run)
        self.attempt(self.run.but(faults=faults, settings=self.run.settings | {"calm": True}), seeds=3)

    def reduce_faults(self) -> None:
        self.reduce(self.run.faults, lambda run, kept: run.but(faults=kept))

    def reduce_draws(self) -> None:
        self.reduce(self.run.draws, lambda run, kept: run.but(draws=kept))

    def reduce_configuration(self) -> None:
        self.reduce(self.run.optional_tables(), Run.with_tables)
        self.attempt(self.run.with_keys([key for key in self.run.optional_keys() if key[1] not in TUNING]), seeds=2)
        self.reduce(self.run.optional_keys(), Run.with_keys)

    def shrink(self) -> None:
        """The first steps make the later runs cheap."""
        for steps in ((self.shorten, self.keep_named_resources), (self.write_out_faults, self.reduce_resources),
                      (self.reduce_faults, self.reduce_draws), (self.reduce_configuration, self.shorten)):
            before = self.run, self.violation
            for step in steps:
                step()
            if self.run != before[0] and not self.simulator.is_clean(self.run):
                self.run, self.violation = before

    def survives_other_timing(self) -> bool:
        return any(self.finds(self.run.but(seed=self.run.seed + i)) for i in range(1, MAX_OTHER_SEEDS + 1))
