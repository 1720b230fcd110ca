"""The parts of the release check, and their steps."""
import dataclasses
import fnmatch
import re
import subprocess
from collections.abc import Callable
from pathlib import PurePath

from .step import HOUR, MINUTE, Step
from .tree import Tree

LAST_RELEASE = "d214545"
LAST_RELEASE_LEVEL = 12
UPGRADES = ("rolling_upgrade", "upgrade_*")  # files in tests/install
UPGRADES_BY_DEFAULT = ("rolling_upgrade", "upgrade_addresses", "upgrade_import", "upgrade_operations")

# The steps that run without --all. They must cover every part, in about three hours on two cores with their builds.
DEFAULT = (
    "sanitizers/unit/agents", "sanitizers/unit/conf", "sanitizers/unit/messages", "sanitizers/unit/transport",
    "sanitizers/machines/whole_cluster",
    "fuzzers/join",
    "platforms/*",
    "model/even_split",
    "debian13/demo",
    "packages/portable_contents/*", "packages/first_cluster/*",
    *(f"upgrade/{file}/*" for file in UPGRADES_BY_DEFAULT),
    "takeover/round_trip/test_takeover_failover_and_handback",
    "services/postgresql", "services/migration/move",
    "openstack/power",
    "kernels/scsi",
    "torture/seed-1",
)

SERVICES = ("web", "galera", "postgresql", "pgsql", "paf", "mariadb", "redis", "rabbitmq", "rabbitmq-mirrored",
            "examples")
MIGRATIONS = ("move", "unreachable", "power", "group")
OPENSTACK_FAULTS = ("power", "kill", "hang", "standby", "outage")
STORAGE_STORIES = ("scsi", "gfs2", "drbd", "watchdog")
FUZZ_SECONDS = 300
TORTURE_SEEDS, TORTURE_MINUTES = (1, 2, 3, 4), 5
# The sanitizers find nothing in these: they check text and scripts, or pytest does not collect them.
NOT_SANITIZED = ("tests/doc_links.py", "tests/even_split_model.py", "tests/source_rules.py", "tests/suite_plugin*.py",
                 "tests/release_check_test.py", "tests/install/tools_help.py", "tests/install/repository_tool.py",
                 "tests/bench/*", "tests/migration/*", "tests/model/*", "tests/services/*", "tests/storage/*",
                 "tests/wording.py", "tests/install/prerequisites.py", "tests/install/container.py")
# Sweeps and planted bugs test the judges, and would take hours under the sanitizers.
SEED_FILES, FEW_SEEDS = "tests/simulated/*_seeds.py", ("-m", "not slow", "-k", "test_seed or test_draw")


def is_default(step: Step) -> bool:
    return any(fnmatch.fnmatch(step.name, pattern) for pattern in DEFAULT)


def build(name: str, command: str, *needs: Step, shares: str = "") -> Step:
    return Step(f"builds/{name}", tuple(command.split()), 4 * HOUR, needs=needs, counts_tests=False, shares=shares)


def in_turn(shares: str, steps: list[Step]) -> list[Step]:
    return [dataclasses.replace(step, shares=shares) for step in steps]


TOOLS = build("tools", "tools/install-packages tools/dev/packages-tests tools/dev/packages-tests-optional "
                       "tools/dev/packages-repository tools/dev/packages-release")
BUILD = build("programs", "tools/build --programs", TOOLS, shares="build")
TESTS = build("tests", "tools/build", TOOLS, shares="build")
SANITIZED = build("sanitized", "tools/build --sanitized --programs", TOOLS, shares="sanitized")
SANITIZED_TESTS = build("sanitized-tests", "tools/build --sanitized", TOOLS, shares="sanitized")
PACKAGES = build("packages", "tools/package --built build", BUILD, shares="packages")
RELEASED = build(LAST_RELEASE, f"tools/build-release {LAST_RELEASE}")
RELEASED_PACKAGES = build(f"{LAST_RELEASE}-packages", f"tools/build-release --packages {LAST_RELEASE}", RELEASED,
                          shares="packages")
