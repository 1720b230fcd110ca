"""Alerts of a real cluster: programs with Pacemaker's contract, a web hook, and a leader that dies with news untold.
"""
import http.server
import json
import pathlib
import threading

import pytest

from json_page import assert_documented
from project import SOURCE

SAMPLE = pathlib.Path("/usr/share/pacemaker/alerts/alert_file.sh.sample")
# As that sample does it, where Pacemaker's package is not installed.
WRITER = """#!/bin/sh
echo "$CRM_alert_kind '$CRM_alert_node' $CRM_alert_rsc is now $CRM_alert_desc" >>"$CRM_alert_recipient"
"""
# As long as its recipient, a file, is not there, nobody can be told.
STUBBORN = """#!/bin/sh
[ -e "$CRM_alert_recipient" ] || { echo "$CRM_alert_recipient is away" >&2; exit 1; }
echo "$CRM_alert_kind $CRM_alert_node $CRM_alert_desc" >>"$CRM_alert_recipient"
"""
# As Pacemaker's sample for mail begins its subjects.
NAMER = """#!/bin/sh
echo "$(crm_attribute --query -n cluster-name -q): $CRM_alert_node" >>"$CRM_alert_recipient"
"""


class Hook(http.server.ThreadingHTTPServer):
    """A web server on loopback that keeps what it is told."""

    def __init__(self):
        self.told = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(handler):
                body = handler.rfile.read(int(handler.headers["Content-Length"]))
                self.told.append((handler.headers["X-Token"], json.loads(body)))
                handler.send_response(204)
                handler.end_headers()

            def log_message(self, *_):
                pass

        super().__init__(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.serve_forever, daemon=True).start()


def script(folder, name, text):
    path = folder / name
    path.write_text(text)
    path.chmod(0o755)
    return path


def apply(cluster, text):
    path = cluster.config(fencing='"off"')
    path.write_text(path.read_text() + text)
    answer = next(iter(cluster)).troupe("apply", path)
    assert answer.status == 0, answer


@pytest.fixture
def cluster(loopback):
    return loopback


def test_programs_and_hooks_are_told(cluster):
    log, hook = cluster.folder / "log", Hook()
    writer = script(cluster.folder, "writer", SAMPLE.read_text() if SAMPLE.exists() else WRITER)
    hanging = script(cluster.folder, "hanging", "#!/bin/sh\nsleep 600\n")
    cluster.form()
    apply(cluster, f'[alert.hangs]\nprogram = "{hanging}"\n'
          f'[alert.file]\nprogram = "{writer}"\nrecipients = ["{log}"]\n'
          f'[alert.web]\nurl = "http://127.0.0.1:{hook.server_address[1]}/"\nparams = {{ X-Token = "secret" }}\n'
          'events = ["node"]\n')
    leader = cluster.settled()
    gone = next(n for n in cluster if n.name != leader)
    gone.end()
    cluster.wait("the program is told", lambda: log.exists() and "lost" in log.read_text())
    cluster.wait("the web server is told", lambda: hook.told)
    token, body = hook.told[0]
    got = token, body["kind"], body["node"], body["facts"]["desc"]
    assert got == ("secret", "node", gone.name, "lost"), hook.told
    assert_documented("Webhook body", {**body, "recipient": None}, SOURCE / "docs/reference/alerts.md")
    hook.shutdown()


@pytest.mark.slow
def test_a_new_leader_tells_what_the_old_one_could_not(cluster):
    boss = cluster.folder / "boss"
    stubborn = script(cluster.folder, "stubborn", STUBBORN)
    cluster.form()
    apply(cluster, f'[alert.boss]\nprogram = "{stubborn}"\nrecipients = ["{boss}"]\nevents = ["node"]\n')
    leader = cluster[cluster.settled()]
    first, second = (n for n in cluster if n is not leader)
    first.end()
    cluster.wait("it is tried in vain", lambda: "(secret) is away" in leader.troupe("status").out)
    first.start()
    cluster.settled()
    leader.kill()
    boss.touch()
    rest = [first, second]
    cluster.wait("another leads", lambda: cluster.leader(rest) not in (None, leader.name))
    wanted = [f"node {first.name} lost", f"node {first.name} member", f"node {leader.name} lost"]
    cluster.wait("all is told, in order",
                 lambda: list(dict.fromkeys(boss.read_text().splitlines())) == wanted)
    for question in (["history", "--last", 1000], ["attributes"]):  # how far it had come is no matter for people
        assert "alerts/" not in first.troupe(*question).out, question


def test_a_program_can_ask_for_the_name_of_the_cluster(cluster):
    log = cluster.folder / "log"
    cluster.form()
    apply(cluster, f'[alert.mail]\nprogram = "{script(cluster.folder, "namer", NAMER)}"\nrecipients = ["{log}"]\n'
          'events = ["attribute"]\n')
    for order in (["alert", "test"], ["attribute", "set", "n2", "site", "berlin"]):
        answer = cluster["n1"].troupe(*order)
        assert answer.status == 0, answer
    cluster.wait("it is told", lambda: "n2\n" in log.read_text())
    assert set(log.read_text().splitlines()) == {"loopback: no-node", "loopback: n2"}, log.read_text()


def test_a_trial_says_who_cannot_be_told(cluster):
    log = cluster.folder / "log"
    writer = script(cluster.folder, "writer", WRITER)
    node = next(iter(cluster))
    cluster.form()
    none = node.troupe("alert", "test")
    assert none.status == 1 and "no alert is configured" in none.err, none
    apply(cluster, f'[alert.file]\nprogram = "{writer}"\nrecipients = ["{log}", "/nowhere/log"]\n')
    tried = node.troupe("alert", "test")
    assert tried.status == 1 and f"file to {log}: sent\n" in tried.out, tried
    assert "/nowhere/log: exit code" in tried.out, tried
    assert "Test of alert file" in log.read_text()
