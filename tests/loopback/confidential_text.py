"""Passwords, secrets and the values of [environment] in answers, streams, alerts, reports and command lines."""
import base64
import json
import os
import pathlib
import re
import subprocess

import pytest

from access_rights import GROUP, as_nobody
from health_checks import service  # noqa: F401
from lab.machine import can_change_user
from project import BIN, TROUPE, TROUPED
from real_nodes import DEADLINE, cluster_run, own_cluster
from restricted_nodes import apply, succeeds
from secret_values import executable, seal
from web_client import Web

pytestmark = pytest.mark.skipif(not can_change_user(), reason="needs root, to become another user")

ENVIRONMENT = """[environment]
https_proxy = "http://svc:MARK%40proxy@proxy.invalid:3128"
LICENSE = "MARKlicense"
"""
# The file RESOURCE.ACTION has commands that come before that action.
AGENT = """#!/bin/bash
cd "${0%/*}" || exit 1
[ ! -e "$OCF_RESOURCE_INSTANCE.$1" ] || . "./$OCF_RESOURCE_INSTANCE.$1"
case $1 in
start) : >running ;;
stop) rm -f running ;;
monitor) [ -e running ] || exit 7 ;;
esac
"""
DB = '[resource.db]\nagent = "ocf:test:db"\nmonitor = { interval = "300ms", on-fail = "block" }\n'


@pytest.fixture
def c():
    with own_cluster(TROUPE, TROUPED, names=["n1"]) as cluster:
        n1 = cluster["n1"]
        executable(cluster.folder / "agents/test/db", AGENT)
        executable(cluster.folder / "alert", '#!/bin/sh\nenv | grep ^CRM_alert >>"$CRM_alert_recipient"\n')
        n1.write_config(viewers=f'"{GROUP}"', **{"resource-agents": f'["{cluster.folder / "agents"}"]'})
        with open(n1.folder / "node.toml", "a") as file:
            file.write(ENVIRONMENT)
        cluster.folder.chmod(0o755)
        cluster.form()
        (cluster.folder / "alerts").touch()
        yield cluster


def alert(c):
    return (f'[alert.file]\nprogram = "{c.folder / "alert"}"\nrecipients = ["{c.folder / "alerts"}"]\n'
            'events = ["resource", "attribute"]\n')


def await_alert(c, text):
    c.wait(f"an alert says {text}", lambda: text in (c.folder / "alerts").read_text())


def all_that_leaves_the_node(c):
    n1 = c["n1"]
    succeeds(n1, "report", "--output", c.folder / "report.tar.gz")
    texts = [as_nobody(n1, *words, "--json").out
             for words in (["status"], ["why", "db"], ["history", "--last", 1000], ["attributes"], ["plan"])]
    return "".join([*texts, cluster_run("tar", "-xzOf", c.folder / "report.tar.gz").out,
                    (c.folder / "alerts").read_text()])


def test_what_an_agent_quotes_of_its_node_is_masked(c):
    seal(c["n1"], "other", "MARK's secret", readers=1)
    login = base64.b64encode(b"svc:MARK@proxy").decode()
    (c.folder / "agents/test/db.start").write_text(
        f"""printf 'ocf-exit-reason:no route %s %s %s %q %s\\n' "$https_proxy" MARK@proxy {login} "MARK's secret" """
        '"$LICENSE" >&2; exit 1\n')
    apply(c, DB + alert(c))
    await_alert(c, "no route")
    shown = all_that_leaves_the_node(c) + c["n1"].log.read_text()
    assert re.search("no route .*", shown)[0].startswith(
        "no route (value of https_proxy) (secret) (secret) (secret) (value of LICENSE)")
    assert re.findall(f".*(?:MARK|{login}).*", shown) == []


def test_the_password_of_another_resource_is_masked_in_alerts_and_attributes(c):
    (c.folder / "agents/test/db.start").write_text('echo "ocf-exit-reason:cannot log in with MARKother" >&2; exit 1\n')
    apply(c, DB + alert(c) + '[resource.other]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\n'
          'params.password = "MARKother"\nmonitor.interval = "9s"\n')
    await_alert(c, "cannot log in with (secret)")
    succeeds(c["n1"], "attribute", "set", "n1", "dsn", "db/MARKother")
    succeeds(c["n1"], "attribute", "set", "n1", "api_token", "MARKtoken")
    await_alert(c, "CRM_alert_attribute_name=api_token")
    assert re.findall(".*MARK.*", all_that_leaves_the_node(c)) == []