TRIXIE = build("trixie", "tools/other-release trixie tools/build --programs", shares="trixie")
TRIXIE_TESTS = build("trixie-tests", "tools/other-release trixie tools/build", shares="trixie")
TRIXIE_PACKAGES = build("trixie-packages", "tools/package --release trixie --built build", TRIXIE, shares="trixie")


def pytest(*arguments: str, variables: tuple[str, ...] = ()) -> tuple[str, ...]:
    """An expected failure counts as a failure."""
    return ("env", "MALLOC_PERTURB_=165", *variables, "pytest-3", "-q", "--runxfail", *arguments)


def test_names(tree: Tree, file: str) -> list[str]:
    return re.findall(r"^(?:def|class) ([Tt]est\w+)", tree.text(file), re.MULTILINE)


def each_test(tree: Tree, part: str, pattern: str, *needs: Step) -> list[Step]:
    """One step for each test function in the matching files."""
    return [Step(f"{part}/{PurePath(file).stem}/{name}", pytest("--manual", f"{file}::{name}"), 90 * MINUTE, needs)
            for file in sorted(tree.matching(pattern)) for name in test_names(tree, file)]


def skipped_from_last_release(tree: Tree) -> list[str]:
    """Upgrade tests that need a higher level than the last release has."""
    if f"known_level = {LAST_RELEASE_LEVEL};" not in tree.text("messages/level.hpp"):
        return []
    tests = ["rolling_upgrade.py::test_power_cut_during_raise_level",
             "upgrade_operations.py::test_unfinished_work_continues_after_raise_level"]
    return [f"tests/install/{test}" for test in tests]


def script(name: str, command: str, limit: int) -> Step:
    return Step(name, tuple(command.split()), limit, (BUILD,))


def sanitizers(tree: Tree) -> list[Step]:
    def step(name: str, selection: tuple[str, ...], needs: tuple[Step, ...]) -> Step:
        command = pytest("-n", "auto", "--timeout=5400", *selection, variables=("TROUPE_BUILD=build-sanitized",))
        return Step(f"sanitizers/{name}", command, 4 * HOUR, (SANITIZED, *needs))

    steps = [step(f"unit/{top}", ("tests/unit.py", f"--name=[{top}/"), (SANITIZED_TESTS,))
             for top in sorted({file.partition("/")[0] for file in tree.matching("*.test.cpp")})]
    for file in sorted(tree.matching("tests/*.py") - tree.matching("tests/unit.py", *NOT_SANITIZED)):
        if test_names(tree, file) and not re.search(r"^pytestmark = \[?\s*pytest.mark.manual", tree.text(file), re.M):
            needs = (RELEASED,) if "upgrade" in file else ()
            selection = (file, *FEW_SEEDS) if file in tree.matching(SEED_FILES) else (file,)
            selection += tuple(f"--deselect={test}" for test in skipped_from_last_release(tree) if file in test)
            steps.append(step(file.removeprefix("tests/").removesuffix(".py"), selection, needs))
    return steps


def fuzzers(tree: Tree) -> list[Step]:
    names = subprocess.check_output([tree.root / "tools/fuzz", "--list"], text=True).split()
    return [Step(f"fuzzers/{name}", ("tools/fuzz", name, "--seconds", str(FUZZ_SECONDS)), 3 * HOUR,  # with its build
                 counts_tests=False, shares="build-fuzz")
            for name in names]


def platforms(tree: Tree) -> list[Step]:
    return [*(Step(f"platforms/{name}", ("tools/test-platforms", name), 2 * HOUR, (TOOLS,), counts_tests=False)
              for name in ("arm64", "clang")),
            Step("platforms/container", ("tools/as-container", "tools/test"), HOUR, (TESTS,), may_skip=True,
                 shares="build")]


