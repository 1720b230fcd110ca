"""Default runs of the simulator: they are clean, exercise everything, and find the planted bugs."""
import re
import shlex
import subprocess

import pytest

from project import SIM, SOURCE

# The plants without hints. Any 40 consecutive seeds should find each.
PLANTS = {"groups-wait-for-fenced": "I8", "primary-waits-for-fenced": "I8", "both-fence-at-once": "I9",
          "ignore-max-operations": "I10", "accept-conflicts": "I14", "ignore-sharing": "I14",
          "keep-outdated-failures": "I14", "overwrite-changes": "I17", "restore-blindly": "I17",
          "skip-repair": "I8", "only-direct-stop-orders": "I6", "retry-on-one-node": "I8",
          "wait-after-fencing": "I8", "pair-fences-late": "I8", "expire-without-majority": "I3",
          "promise-without-fencing": "I16", "misplaced-fence-device": "I16"}
FAILING_ON = SOURCE / "tests/simulated/failing-on.toml"
# These need rarer faults: (invariant, seed, options).
RARE_PLANTS = {"forget-power-on": ("I7", 7, f"--basic --scenario {shlex.quote(str(FAILING_ON))}"),
               "omit-warnings": ("I17", 36, "--nodes 2 --seconds 240 --quiet 60 --also request-costs"),
               "forget-quorum-gaps": ("I16", 1, "--basic --nodes 3 --also power-cut"),
               "skip-repair": ("I8", 87, "--basic --nodes 3 --calm --also hard-placement"),
               "blame-every-off-plug": ("I16", 1, "--basic --nodes 3 --also console --also power-cut")}
# Add a seed here after you have fixed the bug that it found.
CLEAN = [1, 2, 3, 4, 6, 8, 58]
# These run only in the full tier.
CLEAN += [pytest.param(seed, marks=pytest.mark.slow)
          for seed in (12, 16, 20, 24, 41, 50, 53, 60, 64, 85, 90, 100, 103, 128, 131, 155, 171, 297, 464, 505, 657,
                       1015, 1026, 1033, 1044, 1072, 1086, 1119, 1133, 1150, 1184, 2097, 2113, 2137, 2163, 2190)]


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
    assert code == 0, out


def test_a_gap_fails_a_sweep_on_request():
    assert run("sweep", "--seeds", "2")[0] == 0
    code, out = run("sweep", "--seeds", "2", "--require-coverage")
    assert code == 1 and "NEVER: key node.runs-in:" in out and "VIOLATED" not in out, out


def test_released_flags_are_accepted():
    assert run("--list-known") == (0, "")
    assert run("run", "--seed", 1, "--basic", "--nodes", 1, "--strict")[0] == 0


def test_the_lists_are_complete():
    assert set(re.findall(r"^(\S+) +I\d+ +- nodes", run("--list-plants")[1], re.MULTILINE)) == {*PLANTS, *RARE_PLANTS}


@pytest.mark.slow
@pytest.mark.parametrize("name", PLANTS)
def test_plant(name):
    code, out = run("sweep", "--seeds", "1..40", "--plant", name)
    assert code == 1 and f"VIOLATED {PLANTS[name]}:" in out, out
    assert run("run", "--seed", re.search(r"^seed (\d+) FAILED", out, re.MULTILINE)[1])[0] == 0


@pytest.mark.parametrize("name", RARE_PLANTS)
def test_rare_plant(name):
    invariant, seed, options = RARE_PLANTS[name]
    arguments = ("run", "--seed", seed, *shlex.split(options))
    assert run(*arguments)[0] == 0
    assert f"VIOLATED {invariant}:" in run(*arguments, "--plant", name)[1], "Find a new seed with a sweep."


def test_a_supply_is_restored_after_an_interrupted_attempt():
    arguments = ("run", "--seed", 61)
    assert run(*arguments)[0] == 0
    assert "VIOLATED I7: the plug of" in run(*arguments, "--plant", "forget-power-on")[1]


def test_a_group_fails_over_during_a_long_cut(folder):
    plan = folder / "cut.toml"
    plan.write_text('machines = 3\nfaults-for = "200s"\nquiet-for = "40s"\n'
                    'fault = [{ at = "40s", kind = "partition", from = ["n1"], to = ["n2", "n3"] }]\n')
    arguments = ("run", "--seed", 4400005, "--scenario", plan)
    assert run(*arguments)[0] == 0
    assert "VIOLATED I8:" in run(*arguments, "--plant", "groups-wait-for-fenced")[1]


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


@pytest.mark.slow
def test_a_node_without_quorum_that_cannot_launch_agents_stops_later():
    code, out = run("run", "--seed", 21, "--nodes", 3, "--also", "power-cut")
    assert code == 0, out
