"""Each planted bug has a saved run in plants/, which is clean without it and violates its invariant with it.

tools/dev/save-plant creates the files. They cannot hold requests, so in a file without `calm` the seed still draws
those. drain-every-node and ignore-deadlines need a rare operation, and depend most on their seeds.
"""
import re
import subprocess
import tomllib
import warnings

import pytest

from project import SIM, SOURCE

FILES = {path.stem: path for path in sorted((SOURCE / "tests/simulated/plants").glob("*.toml"))}
DEFAULT_TIER = ("skip-fence-wait", "silence-is-proof", "needless-fence", "ignore-orders", "watchdog-for-death",
                "groups-wait-for-fenced", "forget-power-on", "forget-power-on.supply", "omit-warnings",
                "forget-quorum-gaps", "skip-repair", "blame-every-off-plug")
MAX_SEEDS = 200


def run(*arguments):
    done = subprocess.run([SIM, *map(str, arguments)], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def plant_of(name):
    return name.partition(".")[0]


@pytest.fixture(scope="module")
def invariants():
    return dict(line.split()[:2] for line in run("--list-plants")[1].splitlines())


def test_every_plant_has_a_file(invariants):
    assert {plant_of(name) for name in FILES} == set(invariants), "Run tools/dev/save-plant for each new plant."


@pytest.mark.parametrize("name", [
    pytest.param(name, marks=() if name in DEFAULT_TIER else pytest.mark.slow) for name in FILES])
def test_plant(name, invariants):
    """A change of the product's timing may hide a race from the saved seed, so the next seeds are tried too."""
    text, plant = FILES[name].read_text(), plant_of(name)
    header = dict(re.findall(r"^# ([\w ]+): (.*)", text, re.MULTILINE))
    violation = rf"VIOLATED {invariants[plant]}: .*{re.escape(header.get('Required text', ''))}"
    first = tomllib.loads(text)["seed"]
    for seed in range(first, first + MAX_SEEDS):
        arguments = ("run", "--scenario", FILES[name], "--seed", seed)
        code, out = run(*arguments, "--plant", plant)
        assert code in (0, 1), out
        if re.search(violation, out):
            break
    else:
        pytest.fail(f"{name} is no longer found. If its judge still works, run: {header['Save again with']}")
    if seed - first >= MAX_SEEDS // 4:
        warnings.warn(f"{name} needed {seed - first + 1} seeds. Run: {header['Save again with']}")
    code, out = run(*arguments)
    assert code == 0, out


@pytest.mark.slow
def test_a_booted_node_that_starts_alone_is_found():
    """This case has no file. Its judge shares a plant with other judges, which object first in most runs."""
    options = ("--plant", "stand-after-boot", "--no-hints", "--basic", "--nodes", 2, "--theme", "machines")
    assert any("and was not the last" in run("run", "--seed", seed, *options)[1] for seed in range(4, 104))
