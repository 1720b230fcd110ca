"""What the scripts do before and during a build, with mocks for the build and the package manager."""
import fcntl
import os
import shutil
import subprocess
import sys

import pytest

from lab import demo_setup, machine
from project import SOURCE

PYTEST = 'echo pytest-xdist-3 pytest-timeout-2; echo "ran ${0##*/}"'


class System:
    """A copy of the scripts, and a PATH without apt, dpkg, pytest or unshare."""

    def __init__(self, root):
        self.root = root
        for directory in ("lab", "dev"):
            shutil.copytree(SOURCE / "tools" / directory, root / "tools" / directory)
        for script in ("demo", "test", "install-packages"):
            shutil.copy(SOURCE / "tools" / script, root / "tools")
        demo = root / "tools/demo"  # other tests run the real demo at the same time
        demo.write_text(demo.read_text().replace("/tmp/troupe-demo-", f"{root}/demo-"))
        (root / "bin").mkdir()
        for program in ("bash", "dirname", "sed"):
            (root / "bin" / program).symlink_to(shutil.which(program))
        self.mock("tools/build", "echo compiling")

    def mock(self, path, script):
        (self.root / path).write_text(f"#!/bin/sh\n{script}\n")
        (self.root / path).chmod(0o755)

    def run(self, *command):
        done = subprocess.run(command, cwd=self.root, env={"PATH": str(self.root / "bin")}, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert "Traceback" not in done.stdout
        return done.returncode, done.stdout


@pytest.fixture
def system(folder):
    return System(folder)


@pytest.mark.parametrize("present", ["neither", "apt-get", "dpkg-query"])
def test_without_apt_the_libraries_are_named(system, present):
    system.mock(f"bin/{present}", "exit 1")
    status, output = system.run("tools/install-packages", "tools/dev/packages")
    assert status == 0 and "libcaf-dev" in output


def test_without_sudo_the_command_for_root_is_printed(system):
    for program, script in (("apt-get", "exit 9"), ("dpkg-query", "exit 1"), ("id", "echo 1000")):
        system.mock(f"bin/{program}", script)
    status, output = system.run("tools/install-packages", "tools/dev/packages")
    assert status == 1 and "apt-get install" in output and "libcaf-dev" in output


@pytest.mark.parametrize("name", ["pytest", "python3"])
def test_pytest_is_found_under_another_name(system, name):
    system.mock(f"bin/{name}", PYTEST)
    status, output = system.run("tools/test")
    assert (status, output.splitlines()[-1]) == (0, f"ran {name}")


def test_missing_plugins_are_reported_before_the_build(system):
    system.mock("bin/pytest-3", "echo pytest-timeout-2")
    status, output = system.run("tools/test")
    assert status == 2 and "compiling" not in output


@pytest.mark.parametrize("arguments, error", [([], "needs meson, ninja"), (["--bin", "bin"], "Correct --bin")])
def test_the_demo_refuses_before_it_builds(system, arguments, error):
    status, output = system.run(sys.executable, "tools/demo", *arguments)
    assert status == 1 and error in output and "compiling" not in output


def test_the_demo_refuses_a_link_as_its_directory(folder):
    (folder / "demo").symlink_to(folder)
    with pytest.raises(machine.Refused, match="not your directory"):
        demo_setup.check_computer(folder / "demo")


def test_the_demo_probes_namespaces_first_and_shows_build_errors(system):
    system.mock("bin/apt-get", "exit 9")
    system.mock("tools/build", "printf 'a.cpp: error' >&2; exit 1")
    status, output = system.run(sys.executable, "tools/demo")
    assert status == 1
    assert output.index("plain processes") < output.index("a.cpp: error") < output.index("the build failed")


@pytest.mark.timeout(60)
@pytest.mark.parametrize("channel", [os.pipe, os.openpty])
def test_progress_continues_during_a_silent_step(channel):
    script = ("from lab import demo_setup; demo_setup.PROGRESS_SECONDS = 0.1;"
              "demo_setup.run_with_progress(['sh', '-c', 'echo \"[3/7] Compiling\"; read line'])")
    reader, writer = channel()
    with subprocess.Popen([sys.executable, "-c", script], cwd=SOURCE / "tools", stdin=subprocess.PIPE, stdout=writer):
        os.close(writer)
        output = b""
        while output.count(b"step 3 of 7") < 2:
            assert (data := os.read(reader, 4096)), output
            output += data
    os.close(reader)
    assert (b"\x1b" in output) == (channel is os.openpty)


@pytest.fixture
def builder(system):
    shutil.copy(SOURCE / "tools/build", system.root / "tools")
    for program in ("awk", "cat", "nproc", "rm"):
        (system.root / "bin" / program).symlink_to(shutil.which(program))
    for program in ("meson", "ninja"):
        system.mock(f"bin/{program}", f'echo {program} "$@"')
    return system


def test_a_build_keeps_the_files_in_its_directory(builder):
    (builder.root / "mine").mkdir()
    (builder.root / "mine/notes").touch()
    status, output = builder.run("tools/build", "--dir", "mine", "--sanitized")
    assert status == 0 and "meson setup mine " in output and "ninja -C mine " in output
    assert (builder.root / "mine/notes").exists()


@pytest.mark.parametrize("option", ["--dir", "--only"])
def test_a_build_option_needs_its_value(builder, option):
    status, output = builder.run("tools/build", option)
    assert status == 2 and option in output


def test_a_demo_that_began_during_the_build_is_left_alone(system):
    for program in ("meson", "ninja", "pkg-config"):
        system.mock(f"bin/{program}", "")
    system.mock("tools/build", "read line")
    other = system.root / f"demo-{os.getuid()}"
    with subprocess.Popen([sys.executable, "tools/demo"], cwd=system.root, env={"PATH": str(system.root / "bin")},
                          text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as late:
        assert any(line.startswith("Building") for line in late.stdout)
        (other / "n1").mkdir(parents=True)
        lock = os.open(other, os.O_RDONLY)
        fcntl.flock(lock, fcntl.LOCK_EX)
        assert "already running" in late.communicate("\n")[0]
    assert late.returncode == 1 and (other / "n1").exists()
    status, output = system.run(sys.executable, "tools/demo", "--stop")
    os.close(lock)
    assert status == 1 and "another container" in output


def test_stop_reports_a_cleanup_that_failed(system):
    files = system.root / f"demo-{os.getuid()}"
    files.mkdir()
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as keeper, open(f"/proc/{keeper.pid}/stat") as stat:
        (files / "keeper").write_text(f"{keeper.pid} {stat.read().rpartition(')')[2].split()[19]}")
        status, output = system.run(sys.executable, "tools/demo", "--stop")
    assert status == 1 and str(files) in output
