"""The role URLs of `troupe-web`, with real daemons and a real HAProxy."""
import contextlib
import http.client
import http.server
import shutil
import signal
import subprocess
import threading

import pytest

from lab.network import free_ports
from project import BIN, TEST_AGENTS
from real_nodes import DEADLINE
from web_client import Web


def form(c):
    """db is promoted on n1. The group `front` runs on n2, and `site` is ready while the file `ready` exists."""
    for node in c:
        node.write_config(**{"resource-agents": f'["{TEST_AGENTS}"]'})
        node.start()
    (c.folder / "ready").touch()
    common = f'agent = "ocf:troupe-test:role"\nparams.file = "{c.folder}/role"\nmonitor.interval = "300ms"\n'
    path = c.config(tolerate="2s", fencing='"off"')
    path.write_text(path.read_text() + f"""
[resource.db]
{common}promotable.score = 1
[resource.cache]
{common}
[resource.site]
{common}check.command = ["/usr/bin/test", "-e", "{c.folder}/ready"]
start.timeout = "10m"
[group.front]
members = ["cache", "site"]
[[location]]
resource = "front"
node = "n2"
score = 100
[[location]]
resource = {{ promoted = "db" }}
node = "n1"
score = 100
""")
    for args in (("init", path), ("wait",)):
        answer = c["n1"].troupe(*args)
        assert answer.status == 0, answer


def fetch(port, path, method="GET"):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=DEADLINE)) as connection:
        connection.request(method, path, headers={"Host": "service.example"})
        answer = connection.getresponse()
        return answer.status, answer.read().decode()


@pytest.fixture
def ports(c):
    """By node, the port of a troupe-web that has only the role URLs."""
    form(c)
    found = dict(zip(c.nodes, free_ports(3)))
    with contextlib.ExitStack() as cleanup:
        for name, port in found.items():
            web = cleanup.enter_context(subprocess.Popen(
                [BIN / "troupe-web", "--socket", c[name].control, "--roles", f"127.0.0.1:{port}", "--no-page"],
                stderr=subprocess.PIPE, text=True))
            cleanup.callback(web.kill)
            assert f"127.0.0.1:{port}/v1/resources/" in web.stderr.readline()
        yield found


def await_statuses(c, ports, path, *expected):
    c.wait(f"{path} answers {expected}",
           lambda: tuple(fetch(port, f"/v1/resources/{path}")[0] for port in ports.values()) == expected)


def test_role_urls_follow_the_resources_and_reveal_nothing_else(c, ports):
    await_statuses(c, ports, "db/running", 200, 200, 200)
    await_statuses(c, ports, "db/promoted", 200, 503, 503)
    await_statuses(c, ports, "front/running", 503, 200, 503)
    await_statuses(c, ports, "other/running", 404, 404, 404)
    url = "/v1/resources/db/promoted"
    assert [fetch(ports["n1"], url, method) for method in ("GET", "HEAD", "OPTIONS", "POST")] == [
        (200, "OK\n"), (200, ""), (200, "OK\n"), (405, "Method Not Allowed\n")]
    assert {fetch(ports["n1"], path) for path in ("/", "/live", "/main.js", "/v1/resources/")} == {(404, "Not Found\n")}
    with Web(BIN, c["n1"].control) as page:
        c.wait("the page's port has them too", lambda: page.status(url) == 200)

    (c.folder / "ready").unlink()
    await_statuses(c, ports, "front/running", 503, 503, 503)
    await_statuses(c, ports, "cache/running", 503, 200, 503)
    (c.folder / "ready").touch()
    await_statuses(c, ports, "front/running", 503, 200, 503)


def test_role_urls_fail_with_a_hung_daemon_a_dead_one_and_without_quorum(c, ports):
    answer = c["n1"].troupe("set", "cluster.no-quorum", "freeze")  # db keeps running on n3
    assert answer.status == 0, answer
    await_statuses(c, ports, "db/running", 200, 200, 200)
    c["n1"].process.send_signal(signal.SIGSTOP)
    try:
        await_statuses(c, ports, "db/running", 503, 200, 200)
        c["n2"].kill()
        await_statuses(c, ports, "db/running", 503, 503, 503)
    finally:
        c["n1"].process.send_signal(signal.SIGCONT)
    c["n2"].start()
    await_statuses(c, ports, "db/running", 200, 200, 200)


@contextlib.contextmanager
def backend(name):
    """A server that answers with the name of its node. Yields its port."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response_only(200)
            self.end_headers()
            self.wfile.write(name.encode())

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


@pytest.mark.skipif(not shutil.which("haproxy"), reason="not installed: haproxy")
def test_haproxy_sends_clients_to_the_promoted_instance(c, ports):
    front = free_ports(1)[0]

    def only_backend():
        try:
            seen = {fetch(front, "/") for _ in range(6)}  # two rounds over all servers
        except (ConnectionError, http.client.HTTPException):
            return None
        status, name = seen.pop()
        return name if status == 200 and not seen else None

    with contextlib.ExitStack() as cleanup:
        path = c.folder / "haproxy.cfg"
        path.write_text(f"""
listen db
    bind 127.0.0.1:{front}
    mode tcp
    timeout connect 5s
    timeout client 1m
    timeout server 1m
    option httpchk /v1/resources/db/promoted
    default-server inter 200ms fall 2 rise 1 on-marked-down shutdown-sessions
""" + "".join(f"    server {name} 127.0.0.1:{cleanup.enter_context(backend(name))} check port {port}\n"
              for name, port in ports.items()))
        cleanup.callback(cleanup.enter_context(subprocess.Popen(["haproxy", "-db", "-f", path])).kill)
        c.wait("clients reach n1", lambda: only_backend() == "n1")
        c["n1"].kill()
        primary = c.wait("clients reach another node", lambda: (name := only_backend()) != "n1" and name)
        assert (c.folder / f"role.db.{primary}").read_text() == "promoted\n"
