#!/usr/bin/env python3
"""Checks the models in this directory with spin: the rules hold, and each planted mistake is found.

  check.py          in small sizes; what the tests run
  check.py --full   two voters and the synchronous set in larger sizes; the largest searches compare hashes of states
  check.py --only sync_set   only the searches of one model
  check.py --four   four voters, searched at random for --minutes; no proof, a search
Closes with `N passed, N failed`. A mistake that is found is shown as its schedule with --tell."""
from __future__ import annotations

import argparse
import concurrent.futures
import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

MODELS = pathlib.Path(__file__).resolve().parent
MEMORY_MIB = 5000


@dataclasses.dataclass
class Search:
    name: str
    sizes: dict[str, int]
    plant: str = "nothing"
    seed: int = 0     # 0: exhaustive, else a search at random from here on
    depth: int = 100000
    minutes: float = 60
    bits: int = 24    # of its hash table
    model: str = "even_split.pml"
    hashed: bool = False  # stores a hash of each state instead of the state; a collision can hide a state

    def finds(self) -> bool:
        return self.plant != "nothing"


TWO = {"N": 2, "SLOTS": 3, "ERAS": 3}
WITNESS = {"N": 3, "WITNESS": 1, "SLOTS": 5, "ERAS": 5}  # two slots and two eras precede the search
THREE = {"N": 3, "DEPARTURES": 1, "SLOTS": 2, "ERAS": 2}
FOUR = {"N": 4, "SLOTS": 2, "ERAS": 2}
OF_TWO = ("no_standing", "old_proof", "proof_before_answer", "forget_accepted", "start_before_disk", "silence_is_proof",
          "wiped_votes", "notes_outlive", "half_goes_on", "shoots_at_once", "confirms_while_alone",
          "confirms_old_log")
OF_WITNESS = ("nothing", "takeover_is_wrong", "no_standing", "forget_accepted")
OF_TURNS = ("nothing", "restart_forgets", "deaf_counts_late", "no_wait_out", "same_wait_out", "swaps_turns",
            "stretches_turn")
OF_FOUR = ("less_than_half", "proof_for_some", "one_accepts", "old_proof")
OF_SYNC_SET = ("keeps_set", "too_few_answers", "not_the_highest", "no_compare_and_set", "shows_undecided_set",
               "start_adds_nobody", "answers_after_restart", "asks_too_early", "keeps_answers", "ignores_primary_ahead")


def sync_set(name: str, sizes: dict[str, int], plant: str = "nothing") -> Search:
    return Search(f"synchronous set of {name}", sizes, plant, depth=1000000, model="sync_set.pml")


SMALL = [Search("two voters", TWO),
         *(Search("two voters", TWO, plant) for plant in OF_TWO),
         Search("two voters, three boots each", {**TWO, "BOOTS": 3}, "confirmation_outlives"),
         *(Search("two voters, the witness is down", WITNESS, plant) for plant in OF_WITNESS),
         Search("two voters, a vote is passed on", {**TWO, "DEPARTURES": 1}),
         *(Search("three voters become one", THREE, plant) for plant in ("nothing", "new_voters_decide")),
         *(Search("turns to fence", {}, plant, model="fence_turns.pml") for plant in OF_TURNS),
         *(Search("turns to fence, two levels", {"FALLBACK": 2}, plant, model="fence_turns.pml")
           for plant in ("nothing", "ignores_fallback")),
         *(Search("turns to fence, hanging disks", {"DISKS": 1}, plant, model="fence_turns.pml")
           for plant in ("nothing", "syncs_once", "late_sync_fences")),
         *(Search("four voters", FOUR, plant, seed=3, depth=24, bits=30) for plant in OF_FOUR),
         sync_set("a pair", {"N": 2, "REQUESTS": 2}),
         *(sync_set("three nodes, one commit", {"COMMITS": 1}, plant) for plant in ("nothing", *OF_SYNC_SET))]
# The states of the last two do not fit into MEMORY_MIB.
FULL = [*(sync_set("three nodes, two commits", {}, plant) for plant in ("nothing", "diverged_answers")),
        Search("two voters, long log", {"N": 2, "SLOTS": 5, "ERAS": 3}),
        Search("two voters, three boots each", {"N": 2, "SLOTS": 4, "ERAS": 4, "BOOTS": 3}, bits=26, hashed=True),
        Search("two voters, late marks", {"N": 2, "SLOTS": 3, "ERAS": 3, "LATE_MARKS": 1}, bits=26, hashed=True)]


