"""The daemon completes a request, and says what blocks it, what it replaces and what it alone causes."""
import contextlib
import pathlib
import socket
import socketserver
import struct
import threading
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any

import pytest

from access_rights import GROUP, as_nobody, formed
from catalog import add_strip, append_to_config, ok
from dry_runs import form_services
from lab.machine import can_change_user
from operator_orders import at_terminal
from project import TROUPE
from real_nodes import Cluster, cluster_run


def warnings(answer: Any, kind: str) -> list[str]:
    assert answer.status == 0, answer
    return [each["text"] for each in answer.json.get("warnings", []) if each["kind"] == kind]


def requests(c: Cluster) -> list[tuple[str, str, str]]:
    return [(d["kind"], d["subject"], d.get("to") or d.get("node") or d["role"])
            for d in ok(c, "status", "--json").json["cluster"]["directives"]]


def node_of(c: Cluster, resource: str, role: str = "started") -> str:
    holders = c["n1"].status()["cluster"]["holders"]
    (node,) = (h["node"] for h in holders if (h["resource"], h["role"]) == (resource, role))
    return str(node)


@contextlib.contextmanager
def counting(control: pathlib.Path) -> Iterator[tuple[pathlib.Path, list[bytes]]]:
    """A socket that passes each request on to the daemon, and the list of these requests."""
    seen: list[bytes] = []

    def frame(stream: Any) -> bytes:
        head = stream.read(4)
        return bytes(head + stream.read(struct.unpack("<I", head)[0]))

    class Relay(socketserver.StreamRequestHandler):
        def handle(self) -> None:
            seen.append(frame(self.rfile))
            with socket.socket(socket.AF_UNIX) as daemon:
                daemon.connect(str(control))
                daemon.sendall(seen[-1])
                self.wfile.write(frame(daemon.makefile("rb")))

    path = control.with_name("counted.sock")
    with socketserver.UnixStreamServer(str(path), Relay) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield path, seen
        finally:
            server.shutdown()
            path.unlink()


def test_the_daemon_completes_a_request_in_one_exchange(c: Cluster) -> None:
    form_services(c)
    ok(c, "set", "resource.db.target", "stopped", "--yes", "--settle")
    web = node_of(c, "fs")
    for words in (["start", "db"], ["move", "web"], ["ban", "mail"]):
        mail = node_of(c, "mail")
        with counting(c["n2"].control) as (path, seen):
            done = cluster_run(TROUPE, *words, "--no-settle", "--socket", path)
        assert (done.status, len(seen)) == (0, 1), (words, done)
        ok(c, "wait")
    assert node_of(c, "fs") != web and node_of(c, "mail") != mail
    assert sorted(requests(c)) == [("ban", "mail", mail), ("move", "web", node_of(c, "fs")),
                                   ("target role", "db", "promoted")]
    with counting(c["n2"].control) as (path, seen):
        assert at_terminal(SimpleNamespace(control=path), "standby", mail, "--no-settle")[0] == 0
    assert len(seen) == 2  # the dry run and the request


def test_several_names_move_to_the_nodes_of_their_dry_run(c: Cluster) -> None:
    form_services(c)
    source = node_of(c, "db", "promoted")
    ok(c, "move", "db,vip", "--settle")
    target = node_of(c, "db", "promoted")
    assert target != source
    assert requests(c) == [("move", "db", target), ("move", "vip", target)]


def test_a_request_that_cannot_be_completed_is_not_logged(c: Cluster) -> None:
    form_services(c)
    ok(c, "stop", "mail")
    ok(c, "maintenance", "on", "web")
    before = ok(c, "history", "--json").json
    for words, kind, text in ((["move", "nx"], "unknown-resource", "there is no resource or group 'nx'"),
                              (["ban", "mail"], "cannot-move", "mail is not running. Name a node."),
                              (["ban", "cache"], "cannot-move", "cache is running on 3 nodes. Name a node."),
                              (["move", "web"], "cannot-move", "cannot move web: web is in maintenance."),
                              (["move", "cache", "n2"], "cannot-move", "refused: cache is a clone that already has")):
        for mode in ([], ["--dry-run"]):
            refused = c["n1"].troupe(*words, *mode, "--json")
            assert (refused.status, refused.json["kind"]) == (1, kind) and text in refused.json["error"], refused
    assert ok(c, "history", "--json").json == before


