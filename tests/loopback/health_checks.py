"""Health checks with real daemons, curl and bash, against a server that the test controls."""
import http.server
import json
import threading

import pytest

from real_nodes import DEADLINE


class Service(http.server.ThreadingHTTPServer):
    """Refuses connections until open()."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.server.paths.append(self.path)
            self.server.responsive.wait(DEADLINE)
            self.send_response_only(self.server.status)
            self.end_headers()

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Handler, bind_and_activate=False)
        self.server_bind()
        self.status, self.paths, self.responsive = 200, [], threading.Event()
        self.responsive.set()
        self.thread = threading.Thread(target=self.serve_forever)

    def open(self):
        self.server_activate()
        self.thread.start()


@pytest.fixture
def service():
    with Service() as server:
        yield server
        server.responsive.set()
        if server.thread.is_alive():
            server.shutdown()


def form(c, check, start_timeout="10m"):
    """`api` has the check, and `client` is ordered after it. Both run on n1."""
    for node in c:
        node.start()
    path = c.config(tolerate="3s")
    path.write_text(path.read_text() + f"""
[resource.api]
agent = "ocf:heartbeat:Dummy"
params.state = "{c.folder}/api"
start.timeout = "{start_timeout}"
monitor.interval = "300ms"
check = {{ {check} }}
[resource.client]
agent = "ocf:heartbeat:Dummy"
params.state = "{c.folder}/client"
monitor.interval = "1m"
[group.both]
members = ["api", "client"]
[[location]]
resource = "both"
where = "node != n1"
score = "-infinity"
look = false
""")
    done = c["n1"].troupe("init", path)
    assert done.status == 0, done
    c.settled()


def phases(c):
    return {h["resource"]: h["phase"] for h in c["n1"].status()["cluster"]["holders"]}


def await_running(c):
    c.wait("both run", lambda: phases(c) == {"api": "running", "client": "running"})


def await_cause(c, cause):
    c.wait(f"status shows {cause}", lambda: cause in json.dumps(c["n1"].status()["cluster"]["failures"]))


def test_http_service_that_is_late_then_broken_then_frozen(loopback, service):
    c = loopback
    service.status = 503
    service.open()
    form(c, f'http = "http://{{address}}:{service.server_port}/{{node}}", timeout = "2s"')
    c.wait("the check is retried", lambda: service.paths.count("/n1") >= 3)
    assert phases(c) == {"api": "starting"}
    service.status = 200
    await_running(c)

    started = (c.folder / "api").stat().st_mtime_ns
    done = c["n1"].troupe("set", "resource.api.check.http", f"http://127.0.0.1:{service.server_port}/changed")
    assert done.status == 0, done
    c.wait("the new check is used", lambda: "/changed" in service.paths)
    assert (c.folder / "api").stat().st_mtime_ns == started
    assert c["n1"].status()["cluster"]["failures"] == []

    service.status = 500
    await_cause(c, "error: 500")
    assert "error: 500" in c["n1"].troupe("status").out
    service.status = 200
    await_running(c)

    service.responsive.clear()
    await_cause(c, "no response")
    service.responsive.set()
    await_running(c)


def test_a_closed_port_fails_the_start(loopback, service):
    form(loopback, f'tcp = "{{address}}:{service.server_port}"', start_timeout="3s")
    await_cause(loopback, "Connection refused")
    assert "client" not in phases(loopback)
    service.open()
    await_running(loopback)


def test_a_command_that_exits_with_7_does_not_skip_the_stop(loopback):
    c = loopback
    form(c, """command = ["/bin/sh", "-c", 'test ! -s "$OCF_RESKEY_state" || exit 7']""")
    await_running(c)
    (c.folder / "api").write_text("broken")
    await_cause(c, "exit code 7")
    await_running(c)
    assert (c.folder / "api").read_text() == ""
