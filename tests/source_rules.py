"""Rules of the source that no compiler checks. Each is a pattern, where it holds, and why."""
import pathlib
import re
import subprocess

import pytest

from project import BUILD, SOURCE

ROOMS = ("messages", "conf", "transport", "agents", "actors", "tools")
# (name, pattern, path prefixes where it must not occur, path prefixes that are exempt, reason)
RULES = [
    ("one clock", r"(steady|system|high_resolution)_clock::now|\bclock_gettime\b|\bgettimeofday\b|\btime\(nullptr\)",
     ROOMS, ("transport/loop/", "actors/env/posix", "tools/pacemaker/simulate/simulate_main",
             "tools/client/settle/poll.cpp", "tools/agent_call/clock.cpp"),
     "time is handed in; only env's real side reads a clock"),
    ("own random numbers", r"std::(uniform_|normal_|bernoulli_)|std::random_device|std::mt19937|\brandombytes_",
     ROOMS, ("actors/env/posix",), "a seed must replay to the byte; secrets come from env.entropy"),
    ("ordered iteration", r"std::unordered_(map|set|multimap|multiset)",
     ("messages", "conf", "transport", "actors"), (), "iteration order would leak into decisions and traces"),
    ("no waiting", r"\bsleep_for\b|\bsleep_until\b|\busleep\(|\bnanosleep\(|\bsleep\(",
     ROOMS, ("tools/agent_commands/", "tools/client/settle/poll.cpp", "tools/agent_call/clock.cpp"),
     "a handler must not block; only a command-line program may sleep"),
    ("no thread of its own", r"spawn<[^>]*detached|blocking_actor|\bscoped_actor\b|\baout\(",
     ("actors", "transport", "agents"), (), "such actors run outside of the simulator's scheduler"),
    ("level checks name a feature",
     r"\blevel_of_\w|(\b|_)level_? (<|>=) \d|(\b|_)level_? (<=|>) [2-9]|constitution\(\)\.level [=!]= \d",
     ROOMS, (), "use has(feature::NAME), with a feature from messages/level.hpp"),
    ("one way to spawn", r"\bposix_spawnp?\(", ROOMS, ("tools/client/child_process.cpp",),
     "client programs call spawn_child(); the daemon uses agents/runner"),
    ("no .await", r"\)\s*\.await\(", ("actors",), ("actors/threads/offload.cpp",),
     "an actor in .await is immune to kill; offload() needs that, and its work is bounded"),
    ("old encodings", r'#include\s*("messages/migrate/|<level_8_)', ROOMS + ("tests",),
     ("messages/migrate/", "messages/config/config_codec.cpp", "messages/command/command_codec.cpp",
      "messages/command/genesis_codec.cpp", "messages/frozen/", "tools/migrate/"),
     "only the codec entry points and the importer know the encodings of levels up to 8"),
    ("actors know no old data", r'#include\s*("(messages|tools)/migrate/|<level_8_)', ("actors",), (),
     "trouped passes the importer to node_main as an interface"),
    ("cores know no CAF", r'#include\s*[<"]caf/', ("messages", "conf", "transport", "agents"), (),
     "CAF stays in actors/ and in the simulator"),
    ("one way to hold a message", r'#include\s*[<"]caf/(all|make_message|message|send|event_based_actor)\.hpp',
     ROOMS + ("tests",), ("actors/env/caf.hpp",), "actors/env/caf.hpp says why"),
]
# Decision code that may read the orders and colocations as they are written.
READS_CONSTRAINTS = (
    "messages/config/model.cpp",
    # They measure, compare, validate or copy a configuration.
    "actors/cluster/large.hpp", "actors/cluster/stop_order/earlier_orders.cpp", "actors/cluster/rules/rules_versions.cpp",
    "actors/cluster/rules/soundness.cpp", "actors/console/inquiry/excerpt.cpp", "actors/scheduler/native/parts.cpp",
    "actors/scheduler/native/best_case.cpp", "actors/scheduler/native/random_cluster.hpp",
    # Its text_of() prints a constraint as it is written.
    "actors/scheduler/native/hard_rules.cpp",
    # The engine has its own colocations, and these files translate to and from them.
    "actors/scheduler/engine/", "actors/scheduler/native/placement_facts.cpp", "actors/scheduler/native/node_facts.cpp",
    "actors/scheduler/native/explain.cpp")
