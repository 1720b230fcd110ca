"""Default runs of the simulator: they are clean, exercise everything, and find the planted bugs."""
import re
import subprocess

import pytest

from project import SIM

# These measure the power of default seeds: any 40 consecutive ones should find each. sim_plants.py tests all plants.
PLANTS = {"groups-wait-for-fenced": "I8", "primary-waits-for-fenced": "I8", "both-fence-at-once": "I9",
          "ignore-max-operations": "I10", "accept-conflicts": "I14", "ignore-sharing": "I14",
          "keep-outdated-failures": "I14", "overwrite-changes": "I17", "restore-blindly": "I17",
          "only-direct-stop-orders": "I6", "retry-on-one-node": "I8",
          "wait-after-fencing": "I8", "pair-fences-late": "I8", "expire-without-majority": "I3",
          "promise-without-fencing": "I16", "misplaced-fence-device": "I16"}
DEFAULT_TIER = (1, 2, 3, 4, 6, 8, 58)
# Any 80 consecutive seeds contain the whole deck.
CLEAN = [pytest.param(seed, marks=() if seed in DEFAULT_TIER else pytest.mark.slow) for seed in range(1, 81)]


def run(*arguments):
    done = subprocess.run([SIM, *map(str, arguments)], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


@pytest.mark.parametrize("seed", CLEAN)
def test_seed(seed):
    code, out = run("run", "--seed", seed)
    assert code == 0, out


@pytest.mark.slow
@pytest.mark.timeout(3600)
def test_every_gap_has_a_reason():
    code, out = run("sweep", "--seeds", "2001..2200", "--require-coverage")
    assert code == 0, "".join(re.findall(r"^failed seeds: .*\n", out, re.MULTILINE)) + out


def test_a_gap_fails_a_sweep_on_request():
    assert run("sweep", "--seeds", "2")[0] == 0
    code, out = run("sweep", "--seeds", "2", "--require-coverage")
    assert code == 1 and "NEVER: key node.runs-in:" in out and "VIOLATED" not in out, out


def test_a_sweep_names_its_failed_seeds():
    """The sweep looks for I5, the invariant of the first plant. The second plant violates I1 before that."""
    code, out = run("sweep", "--seeds", "1..22", "--nodes", 2, "--basic", "--require-coverage",
                    "--plant", "acts-from-log", "--plant", "own-clock-in-apply")
    failed = re.findall(r"^seed (\d+) FAILED", out, re.MULTILINE)
    assert code == 1 and len(failed) > 20 and f"failed seeds: {', '.join(failed)}\n" in out, out


def test_released_flags_are_accepted():
    assert run("--list-known") == (0, "")
    assert run("run", "--seed", 1, "--basic", "--nodes", 1, "--strict")[0] == 0


@pytest.mark.slow
@pytest.mark.parametrize("name", PLANTS)
def test_plant(name):
    code, out = run("sweep", "--seeds", "1..40", "--plant", name)
    assert code == 1 and f"VIOLATED {PLANTS[name]}:" in out, out
    assert run("run", "--seed", re.search(r"^seed (\d+) FAILED", out, re.MULTILINE)[1])[0] == 0


def test_silence_counts_right_after_an_election(folder):
    plan, trace = folder / "plan.toml", folder / "trace"
    plan.write_text('machines = 3\nfaults-for = "30s"\nquiet-for = "60s"\n'
                    'fault = [{ at = "2s", kind = "power-loss", node = "n3", stays-off = true }]\n')
    code, out = run("run", "--basic", "--seed", 2, "--scenario", plan, "--trace", trace)
    assert code == 0, out
    silence = float(re.search(r"n3 is lost: no answer for ([\d.]+)s", trace.read_text())[1])
    assert 2 < silence < 3  # this seed keeps the default tolerate


def test_the_only_voter_does_not_blame_others_for_its_own_disk(folder):
    cluster, plan, trace = folder / "cluster.toml", folder / "plan.toml", folder / "trace"
    cluster.write_text("""
        cluster.name = "pair"
        fence.power = { agent = "fence_sim", targets = ["n1", "n2"] }
        resource.db.agent = "ocf:troupe:simulated"
        [node.n1]
        key = "troupe-ed25519:Kds/TFOx7rXpMplI74o7SQxu98e0Iy7P7trYBF948bE="
        addresses = ["10.0.0.1"]
        [node.n2]
        key = "troupe-ed25519:LaJd+0IzTo6462qt63juvnLmA4tdTgA+gM+UdHV5qhI="
        addresses = ["10.0.0.2"]
        voter = false
        """)
    plan.write_text('machines = 2\nfaults-for = "100s"\nquiet-for = "30s"\n'
                    'fault = [{ at = "50s", kind = "disk-hangs", node = "n1", lasts = "12s" }]\n')
    code, out = run("run", "--seed", 2, "--cluster", cluster, "--scenario", plan, "--trace", trace)
    assert code == 0, out
    assert "n2 is lost" not in trace.read_text()
