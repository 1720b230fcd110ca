"""The Promela models: the rules hold, and spin finds each planted bug."""
import shutil

import pytest

from model import check


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("spin"), reason="spin is not installed")
@pytest.mark.parametrize("search", check.SMALL, ids=lambda search: f"{search.name}-{search.plant}")
def test_model(search):
    assert check.judge(search, tell=False)
