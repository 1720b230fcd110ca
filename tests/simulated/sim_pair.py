"""`pair-failover` in the simulator: fixed scenarios, the planted bugs that they find, and the draw `plain-pair`."""
import re
import subprocess

import pytest

from project import SIM, SOURCE

PAIR = SOURCE / "tests/simulated/pair"
# For each scenario: the nodes that begin to serve the address, in order.
HOLDERS = {"crash": ["n1", "n2", "n1"], "firewall": ["n1"], "split": ["n1", "n2"]}
PLANTS = [("never-stand-in", "crash", "VIOLATED I8: n2 is allowed and fit, and has not taken the address vip over"),
          ("stand-in-unasked", "firewall", "VIOLATED I3: the address vip is served on n1 and n2"),
          ("never-yield", "split", "VIOLATED I3: the address vip is served on n1 and n2")]


def run(*arguments):
    done = subprocess.run([SIM, *map(str, arguments)], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def play(scenario, *more):
    return run("run", "--seed", 1, "--cluster", PAIR / "cluster.toml", "--scenario", PAIR / f"{scenario}.toml", *more)


@pytest.mark.parametrize("scenario", HOLDERS)
def test_scenario(scenario, folder):
    code, out = play(scenario, "--trace", folder / "trace")
    assert code == 0, out
    assert re.findall(r"(n\d) +service started vip", (folder / "trace").read_text()) == HOLDERS[scenario]


@pytest.mark.parametrize("plant, scenario, violation", PLANTS, ids=[row[0] for row in PLANTS])
def test_plant(plant, scenario, violation):
    code, out = play(scenario, "--plant", plant, "--no-hints")
    assert code == 1 and violation in out, out


@pytest.mark.parametrize("seeds", ["1..8", pytest.param("9..40", marks=pytest.mark.slow)])
def test_plain_pair(seeds):
    code, out = run("sweep", "--seeds", seeds, "--also", "plain-pair")
    assert code == 0, out
    assert not re.search(r"NEVER: (judge .*plain pair|key resource.ignore-arp)", out), out


def test_storms_accept_an_address():
    code, out = run("storms", PAIR / "cluster.toml", "--count", 3)
    assert code in (0, 1) and "3 simulated storms" in out, out