# A room includes only from itself and from the rooms below it.
BELOW = {
    "messages": {"messages"},
    "conf": {"conf", "messages"},
    "transport": {"transport", "messages"},
    "agents": {"agents", "messages", "conf", "transport/loop"},
    "actors": {"actors", "agents", "transport", "messages", "conf"},
}
# The folders of actors/, the lowest first: one includes only from itself and from those before it.
LAYERS = ("env", "watching", "threads", "history", "links", "consensus", "cluster", "attributes", "detector",
          "fencing", "address", "resource", "watchdog", "tracking", "scheduler", "supervisor", "diagnosis", "alerts",
          "operations", "node", "console")


# All that knows Pacemaker is in one room, which only these use: the daemon and the simulator do without.
PACEMAKER = "tools/pacemaker/"
USES_PACEMAKER = (PACEMAKER, "tools/troupe/commands/simulate.cpp", "tools/troupe/commands/import_cib.cpp", "tests/fuzz/",
                  "tools/troupe/takeover/", "tools/agent_commands/views/")


def sources(root):
    for room in ROOMS + ("tests",):
        for path in sorted((root / room).rglob("*")):
            if path.suffix in (".hpp", ".cpp"):
                yield path.relative_to(root)


def above(path, included):
    return LAYERS.index(included.split("/")[1]) > LAYERS.index(path.parts[1])


# Of the timers that `troupe timers` prints: those that nobody under actors/ reads.
def idle_timers(texts):
    header = "\n".join(texts[pathlib.Path("conf/timers.hpp")])
    declared = re.search(r"struct timers \{(.*?)\n\n", header, re.DOTALL)[1]
    names = [n for line in re.findall(r"duration ([\w, ]+);", declared) for n in re.split(r", *", line)]
    actors = "\n".join("\n".join(t) for p, t in texts.items() if p.parts[0] == "actors" and ".test." not in p.name)
    kept = {"brake_window"}  # the kernel's own: what the log means does not hang on a table
    return [f"conf/timers.hpp: {n} is printed, and nothing waits by it" for n in names
            if n not in kept and not re.search(rf"(\.|->){n}\b", actors)]


@pytest.fixture(scope="module")
def texts():
    return {p: (SOURCE / p).read_text(encoding="utf-8").splitlines() for p in sources(SOURCE)}


@pytest.mark.parametrize("pattern, where, exempt, reason", [pytest.param(*rule, id=name) for name, *rule in RULES])
def test_pattern(texts, pattern, where, exempt, reason):
    found = []
    for path, lines in texts.items():
        p = path.as_posix()
        if not p.startswith(tuple(w + "/" for w in where)) or (exempt and p.startswith(exempt)):
            continue
        found += [f"{p}:{n}" for n, line in enumerate(lines, 1) if re.search(pattern, line.split("//")[0])]
    assert not found, f"{reason}: {found}"


def test_every_exemption_matches_a_file(texts):
    exempt = [prefix for _, _, _, prefixes, _ in RULES for prefix in prefixes] + [*READS_CONSTRAINTS, *USES_PACEMAKER]
    paths = [path.as_posix() for path in texts]
    assert [prefix for prefix in exempt if not any(path.startswith(prefix) for path in paths)] == []


def test_only_the_newest_level_has_features(texts):
    """The daemon runs its own level and that of the previous release, whose features are unconditional."""
    header = "\n".join(line.split("//")[0] for line in texts[pathlib.Path("messages/level.hpp")])
    known, oldest = (int(re.search(rf"\b{name}_level = (\d+);", header)[1]) for name in ("known", "oldest"))
    assert oldest == known - 1
    listed = re.search(r"enum class feature\b[^{]*\{(.*?)\};", header, re.DOTALL)[1]
    features = [each.strip() for each in listed.split(",") if each.strip()]
    assert [each for each in features if not re.fullmatch(rf"\w+ = {known}", each)] == []


def test_no_directory_is_for_old_levels():
    """Delete the code of an old level. What reads old data belongs in a directory migrate."""
    files = [path.relative_to(SOURCE) for room in ROOMS + ("tests", "docs", "packaging", "debian", "bin")
             for path in (SOURCE / room).rglob("*") if path.is_file()]
    assert [path for path in files if {"compat", "legacy"} & set(path.parent.parts)] == []


def lines_with(pattern, texts, is_chosen):
    return [f"{path}:{n}" for path, lines in texts.items() if is_chosen(path.as_posix())
            for n, line in enumerate(lines, 1) if re.search(pattern, line.split("//")[0])]