def model(tree: Tree) -> list[Step]:
    return [Step("model/even_split", ("tests/model/check.py", "--full"), HOUR, (TOOLS,))]


def debian13(tree: Tree) -> list[Step]:
    def inside(name: str, *command: str, needs: Step = TRIXIE_TESTS, counts_tests: bool = True) -> Step:
        return Step(f"debian13/{name}", ("tools/other-release", "trixie", *command), HOUR, (needs,), counts_tests)

    first_cluster = pytest("--manual", "tests/install/first_cluster.py",
                           variables=("TROUPE_RELEASE=trixie", "TROUPE_PACKAGES=build-package-trixie"))
    return in_turn("trixie", [inside("demo", "tools/demo", needs=TRIXIE, counts_tests=False),
                              inside("unit", "tools/test", "tests/unit.py", "--", "-m", "not slow"),
                              inside("cluster", "tools/test", "tests/machines/whole_cluster.py"),
                              Step("debian13/first_cluster", first_cluster, 90 * MINUTE, (TOOLS, TRIXIE_PACKAGES))])


def packages(tree: Tree) -> list[Step]:
    on_this_machine = "tests/install/packages.py"  # its tests depend on each other
    steps = [Step("packages/this_machine", pytest("--manual", on_this_machine), 30 * MINUTE, (PACKAGES,))]
    for name in ("portable_contents", "package_lifecycle", "repositories", "firewall_and_selinux", "ansible_role",
                 "first_cluster", "haproxy_pair", "api_service", "oldest_glibc"):
        steps += each_test(tree, "packages", f"tests/install/{name}.py", PACKAGES)
    steps += each_test(tree, "packages", "tests/install/unit_gates_on_debian.py", BUILD, RELEASED)
    return in_turn("packages", steps)


def upgrade(tree: Tree) -> list[Step]:
    steps = [step for file in UPGRADES
             for step in each_test(tree, "upgrade", f"tests/install/{file}.py", BUILD, RELEASED)]
    steps += in_turn("packages",
                     each_test(tree, "upgrade", "tests/install/apt_upgrade.py", PACKAGES, RELEASED_PACKAGES))
    skipped = set(skipped_from_last_release(tree))
    return [step for step in steps if skipped.isdisjoint(step.command)]


def takeover(tree: Tree) -> list[Step]:
    return each_test(tree, "takeover", "tests/takeover/*.py", BUILD)


def services(tree: Tree) -> list[Step]:
    return [*(script(f"services/{name}", f"tools/test-services --alone {name}", HOUR) for name in SERVICES),
            *(script(f"services/migration/{name}", f"tools/test-migration {name}", 30 * MINUTE) for name in MIGRATIONS)]


def openstack(tree: Tree) -> list[Step]:
    def fault(name: str, options: str = "") -> Step:
        return script(f"openstack/{name}", f"tools/test-services openstack {name} {options}", 3 * HOUR)

    monitor = "tests/machines/compute_nodes.py"
    return [*in_turn("openstack", [*map(fault, OPENSTACK_FAULTS), fault("evacuate", "--full")]),
            script("openstack/kolla", "tools/test-services kolla", HOUR),
            Step("openstack/masakari", pytest("--manual", "-m", "manual", monitor), 30 * MINUTE, (BUILD,))]


def kernels(tree: Tree) -> list[Step]:
    return [*(script(f"kernels/{story}", f"tools/test-storage {story}", HOUR) for story in STORAGE_STORIES),
            script("kernels/addresses", "tools/test-addresses", HOUR)]


def torture(tree: Tree) -> list[Step]:
    return [script(f"torture/seed-{seed}", f"tools/torture --minutes {TORTURE_MINUTES} --seed {seed}", 30 * MINUTE)
            for seed in TORTURE_SEEDS]


PARTS: dict[str, Callable[[Tree], list[Step]]] = {
    part.__name__: part
    for part in (sanitizers, fuzzers, platforms, model, debian13, packages, upgrade, takeover, services, openstack,
                 kernels, torture)}
