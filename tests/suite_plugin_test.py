"""The plugin in suite_plugin.py, on a small sample suite."""
import os
import subprocess
import sys

import pytest

from project import SOURCE

SAMPLE = """
import pytest
@pytest.fixture
def broken():
    yield
    assert False
def test_good(): pass
def test_bad(): assert False
def test_teardown(broken): pass
def test_skip(): pytest.skip()
@pytest.mark.manual
def test_by_hand(): pass
@pytest.mark.manual
def test_sanitized(): open("sanitizer-reports/new", "w").close()
"""


@pytest.mark.parametrize("options, status, last_line", [
    ("-n2", 1, "1 passed, 2 failed, 1 skipped"),
    ("--name=good", 0, "1 passed, 0 failed, 0 skipped"),
    ("--name=good --name=no_such", 4, "0 passed, 0 failed, 0 skipped"),
    ("--name=by_hand --manual", 0, "1 passed, 0 failed, 0 skipped"),
    ("-n2 --name=sanitized --manual", 1, "1 passed, 1 failed, 0 skipped")])
def test_exit_status_and_closing_line(folder, options, status, last_line):
    (folder / "test_sample.py").write_text(SAMPLE)
    (folder / "sanitizer-reports").mkdir()
    (folder / "sanitizer-reports/old").touch()
    done = subprocess.run([sys.executable, "-m", "pytest", "-p", "suite_plugin", *options.split()], cwd=folder,
                          env={**os.environ, "PYTHONPATH": str(SOURCE / "tests"), "TROUPE_BUILD": str(folder)},
                          capture_output=True, text=True)
    assert (done.returncode, done.stdout.splitlines()[-1]) == (status, last_line), done.stdout + done.stderr
