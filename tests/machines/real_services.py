"""A virtual IP with a real HAProxy. The other services and faults of tools/test-services are run by hand."""
import subprocess

import pytest

from lab.cases import NOT_RUN
from project import BIN, SOURCE


@pytest.mark.parametrize("faults", ["power", pytest.param("power kill hang", marks=pytest.mark.slow)])
def test_haproxy(faults):
    done = subprocess.run([SOURCE / "tools/test-services", "web", *faults.split(), "--alone", "--no-install",
                           "--programs", BIN], capture_output=True, text=True)
    if done.returncode == NOT_RUN:
        pytest.skip(done.stdout.splitlines()[0])
    assert done.returncode == 0, done.stdout + done.stderr
