"""Alerts of real daemons in bad situations: no quorum, a broken fence device, a restart loop, TLS and proxies."""
import http.server
import json
import re
import ssl
import subprocess
import threading

import pytest

from project import BIN
from real_nodes import AGENTS
from secret_values import executable, seal

RECORDER = """#!/bin/sh
echo "$(env | sed -n 's/^CRM_alert_//p' | tr '\\n' '\\t')" >>"$CRM_alert_recipient"
"""
FRAIL = """#!/bin/sh
case $1-$OCF_RESOURCE_INSTANCE in
monitor-*) exit 7 ;;
start-slow) exec sleep 600 ;;
start-broken) exit 1 ;;
esac
"""
GUARDED = f"""#!/bin/sh
input=$(cat)
case $input in
*action=metadata*) echo action=metadata | {AGENTS}/fence/fence_pid ;;
*passwd=correct*) ;;
*) echo "Unable to log in" >&2; exit 1 ;;
esac
"""


def form(c, text):
    executable(c.folder / "agents/test/frail", FRAIL)
    executable(c.folder / "agents/fence_guarded", GUARDED)
    for n in c:
        n.write_config(**{kind: f'["{c.folder / "agents"}"]' for kind in ("resource-agents", "fence-agents")})
    c.form()
    path = c.config()
    path.write_text(path.read_text() + text)
    answer = c["n1"].troupe("apply", path, "--no-agents")
    assert answer.status == 0, answer
    c.wait("all nodes have the configuration", lambda: len({n.version() for n in c}) == 1)


def recorder(c, keys="", script=RECORDER):
    executable(c.folder / "recorder", script)
    (c.folder / "events").touch()
    return f'[alert.log]\nprogram = "{c.folder}/recorder"\nrecipients = ["{c.folder}/events"]\n{keys}\n'


def events(c, **wanted):
    lines = (c.folder / "events").read_text().split("\n")[:-1]
    found = [dict(pair.split("=", 1) for pair in line.split("\t") if pair) for line in lines]
    return [event for event in found if wanted.items() <= event.items()]


def await_event(c, **wanted):
    return c.wait(f"an alert with {wanted}", lambda: events(c, **wanted))[0]


def frail(name, keys=""):
    return f'[resource.{name}]\nagent = "ocf:test:frail"\nmonitor = {{ interval = "1s" }}\n{keys}\n'


def metric(node, pattern):
    text = subprocess.check_output([BIN / "troupe-metrics", "--once", "--socket", node.control], text=True)
    return sum(float(line.split()[-1]) for line in text.splitlines() if re.match(pattern, line))


def test_a_node_without_quorum_sends_the_alert_itself(loopback):
    c = loopback
    form(c, recorder(c, 'min-severity = "critical"'))
    c["n2"].kill()
    c["n3"].kill()
    await_event(c, event="quorum-lost", kind="node", node="n1", desc="quorum lost")
    c.wait("one node is online", lambda: metric(c["n1"], 'ha_cluster_pacemaker_nodes.*"online"') == 1)
    c["n1"].kill()
    (c.folder / "events").write_text("")
    c["n1"].start()
    await_event(c, event="quorum-lost", node="n1")
    c["n2"].start()
    await_event(c, event="quorum-regained", node="n1")
    c.wait("n2 has joined", c["n2"].session)
    assert events(c) == events(c, severity="critical")


@pytest.mark.slow
def test_device_health_follows_its_secret(loopback):
    c = loopback
    form(c, recorder(c) + '[fence.bmc]\nagent = "fence_guarded"\ntargets = ["n3"]\n'
         'params = { passwd = { secret = "bmc" } }\n')
    of_device = {"kind": "fencing", "device": "bmc", "checked_from": "n1", "node": ""}
    await_event(c, event="device-unusable", **of_device)
    seal(c["n1"], "bmc", "correct")
    await_event(c, event="device-usable", **of_device)
    seal(c["n1"], "bmc", "wrong")  # the next regular check is an hour away
    c.wait("the wrong password is noticed", lambda: any("Unable to log in" in e["text"] for e in events(c)))


@pytest.mark.slow
def test_a_lasting_problem_is_sent_until_it_is_cleared(loopback):
    c = loopback
    form(c, recorder(c) + frail("broken"))
    raised = await_event(c, event="problem-raised", rsc="broken")
    assert (raised["kind"], raised["severity"]) == ("node", "critical")
    assert c["n1"].troupe("stop", "broken").status == 0
    assert c["n1"].troupe("cleanup", "broken").status == 0
    await_event(c, event="problem-cleared", finding=raised["finding"])


def test_a_refused_event_does_not_block_later_ones(loopback):
    c = loopback
    picky = RECORDER.replace("echo", '[ "$CRM_alert_attribute_name" = wanted ] && echo')
    form(c, recorder(c, 'events = ["attribute"]', picky))
    for name in ("ignored", "wanted"):
        assert c["n1"].troupe("attribute", "set", "n1", name, "1").status == 0
    await_event(c, attribute_name="wanted")


def test_results_have_pacemakers_values(loopback):
    c = loopback
    form(c, recorder(c) + frail("dies") + frail("slow", 'start = { timeout = "1s" }'))
    await_event(c, rsc="dies", task="monitor", interval="1000", status="0", rc="7", target_rc="0")
    assert int(await_event(c, rsc="slow", task="start", interval="0", status="2", rc="1")["exec_time"]) >= 900


@pytest.mark.slow
def test_a_restart_loop_is_folded_and_visible_in_the_metrics(loopback):
    c = loopback
    form(c, recorder(c, 'min-severity = "warning"\nfold-repeats = "8s"') + frail("broken"))
    c.wait("a summary", lambda: any(int(e["repeats"]) > 0 for e in events(c, rsc="broken")))
    assert not events(c, event="action-succeeded")
    # TroupeServiceFailed depends on these two.
    assert metric(c["n1"], "ha_cluster_pacemaker_fail_count") > 3
    assert metric(c["n1"], "troupe_service_as_wanted") == 0


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.got.append((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
        self.send_response(204)
        self.end_headers()


@pytest.fixture
def serve():
    servers = []

    def start(tls=None):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver)
        server.got = []
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        servers.append(server)
        return server.got, f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"
    yield start
    for server in servers:
        server.shutdown()
        server.server_close()


def test_webhook_with_ca_file_proxy_and_slack_format(loopback, serve):
    c = loopback
    cert, key = c.folder / "cert.pem", c.folder / "key.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=test", "-addext",
                    "subjectAltName=IP:127.0.0.1", "-out", cert, "-keyout", key], check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(cert, key)
    (chat, chat_url), (proxied, proxy_url), (direct, url) = serve(tls), serve(), serve()
    form(c, f'[alert.chat]\nurl = "{chat_url}"\nca-file = "{cert}"\nformat = "slack"\nevents = ["attribute"]\n'
         f'[alert.untrusted]\nurl = "{chat_url}"\n'
         f'[alert.proxied]\nurl = "{url}/hook"\nproxy = "{proxy_url}"\n')
    results = {line["alert"]: line["told"] for line in json.loads(c["n1"].troupe("alert", "test", "--json").out)}
    assert results == {"chat": True, "untrusted": False, "proxied": True}
    assert proxied[0][0] == f"{url}/hook" and not direct
    assert c["n1"].troupe("attribute", "set", "n1", "site", "<!here>").status == 0
    c.wait("the daemon calls the webhook", lambda: len(chat) > 1)
    assert chat[1][1] == {"text": "[loopback] info: Attribute site of n1 set to &lt;!here&gt;"}
