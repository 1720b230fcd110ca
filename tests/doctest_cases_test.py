"""The batches of doctest_cases.py, on a script that answers like a doctest program."""
import pytest

from doctest_cases import Case, Runner

PROGRAM = """#!/bin/sh
first=${2#*=} last=${3#*=} status=0
echo "$first-$last" >> "$0.calls"
for name in $(cut -d' ' -f"$first-$last" "$0.names"); do
  case $name in
    fail) status=1 ;;
    flaky) [ "$first" = "$last" ] || { echo "TEST CASE:  flaky"; status=1; } ;;
    crash) kill -KILL $$ ;;
    exit) exit 0 ;;
    skip) echo "MESSAGE: skipped: needs root" ;;
  esac
done
[ $status = 0 ] && echo "[doctest] Status: SUCCESS!"
"""


@pytest.mark.parametrize("names, outcomes, calls", [
    ("ok ok ok", "...", "1-3"),
    ("ok deselected ok ok", "...", "1-1 3-4"),
    ("ok slow ok", "...", "1-1 2-2 3-3"),
    ("ok fail ok", ".F.", "1-3 1-1 2-2 3-3"),
    ("ok crash ok", ".F.", "1-3 1-1 2-2 3-3"),
    ("ok exit fail", ".FF", "1-3 1-1 2-2 3-3"),
    ("ok flaky ok", ".F.", "1-3 1-1 2-2 3-3"),
    ("ok skip ok", ".s.", "1-3 1-1 2-2 3-3")])
def test_each_case_has_its_own_result(folder, names, outcomes, calls):
    program = folder / "sample"
    program.write_text(PROGRAM)
    program.chmod(0o755)
    (folder / "sample.names").write_text(names)
    cases = [Case(str(program), number, "sample.test.cpp", name, name == "slow")
             for number, name in enumerate(names.split(), 1) if name != "deselected"]
    results = map(Runner(cases).result, cases)
    assert "".join("F" if result.failure else "s" if result.skipped else "." for result in results) == outcomes
    assert (folder / "sample.calls").read_text().split() == calls.split()
