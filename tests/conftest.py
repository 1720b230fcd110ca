"""Cluster fixtures for all tests."""
import contextlib

import pytest

import real_nodes
from lab import network
from lab.cluster import Cluster
from project import BIN, TEST_AGENTS, TROUPE, TROUPED

LABS = pytest.StashKey()


@pytest.fixture
def loopback():
    """Three daemons on loopback, not started yet."""
    with real_nodes.own_cluster(TROUPE, TROUPED) as cluster:
        yield cluster


@pytest.fixture
def make_lab(request):
    """Creates clusters of lab machines behind a virtual switch, with the options of lab.cluster.Cluster.

    After the test, the run log must show that no resource ran twice, except those named in `clones`.
    """
    if reason := network.check_possible():
        pytest.skip(reason)
    labs = request.node.stash.setdefault(LABS, [])
    with contextlib.ExitStack() as cleanup:
        def make(clones=(), **options):
            cluster = cleanup.enter_context(
                Cluster(BIN, **{"switched": True, "resource_agents": [TEST_AGENTS], **options}))
            labs.append((cluster, clones))
            return cluster
        yield make
        for cluster, clones in labs:
            assert cluster.run_log.faults(clones) == []


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item, call):
    """Adds the status, history and log of each lab node to the report of a failed test."""
    report = (yield).get_result()
    if call.when == "call" and report.failed:
        for cluster, _ in item.stash.get(LABS, []):
            try:
                text = cluster.story()
            except Exception as error:  # an exception in a hook would end the whole run
                text = f"cannot be read: {error!r}"
            report.sections.append(("Cluster state", text))
