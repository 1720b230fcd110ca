"""Cluster fixtures for all tests."""
import contextlib
import pathlib
import tempfile

import pytest

import real_nodes
from lab import network, sbd
from lab.cluster import DEADLINE, Cluster
from polling import with_backoff
from project import BIN, TEST_AGENTS, TROUPE, TROUPED

pytest_plugins = ["suite_plugin"]
collect_ignore = ["readme_picture.py", "bench", "migration", "model", "services", "storage"]  # programs, not tests
LABS = pytest.StashKey()


class LabCluster(Cluster):
    """Polls less often than a benchmark, because several clusters run at once."""
    poll_interval = 0.1

    def wait(self, what, so, limit=DEADLINE):
        return super().wait(what, with_backoff(so), limit)


@pytest.fixture
def folder():
    """A temporary directory. Unlike tmp_path, its path is short enough for Unix sockets."""
    with tempfile.TemporaryDirectory(prefix="troupe-") as name:
        yield pathlib.Path(name)


@pytest.fixture
def sbd_disks(request, folder):
    """Loop devices that are formatted for SBD. The parameter is their number."""
    if reason := sbd.missing():
        pytest.skip(reason)
    disks = sbd.Disks(folder, request.param)
    yield disks
    disks.end()


@pytest.fixture
def loopback():
    """Three daemons on loopback, not started yet."""
    with real_nodes.own_cluster(TROUPE, TROUPED) as cluster:
        yield cluster


@pytest.fixture
def c(loopback):
    """The cluster under test. A file that needs lab machines overrides this fixture."""
    return loopback


@pytest.fixture
def make_lab(request, folder):  # the labs end before the folder is removed, because agents write there
    """Creates clusters of lab machines behind a virtual switch, with the options of lab.cluster.Cluster.

    After the test, the run log must show that no resource ran twice, except those named in `clones`.
    """
    if reason := network.check_possible():
        pytest.skip(reason)
    labs = request.node.stash.setdefault(LABS, [])
    with contextlib.ExitStack() as cleanup:
        def make(clones=(), **options):
            cluster = cleanup.enter_context(
                LabCluster(BIN, **{"switched": True, "resource_agents": [TEST_AGENTS], **options}))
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
