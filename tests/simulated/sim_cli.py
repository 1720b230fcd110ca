"""troupe-sim as a user meets it: replays to the byte in other processes, exit codes, messages."""
import os
import pathlib
import re
import subprocess
import time

import pytest

from project import SIM


def run(*arguments, perturb=None):
    env = dict(os.environ, **({"MALLOC_PERTURB_": perturb} if perturb else {}))
    done = subprocess.run([SIM, *arguments], capture_output=True, text=True, env=env, check=False)
    return done.returncode, done.stdout, done.stderr


def fresh(*arguments):
    sweep = pathlib.Path(__file__).resolve().parents[2] / "tools/sweep"
    done = subprocess.run([sweep, "--sim", pathlib.Path(SIM).resolve(), *arguments], capture_output=True, text=True,
                          check=False)
    return done.returncode, done.stdout, done.stderr


def test_crowd():
    told = {light: run("crowd", "--light", str(light)) for light in (10, 40)}
    assert all(s == 0 and "never" not in out for s, out, _ in told.values()), (
        "a crowd forms, serves and is judged", told)
    few, many = (float(re.search(r"([\d.]+) on a light node", out)[1]) for _, out, _ in told.values())
    assert 0 < many < 1.1 * few, ("what a light node does at rest does not grow with the cluster", few, many)
    losses = [float(s) for s in re.findall(r"started elsewhere: ([\d.]+) s", told[40][1])]
    # lost-if-suspected, and one call of the device that the fencing may have to wait for
    assert len(losses) == 3 and all(1.5 < s < 2.225 + 0.3 for s in losses), ("each loss costs tolerate and a moment", losses)
    assert run("crowd", "--light", "1022")[0] == 2, "a crowd beyond the limit of nodes is refused"


@pytest.mark.slow
def test_checks_of_other_plugs_do_not_shorten_the_measured_failover():
    out = run("crowd", "--light", "100")[1]
    losses = [float(s) for s in re.findall(r"started elsewhere: ([\d.]+) s", out)]
    assert len(losses) == 3 and all(1.5 < s < 2.225 + 0.3 for s in losses), out  # as in test_crowd


def test_replay(folder):
    one, two = folder / "one", folder / "two"
    first = run("run", "--seed", "5", "--trace", str(one), perturb="17")
    again = run("run", "--seed", "5", "--trace", str(two), perturb="204")
    assert first[0] == 0 and "no violation" in first[1], ("a seed ends well", first)
    assert first == again and one.read_bytes() == two.read_bytes() and one.stat().st_size > 100_000, (
        "another process, another heap: the same bytes")
    assert run("run", "--seed", "6")[1] != first[1], "another seed is another run"


def test_calm():
    code, out, err = run("run", "--seed", "5", "--calm")
    assert (code == 0 and "no violation" in out
          and not re.search(r"^  .* [1-9]\d*$", out, re.MULTILINE)), (
        "a cluster at rest: no fault has an effect", out, err)


def test_plan(folder):
    first = run("run", "--seed", "5")
    code, plan, _ = run("plan", "--seed", "5")
    (folder / "plan.toml").write_text(plan)
    assert code == 0 and plan.count("[[fault]]") > 3 and 'kind = "heal"' in plan[-60:], (
        "a plan is printed, heal last", plan)
    assert run("run", "--seed", "5", "--scenario", str(folder / "plan.toml")) == first, (
        "the printed plan is the seed's own")
    assert run("plan", "--seed", "5", "--scenario", str(folder / "plan.toml"))[1] == plan, (
        "the plan of a scenario is that scenario")


@pytest.mark.parametrize("options", ["--seed 14", "--seed 9", "--seed 2 --basic --nodes 3 --also watchdog-close"])
def test_a_complete_file_holds_the_run(folder, options):
    saved = folder / "saved.toml"
    saved.write_text(run("plan", "--complete", *options.split())[1])
    assert run("run", "--scenario", str(saved)) == run("run", *options.split())
    other_seed = run("plan", "--complete", "--scenario", str(saved), "--seed", "77", "--plant", "ignore-stalls")[1]
    assert other_seed.splitlines() == ["seed = 77", *saved.read_text().splitlines()[1:]], (
        "neither the seed nor the hints of a plant change the draws, the cluster or the plan")


