"""`meson install` of a build that has only what `tools/build --programs` makes, as `tools/demo` leaves it."""
import os
import pathlib
import re
import subprocess
import tempfile

import pytest

from project import BUILD, SOURCE


def install(root):
    done = subprocess.run(["meson", "install", "-C", BUILD, "--no-rebuild", "--destdir", root], capture_output=True,
                          text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return pathlib.Path(root)


@pytest.fixture
def root(folder):
    return folder


def test_it_is_complete(root):
    """Each program that the unit and the agents call is there, and finds the others."""
    top = install(root)
    unit, = top.glob("**/lib/systemd/system/trouped.service")
    daemon = re.search(r"^ExecStart=/(\S+)$", unit.read_text(), re.MULTILINE)[1]
    assert os.access(top / daemon, os.X_OK), daemon
    assert f"ExecStart=/{daemon} " in unit.with_name("troupe-witness@.service").read_text()
    gate = re.search(r"^ExecStart=/(\S+) boot$", unit.with_name("troupe-gate.service").read_text(), re.MULTILINE)[1]
    assert os.access(top / gate, os.X_OK), gate
    group, = top.glob("**/sysusers.d/troupe.conf")
    assert re.search("^g troupe ", group.read_text(), re.MULTILINE)
    for name in ("troupe-web", "troupe-metrics"):  # who only looks is nobody else on this machine
        lines = unit.with_name(f"{name}.service").read_text().splitlines()
        assert {"DynamicUser=yes", "SupplementaryGroups=troupe", "CapabilityBoundingSet="} <= set(lines), name
    for name in ("crm_attribute", "crm_master", "cibadmin"):
        command, = top.glob(f"**/libexec/troupe/{name}")
        assert os.access(command, os.X_OK) and command.resolve().name == "troupe-agent-commands", command.resolve()
    agent, = top.glob("**/ocf/resource.d/troupe/command")
    state = {"OCF_RESOURCE_INSTANCE": "job", "TROUPE_CONTROL": str(top / "control.sock")}
    assert subprocess.run([agent, "monitor"], env=state).returncode == 7
    folder = (top / daemon).parents[1] / "bin"
    assert subprocess.run([folder / "troupe", "--version"], capture_output=True).returncode == 0
    assert (folder / "trouped").resolve() == top / daemon  # where the first release had it


def test_each_program_loads_the_installed_library_of_its_compiler(root):
    top = install(root)
    runtime, = top.glob("**/lib/troupe/libstdc++.so.6")
    programs = [path for path in top.glob("**/troupe*") if path.is_file() and path.read_bytes().startswith(b"\x7fELF")]
    assert {path.parent.name for path in programs} == {"bin", "sbin", "troupe"}
    for program in programs:
        loaded = re.search(r"libstdc\+\+\S+ => (\S+)", subprocess.check_output(["ldd", program.resolve()], text=True))
        assert pathlib.Path(loaded[1]).resolve() == runtime, program


def test_shells_and_man_find_their_files(root):
    top = install(root)
    for name in ("man5/cluster.toml.5", "share/troupe/cluster.schema.json"):
        reference, = top.glob(f"**/{name}")
        assert "stickiness" in reference.read_text()
    page, = top.glob("**/man1/troupe.1")
    assert ".SS \\fBtroupe status\\fR" in page.read_text()
    complete, = top.glob("**/bash-completion/completions/troupe.bash")
    asked = "COMP_WORDS=(troupe check --as ''); COMP_CWORD=3; _troupe; echo ${COMPREPLY[@]}"
    done = subprocess.run(["bash", "-c", f"source {complete}; {asked}"], capture_output=True, text=True)
    assert done.stdout == "node cluster\n", done


def test_packages_get_the_same_programs():
    """A build of those of another one has nothing to compile, and installs into any prefix."""
    with tempfile.TemporaryDirectory(prefix="troupe-install-") as folder:
        there = pathlib.Path(folder)
        for command in (["meson", "setup", there / "build", SOURCE, f"-Dbuilt-programs={BUILD / 'bin'}",
                         f"--prefix={there / 'opt'}", f"-Dsystemd={there / 'units'}"],
                        ["meson", "install", "-C", there / "build"]):
            done = subprocess.run(command, capture_output=True, text=True)
            assert done.returncode == 0, done.stdout + done.stderr
        daemon = there / "opt/sbin/trouped"
        assert daemon.read_bytes() == (BUILD / "bin/trouped").read_bytes()
        assert f"ExecStart={daemon}\n" in (there / "units/trouped.service").read_text()


def test_what_is_built_without_tests_is_what_is_installed():
    asked = subprocess.run(["ninja", "-C", BUILD, "-t", "query", "programs"], capture_output=True, text=True,
                           check=True)
    built = set(re.findall(r"^ +(?:\| )?(bin/\S+)$", asked.stdout, re.MULTILINE))
    planned = subprocess.run(["meson", "introspect", BUILD, "--installed"], capture_output=True, text=True, check=True)
    wanted = {f"bin/{pathlib.Path(p).name}" for p in re.findall(r'"([^"]+)": ', planned.stdout)
              if pathlib.Path(p).parent == BUILD / "bin" and pathlib.Path(p).suffix == ""}
    assert wanted and wanted <= built, (wanted, built)
