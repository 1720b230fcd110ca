"""The files of conf/examples with the services that they name: each starts, and each of its monitors finds it well.

Nodes, addresses and fence devices are the lab's, and intervals are shorter. Not here is what needs more than a
namespace gives: units of systemd (tests/machines/systemd_units.py), DRBD, disks, virtual machines and containers.
"""
import pathlib
import re
import tempfile
import tomllib
import traceback
from typing import Any, Callable, NamedTuple

from lab import cluster, network

from . import machines, manager, postgres, redis, trial

FOLDER = pathlib.Path(__file__).resolve().parents[2] / "conf/examples"
FASTER = 5  # monitors than the file has them

# In the place of an agent: calls it, and notes what came of a monitor.
LISTENER = """#!/bin/sh
{agent} "$@"
code=$?
[ "$1" = monitor ] && echo "${{OCF_RESOURCE_INSTANCE%:*}} $OCF_RESKEY_CRM_meta_interval $code" >> {log}
exit $code
"""


def debians_apache(c: Any) -> None:
    for n in c:
        machines.say("cp", "-a", "/etc/apache2/.", str(machines.disk(n, "/etc/apache2")))


def database(c: Any) -> None:
    for n in c:
        data = str(machines.disk(n, "/srv/db"))
        machines.say(*postgres.AS_OWNER, f"{postgres.BIN}/initdb", "--no-sync", "--locale=C", "--auth=trust", data)


class Example(NamedTuple):
    file: str
    folders: dict[str, str]
    prepare: Callable[[Any], None]
    here: dict[str, str]         # what is written otherwise in the lab


ALL = [
    Example("cluster.toml", {"/etc/apache2": "root", "/var/log/apache2": "root"}, debians_apache,
            {"10.0.0.": network.Switch.PREFIX}),
    Example("redis.toml", redis.Redis.folders, lambda c: redis.Redis().prepare(c), {"10.0.1.": network.Switch.PREFIX}),
    Example("two-nodes.toml", {"/srv": "postgres"}, database, {"/usr/lib/postgresql/15/bin": postgres.BIN}),
]


def resources_of(example: Example) -> str:
    text = re.sub(r" *#.*", "", (FOLDER / example.file).read_text())
    for there, here in example.here.items():
        text = text.replace(there, here)
    text = re.sub(r'interval = "(\d+)s"', lambda m: f'interval = "{int(m[1]) * 1000 // FASTER}ms"', text)
    return "".join(table for table in re.split(r"^(?=\[)", text, flags=re.M)
                   if not re.match(r"\[(cluster\]|node\.|fence\.)", table))


def listen(resources: dict[str, Any], folder: pathlib.Path) -> set[tuple[str, str]]:
    """Which monitors there are: the resource, and the interval in milliseconds."""
    monitors = set()
    (folder / "log").touch()
    for name, r in resources.items():
        path = r["agent"].removeprefix("ocf:").replace(":", "/")
        (folder / path).parent.mkdir(exist_ok=True)
        installed = cluster.AGENTS if path.startswith("troupe/") else "/usr/lib/ocf/resource.d"
        (folder / path).write_text(LISTENER.format(agent=f"{installed}/{path}", log=folder / "log"))
        (folder / path).chmod(0o755)
        for m in r["monitor"] if isinstance(r["monitor"], list) else [r["monitor"]]:
            monitors.add((name, m["interval"].removesuffix("ms")))
    return monitors


def try_one(example: Example, programs: pathlib.Path, agents: pathlib.Path) -> list[str]:
    text = resources_of(example)
    resources = tomllib.loads(text)["resource"]
    monitors = listen(resources, agents)
    with trial.lab(programs, [str(agents)]) as c:
        machines.install(c, example.folders)
        example.prepare(c)
        manager.Troupe(c).form(text)

        def all_have_looked() -> bool:
            failures = c["n1"].says()["cluster"]["failures"]
            assert not failures, failures
            told = [line.split() for line in (agents / "log").read_text().splitlines()]
            looked = {(name, interval): code for name, interval, code in told if interval != "0"}
            assert set(looked.values()) <= {"0", "8"}, looked  # running, or promoted
            return monitors <= set(looked) and set(c.holders() or {}) == set(resources)

        trial.wait("all run, and each monitor has looked", all_have_looked)
    return list(resources)


def runs(example: Example, programs: pathlib.Path) -> bool:
    try:
        with tempfile.TemporaryDirectory(prefix="troupe-agents-") as agents:
            print(f"  {example.file:20} {', '.join(try_one(example, programs, pathlib.Path(agents)))}", flush=True)
            return True
    except AssertionError:
        print(f"  {example.file}: {traceback.format_exc()}", flush=True)
        return False
