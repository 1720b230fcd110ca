"""Read-only users, users with single rights, alert users and HTTP clients, with a real daemon on loopback."""
import contextlib
import http.client
import re
import socket
import subprocess

import pytest

from access_rights import GROUP, as_nobody
from lab.machine import can_change_user
from project import BIN, TROUPE, TROUPED
from real_nodes import cluster_run, own_cluster
from restricted_nodes import apply, succeeds
from secret_values import executable
from web_client import Web

pytestmark = pytest.mark.skipif(not can_change_user(), reason="needs root, to become another user")

AGENT = """#!/bin/sh
case $1 in
monitor) exit 7 ;;
start) echo "ocf-exit-reason:tried $OCF_RESKEY_test_pass and ${OCF_RESKEY_options##*=}" >&2; exit 1 ;;
esac
"""
PASSWORDS = """[resource.db]
agent = "ocf:test:db"
params = { test_pass = "MARK1", options = "username=u,password=MARK2", source = "mysql://u:MARK3@db/" }
check = { command = ["/bin/true", "--password", "MARK4"] }
monitor = { interval = "9s" }
[alert.chat]
program = "/bin/true"
recipients = ["https://chat.invalid/MARK5"]
params = { HOOK = "https://chat.invalid/MARK6" }
"""


@pytest.fixture
def c():
    with own_cluster(TROUPE, TROUPED, names=["n1"]) as cluster:
        executable(cluster.folder / "agents/test/db", AGENT)
        cluster["n1"].write_config(viewers=f'"{GROUP}"', **{"resource-agents": f'["{cluster.folder / "agents"}"]'})
        cluster.folder.chmod(0o755)
        cluster.form()
        yield cluster


def test_no_read_only_channel_shows_a_password(c):
    n1 = c["n1"]
    apply(c, PASSWORDS.replace("MARK", "MARKold"))
    apply(c, PASSWORDS)
    succeeds(n1, "attribute", "set", "n1", "cookie", "MARK7")
    c.wait("the start has failed", lambda: n1.status()["cluster"]["failures"])
    for words in (["config"], ["diff"], ["plan"], ["status"], ["why", "db"], ["history", "--last", 1000],
                  ["history", "--versions"], ["attributes"], ["resource", "show"], ["alert", "show"],
                  ["secret", "list"]):
        answer = as_nobody(n1, *words, "--json")
        assert "error" not in answer.json and "MARK" not in answer.out, answer
    succeeds(n1, "report", "--output", c.folder / "report.tar.gz")
    report = cluster_run("tar", "-xzOf", c.folder / "report.tar.gz").out
    assert "test_pass" in report and re.findall(".*MARK.*", report) == []
    metrics = cluster_run(BIN / "troupe-metrics", "--once", "--socket", n1.control).out
    assert "cookie" in metrics and "MARK" not in metrics
    assert "permission denied" in as_nobody(n1, "backup", c.folder / "backup").err
    assert "MARK1" in n1.troupe("config").out


def test_a_guessed_password_is_not_confirmed(c):
    n1 = c["n1"]
    apply(c, PASSWORDS)
    path = c.folder / "cluster.toml"
    right = path.read_text()
    for text in (right, right.replace("MARK", "wrong")):
        path.write_text(text)
        assert as_nobody(n1, "plan", path, "--json").json["changes"] == []
    path.write_text(right.replace('"9s"', '"8s"'))
    assert len(as_nobody(n1, "plan", path, "--json").json["changes"]) == 1
    as_nobody(n1, "attribute", "set", "n1", "guess", "MARK1")
    c.wait("the denied request is shown as typed", lambda: "MARK1" in as_nobody(n1, "history").out)


def test_a_masked_configuration_cannot_be_applied(c):
    apply(c, PASSWORDS)
    path = c.folder / "masked.toml"
    path.write_text(as_nobody(c["n1"], "config").out)
    refused = c["n1"].troupe("apply", path, "--no-agents", "--json").json
    assert {"resource.db.params.options", "resource.db.params.source", "resource.db.check"} <= {
        d["key"] for d in refused["diagnostics"] if d["severity"] == "error"}


def test_control_characters_do_not_reach_the_terminal(c):
    n1 = c["n1"]
    text = "\x1b[31m\x9b\u202e\r\nMARK"
    apply(c, '[access]\nattributes = ["nobody"]\nstandby = ["nobody"]\n')
    as_nobody(n1, "stop", text)
    as_nobody(n1, "standby", "n1", "--reason", text)
    assert as_nobody(n1, "attribute", "set", "n1", text, text).status == 0
    shown = [n1.troupe(*words, *form).out for form in ([], ["--json"])
             for words in (["status"], ["history"], ["attributes"], ["why", "n1"])]
    assert not re.search("[\x1b\x9b\u202e]|\nMARK", "".join(shown) + n1.log.read_text())
    assert text in [a["value"] for a in n1.troupe("attributes", "--json").json["attributes"]]


def test_alert_runs_as_its_user_or_not_at_all(c):
    n1 = c["n1"]
    executable(c.folder / "alert", '#!/bin/sh\necho "$USER $(id)" >>"$CRM_alert_recipient"\n')
    text = ""
    for user in ("nobody", "no-such-user"):
        (c.folder / user).touch()
        (c.folder / user).chmod(0o666)
        text += (f'[alert.{user}]\nprogram = "{c.folder / "alert"}"\nuser = "{user}"\nevents = ["attribute"]\n'
                 f'recipients = ["{c.folder / user}"]\n')
    apply(c, text)
    succeeds(n1, "attribute", "set", "n1", "a", "1")
    c.wait("the alert is delivered", (c.folder / "nobody").read_text)
    tested = n1.troupe("alert", "test", "--json").json
    assert {line["alert"]: line["told"] for line in tested} == {"nobody": True, "no-such-user": False}
    assert set((c.folder / "nobody").read_text().splitlines(True)) == {"nobody " + cluster_run("id", "nobody").out}
    assert (c.folder / "no-such-user").read_text() == ""


def status_beside_idle_clients(port, path):
    with contextlib.ExitStack() as stack:
        for number in range(180):
            idle = stack.enter_context(socket.create_connection(("127.0.0.1", port)))
            idle.sendall(b"GET /" * (number % 2))
        client = stack.enter_context(contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=20)))
        client.request("GET", path)
        return client.getresponse().status


def test_idle_clients_do_not_block_the_metrics(folder):
    with subprocess.Popen([BIN / "troupe-metrics", "--listen", "127.0.0.1:0", "--socket", folder / "none"],
                          stderr=subprocess.PIPE, text=True) as server:
        try:
            assert status_beside_idle_clients(int(server.stderr.readline().split()[-1]), "/metrics") == 200
        finally:
            server.kill()


def test_idle_clients_do_not_block_the_web_page(folder):
    with Web(BIN, folder / "none") as web:
        assert status_beside_idle_clients(web.port, "/") == 200
