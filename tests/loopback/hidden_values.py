"""Read-only users see only the values on a built-in list, whatever a credential is called."""
import json
import pathlib
import re
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest

from access_rights import GROUP, NOBODY, as_nobody
from api_client import Api, new_token
from lab.cluster import Answer
from lab.machine import can_change_user
from project import BIN, TROUPE, TROUPED
from real_nodes import DEADLINE, cluster_run, own_cluster
from restricted_nodes import apply, succeeds
from web_client import Web

pytestmark = pytest.mark.skipif(not can_change_user(), reason="needs root, to become another user")

APP = """[resource.app]
agent = "ocf:heartbeat:Dummy"
target = "stopped"
params = { fake = "MARK1", state = "/run/public" }
check = { command = ["/bin/true", "MARK2"] }
monitor = { interval = "9s" }
[resource.site]
agent = "ocf:heartbeat:Dummy"
target = "stopped"
check = { http = "http://127.0.0.1:1/ping/MARK3" }
monitor = { interval = "9s" }
[alert.pager]
program = "/bin/true"
recipients = ["MARK4"]
params = { ROUTE = "MARK5" }
"""
QUERIES = (["config"], ["diff"], ["status"], ["why", "app"], ["history", "--last", "1000"], ["history", "--versions"],
           ["resource", "show"], ["alert", "show"])


@pytest.fixture
def c() -> Iterator[Any]:
    with own_cluster(TROUPE, TROUPED, names=["n1"]) as cluster:
        cluster["n1"].write_config(viewers=f'"{GROUP}"')
        cluster.folder.chmod(0o755)
        cluster.form()
        apply(cluster, APP.replace("MARK", "MARKold"))
        apply(cluster, APP)
        yield cluster


def pacemaker_command(c: Any, name: str, *words: str) -> Answer:
    program = pathlib.Path(TROUPE).resolve().parent / "agent-commands" / name
    command = [*NOBODY, GROUP, "env", f"TROUPE_CONTROL={c['n1'].control}", str(program), *words]
    return Answer(subprocess.run(command, capture_output=True, text=True, timeout=DEADLINE))


def page_of(c: Any, resource: str) -> str:
    with Web(BIN, c["n1"].control) as web, web.live(f"page=service&subject={resource}") as stream:
        return json.dumps(stream.await_event("why", lambda told: "fake" in json.dumps(told)))


def test_no_query_shows_an_unlisted_value(c: Any) -> None:
    n1 = c["n1"]
    shown = "".join(as_nobody(n1, *words, *form).out for words in QUERIES for form in ([], ["--json"]))
    assert "params.fake changed" in shown and 'state = "/run/public"' in shown
    shown += page_of(c, "app") + pacemaker_command(c, "cibadmin", "--query").out
    succeeds(n1, "report", "--output", c.folder / "report.tar.gz")
    shown += cluster_run("tar", "-xzOf", c.folder / "report.tar.gz").out
    assert re.findall(".*MARK.*", shown) == []
    assert "params.fake: MARKold1 -> MARK1" in n1.troupe("history", "--versions").out


def test_plan_and_diff_neither_show_nor_confirm_a_value(c: Any) -> None:
    path = c.folder / "cluster.toml"
    right = path.read_text()
    for command in ("plan", "diff"):
        answers = []
        for text in (right, right.replace("MARK", "wrong")):
            path.write_text(text)
            answer = as_nobody(c["n1"], command, path, "--json")
            assert answer.json["changes"] == [] and "hidden from read-only users" in answer.err, answer
            answers.append((answer.status, answer.json["changes"]))
        assert answers[0] == answers[1]
    assert answer.status == 1, "diff cannot tell that they are the same"
    path.write_text(right.replace('fake = "MARK1", ', ""))
    assert as_nobody(c["n1"], "plan", path, "--json").json["changes"][0]["details"] == ["params.fake changed"]


def test_a_query_for_one_hidden_value_fails(c: Any) -> None:
    succeeds(c["n1"], "attribute", "set", "n1", "api_token", "MARK6")
    assert pacemaker_command(c, "crm_resource", "-r", "app", "-g", "state").out == "/run/public\n"
    for words in (["crm_resource", "-r", "app", "-g", "fake"], ["cibadmin", "-Q", "--xpath", "//nvpair[@name='fake']"],
                  ["crm_attribute", "-N", "n1", "-n", "api_token", "-G", "-q"]):
        answer = pacemaker_command(c, *words)
        assert answer.status != 0 and answer.out == "", answer


def test_access_grants_the_values_but_never_to_the_open_page(c: Any) -> None:
    n1 = c["n1"]
    apply(c, APP + '[access]\nvalues = ["nobody", "root", "@ci"]\n')
    assert pacemaker_command(c, "crm_resource", "-r", "app", "-g", "fake").out == "MARK1\n"
    assert "MARK" not in page_of(c, "app")
    with Web(BIN, n1.control, "--api") as web:
        shown = {name: "MARK1" in json.dumps(Api(web, new_token(n1, name)).call("/v1/history").json)
                 for name in ("ci", "other")}
    assert shown == {"ci": True, "other": False}
    apply(c, APP)
    assert "MARK" not in as_nobody(n1, "config").out
