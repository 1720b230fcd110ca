"""tools/release-check: what it records, what it runs again, and that its parts leave no test out."""
import os
import re
import shutil
import subprocess
import sys

import pytest

from lab.waiting import wait_for
from migration.stories import ALL as MIGRATION_STORIES
from openstack_lab.scenarios import FULL_FAULTS
from project import SOURCE
from release_check import parts, process
from release_check.check import SAVED, Check, summary
from release_check.step import Result, State, Step
from release_check.subject import Tree

in_checkout = pytest.mark.skipif(not (SOURCE / ".git").exists(), reason="needs a git checkout")
PASS = "echo 1 passed, 0 failed"


@pytest.fixture
def root(folder):
    files = {"main.cpp": "", "docs/read": "", "docs/other": "", "tests/story.py": "from help import pages",
             "tests/help/pages.py": "PAGE = 'docs/read'", "tests/unused.py": ""}
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    subprocess.run("git init -q && git add .", shell=True, cwd=folder, check=True)
    return folder


def step(script, name="a", **options):
    return Step(f"part/{name}", ("sh", "-c", f"echo {name} >>runs; {script}"),
                **{"limit": 60, "subject": ("*.cpp", "!docs/*", "!tests/*", "tests/story.py"), **options})


def check(root, *steps):
    """Returns the states, and the steps that ran."""
    (root / "runs").write_text("")
    running = Check(Tree(root), root / "records", list(steps))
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


@pytest.mark.parametrize("change, runs", [
    ("echo >>main.cpp", ["a"]), ("chmod +x main.cpp", ["a"]), ("rm main.cpp", ["a"]),
    ("git mv main.cpp other.cpp", ["a"]), ("echo >>tests/help/pages.py", ["a"]), ("echo >>docs/read", ["a"]),
    ("truncate -s 9 records/part/a.json", ["a"]),
    ("echo >>docs/other", []), ("echo >>tests/unused.py", []), ("touch main.cpp untracked.cpp", [])])
def test_a_step_runs_again_when_its_subject_changes(root, change, runs):
    check(root, step(PASS))
    subprocess.run(change, shell=True, cwd=root, check=True)
    assert check(root, step(PASS)) == ([State.PASSED], runs)


def save(root, *steps):
    (root / SAVED).parent.mkdir(parents=True, exist_ok=True)
    Check(Tree(root), root / "records", list(steps)).save()


def test_only_current_passes_reach_another_machine(root):
    steps = step(PASS, "a"), step("false", "b")
    check(root, *steps)
    save(root, *steps)
    shutil.rmtree(root / "records")
    save(root, *steps)
    assert check(root, *steps) == ([State.PASSED, State.FAILED], ["b"])
    (root / "main.cpp").write_text("changed")
    assert check(root, *steps)[1] == ["a", "b"]


def test_a_local_failure_overrides_a_saved_pass(root):
    failing = step("false")
    check(root, failing)
    save(root)
    (root / SAVED).write_text(f"{failing.name} {Tree(root).digest(failing)}\n")
    assert check(root, failing) == ([State.FAILED], ["a"])


def test_another_command_runs_again(root):
    check(root, step(PASS))
    assert check(root, step(f"true; {PASS}"))[1] == ["a"]


def test_an_edit_during_the_run_is_no_pass_of_either_version(root):
    editing = step(f"echo >>main.cpp; {PASS}")
    assert check(root, editing)[0] == [State.OUTDATED]
    (root / "main.cpp").write_text("")
    assert Check(Tree(root), root / "records", [editing]).result(editing).state is State.OUTDATED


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
def test_names_are_unique_and_patterns_match(tree, steps):
    assert len({each.name for each in steps}) == len(steps)
    assert {pattern for each in steps for pattern in each.subject if not tree.matching(pattern.lstrip("!"))} == set()


@in_checkout
def test_subjects(tree, steps):
    subjects = {each.name: tree.subject(each) for each in steps}

    def steps_that_depend_on(file):
        return {name for name, files in subjects.items() if file in files}
    assert steps_that_depend_on("docs/CONCEPTS.md") == {"packages/this_machine"}
    assert steps_that_depend_on("docs/DRBD.md") == {"packages/this_machine", "kernels/drbd",
                                                    "sanitizers/loopback/manual_examples"}
    assert "openstack/power" in steps_that_depend_on("docs/OPENSTACK.md")
    assert "upgrade/apt_upgrade/" in " ".join(steps_that_depend_on("tests/package_machines.py"))
    assert steps_that_depend_on("messages/level.hpp") == {each.name for each in steps} - {"model/even_split"}
    emulated = steps_that_depend_on("tools/lab/guest.py")
    assert {name for name in subjects if name.startswith("kernels/")} <= emulated and "torture/seed-1" not in emulated
    assert "model/even_split" in steps_that_depend_on("tests/model/even_split.pml")
    assert SAVED in tree.files and steps_that_depend_on(SAVED) == set()
    demo = steps_that_depend_on("tools/demo")
    assert {"debian13/demo", "sanitizers/install/demo"} <= demo and "torture/seed-1" not in demo