def test_decisions_read_constraints_through_the_model(texts):
    def decides(path):
        return (path.startswith(("actors/", "messages/config/", "conf/conflicts/", "tools/client/"))
                and not path.startswith(READS_CONSTRAINTS) and not re.search(r"\.test\.|/testing/|fixture", path))

    assert lines_with(r"(\.|->)(orders|colocations|or_first)\b(?!\()", texts, decides) == []


def test_judges_do_not_use_the_model(texts):
    def judges(path):
        return path.startswith(("tools/sim/judges/", "actors/supervisor/testing/brute_force/",
                                "actors/supervisor/testing/order_judge.hpp"))

    pattern = r"messages/config/(model|ordering|companions)\.hpp|stop_rule\.hpp|\bmodel\(\)\."
    assert lines_with(pattern, texts, judges) == []


def is_product(path):
    return not re.search(r"\.test\.|/testing[/.]", path)


def test_one_place_says_whether_an_instance_serves(texts):
    def explains(path):
        return is_product(path) and path.startswith(
            ("actors/console/", "actors/operations/", "actors/diagnosis/", "actors/supervisor/survival/"))

    assert lines_with(r"(\.|->)healthy\b|\bis_ready\(", texts, explains) == []


def test_judges_do_not_use_the_diagnosis(texts):
    def judges(path):
        return path.startswith(("tools/sim/judges/", "actors/supervisor/testing/brute_force/"))

    assert lines_with(r"actors/diagnosis/|instance_state\b|\bdiagnosis::", texts, judges) == []


def test_clients_only_display(texts):
    def is_client(path):
        return is_product(path) and path.startswith(("tools/client/", "tools/troupe/", "tools/web/", "tools/metrics/"))

    assert lines_with(r'#include "actors/(diagnosis|console/(findings|waits|inquiry))/', texts, is_client) == []


def test_dependencies_point_one_way(texts):
    wrong = []
    for path, lines in texts.items():
        room = path.parts[0]
        for n, line in enumerate(lines, 1):
            m = re.match(r'#include "([^"]+)"', line)
            if m and room in BELOW and not any(m.group(1).startswith(b + "/") for b in BELOW[room]):
                wrong.append(f"{path}:{n}: {room}/ may not include {m.group(1)}")
            if m and room == "actors" and m.group(1).startswith("actors/") and above(path, m.group(1)):
                wrong.append(f"{path}:{n}: {m.group(1)} lies above it")
            if m and m.group(1).startswith(PACEMAKER) and not path.as_posix().startswith(USES_PACEMAKER):
                wrong.append(f"{path}:{n}: only `troupe simulate` and `import-cib` know {m.group(1)}")
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize("header, libraries", [
    ("messages/findings/kinds.hpp", {"status", "console"}),
    ("messages/causes/kinds.hpp",
     {"operation", "status", "console", "client", "command", "operation_command", "sim_command", "server", "web"})])
def test_a_list_that_changes_often_rebuilds_few_libraries(header, libraries):
    listing = subprocess.check_output(["ninja", "-C", BUILD, "-t", "deps"], text=True)
    users = {re.search(r"lib(\w+)\.a", unit)[1] for unit in listing.split("\n\n") if f"/{header}" in unit}
    assert {name for name in users if not name.startswith("test_")} == libraries


def test_headers_have_pragma_once(texts):
    assert [p for p, t in texts.items() if p.suffix == ".hpp" and "#pragma once" not in t] == []


def test_every_finding_kind_has_a_test(texts):
    """A test expects the kind, by its name or its enumerator. A finding that a test only constructs does not count."""
    catalog = "\n".join(texts[pathlib.Path("messages/findings/catalog.cpp")])
    kinds = re.findall(r'^ +\{(\w+), "([\w-]+)"', catalog, re.MULTILINE)
    assert len(kinds) > 100, "the catalog has a new format"
    lines = [line.split("//")[0] for path, text in texts.items() for line in text
             if path.name.endswith(".test.cpp") and path.parts[0] != "messages"]
    lines += [line.split("# ")[0] for path in (SOURCE / "tests").glob("*/*.py")
              for line in path.read_text(encoding="utf-8").splitlines()]
    tests = "\n".join(line for line in lines if "TEST_CASE" not in line)
    expected = set(re.findall(r"(?<!\.kind = )\bfinding_kind::(\w+)", tests))
    for text in re.findall(r'"([^"\n]*)"', tests):
        expected.update(re.findall(r"[\w-]+", text))
    assert [name for kind, name in kinds if kind not in expected and name not in expected] == []


def test_every_timer_is_used(texts):
    assert idle_timers(texts) == []
