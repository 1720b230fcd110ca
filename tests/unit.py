"""Reports each doctest case of the C++ test programs as one pytest test. The doctest suite "slow" is marked slow."""
import json

import pytest

import doctest_cases
from project import BUILD, SOURCE

CASES = [case for test in json.loads((BUILD / "meson-info/intro-tests.json").read_text())
         for case in doctest_cases.list_cases(test["cmd"][0])]


def test_every_test_file_is_built():
    files = {str(file.relative_to(SOURCE)) for top in SOURCE.glob("*/meson.build")
             for file in top.parent.rglob("*.test.cpp")}
    assert files == {case.file for case in CASES}


@pytest.fixture(scope="session")
def runner(request):
    return doctest_cases.Runner(item.callspec.params["case"] for item in request.session.items
                                if item.function is test_case)


SLOW = (pytest.mark.slow, pytest.mark.timeout(3600))  # beside the cluster tests, they get a fraction of a processor


@pytest.mark.parametrize("case", [
    pytest.param(case, id=f"{case.file}: {case.name}", marks=SLOW if case.slow else ()) for case in CASES])
def test_case(runner, case):
    result = runner.result(case)
    if result.failure:
        pytest.fail(result.failure, pytrace=False)
    if result.skipped:
        pytest.skip(result.skipped)
