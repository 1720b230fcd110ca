"""tools/release-check: what it records, what it runs again, and that its parts leave no test out."""
import fnmatch
import os
import re
import shutil
import subprocess
import sys

import pytest

from lab.waiting import wait_for
from migration.stories import ALL as MIGRATION_STORIES
from openstack_lab.scenarios import FULL_FAULTS
from project import LAST_RELEASE, RELEASES, SOURCE
from release_check import parts, process
from release_check.check import Check, summary
from release_check.step import Result, State, Step
from release_check.tree import Tree

in_checkout = pytest.mark.skipif(not (SOURCE / ".git").exists(), reason="needs a git checkout")
PASS = "echo 1 passed, 0 failed"
COMMIT = "git -c user.name=a -c user.email=a@troupe.invalid commit -qam change --allow-empty --no-gpg-sign"


@pytest.fixture
def root(folder):
    if not shutil.which("git"):
        pytest.skip("needs git")
    subprocess.run(f"touch main.cpp && git init -q && git add . && {COMMIT}", shell=True, cwd=folder, check=True)
    return folder


def step(script, name="a", **options):
    return Step(f"part/{name}", ("sh", "-c", f"echo {name} >>runs; {script}"), **{"limit": 60, **options})


def check(root, *steps):
    """Returns the states, and the steps that ran."""
    (root / "runs").write_text("")
    running = Check(Tree(root), root / "records")
    for each in steps:
        running.complete(each)
    return [running.result(each).state for each in steps], (root / "runs").read_text().split()


@pytest.mark.parametrize("script, state", [
    (PASS, State.PASSED), ("echo 3 passed, 0 failed, 0 skipped", State.PASSED),
    ("echo 3 passed, 0 failed, 1 skipped", State.SKIPPED), ("exit 77", State.SKIPPED),
    (f"{PASS}; exit 1", State.FAILED), (f"{PASS}; echo 1 passed, 1 failed", State.FAILED),
    ("echo 0 passed, 0 failed", State.FAILED), ("true", State.FAILED)])
def test_only_a_pass_is_not_repeated(root, script, state):
    assert check(root, step(script)) == ([state], ["a"])
    assert check(root, step(script)) == ([state], [] if state is State.PASSED else ["a"])


@pytest.mark.parametrize("passed, state", [(3, State.PASSED), (0, State.SKIPPED)])
def test_a_step_that_may_skip_must_still_pass_a_test(root, passed, state):
    assert check(root, step(f"echo {passed} passed, 0 failed, 2 skipped", may_skip=True))[0] == [state]


def test_a_damaged_record_is_no_pass(root):
    check(root, step(PASS))
    os.truncate(root / "records/part/a.json", 9)
    assert check(root, step(PASS)) == ([State.PASSED], ["a"])


@pytest.fixture
def command(root):
    """Runs a copy of the script whose steps are a, b and extra. Returns its result, and the steps that ran."""
    shutil.copytree(SOURCE / "tools/release_check", root / "tools/release_check")
    script = shutil.copy(SOURCE / "tools/release-check", root / "tools")
    steps = [step(f"test ! -e broken-{name} && {PASS}", name) for name in ("a", "b", "extra")]
    with open(root / "tools/release_check/parts.py", "a") as file:
        file.write(f"PARTS = {{'part': lambda tree: {steps!r}}}\nDEFAULT = ('part/?',)\n")

    def run(*arguments):
        (root / "runs").write_text("")
        done = subprocess.run([script, *arguments], capture_output=True, text=True)
        return done, (root / "runs").read_text().split()
    return run


@pytest.mark.parametrize("arguments, status, runs", [
    ("", 0, "a b"), ("part", 0, "a b"), ("--all", 0, "a b extra"), ("part/extra", 0, "extra"), ("--list", 1, ""),
    ("part/none", 2, ""), ("--list --restart", 2, "")])
def test_selection(command, arguments, status, runs):
    done, ran = command(*arguments.split())
    assert (done.returncode, ran) == (status, runs.split())


def test_a_check_resumes_after_a_fix_and_prints_each_commit(root, command):
    def head():
        return subprocess.check_output(["git", "rev-parse", "HEAD"], cwd=root, text=True)[:8]
    first = head()
    (root / "broken-b").touch()
    assert command()[0].returncode == 1
    subprocess.run(f"rm broken-b; echo >>main.cpp; {COMMIT}; echo >>main.cpp", shell=True, cwd=root, check=True)
    done, ran = command()
    assert (done.returncode, ran) == (0, ["b"])
    assert re.findall(r"passed +(\S+) +\d+ s  part/(\w)", done.stdout) == [(first, "a"), (f"{head()}-dirty", "b")]
    assert "2 of 2 steps passed, 1 at the current commit" in done.stdout


def test_restart(command):
    command("--all")
    assert command("--restart", "part/b")[1] == ["b"]
    assert command("--all")[1] == []
    assert command("--restart")[1] == ["a", "b"]
    assert command("--all")[1] == ["extra"]


def test_a_commit_during_the_check_repeats_the_build(root):
    needs = (step("true", "build", counts_tests=False),)
    steps = step(f"{COMMIT}; {PASS}", "a", needs=needs), step(PASS, "b", needs=needs)
    assert check(root, *steps)[1] == ["build", "a", "build", "b"]


