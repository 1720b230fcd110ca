"""Runs each doctest case of the C++ test programs as one pytest test. The doctest suite "slow" is marked slow."""
import json
import re
import subprocess
import xml.etree.ElementTree as ET

import pytest

from project import BUILD, SOURCE

ORDER = "--order-by=file"


def all_cases():
    for program in (test["cmd"][0] for test in json.loads((BUILD / "meson-info/intro-tests.json").read_text())):
        listing = subprocess.run([program, ORDER, "--list-test-cases", "--reporters=xml"], capture_output=True,
                                 check=True)
        cases = ET.fromstring(listing.stdout).findall("TestCase")
        assert cases, f"{program} has no test cases"
        for number, case in enumerate(cases, 1):
            yield pytest.param(program, number, id=f"{case.get('filename').rpartition('../')[2]}: {case.get('name')}",
                               marks=pytest.mark.slow if case.get("testsuite") == "slow" else ())


CASES = list(all_cases())


def test_every_test_file_is_built():
    files = {str(file.relative_to(SOURCE)) for top in SOURCE.glob("*/meson.build")
             for file in top.parent.rglob("*.test.cpp")}
    assert files == {case.id.partition(":")[0] for case in CASES}


@pytest.mark.parametrize("program, number", CASES)
def test_case(program, number):
    # Selected by number, because names are not unique and may contain doctest's wildcards.
    done = subprocess.run([program, ORDER, f"--first={number}", f"--last={number}"], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
    if done.returncode != 0:
        pytest.fail(f"exit status {done.returncode}\n{done.stdout}", pytrace=False)
    if skipped := re.search(r"\bskipped: (.*)", done.stdout):
        pytest.skip(skipped[1])
