"""The runs in bugs/ have each exposed a bug, and must stay clean. tools/dev/save-bug creates the files."""
import subprocess

import pytest

from project import SIM, SOURCE

FILES = sorted((SOURCE / "tests/simulated/bugs").glob("*.toml"))


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.stem)
def test_bug(path):
    done = subprocess.run([SIM, "run", "--scenario", path], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
