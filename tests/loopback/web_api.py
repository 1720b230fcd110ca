"""API tokens and `troupe-web --api`, with real daemons. troupe-web runs as the daemons' user, who may do everything."""
import concurrent.futures
import contextlib
import email.utils
import http.client
import json
import os
import pathlib
import re
import socket
import subprocess
import threading
import time

import jsonschema
import pytest

from api_client import Api, new_token
from lab.cluster import Answer
from lab.events import events
from project import BIN, SOURCE, TROUPE
from real_nodes import DEADLINE
from restricted_nodes import succeeds
from web_client import Stream, Web

RIGHTS = ("standby", "maintenance", "start", "move", "cleanup")
PASSWORD = "only-for-root"
# In this order, each succeeds: (command, arguments, right).
CHANGES = [("standby", ["n3"], "standby"), ("unstandby", ["n3"], "standby"),
           ("maintenance", ["on", "db"], "maintenance"), ("maintenance", ["off", "db"], "maintenance"),
           ("stop", ["db"], "start"), ("start", ["db"], "start"), ("restart", ["db"], "start"),
           ("switchover", ["db"], "move"), ("move", ["db", "n2"], "move"), ("unmove", ["db"], "move"),
           ("ban", ["db", "n3"], "move"), ("unban", ["db"], "move"), ("cleanup", [], "cleanup")]
QUERIES = ["/v1/status", "/v1/history", "/v1/outages", "/v1/availability", "/v1/why/db",
           "/v1/wait", "/v1/operations/1", "/v1/results/1",
           "/v1/resources", "/v1/resources/db", "/v1/openapi.json"]


def agent_text(c):
    """The start of `db` waits while the file `hold` exists, and fails while `broken` exists."""
    return f"""#!/bin/sh
state={c.folder}/db-$OCF_RESKEY_CRM_meta_on_node
case $1 in
meta-data) echo '<resource-agent name="db"><parameters><parameter name="password"/></parameters></resource-agent>' ;;
start) while [ -e {c.folder}/hold ]; do sleep 0.1; done; [ ! -e {c.folder}/broken ] && touch $state ;;
stop) rm -f $state ;;
monitor) [ -e $state ] || exit 7 ;;
esac
"""


@contextlib.contextmanager
def serving(c):
    """The token @ci has every right. For each right, @no-RIGHT has all the others."""
    agent = c.folder / "agents/test/db"
    agent.parent.mkdir(parents=True)
    agent.write_text(agent_text(c))
    agent.chmod(0o755)
    for n in c:
        n.write_config(**{"resource-agents": f'["{c.folder}/agents"]'})
    c.form()
    path = c.config(fencing='"off"')
    with path.open("a") as file:
        file.write(f'[resource.db]\nagent = "ocf:test:db"\nparams = {{ password = "{PASSWORD}" }}\n'
                   'start.timeout = "3m"\n[access]\n')
        for right in RIGHTS:
            file.write(f"{right} = {json.dumps(['@ci', *(f'@no-{other}' for other in RIGHTS if other != right)])}\n")
    succeeds(c["n1"], "apply", path, "--no-agents", "--settle")
    with Web(BIN, c["n1"].control, "--api") as web:
        yield Api(web, new_token(c["n1"], "ci"))


@pytest.fixture
def api(c):
    with serving(c) as served:
        yield served


def refusal(response):
    return response.status, response.json.get("kind")


def token_state(node, name):
    (found,) = [t for t in node.troupe("token", "list", "--json").json["tokens"] if t["name"] == name]
    return found["state"]


def requests_of(node):
    return [e for e in node.troupe("history", "--all", "--requests", "--json").json if e["kind"] != "request_denied"]


def with_token(token, node, *words):
    return Answer(subprocess.run([TROUPE, *map(str, words), "--json", "--socket", node.control], capture_output=True,
                                 text=True, timeout=DEADLINE, env={**os.environ, "TROUPE_API_TOKEN": token}))


