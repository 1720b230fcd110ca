"""Basic runs of the simulator that must be clean. sim_default_seeds.py has the default runs."""
import subprocess

import pytest

from project import SIM

# Few, and always the same: fresh ones are for `tools/sweep`.
SHORT = [("1", shape) for shape in ("2", "3", "3+witness", "4+always-even", "5")]
# One draw alone: (seed, nodes, draw).
ASKED_FOR = [(str(seed), nodes, draw) for seed in range(2, 6)
             for nodes, draw in (("5", "guests"), ("3", "capacity"), ("3", "convoys"), ("3", "shutdown-lock"),
                                 ("2", "long-stall"), ("2", "disk-freezes"), ("3", "raise-level"),
                                 ("2", "import"), ("3", "import"), ("5", "import"),
                                 ("3", "hard-placement"), ("3", "failing-calls"), ("2", "slow-devices"),
                                 ("3", "slow-boots"), ("5", "sites"),
                                 ("2", "forked-snapshot"), ("3", "forked-snapshot"), ("3", "recover"),
                                 ("2", "kept-fork"), ("3", "early-snapshot"), ("3", "second-founding"),
                                 ("3", "removed-seed"), ("5", "removed-seed"),
                                 ("3", "only-watchdogs"), ("3", "sbd"), ("3", "migration-lands"),
                                 ("3", "swapped-plugs"), ("3", "only-addresses"), ("5", "only-addresses"),
                                 ("3", "addresses"), ("3", "removals"),
                                 ("2", "drained-fence-test"), ("3", "drained-fence-test"))]
ASKED_FOR += [(str(seed), "3", "operations") for seed in range(2, 7)]  # each begins with another kind


def run(*arguments):
    done = subprocess.run([SIM, *arguments], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def assert_clean(seed, shape):
    nodes, *draws = shape.split("+")
    code, out = run("run", "--basic", "--seed", seed, "--nodes", nodes, *(f"--also={draw}" for draw in draws))
    assert code == 0, out


@pytest.mark.parametrize("seed, shape", SHORT)
def test_seed(seed, shape):
    assert_clean(seed, shape)


@pytest.mark.parametrize("seed, nodes, draw", [
    pytest.param(*row, marks=() if row[0] == "2" else pytest.mark.slow) for row in ASKED_FOR])
def test_draw(seed, nodes, draw):
    assert_clean(seed, f"{nodes}+{draw}")