def run(command: list[str], folder: str) -> str:
    done = subprocess.run(command, cwd=folder, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return done.stdout


def build(search: Search, folder: str) -> None:
    defines = [f"-D{name}={size}" for name, size in {**search.sizes, "PLANT": search.plant}.items()]
    shutil.copy(MODELS / search.model, folder)
    said = run(["spin", "-a", *defines, search.model], folder)
    how = ["-DBITSTATE", "-DT_RAND", "-DP_RAND"] if search.seed else ["-DHC4"] if search.hashed else []
    effort = "-O0" if search.finds() else "-O2"  # most of the time of a short search is gcc's
    said += run(["gcc", effort, "-w", "-DSAFETY", "-DNOREDUCE", "-DVECTORSZ=4096", f"-DMEMLIM={MEMORY_MIB}", *how,
                 "-o", "pan", "pan.c"], folder)
    if not os.path.exists(os.path.join(folder, "pan")):
        sys.exit(f"{search.name}: the model does not compile\n{said}")


def schedule(search: Search, folder: str) -> str:
    defines = [f"-D{name}={size}" for name, size in {**search.sizes, "PLANT": search.plant}.items()]
    lines = run(["spin", "-t", *defines, search.model], folder).splitlines()
    return "".join(f"    {line.strip()}\n" for line in lines if re.match(r"\s*n\d|.*text of failed", line))


def judge(search: Search, tell: bool) -> bool:
    """True if a mistake is found where one is planted, and none where none is."""
    with tempfile.TemporaryDirectory() as folder:
        build(search, folder)
        options = [f"-m{search.depth}", f"-w{search.bits}", *([f"-RS{search.seed}"] if search.seed else [])]
        said = run(["timeout", "-s", "INT", str(60 * search.minutes), "./pan", *options], folder)
        errors = re.search(r"errors: (\d+)", said)
        states = re.search(r"(\d+) states, stored", said)
        found = errors is None or errors[1] != "0"
        # A search at random may end where it likes; an exhaustive one has to.
        cut = not search.seed and re.search(r"max search depth too small|Search not completed|out of memory", said)
        good = errors is not None and states is not None and found == search.finds() and not (cut and not found)
        print(f"{'ok' if good else 'FAILED'}: {search.name}, {search.plant.replace('_', ' ')} planted: "
              f"{'found' if found else 'no fault'} in {states[1] if states else '?'} states", flush=True)
        if not good and not found or errors is None:
            print(said)
        if found and (tell or not search.finds()):
            print(schedule(search, folder), end="", flush=True)
        return good


def arguments() -> argparse.Namespace:
    p = argparse.ArgumentParser(prog="check.py", description=__doc__,
                                formatter_class=argparse.RawDescriptionHelpFormatter)
    p.add_argument("--full", action="store_true", help="larger sizes")
    p.add_argument("--only", choices=sorted(path.stem for path in MODELS.glob("*.pml")), help="one model")
    p.add_argument("--four", action="store_true", help="four voters, at random")
    p.add_argument("--minutes", type=float, default=10, help="for --four (10)")
    p.add_argument("--seed", type=int, default=1, help="for --four (1)")
    p.add_argument("--tell", action="store_true", help="the schedule of each mistake that is found")
    return p.parse_args()


def main() -> int:
    asked = arguments()
    if shutil.which("spin") is None:
        print("skipped: the models: spin is not installed (apt-get install spin)")
        print("0 passed, 0 failed, 1 skipped")
        return 77
    searches = FULL if asked.full else SMALL
    if asked.four:  # short schedules and long ones
        searches = [Search("four voters", FOUR, seed=asked.seed + i, depth=depth, minutes=asked.minutes / 2, bits=33)
                    for i, depth in enumerate((24, 32, 48, 80))]
    if asked.only:
        searches = [search for search in searches if search.model == f"{asked.only}.pml"]
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda s: judge(s, asked.tell), searches))
    print(f"{sum(results)} passed, {len(results) - sum(results)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