def children_of(web):
    found = []
    for task in pathlib.Path(f"/proc/{web.process.pid}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # the thread has ended
            found += (task / "children").read_text().split()
    return found


def test_each_command_needs_its_right_and_the_history_names_the_token(c, api):
    n1 = c["n1"]
    lacking = {right: new_token(n1, f"no-{right}") for right in RIGHTS}
    assert {f"/v1/commands/{name}" for name, _, _ in CHANGES} == {p for p in api.document["paths"] if "commands" in p}
    for name, arguments, right in CHANGES:
        assert f"`access.{right}`" in api.document["paths"][f"/v1/commands/{name}"]["post"]["description"]
        before = requests_of(n1)
        for dry_run in (True, False):
            denied = api.command(name, *arguments, token=lacking[right], dry_run=dry_run)
            assert (name, *refusal(denied)) == (name, 403, "permission-denied"), denied
        tried = api.command(name, *arguments, dry_run=True)
        assert (name, tried.status, tried.json["changed"], tried.json["dry_run"]) == (name, 200, False, True), tried
        assert requests_of(n1) == before
        done = api.command(name, *arguments, **({} if name == "cleanup" else {"reason": "--for a test"}))
        assert (name, done.status) == (name, 200), done
        assert re.fullmatch(r"@ci \(token [0-9a-f]{10}\)", requests_of(n1)[len(before)]["user"])
        assert api.call("/v1/wait").json["settled"] is True
        if name == "switchover":
            ended = api.call(f"/v1/operations/{done.json['operation']}")
            assert (ended.status, ended.json["result"]) == (200, "succeeded")
    first = {e["kind"]: e for e in reversed(api.call("/v1/history?last=1000").json)}
    assert first["standby_on"]["what"] == "standby requested for n3: --for a test"
    assert first["request_denied"]["user"].startswith("@no-standby (token ")
    outages = api.call("/v1/outages?name=db&since=1h").json
    assert outages and outages == n1.troupe("history", "--outages", "--json").json
    (line,) = api.call("/v1/availability?name=db&since=1h").json["services"]
    assert (line["name"], line["outages"], line["unplanned_ms"]) == ("db", len(outages), 0)
    assert api.call("/v1/availability?name=n1").status == 404


def holder_of_db(node):
    (holder,) = [h["node"] for h in node.status()["cluster"]["holders"]]
    return holder


def test_settle_reports_the_effect_of_a_change(c, api):
    n1 = c["n1"]
    assert api.command("maintenance", "on", "db", settle=True).json["settled"] is True
    deferred = api.command("stop", "db", settle=True)
    assert (*refusal(deferred), deferred.json["changed"]) == (409, "not-settled", True)
    assert [w["kind"] for w in deferred.json["warnings"]] == ["request-blocked", "deferred"]
    assert api.command("start", "db", settle=True).status == 200
    assert api.command("maintenance", "off", "db", settle=True).status == 200

    (c.folder / "broken").touch()
    failed = api.command("standby", holder_of_db(n1), settle=True)
    while failed.status == 202:
        failed = api.call(f"/v1/results/{failed.json['subjects']['result']}")
    assert refusal(failed) == (409, "not-settled") and "db" in failed.json["error"]
    assert refusal(api.call("/v1/results/0123")) == (404, "unknown-operation")


@pytest.mark.slow
def test_a_slow_change_is_followed_by_its_id(c, api):
    n1 = c["n1"]
    (c.folder / "hold").touch()
    short_lived = new_token(n1, "ci")
    drained = holder_of_db(n1)
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        drain = pool.submit(api.command, "standby", drained, settle=True)
        c.wait("db has stopped", lambda: not list(c.folder.glob("db-*")))
        starts = [pool.submit(api.command, "start", "db", settle=True, token=t) for t in (short_lived, api.token)]
        c.wait("three commands run", lambda: len(children_of(api.web)) == 3)
        assert refusal(api.command("unstandby", drained, settle=True)) == (503, "busy")
        assert api.call("/v1/status").status == 200
        assert [refusal(each.result()) for each in (drain, *starts)] == 3 * [(202, "still-running")]
    succeeds(n1, "token", "revoke", short_lived)
    c.wait("the command of the revoked token has ended", lambda: len(children_of(api.web)) == 2)
    (c.folder / "hold").unlink()
    path = f"/v1/results/{drain.result().json['subjects']['result']}"
    ended = api.call(path)
    assert (ended.status, ended.json["settled"], ended.json["changed"]) == (200, True, True)
    assert holder_of_db(n1) != drained and api.call(path).json == ended.json


def test_responses_are_those_of_the_commands(c, api):
    n1 = c["n1"]

    def are_equal(path, *words):  # an entry about the clocks may come between the two
        c.wait(f"{path} equals its command", lambda: api.call(path).json == n1.troupe(*words, "--json").json)
    are_equal("/v1/history?last=3", "history", "--last", "3")
    are_equal("/v1/history?name=db", "history", "db")
    are_equal("/v1/why/n2", "why", "n2")
    are_equal("/v1/why/status", "why", "status")
    refused, own = api.command("standby", "nx").json, n1.troupe("standby", "nx", "--json").json
    assert {**refused, "index": 0} == {**own, "index": 0}
    status, own = api.call("/v1/status").json, n1.troupe("status", "--json").json
    assert (list(status), status["cluster"]["members"]) == (list(own), own["cluster"]["members"])

    assert refusal(api.command("standby", "nx")) == (404, "unknown-node")
    assert refusal(api.command("stop", "db", "status")) == (404, "unknown-resource")
    assert refusal(api.call("/v1/operations/99999")) == (404, "unknown-operation")
    assert refusal(api.command("unstandby", "n2")) == (409, "no-directive")
    assert api.command("standby", "n1", "n2", "n3").status == 200
    assert refusal(api.call("/v1/wait?name=db")) == (409, "not-settled")
    unhealthy = api.call("/v1/status")
    assert unhealthy.status == 200 and unhealthy.json["health"] != "ok"

    for schema in api.document["components"]["schemas"].values():
        jsonschema.Draft202012Validator.check_schema(schema)
    reference = (SOURCE / "docs/reference/api.md").read_text()
    for path in api.document["paths"]:
        assert "`" + re.sub(r"\{\w+\}", lambda m: m[0][1:-1].upper(), path.removeprefix("/v1/commands/")) in reference


def test_resources_and_requests_that_expire(c, api):
    n1 = c["n1"]
    for path in ("/v1/resources", "/v1/resources/db"):
        response = api.call(path)
        (db,) = response.json["resources"]
        assert (db["name"], db["state"], db["health"], db["runs_on"]) == ("db", "running", "ok", [holder_of_db(n1)])
        assert PASSWORD not in json.dumps(response.json) and "no_quorum" not in response.json
    assert refusal(api.call("/v1/resources/nx")) == (404, "unknown-resource")

    def requests():
        return {d["kind"]: d["left_ms"] for d in n1.status()["cluster"]["directives"]}
    for name, *arguments in (("standby", "n3"), ("move", "db", "n1"), ("ban", "db", "n2"), ("stop", "db"),
                             ("maintenance", "on")):
        assert api.command(name, *arguments, expires="1h").status == 200
    assert len(requests()) == 5 and all(3_000_000 < left < 3_700_000 for left in requests().values())
    for wrong in ("", "60", "soon", "0s", "--yes", 60):
        assert (wrong, *refusal(api.command("standby", "n2", expires=wrong))) == (wrong, 400, "usage")
    assert refusal(api.command("unstandby", "n3", expires="1h")) == (400, "usage")
    assert api.command("standby", "n3", expires="1s").status == 200
    c.wait("the standby has expired", lambda: "standby" not in requests())


def objects_in(schema):
    if isinstance(schema, dict) and "object" in schema.get("type", ()):
        yield schema
    for part in schema.values() if isinstance(schema, dict) else schema if isinstance(schema, list) else ():
        yield from objects_in(part)


def test_the_server_and_its_document_suit_generated_clients(c):
    """openapi-typescript gives `never` as the type of a field that the schema neither lists nor allows."""
    c.form()
    with Web(BIN, c["n1"].control, "--api") as web:
        api = Api(web, new_token(c["n1"], "ci"))
        schemas, paths = api.document["components"]["schemas"], api.document["paths"]
        assert all(each.get("additionalProperties") for each in objects_in(schemas))
        names = [operation["operationId"] for item in paths.values() for operation in item.values()]
        assert len(names) == len(set(names))

        def types_of(path):
            listed = {p["name"]: p["schema"] for p in paths[path]["get"]["parameters"]}
            return {name: schemas["Name"]["type"] if "$ref" in s else s["type"] for name, s in listed.items()}
        subjects = schemas["Refusal"]["properties"]["subjects"]["properties"]
        assert subjects["result"]["type"] == types_of("/v1/results/{id}")["id"]
        assert subjects["operation"]["type"] == types_of("/v1/operations/{id}")["id"] == "integer"
        assert types_of("/v1/history")["last"] == "integer"

        def exchange(request_line):
            with socket.create_connection(("127.0.0.1", web.port), DEADLINE) as connection:
                connection.sendall(f"{request_line} HTTP/1.1\r\nHost: localhost\r\n"
                                   f"Authorization: Bearer {api.token}\r\n\r\n".encode())
                head, _, body = connection.makefile("rb").read().decode().partition("\r\n\r\n")
            sent = email.utils.parsedate_to_datetime(re.search(r"\nDate: (\w{3}, .* GMT)\r", head)[1])
            assert abs(sent.timestamp() - time.time()) < DEADLINE
            return int(head.split()[1]), body
        for path in ("/v1/status", "/v1/openapi.json", "/live", "/"):
            assert (path, *exchange(f"HEAD {path}")) == (path, 200, "")
        assert exchange("HEAD /v1/commands/cleanup") == (405, "")
        status, body = exchange(f"GET http://127.0.0.1:{web.port}/v1/history?last=1")
        assert (status, len(json.loads(body))) == (200, 1)
        assert exchange(f"GET http://other.example:{web.port}/v1/status")[0] == 421


@pytest.mark.slow
def test_reads_do_not_starve_changes(c, api):
    done, statuses = threading.Event(), []

    def poll():
        while not done.is_set():
            statuses.append(api.send("GET", "/v1/status", None, api.token).status)
    with concurrent.futures.ThreadPoolExecutor(50) as pool:
        polls = [pool.submit(poll) for _ in range(50)]
        try:
            c.wait("the queue of reads is full", lambda: 503 in statuses)
            changes = [api.command(name, "n3") for name in 3 * ["standby", "unstandby"]]
        finally:
            done.set()
        for each in polls:
            each.result()
    assert [refusal(each) for each in changes] == 6 * [(200, None)]


def test_no_route_answers_without_a_valid_token(c, api):
    n1 = c["n1"]
    expired, revoked = new_token(n1, "old", "--ttl", "1s"), new_token(n1, "ci")
    join = n1.troupe("token", "create", "--json").json["token"]
    succeeds(n1, "token", "revoke", revoked)
    c.wait("the token expires", lambda: token_state(n1, "old") == "expired")
    before = requests_of(n1)
    for token in (None, "", api.token[:-1] + "x", api.token + "0" * 4000, expired, revoked, join):
        responses = [api.call(path, token=token) for path in QUERIES]
        responses += [api.command(name, *arguments, token=token) for name, arguments, _ in CHANGES]
        responses.append(api.send("GET", "/live", None, token))
        assert {(*refusal(r), r.headers["WWW-Authenticate"]) for r in responses} == {(401, "invalid-token", "Bearer")}
        if token is not None:  # the daemon does not rely on troupe-web
            assert with_token(token, n1, "standby", "n2").json["kind"] == "invalid-token"
    assert requests_of(n1) == before
    assert api.web.status("/") == api.web.status("/main.js") == 200
    assert api.web.status("/v1/resources/db/running") in (200, 503)
    assert api.call("/v1/status", Host="other.example").status == 421
    assert api.call("/v1/status", **{"Sec-Fetch-Site": "cross-site"}).status == 403
    refused = Answer(subprocess.run([TROUPE, "join", api.token, "--directory", c.folder / "n4", "--json"],
                                    capture_output=True, text=True, timeout=DEADLINE))
    assert refused.status != 0 and "this is an API token" in refused.json["error"], refused


def test_a_token_replaces_the_rights_of_root(c, api):
    n1 = c["n1"]
    assert PASSWORD in n1.troupe("config").out
    masked = with_token(api.token, n1, "config")
    assert masked.status == 0 and "password" in masked.out and PASSWORD not in masked.out
    for words in (["fence", "n2"], ["attribute", "set", "n1", "a", "1"], ["backup", c.folder / "backup"],
                  ["apply", c.config(fencing='"off"'), "--no-agents"], ["token", "create", "--api", "more"], ["leave"]):
        assert (words, with_token(api.token, n1, *words).json.get("kind")) == (words, "permission-denied")
    for key in ("access.fence", "access.attributes"):
        refused = n1.troupe("set", f"{key}=@ci")
        assert refused.status != 0 and "an API token cannot have this right" in str(refused), refused
    for words in (["--api", "ci", "--ttl", "366d"], ["--ttl", "8d"], ["--api", "ci", "--witness"], ["--api", "@ci"]):
        assert (words, n1.troupe("token", "create", *words).status) == (words, 2)
    new_token(n1, "year", "--ttl", "365d")
    assert re.search(r"valid +36[45]d +api @year", n1.troupe("token", "list").out)
    succeeds(n1, "set", "access.standby=alice")
    assert refusal(api.command("standby", "n2")) == (403, "permission-denied")
    n1.kill()
    assert refusal(api.call("/v1/status")) == (503, "unreachable")
    n1.start()
    c.wait("the token is valid after a restart", lambda: api.call("/v1/status").status == 200)


@pytest.mark.parametrize("ending", ["revoked", pytest.param("expired", marks=pytest.mark.slow)])
def test_open_streams_end_with_their_token(c, api, ending):
    token = new_token(c["n1"], "viewer", "--ttl", "1h" if ending == "revoked" else "10s")
    watch = subprocess.Popen([TROUPE, "status", "--follow", "--json", "--socket", c["n1"].control], text=True,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                             env={**os.environ, "TROUPE_API_TOKEN": token})
    try:
        with (api.web.ask("/live", Authorization=f"Bearer {token}") as ended,
              api.web.ask("/live", Authorization=f"Bearer {api.token}") as kept):
            stream = Stream(ended)
            stream.await_event("cluster", lambda told: told.get("name") == "loopback")
            assert watch.stdout.readline().startswith("{")
            if ending == "revoked":
                succeeds(c["n2"], "token", "revoke", token)
            with pytest.raises(AssertionError, match="the stream has ended"):
                stream.await_event("cluster", lambda _: False)
            assert "the API token" in watch.communicate(timeout=DEADLINE)[0] and watch.returncode != 0
            succeeds(c["n1"], "standby", "n3")
            Stream(kept).await_event("events", lambda told: any("standby" in e["what"] for e in told["events"]))
    finally:
        watch.kill()


def test_malformed_requests_change_nothing(c, api):
    before = requests_of(c["n1"])
    for argument in ("--help", "-m", "--socket=none", "", "n2,n3", "n2 n3", "n2\0", "../n2", "n" * 64, 2, None):
        assert (argument, *refusal(api.command("standby", "n2", argument))) == (argument, 400, "usage")
    for body in ("", "[]", "{", "[" * 16000, {}, {"arguments": "n2"}, {"arguments": ["n2"], "dry-run": True},
                 {"arguments": ["n2"], "dry_run": "true"}, {"arguments": ["n2"], "reason": 1},
                 {"arguments": ["n2"], "reason": "a\0b"}, {"arguments": ["n2"], "reason": "a" * 9000}):
        assert api.call("/v1/commands/standby", body).status == 400, str(body)[:60]
    assert api.call("/v1/commands/standby?dry_run=true", {"arguments": ["n2"]}).status == 400
    assert api.command("move", "db", "n2", "status").status == api.command("maintenance", "db").status == 400
    assert api.command("cleanup", reason="why").status == 400
    for path in ("/v1/why/--help", "/v1/why/", "/v1/operations/cancel", "/v1/history?last=x", "/v1/history?name=-v"):
        assert (path, api.call(path).status) == (path, 400)
    large = json.dumps({"arguments": ["n2"]}).encode() + b" " * 16384
    assert api.call("/v1/commands/standby", large).status == 413
    assert api.call("/v1/commands/standby", iter([large])).status == 413  # chunked
    assert api.call("/v1/commands/standby", iter([b'{"dry_run": true, ', b'"arguments": ["n2"]}'])).status == 200
    assert api.send("POST", "/v1/commands/fence", '{"arguments": ["n2"]}', api.token).status == 404
    wrong = api.send("GET", "/v1/commands/cleanup", None, api.token)
    assert (wrong.status, wrong.headers["Allow"]) == (405, "POST")
    assert requests_of(c["n1"]) == before


def unfinished_request(api):
    connection = socket.create_connection(("127.0.0.1", api.web.port), DEADLINE)
    connection.sendall(f"POST /v1/commands/cleanup HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n"
                       f"Authorization: Bearer {api.token}\r\n\r\n{{}}".encode())
    return connection


@pytest.mark.slow
def test_long_requests_return_202_and_block_nobody(c, api):
    n1 = c["n1"]
    (c.folder / "hold").touch()
    with concurrent.futures.ThreadPoolExecutor(12) as pool, contextlib.ExitStack() as cleanup:
        restart = pool.submit(api.command, "restart", "db")
        c.wait("the restart has stopped db", lambda: not list(c.folder.glob("db-*")))
        waits = [pool.submit(api.call, "/v1/wait") for _ in range(8)]
        c.wait("three commands run", lambda: len(children_of(api.web)) == 3)
        for child in children_of(api.web):
            assert api.token.encode() not in pathlib.Path(f"/proc/{child}/cmdline").read_bytes()
        slow = [cleanup.enter_context(unfinished_request(api)) for _ in range(40)]
        assert api.web.status("/v1/resources/db/running") == 503
        assert api.call("/v1/status").status == 200
        for connection in slow:
            response = http.client.HTTPResponse(connection)
            response.begin()
            assert response.status == 400
        assert sorted(refusal(w.result()) for w in waits) == 2 * [(202, "not-settled")] + 6 * [(503, "busy")]
        assert refusal(restart.result()) == (202, "still-running")
    (c.folder / "hold").unlink()
    ended = api.call(f"/v1/operations/{restart.result().json['subjects']['operation']}")
    assert (ended.status, ended.json["result"]) == (200, "succeeded")
    assert events(n1, "cleanup") == []


@pytest.mark.slow
def test_without_quorum_only_reading_works(c, api):
    c["n2"].kill()
    c["n3"].kill()
    c.wait("n1 has no quorum", lambda: not api.call("/v1/status").json["quorum"]["quorate"])
    assert api.call("/v1/resources").json["no_quorum"] is True
    with concurrent.futures.ThreadPoolExecutor() as pool:
        asked = {(name, dry): pool.submit(api.command, name, subject, dry_run=dry)
                 for name, subject, dry in (("standby", "n1", False), ("stop", "db", True), ("restart", "db", False))}
        assert {key: each.result().status for key, each in asked.items()} == dict.fromkeys(asked, 503)


def test_no_file_has_the_token(c, api):
    assert api.command("standby", "n3").status == 200
    assert api.command("standby", "n3", token=api.token + "x").status == 401
    succeeds(c["n1"], "token", "revoke", api.token)
    c["n1"].troupe("report", "--output", c.folder / "report.tar.gz")
    subprocess.run(["tar", "-xf", "report.tar.gz"], cwd=c.folder, check=True)
    api.web.process.terminate()
    secret = api.token.removeprefix("troupe_api1_")
    assert secret not in api.web.process.stderr.read()
    for path in c.folder.rglob("*"):
        if path.is_file():
            assert secret.encode() not in path.read_bytes() and bytes.fromhex(secret) not in path.read_bytes(), path


def test_another_address_needs_behind_proxy(folder):
    """The address is reserved for documentation, so an accepted command line ends when it tries to listen."""
    for words, status, text in ((["--api"], 2, "add --behind-proxy"), (["--behind-proxy"], 2, "requires --api"),
                                (["--api", "--behind-proxy"], 1, "cannot listen")):
        ended = subprocess.run([BIN / "troupe-web", "--socket", folder / "none", "--listen", "192.0.2.1:7631", *words],
                               capture_output=True, text=True, timeout=DEADLINE)
        assert ended.returncode == status and text in ended.stderr, ended
