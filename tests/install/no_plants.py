"""trouped contains neither the names nor the code of the simulator's planted bugs.

Each search must succeed in troupe-sim, so that a rename cannot make a test pass."""
import re
import subprocess

import pytest

from project import SIM, TROUPED


def output(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def names_in(program, names):
    content = output("strings", "--data", program)  # without the debug information, which is ten times as large
    return [name for name in names if name in content]


@pytest.fixture(scope="module")
def symbols():
    found = {program: output("nm", "--demangle", program).splitlines() for program in (SIM, TROUPED)}
    if not all(found.values()):
        pytest.skip("the programs are stripped")
    return found


def test_no_plant_names():
    names = [line.split()[0] for line in output(SIM, "--list-plants").splitlines()]
    assert names and names_in(SIM, names) == names
    assert names_in(TROUPED, names) == []


@pytest.mark.parametrize("pattern", [
    pytest.param(r"troupe::sim::", id="simulator"),
    pytest.param(r"::(kernel|operation)_plants::", id="kernel"),
    pytest.param(r"typeinfo for troupe::env::plant_hooks", id="hooks"),  # every implementation refers to it
])
def test_no_plant_code(symbols, pattern):
    search = re.compile(pattern).search
    assert list(filter(search, symbols[TROUPED])) == []
    assert any(map(search, symbols[SIM]))
