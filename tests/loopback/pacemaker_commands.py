"""Pacemaker's commands from a plain shell. tests/takeover/same_answers.py compares their output with Pacemaker's."""
import shlex
import signal
import subprocess
import xml.etree.ElementTree as tree

import pytest

from lab.cluster import Answer
from lab.machine import can_change_user
from project import BIN
from real_nodes import DEADLINE

COMMANDS = BIN / "agent-commands"
CONFIG = """
[resource.web]
agent = "ocf:heartbeat:Dummy"
target = "stopped"
params = { password = "hunter2", fake = "one" }
monitor = { interval = "9s" }
clone = {}
clone-id = "cl_web"
[[ticket]]
name = "site"
resource = "web"
"""


def call(c, line, user=(), **environment):
    name, *words = shlex.split(line)
    return Answer(subprocess.run([*user, COMMANDS / name, *words], capture_output=True, text=True, timeout=DEADLINE,
                                 cwd=c.folder, env={"TROUPE_CONTROL": str(c["n1"].control), **environment}))


def out(c, line, **options):
    answer = call(c, line, **options)
    assert answer.status == 0, answer
    return answer.out


def form(c):
    c.form()
    path = c.config()
    path.write_text(path.read_text() + CONFIG)
    answer = c["n1"].troupe("apply", path, "--no-agents")
    assert answer.status == 0, answer


def test_changes_are_visible_in_queries(c):
    form(c)
    for options, name, value in (("", "fake", "two"), ("-m", "migration-threshold", "3"), ("-m", "maintenance", "true"),
                                 ("-m", "failure-timeout", "60s")):
        out(c, f"crm_resource -r web {options} -p {name} -v {value}")
        assert out(c, f"crm_resource -r web {options} -g {name}") == value + "\n"
        out(c, f"crm_resource -r web {options} -d {name}")
        assert out(c, f"crm_resource -r web {options} -g {name}") == ""
    for change, granted in (("--grant", "true\n"), ("--revoke", "false\n")):
        out(c, f"crm_ticket -t site {change} --force")
        assert out(c, "crm_ticket -t site -G granted") == granted
    assert out(c, "crm_resource -r cl_web -m -g target-role") == "Stopped\n"
    out(c, "crm_resource -r cl_web -m -d target-role")
    assert out(c, "crm_resource -r web -m -g target-role") == "Started\n"
    assert "web allocation score on n2: -INFINITY" in out(c, "crm_simulate -Ls")

    out(c, "crm_resource -r cl_web --ban -N n2")
    out(c, "crm_resource -r cl_web --ban -N n3 --lifetime PT1S")
    c.wait("one ban expires", lambda: [b.get("id") for b in tree.fromstring(out(c, "crm_mon -X")).iter("ban")]
           == ["cli-ban-cl_web-on-n2"])


def test_a_clone_id_must_be_unique_and_belong_to_a_clone(c):
    path = c.config()
    nodes = path.read_text()
    for text, valid in ((CONFIG, True), (CONFIG.replace("cl_web", "web"), False),
                        (CONFIG.replace("clone = {}", ""), False)):
        path.write_text(nodes + text)
        done = subprocess.run([c.troupe, "check", path, "--no-agents"], capture_output=True, timeout=DEADLINE)
        assert (done.returncode == 0) == valid, done


def test_output_is_well_formed_and_goes_where_it_should(c):
    form(c)
    out(c, "attrd_updater -n 'a<b' -U '\x1b[31m\"&\n\ufffe'")
    for line, root in (("cibadmin -Q", "cib"), ("crm_mon -1 -X -r -f", "crm_mon"),
                       ("crm_mon --output-as=xml", "pacemaker-result")):
        xml = tree.fromstring(out(c, line))
        assert xml.tag == root and xml.find(".//*[@name='a<b']") is not None
    text = out(c, "crm_mon -1rfA")
    assert "a<b" in text and "\x1b" not in text and not (c.folder / "A").exists()
    (c.folder / "link").symlink_to("page")
    assert out(c, "crm_mon --output-as=html --output-to=link") == ""
    assert "Online" in (c.folder / "page").read_text() and (c.folder / "link").is_symlink()