def test_a_build_runs_once_and_its_failure_stops_only_its_steps(root):
    build = step("test -e fixed", "build", counts_tests=False)
    steps = step(PASS, "a", needs=(build,)), step(PASS, "b", needs=(build,)), step(PASS, "c")
    assert check(root, *steps) == ([State.FAILED, State.FAILED, State.PASSED], ["build", "c"])
    (root / "fixed").touch()
    assert check(root, *steps) == ([State.PASSED] * 3, ["build", "a", "b"])
    assert check(root, *steps)[1] == []


def test_the_time_limit_ends_the_children_too(root, monkeypatch):
    monkeypatch.setattr(process, "CLEANUP_SECONDS", 0.1)
    os.mkfifo(root / "pipe")
    reader = os.open(root / "pipe", os.O_RDONLY | os.O_NONBLOCK)
    assert check(root, step("trap '' INT; exec >pipe; sleep 600 & wait", limit=0.5))[0] == [State.FAILED]

    def closed():
        try:
            return os.read(reader, 1) == b""
        except BlockingIOError:
            return False
    wait_for("no process has the pipe open", closed)
    os.close(reader)


def test_an_interrupted_check_continues_at_the_interrupted_step(root, monkeypatch):
    first, second, run = step(PASS, "a"), step(PASS, "b"), process.run

    def interrupted(each, *arguments):
        if each == second:
            raise KeyboardInterrupt
        return run(each, *arguments)
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(process, "run", interrupted)
        check(root, first, second)
    assert check(root, first, second) == ([State.PASSED] * 2, ["b"])


def test_a_step_is_left_to_the_check_that_runs_it(root, monkeypatch):
    first, second, run, inner = step(PASS, "a"), step(PASS, "b"), process.run, []

    def with_second_check(*arguments):
        monkeypatch.setattr(process, "run", run)
        inner.append(check(root, first, second))
        return run(*arguments)
    monkeypatch.setattr(process, "run", with_second_check)
    assert check(root, first, second) == ([State.PASSED] * 2, ["b", "a"])
    assert inner == [([State.NOT_RUN, State.PASSED], ["b"])]


def test_a_step_holds_the_lock_of_what_it_shares(root):
    def finds_free(name):
        return step(f"flock --nonblock records/locks/shared/{name}.lock {PASS}", name, shares="images")
    assert check(root, finds_free("images"), finds_free("other"))[0] == [State.FAILED, State.PASSED]


def test_the_line_of_a_part():
    def line(*states):
        return " ".join(summary("upgrade", [Result(state) for state in states]).split())
    assert line(State.PASSED) == "upgrade PASSED 1 of 1 steps passed"
    assert line(State.PASSED, State.NOT_RUN, State.SKIPPED) == (
        "upgrade SKIPPED 1 of 3 steps passed, 1 skipped, 1 not run")


@pytest.fixture(scope="module")
def tree():
    return Tree(SOURCE)


@pytest.fixture(scope="module")
def steps(tree):
    return [each for part in parts.PARTS.values() for each in part(tree)]


def collected(*options):
    """unit.py is left out: it has no manual tests, and collecting it needs the build."""
    listing = subprocess.check_output([sys.executable, "-m", "pytest", "--collect-only", "-q", "--ignore=tests/unit.py",
                                       *options], cwd=SOURCE, text=True)
    return {line.partition("[")[0] for line in listing.splitlines() if "::" in line}


@in_checkout
@pytest.mark.slow
def test_every_manual_test_belongs_to_a_part(steps):
    selected = {word for each in steps if "--manual" in each.command for word in each.command}
    manual = collected("--manual", "-m", "manual")
    assert "tests/install/apt_upgrade.py::test_a_client_keeps_its_connection_and_its_writes" in manual
    assert [test for test in manual if not {test, test.partition("::")[0]} & selected] == []


@in_checkout
@pytest.mark.slow
def test_the_sanitizers_run_every_other_file(tree, steps):
    files = {test.partition("::")[0] for test in collected()} - tree.matching(*parts.NOT_SANITIZED)
    assert {word for each in steps if each.name.startswith("sanitizers/") for word in each.command
            if word.startswith("tests/")} == files | {"tests/unit.py"}


@in_checkout
def test_every_script_and_each_of_its_cases_belongs_to_a_part(tree, steps):
    def arguments(script):
        return {word for each in steps if each.command[0] == script for word in each.command}

    def choices(script):
        usage = subprocess.check_output([SOURCE / script, "--help"], text=True)
        return set(re.search(r"\{([\w,-]+)\}", usage)[1].split(","))
    assert [script for script in tree.matching("tools/test-*") if not arguments(script)] == []
    assert choices("tools/test-services") | set(FULL_FAULTS) <= arguments("tools/test-services")
    assert choices("tools/test-storage") <= arguments("tools/test-storage")
    assert set(MIGRATION_STORIES) <= arguments("tools/test-migration")
    assert {"cib", "keepalived"} <= arguments("tools/fuzz")


@in_checkout
def test_names_are_unique(steps):
    assert len({each.name for each in steps}) == len(steps)


@in_checkout
def test_the_default_steps_exist_and_cover_every_part(steps):
    names = [each.name for each in steps if parts.is_default(each)]
    assert [pattern for pattern in parts.DEFAULT if not fnmatch.filter(names, pattern)] == []
    assert {name.partition("/")[0] for name in names} == set(parts.PARTS)


def test_upgrades_start_from_the_last_release():
    assert (parts.LAST_RELEASE, parts.LAST_RELEASE_LEVEL) == (LAST_RELEASE, RELEASES[LAST_RELEASE])