def test_a_blocked_request_names_its_obstacle(c: Cluster) -> None:
    form_services(c)
    ok(c, "standby", "n3", "--settle")
    ok(c, "move", "web", "n1", "--settle")
    append_to_config(c, '[[location]]\nresource = "web"\nnode = "n2"\nscore = "-infinity"\n')
    assert "warnings" not in ok(c, "move", "mail", "n2", "--dry-run", "--json").json
    in_standby = "cannot move web yet: n3 is in standby. Run `troupe unstandby n3`"
    assert in_standby in ok(c, "move", "web", "n3", "--dry-run").err

    def obstacles(*words: str) -> list[str]:
        tried = warnings(c["n1"].troupe(*words, "--dry-run", "--json"), "request-blocked")
        assert warnings(c["n1"].troupe(*words, "--no-settle", "--json"), "request-blocked") == tried
        return tried

    assert obstacles("move", "web", "n2") == [
        "cannot move web yet: a constraint or a failure keeps it off n2. Run `troupe why web`"]
    assert obstacles("move", "web", "n3") == [in_standby]
    ok(c, "ticket", "revoke", "post", "--yes")
    assert obstacles("start", "mail") == ["cannot start mail yet: ticket post is not granted"]
    ok(c, "maintenance", "on", "web")
    in_maintenance = "web is in maintenance. Run `troupe maintenance off web`"
    assert obstacles("stop", "app") == [f"cannot stop app yet: {in_maintenance}"]
    assert obstacles("standby", "n1") == [f"cannot drain n1 yet: {in_maintenance}"]
    assert obstacles("standby", "n3") == []


def test_a_dry_run_omits_what_happens_anyway(c: Cluster) -> None:
    form_services(c)
    add_strip(c, 1, 2, 3)
    ok(c, "ban", "cache", "n3", "--settle")
    ok(c, "ban", "db", "n3", "--settle")
    ok(c, "move", "mail", "n3", "--settle")
    ok(c, "move", "web", "n1", "--settle")
    ok(c, "set", "cluster.tolerate", "2s", "--yes", "--settle")
    c["n3"].kill()
    confirmation = ("fence", "n3", "--confirmed-off", "--reason", "checked")
    c.wait("n3 is unclean", lambda: c["n1"].troupe(*confirmation, "--dry-run").status == 0)

    def steps(plan: Any) -> list[tuple[str, str]]:
        return [(s["action"] or s["kind"], s["resource"] or s["node"]) for s in plan["steps"] if s["kind"] != "place"]

    def effect(*words: str) -> list[tuple[str, str]]:
        return steps(ok(c, *words, "--dry-run", "--yes", "--json").json["plan"])

    assert ("fence", "n3") in steps(c["n1"].troupe("plan", "--json").json)
    assert effect("stop", "app") == [("stop", "app")]
    assert effect("restart", "app") == [("stop", "app"), ("start", "app")]
    assert effect("maintenance", "on", "web") == []
    assert ok(c, "stop", "app", "--dry-run", "--json").json["plan"]["steps"][0]["wave"] == 1
    assert ("start", "mail") in effect(*confirmation)


@pytest.mark.skipif(not can_change_user(), reason="needs root, to become another user")
def test_a_request_names_the_one_that_it_replaces(c: Cluster) -> None:
    formed(c, f'[access]\nstandby = ["%{GROUP}"]\n')
    n1 = c["n1"]

    def replaced(*words: str) -> list[str]:
        tried = warnings(n1.troupe(*words, "--dry-run", "--json"), "replaces-request")
        assert warnings(n1.troupe(*words, "--json"), "replaces-request") == tried
        return tried

    assert as_nobody(n1, "standby", "n2", "--reason", "new disk").status == 0
    assert replaced("standby", "n3") == []
    status, seen = at_terminal(n1, "standby", "n2", types="no\n")
    assert status == 1 and "by nobody for n2 (reason: new disk)" in seen, seen
    assert replaced("standby", "n2", "--reason", "fan") == [
        "this replaces the standby request by nobody for n2 (reason: new disk)"]
    assert replaced("standby", "n2", "--reason", "fan") == []
    assert replaced("standby", "n2") == ["this replaces the standby request by root for n2 (reason: fan)"]