def test_the_cib_names_a_schema_only_if_it_fits(c):
    form(c)
    assert tree.fromstring(out(c, "cibadmin -Q")).get("validate-with") == "pacemaker-3.7"
    path = c.config()
    path.write_text(path.read_text() + CONFIG.replace("cl_web", "1st"))
    assert c["n1"].troupe("apply", path, "--no-agents").status == 0
    assert tree.fromstring(out(c, "cibadmin -Q")).get("validate-with") == "none"


def test_calls_for_a_file_do_not_reach_the_cluster(c):
    c.form()
    assert call(c, "crm_standby -v on", CIB_file="copy.xml").status != 0
    assert out(c, "crm_standby -G -q") == "off\n"
    assert out(c, "crm_mon -X", CIB_file="/dev/fd/63")  # as ocf-shellfuncs calls it


def test_without_a_daemon(c):
    for line in ("crm_mon -1", "crm_node -n", "cibadmin -Q", "crm_attribute -n a -G -d 0", "crm_verify -L"):
        answer = call(c, line)
        assert (answer.status, answer.out) == (102, ""), line
    assert tree.fromstring(call(c, "crm_mon --output-as=xml").out).find("status").get("code") == "102"
    assert out(c, "crm_mon --version") == "Pacemaker 2.1.5\n"


def test_without_quorum(c):
    c.form()
    c["n2"].kill()
    c["n3"].kill()
    c.wait("n1 reports that it is alone", lambda: out(c, "crm_node -p") == "n1 \n")
    assert tree.fromstring(out(c, "crm_mon -X")).find("summary/current_dc").get("with_quorum") == "false"


@pytest.mark.skipif(not can_change_user(), reason="needs root, to become another user")
def test_a_viewer_gets_no_password_and_changes_nothing(c):
    viewer = ["setpriv", "--reuid", "nobody", "--clear-groups", "--regid", "nogroup"]
    c["n1"].write_config(viewers='"nogroup"')
    for folder in (c.folder, c["n1"].folder):
        folder.chmod(0o755)
    form(c)
    for line in ("cibadmin -Q", "crm_resource -r web --query-xml"):
        assert "hunter2" in out(c, line) and "hunter2" not in out(c, line, user=viewer)
    for line in ("cibadmin -Q -A '//*[@value=\"hunter2\"]'", "crm_resource -r web -g password", "crm_standby -v on",
                 "crm_resource -r web -p fake -v two"):
        assert call(c, line, user=viewer).status != 0, line
    assert out(c, "crm_resource -r web -g password") == "hunter2\n"


def test_many_agents_at_once(c):
    """Without a leader each call keeps its connection for a while, so they overlap."""
    c.form()
    for name in ("n2", "n3"):
        c[name].kill()
    environment = {"TROUPE_CONTROL": str(c["n1"].control), "OCF_RESKEY_CRM_meta_on_node": "n1"}
    c["n1"].process.send_signal(signal.SIGSTOP)
    calls = [subprocess.Popen([COMMANDS / "attrd_updater", "-n", f"a{i}", "-U", "1"], env=environment)
             for i in range(100)]
    c["n1"].process.send_signal(signal.SIGCONT)
    assert [each.wait(DEADLINE) for each in calls] == [0] * len(calls)


@pytest.mark.slow
def test_a_busy_attribute_hides_no_older_entry_of_the_history(c):
    form(c)
    out(c, "crm_standby -N n3 -v on")
    for value in range(4200):  # more entries than the daemon keeps in memory
        out(c, f"attrd_updater -n lag -U {value}", OCF_RESKEY_CRM_meta_on_node="n1", OCF_RESOURCE_INSTANCE="web")
    answer = c["n1"].troupe("history", "n3", "--since", "1d", "--json")
    assert (answer.status, answer.err) == (0, ""), answer
    assert {"node_joined", "standby_on"} <= {entry["kind"] for entry in answer.json}