@pytest.mark.parametrize("text, message", [
    ("machines = 3", "bad.toml: has no seed. Add --seed."),
    ("seed = -1", "bad.toml:1:8: seed: expects a whole number"),
    ('seed = 1\ndraws = ["first:nonesuch"]', "bad.toml: draws: 'first:nonesuch' is not a draw"),
    ("seed = 1\ncluster = '''\n[cluster]\nname = 5\n'''", "bad.toml:4:8:"),
    ("seed = 1\ncluster = 'cluster.name = \"empty\"'", "bad.toml: cluster: needs a resource"),
    ("seed = 1\ndraws = ['swapped-plugs']\ncluster = '#'", "bad.toml: cluster: the script of this run has its own")])
def test_a_wrong_saved_run_is_refused(folder, text, message):
    (folder / "bad.toml").write_text(text)
    code, _, err = run("run", "--scenario", str(folder / "bad.toml"))
    assert code == 2 and message in err, err


@pytest.mark.slow
def test_plants_and_sweeps():
    code, out, _ = run("--list-plants")
    names = [line.split()[0] for line in out.splitlines()]
    assert code == 0 and "answer-before-sync" in names, ("plants are listed, a name first", out)
    code, out, _ = run("sweep", "--seeds", "1..3", "--plant", "own-clock-in-apply")
    replay = [line for line in out.splitlines() if line.startswith("replay: troupe-sim ")]
    assert code == 1 and replay and "VIOLATED" in out, ("a sweep with a plant fails and says how to replay", out)
    code, out, _ = run(*replay[0].split()[2:])
    assert code == 1 and "VIOLATED" in out, ("that line replays it", out)
    code, out, _ = run("sweep", "--seeds", "1..5")
    assert code == 0 and "5 seeds, 0 failed" in out and "packet lost" in out, (
        "a sweep without is clean, and counts", out)


@pytest.mark.slow
def test_fresh_seeds():
    began = int(time.time())
    code, out, err = fresh("--count", "2", "--nodes", "3")
    first = re.search(r"--seeds (\d+)\.\.(\d+) --nodes 3\n", out)
    # What nobody has run before may fail: then it has to be told. That seeds are clean is for sim_seeds.py and sweeps.
    failed = re.search(r"2 seeds, (\d) failed", out)
    assert (first and int(first[2]) == int(first[1]) + 1
          and began <= int(first[1]) / 1000 <= time.time() and failed and code == (failed[1] != "0")
          and out.count("replay: ") == int(failed[1])), ("fresh seeds are from the clock, and told", code, out, err)
    code, out, err = fresh("--count", "1", "--nodes", "3 5", "--first", "1", "--", "--plant", "own-clock-in-apply")
    assert code == 1 and "replay: troupe-sim run --seed 1 --nodes 3" in out and "--seeds 1..1 --nodes 5" in out, (
        "a violation among them: exit 1, how to replay it, and the other nodes' turn all the same", code, out)
    for arguments in (["--count", "0"], ["--nodes", "x"], ["--first"], ["nonesuch"], ["--", "--plant", "nonesuch"]):
        assert fresh(*arguments)[0] == 2, (f"tools/sweep {arguments}: exit 2", fresh(*arguments))


def test_bad_input(folder):
    bad = folder / "bad.toml"
    bad.write_text('[[fault]]\nat = "5s"\nkind = "power-loss"\nnode = "n77"\n')
    code, out, err = run("run", "--seed", "1", "--scenario", str(bad))
    assert code == 2 and f"{bad}:4:8: node: there is no machine 'n77'" in err, (
        "a wrong scenario is refused with its place", err)
    for what, arguments in {
            "no command": [], "no seed": ["run"], "an unknown plant": ["run", "--seed", "1", "--plant", "nonesuch"],
            "a seed that is none": ["run", "--seed", "x"], "seeds backwards": ["sweep", "--seeds", "9..1"],
            "seeds that are none": ["sweep", "--seeds", "1..x"], "no machines": ["run", "--seed", "1", "--nodes", "0"],
            "a sweep too short": ["sweep", "--seeds", "1..2", "--seconds", "30"],
            "no such file": ["run", "--seed", "1", "--scenario", "/nonexistent"],
            "a trace that cannot be": ["run", "--seed", "1", "--trace", "/nonexistent/x"]}.items():
        code, out, err = run(*arguments)
        assert code == 2 and (err or out), (f"{what}: exit 2 and a reason", code, out, err)
