"""Compares the scheduler with the shared cases of a peer, where they lie beside the project.

Fails when fewer cases agree than before (FLOOR).
"""
import json
import subprocess
import sys

import pytest

from project import BIN, SCHEDULER_CASES

FLOOR = 472  # of 477


@pytest.mark.skipif(not SCHEDULER_CASES.is_dir(), reason="needs ../shared/scheduler-cases")
def test_cases_agree(folder):
    subprocess.run([sys.executable, SCHEDULER_CASES / "check.py", "--command", f"{BIN}/troupe-simulate --cib {{xml}}",
                    "--quiet", "--json", folder / "result"], stdout=subprocess.DEVNULL, check=False)
    assert sum(bool(case["pass"]) for case in json.loads((folder / "result").read_text())["cases"]) >= FLOOR