def test_a_report_masks_a_secret_in_an_attribute_and_a_reason(c):
    seal(c["n1"], "other", "MARKsecret", readers=1)
    apply(c, DB + alert(c))
    succeeds(c["n1"], "attribute", "set", "n1", "dsn", "db/MARKsecret")
    succeeds(c["n1"], "maintenance", "on", "db", "--reason", "was MARKsecret")
    shown = all_that_leaves_the_node(c)
    assert "db/(secret)" in shown and re.findall(".*MARK.*", shown) == []


def test_no_file_or_argument_controls_the_terminal(c):
    n1, odd = c["n1"], "\x1b[2J\u009b\u202e"
    cib, toml = c.folder / "cib.xml", c.folder / f"{odd}.toml"
    cib.write_text('<cib><configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources>'
                   '<primitive id="r&#27;[2J" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="m">'
                   '<nvpair id="e" name="target-role" value="&#155;2J"/></meta_attributes></primitive></resources>'
                   "<constraints/></configuration><status/></cib>")
    toml.write_text('[cluster]\n"a\\u009b2J" = 1\n')
    apply(c, DB + 'params.note = "a\\u009b\\u202eb"\n')
    answers = [cluster_run(TROUPE, *words) for words in (
        ["simulate", "--cib", cib], ["import-cib", cib], ["check", toml], ["check", toml, "--json"])]
    answers += [n1.troupe(*words) for words in (
        ["config"], ["attribute", "set", "n1", "x", odd], ["attribute", "set", "n1", odd, "1"], ["set", f"{odd}=1"])]
    for answer in answers:
        text = answer.out + answer.err
        assert re.search(r"\\(x1b|u009b|u001[bB])", text) and not re.search("[\x1b\x9b\u202e]", text), answer


def test_an_open_page_masks_a_later_password(c):
    apply(c, DB)
    with Web(BIN, c["n1"].control) as web, web.live() as stream:
        stream.await_event("cluster", lambda told: told.get("services"))
        succeeds(c["n1"], "set", "cluster.attributes.password", "MARKlater")
        succeeds(c["n1"], "standby", "n1", "--reason", "changing MARKlater", "--yes")
        told = json.dumps(stream.await_event("events", lambda told: "changing" in json.dumps(told)))
    assert "changing (secret)" in told and "MARK" not in told


def test_the_page_shows_no_output_of_agents(c):
    apply(c, DB)
    succeeds(c["n1"], "wait", "db")
    (c.folder / "agents/test/db.monitor").write_text('echo "last row: MARK"; exit 1\n')
    c.wait("root sees the output", lambda: "last row" in c["n1"].troupe("why", "db").out)
    with Web(BIN, c["n1"].control) as web, web.live("page=service&subject=db") as stream:
        outputs = stream.await_event("facts", lambda told: told.get("outputs"))
    assert "MARK" not in json.dumps(outputs)


def command_lines():
    for path in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        try:
            yield path.read_bytes().decode(errors="replace")
        except OSError:  # the process has ended
            pass


def test_the_url_of_a_health_check_is_in_no_command_line(c, service):  # noqa: F811
    word = f"word{service.server_port}"
    service.responsive.clear()
    service.status = 500
    service.open()
    apply(c, DB + f'check.http = "http://127.0.0.1:{service.server_port}/?key={word}"\n')
    c.wait("the check is waiting for its answer", lambda: service.paths)
    assert service.paths[0] == f"/?key={word}"
    assert [line for line in command_lines() if word in line] == []
    service.responsive.set()
    c.wait("the failed check is shown",
           lambda: "status 500" in (said := c["n1"].troupe("status").out) or "error: 500" in said)
    assert word not in c["n1"].troupe("status").out + c["n1"].log.read_text()


def test_a_join_token_leaves_the_command_line(c):
    token = c["n1"].troupe("token", "create", "--json").json["token"]
    c["n1"].kill()  # the command keeps asking
    home = c.folder / "new"
    home.mkdir()
    (home / "machine-id").write_text(os.urandom(16).hex() + "\n")  # /etc/machine-id is empty in a container
    (home / "node.toml").write_text(f'machine-id = "{home}/machine-id"\n')
    words = [TROUPE, "join", token, "--directory", home, "--name", "n2", "--address", "127.0.0.1:1",
             "--wait", f"{DEADLINE}s"]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as join:
        try:
            shown = pathlib.Path(f"/proc/{join.pid}/cmdline")
            c.wait("the token is overwritten", lambda: "join" in (line := shown.read_text()) and token[8:] not in line)
        finally:
            join.kill()
