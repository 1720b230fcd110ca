"""Debian's Patroni with etcd on the lab's machines, with default timers and one synchronous replica."""
import concurrent.futures
import contextlib
import json
import os
import pathlib
import shlex
from typing import Any, Iterator

from . import machines, trial, writer
from .postgres import AS_OWNER, BIN, FOLLOWED, HOME, PSQL, TIMELINE
from .postgresql import Postgresql
from .service import PASSWORD
from .trial import wait

NEEDS = ("/usr/bin/patroni", "/usr/bin/etcd")


def is_installed() -> bool:
    return all(map(os.path.exists, NEEDS))


def settings(node: Any, c: Any) -> dict[str, Any]:
    return {
        "scope": "lab", "name": node.name,
        "restapi": {"listen": f"{node.cable.host}:8008", "connect_address": f"{node.cable.host}:8008"},
        "etcd3": {"hosts": [f"{n.cable.host}:2379" for n in sorted(c, key=lambda n: n is not node)]},
        "watchdog": {"mode": "off"},
        "bootstrap": {
            "dcs": {"synchronous_mode": True,
                    "postgresql": {"use_pg_rewind": True, "parameters": {"wal_keep_size": "1GB"}}},
            "initdb": [{"locale": "C"}],
            "pg_hba": ["local all all peer", "local replication all peer", "host all all samenet scram-sha-256",
                       "host replication all samenet scram-sha-256"]},
        "postgresql": {
            "listen": "*:5432", "connect_address": f"{node.cable.host}:5432", "use_unix_socket": True,
            "use_unix_socket_repl": True, "data_dir": f"{HOME}/data", "bin_dir": BIN,
            "parameters": {"unix_socket_directories": "/run/postgresql"},
            "authentication": {"superuser": {"username": "postgres", "password": PASSWORD},
                               "replication": {"username": "postgres", "password": PASSWORD}}}}


def program(node: Any, c: Any) -> list[str]:
    peer, client = f"http://{node.cable.host}:2380", f"http://{node.cable.host}:2379"
    etcd = ["etcd", "--name", node.name, "--data-dir", f"{HOME}/etcd", "--listen-peer-urls", peer,
            "--initial-advertise-peer-urls", peer, "--listen-client-urls", client, "--advertise-client-urls", client,
            "--initial-cluster", ",".join(f"{n.name}=http://{n.cable.host}:2380" for n in c)]
    return [*machines.launcher(node.folder), *AS_OWNER, "sh", "-c",
            f"cd {HOME}; {shlex.join(etcd)} & HOME={HOME} exec patroni patroni.json"]


class Patroni(Postgresql):
    """It has no virtual IP. The client tries all nodes at once, which is faster than any proxy."""

    def __init__(self, c: Any) -> None:
        super().__init__()
        self.c = c
        self.pool = concurrent.futures.ThreadPoolExecutor(max_workers=100)

    def write(self, number: int) -> bool:
        def attempt(node: Any) -> bool:
            where = (f"host={node.cable.host} user=client password={PASSWORD} dbname=postgres sslmode=disable "
                     "gssencmode=disable tcp_user_timeout=1000")
            return machines.answer(*PSQL, where, f"--command=INSERT INTO written VALUES ({number})",
                                   patience=writer.PATIENCE) is not None

        attempts = [self.pool.submit(attempt, n) for n in self.c.up()]
        return any(each.result() for each in concurrent.futures.as_completed(attempts))

    def primary(self) -> Any:
        return wait("there is a primary", lambda: [n for n in self.c.up() if self.is_only_primary(n)])[0]

    def is_whole(self, nodes: list[Any]) -> bool:
        primary = self.primary()
        states = self.ask(primary, "SELECT sync_state FROM pg_stat_replication WHERE state = 'streaming' ORDER BY 1")
        listed = machines.answer("patronictl", "-c", str(machines.disk(primary, f"{HOME}/patroni.json")), "list")
        return (states == ["async", "sync"] and "Sync Standby" in str(listed)
                and all(self.ask(n, FOLLOWED) == self.ask(primary, TIMELINE) for n in nodes if n is not primary))

    def switch_over(self) -> None:
        primary = self.primary()
        waited_for = "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'"
        candidate, = self.ask(primary, waited_for) or []
        machines.say("patronictl", "-c", str(machines.disk(primary, f"{HOME}/patroni.json")), "switchover", "--force",
                     "--leader", primary.name, "--candidate", candidate)


@contextlib.contextmanager
def running(programs: pathlib.Path, scale: int) -> Iterator[Patroni]:
    with trial.lab(programs, []) as c:
        machines.install(c, {HOME: "postgres"})
        for n in c:
            machines.disk(n, f"{HOME}/patroni.json").write_text(json.dumps(settings(n, c)))
            n.machine.program = program(n, c)
            n.machine.boot()
        service = Patroni(c)
        service.scale = scale
        wait("Patroni has its replicas", lambda: service.is_whole(list(c)))
        service.fill(service.primary())
        yield service
