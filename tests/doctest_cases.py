"""Lists and runs the cases of a doctest program, with one result for each case.

Most cases take less time than the start of their program, so adjacent cases of one source file share a process. If such
a batch fails, crashes or skips something, its cases run again, each in its own process.
"""
import re
import subprocess
import xml.etree.ElementTree as ET
from collections.abc import Iterable
from typing import NamedTuple

ORDER = "--order-by=file"


class Case(NamedTuple):
    program: str
    number: int  # selects the case, because names are not unique and may contain doctest's wildcards
    file: str
    name: str
    slow: bool


class Result(NamedTuple):
    failure: str = ""  # the exit status and the output
    skipped: str = ""  # the reason


def list_cases(program: str) -> list[Case]:
    listing = subprocess.run([program, ORDER, "--list-test-cases", "--reporters=xml"], capture_output=True, check=True)
    cases = ET.fromstring(listing.stdout).findall("TestCase")
    assert cases, f"{program} has no test cases"
    return [Case(program, number, case.attrib["filename"].rpartition("../")[2], case.attrib["name"],
                 case.get("testsuite") == "slow") for number, case in enumerate(cases, 1)]


def run(batch: list[Case]) -> Result:
    done = subprocess.run([batch[0].program, ORDER, f"--first={batch[0].number}", f"--last={batch[-1].number}"],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          errors="replace")
    # Without doctest's summary, a case has called exit(), and the later ones did not run.
    if done.returncode != 0 or "[doctest] Status: SUCCESS!" not in done.stdout:
        return Result(failure=f"exit status {done.returncode}\n{done.stdout}")
    skipped = re.search(r"\bskipped: (.*)", done.stdout)
    return Result(skipped=skipped[1] if skipped else "")


def results_of(batch: list[Case]) -> dict[Case, Result]:
    together = run(batch)
    if together == Result() or len(batch) == 1:
        return dict.fromkeys(batch, together)
    results = {case: run([case]) for case in batch}
    if together.failure and not any(result.failure for result in results.values()):
        # The second attempt must not hide a flaky case.
        for case in [case for case in batch if f"TEST CASE:  {case.name}\n" in together.failure] or batch:
            results[case] = Result(failure="This case passed alone, but failed in one process with other cases of its "
                                           f"file: {together.failure}")
    return results


def share_a_process(a: Case, b: Case) -> bool:
    return (a.program, a.file, a.number + 1) == (b.program, b.file, b.number) and not (a.slow or b.slow)


class Runner:
    def __init__(self, selected: Iterable[Case]):
        self.batches: dict[Case, list[Case]] = {}
        self.results: dict[Case, Result] = {}
        batch: list[Case] = []
        for case in sorted(selected):
            if batch and not share_a_process(batch[-1], case):
                batch = []
            batch.append(case)
            self.batches[case] = batch

    def result(self, case: Case) -> Result:
        if case not in self.results:
            batch = self.batches[case]
            # If pytest's timeout interrupts the batch, the other cases run alone. That shows which one hangs.
            self.batches.update({each: [each] for each in batch})
            self.results.update(results_of(batch))
        return self.results[case]
