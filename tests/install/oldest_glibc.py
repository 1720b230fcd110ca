"""Runs the tarball's programs on the oldest supported glibc. Needs root, patchelf and the results of tools/package.

TROUPE_OLD_LIBS lists directories, separated by colons, with glibc 2.34 and a libgcc_s.so.1 for it.
See docs/internals/hacking.md.
"""
import os
import pathlib
import shutil
import subprocess
import sys

import pytest

from project import PACKAGES, SOURCE

pytestmark = pytest.mark.manual

SYSTEM = ("ld-linux*.so.?", "libc.so.6", "libm.so.6", "libpthread.so.0", "libgcc_s.so.1")


def test_the_cluster_tests_pass(folder):
    if "TROUPE_OLD_LIBS" not in os.environ or not shutil.which("patchelf"):
        pytest.skip("needs patchelf and TROUPE_OLD_LIBS")
    directories = [pathlib.Path(name) for name in os.environ["TROUPE_OLD_LIBS"].split(":")]
    tarball, = PACKAGES.glob("troupe-*.tar.gz")
    folder.chmod(0o755)
    subprocess.run(["tar", "-xf", tarball, "--strip-components=1", "-C", folder], check=True)
    programs = [path for path in folder.rglob("troupe*") if path.is_file() and path.read_bytes().startswith(b"\x7fELF")]
    assert folder / "sbin/trouped" in programs
    loader, *_ = [shutil.copy(next(path for each in directories for path in each.glob(name)), folder / "lib/troupe")
                  for name in SYSTEM]
    assert "version 2.34" in subprocess.check_output([loader, "--version"], text=True)
    for program in programs:
        subprocess.run(["patchelf", "--set-interpreter", loader, program], check=True)
        loaded = subprocess.check_output([program], text=True, stderr=subprocess.STDOUT,
                                         env={"LD_TRACE_LOADED_OBJECTS": "1", "LD_BIND_NOW": "1", "LD_WARN": "1"})
        assert all(line.startswith("\t") and (str(folder) in line or "vdso" in line) for line in loaded.splitlines())
        if program.parent.name != "bin":  # the tests expect the layout of a build directory
            (folder / "bin" / program.name).symlink_to(program)
    (folder / "bin/agent-commands").symlink_to(folder / "libexec/troupe")
    subprocess.run([sys.executable, "-m", "pytest", "-q", "tests/machines/whole_cluster.py"], cwd=SOURCE, check=True,
                   env={**os.environ, "TROUPE_BUILD": str(folder)})
