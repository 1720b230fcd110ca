"""The pytest plugin behind tools/test: selection by name, scheduling on workers, and the closing line."""
import os
import time

import pytest
from xdist.scheduler import LoadScopeScheduling

from project import BUILD

PROCESSORS = len(os.sched_getaffinity(0))
CLUSTERS_AT_ONCE = 7
# These tests keep a processor busy, so they share one worker per processor. All others mostly wait.
CPU_BOUND = {"even_split_model.py", "import_cases.py", "scheduler_cases.py", "sim_bugs.py", "sim_cli.py",
             "sim_default_seeds.py", "sim_pair.py", "sim_plants.py", "sim_seeds.py", "source_rules.py", "unit.py"}
# The tests of each of these files share a path or installed packages, so they run one after another.
SERIAL = {"demo.py", "packages.py", "released_data.py"}
# The tests of each of these files share a cluster or another costly fixture, which every worker would set up again.
SHARED_FIXTURE = {"container_agent.py", "key_reference.py", "no_plants.py", "section_commands.py", "source_rules.py",
                  "wording.py"}
SANITIZER_REPORTS = BUILD / "sanitizer-reports"  # see sanitizer_options.cpp
STARTED = time.time()


class Scheduler(LoadScopeScheduling):
    def __init__(self, config, log):
        super().__init__(config, log)
        self.lanes = {}  # assigned in rotation, because neighbouring tests take similar times

    def _split_scope(self, nodeid):
        """Tests with the same scope run on the same worker."""
        file = os.path.basename(nodeid.partition("::")[0])
        scope = file if file in SERIAL | SHARED_FIXTURE else nodeid
        if file == "unit.py":
            scope = nodeid.partition(": ")[0]  # the cases of a source file share a process
        if file in CPU_BOUND:
            return self.lanes.setdefault(scope, f"processor {len(self.lanes) % PROCESSORS}")
        return scope


def pytest_xdist_make_scheduler(config, log):
    return Scheduler(config, log)


def pytest_xdist_auto_num_workers():
    return PROCESSORS + CLUSTERS_AT_ONCE


def pytest_addoption(parser):
    parser.addoption("--name", action="append", default=[], help="run the tests whose id contains this text")
    parser.addoption("--manual", action="store_true", help="include the tests that are marked manual")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    collected = set(items)
    if not config.option.manual:
        items[:] = [item for item in items if not item.get_closest_marker("manual")]
    for name in config.option.name:
        if not any(name in item.nodeid for item in items):
            raise pytest.UsageError(f"no test matches '{name}' with this tier and these options. Manual tests need "
                                    "`-- --manual`. List the tests with `tools/test --list`.")
    if config.option.name:
        items[:] = [item for item in items if any(name in item.nodeid for name in config.option.name)]
    config.hook.pytest_deselected(items=list(collected - set(items)))
    # Long work starts first, so that the workers finish together.
    items.sort(key=lambda item: (item.path.name not in CPU_BOUND, not item.get_closest_marker("slow"),
                                 item.path.name not in SERIAL | SHARED_FIXTURE, item.path.parent.name != "machines",
                                 item.path.parent.name != "loopback"))


@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_sessionfinish(session):
    """Prints the closing line. A test that fails in its setup or teardown counts once, as failed. So does each new
    report of a sanitizer."""
    yield
    terminal = session.config.pluginmanager.get_plugin("terminalreporter")
    if terminal is None or session.config.option.collectonly:
        return
    reports = [path for path in sorted(SANITIZER_REPORTS.glob("*")) if path.stat().st_mtime >= STARTED]
    for path in reports:
        terminal.write_line(f"FAILED with a sanitizer's report: {path}")
        session.exitstatus = pytest.ExitCode.TESTS_FAILED

    def tests(*outcomes):
        return {report.nodeid for outcome in outcomes for report in terminal.stats.get(outcome, [])}
    failed = tests("failed", "error")
    terminal.write_line(f"{len(tests('passed') - failed)} passed, {len(failed) + len(reports)} failed, "
                        f"{len(tests('skipped') - failed)} skipped")
