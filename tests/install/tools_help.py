"""Each program in tools/ has --help, which does nothing else, and refuses an option that it does not know."""
import os
import subprocess

import pytest

from project import SOURCE

PATIENCE = 60  # seconds; for a program that takes --help for work


def run(program, *args):
    return subprocess.run([program, *args], capture_output=True, text=True, timeout=PATIENCE, stdin=subprocess.DEVNULL)


@pytest.mark.parametrize("name", sorted(p.name for p in (SOURCE / "tools").iterdir() if p.is_file() and os.access(p, os.X_OK)))
def test_help_and_unknown_option(name):
    asked = run(SOURCE / "tools" / name, "--help")
    assert (asked.returncode, asked.stderr) == (0, "") and name in asked.stdout
    wrong = run(SOURCE / "tools" / name, "--frobnicate")
    assert wrong.returncode == 2 and "Traceback" not in wrong.stderr
