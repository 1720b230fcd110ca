"""Who may do what, with three real daemons on loopback: commands are given by a user who may only look, by one who has
single rights, and by one who may not even look.
"""
import pathlib
import subprocess

import pytest

from lab.cluster import Answer
from lab.events import events
from lab.machine import can_change_user
from project import TROUPE
from real_nodes import DEADLINE

pytestmark = pytest.mark.skipif(not can_change_user(), reason="needs root, to become another user")

GROUP = "nogroup"  # every machine has it
NOBODY = ["setpriv", "--reuid", "nobody", "--clear-groups", "--regid"]
# As many conversations as it can get, each with the beginning of a question that never ends.
TAKES_ALL = """
import socket, sys
calls = [socket.socket(socket.AF_UNIX) for _ in range(40)]
for call in calls:
    call.connect(sys.argv[1])
    try:
        call.sendall(bytes([64, 0, 0, 0, 1]))
    except OSError:
        pass
print("ready", flush=True)
sys.stdin.read()
"""
POWER = ('[fence.power]\nagent = "fence_pid"\ntargets = ["n1", "n2", "n3"]\nparams = {{ password = "{0}" }}\n'
         '[resource.note]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\nmonitor = {{ interval = "9s" }}\n'
         'params = {{ fake = "{0}" }}\n')


def as_nobody(node, *args, group=GROUP):
    """The same as node.troupe(), by the user nobody, who is in this group alone."""
    return Answer(subprocess.run([*NOBODY, group, TROUPE, *map(str, args), "--socket", node.control],
                                 capture_output=True, text=True, timeout=DEADLINE))


def formed(c, access=""):
    """A cluster whose sockets are open to GROUP."""
    for n in c:
        n.write_config(viewers=f'"{GROUP}"')
    for folder in (c.folder, *(n.folder for n in c)):
        folder.chmod(0o755)
    c.form()
    path = c.config()
    with open(path, "a") as f:
        f.write(access)
    answer = c["n1"].troupe("apply", path, "--no-agents")
    assert answer.status == 0, answer
    return path


def last_event(c, kind, **subjects):
    return c.wait(f"the history has {kind}", lambda: events(c["n2"], kind, **subjects))[-1]


def test_a_viewer_looks_and_changes_nothing(c):
    path = formed(c, POWER.format("hunter2"))
    n1 = c["n1"]
    for question in (["status"], ["history"], ["why", "note"], ["plan"], ["actors"], ["attributes"]):
        answer = as_nobody(n1, *question)
        assert answer.status in (0, 1) and answer.out, (question, answer)
    assert "hunter2" in n1.troupe("config").out
    told = as_nobody(n1, "config").out
    assert 'password = "(secret)"' in told and "hunter2" not in told, told

    version = n1.version()
    for order, right in ((["standby", "n2"], "standby"), (["cleanup"], "cleanup"), (["fence", "n2"], "fence"),
                         (["move", "note", "n2"], "move"), (["start", "note"], "start"),
                         (["maintenance", "on"], "maintenance"), (["attribute", "set", "n2", "a", "b"], "attributes")):
        answer = as_nobody(n1, *order)
        assert answer.status == 1
        assert "nobody (65534): permission denied" in answer.err, answer
        assert f'add "nobody" to the list `{right}` in [access]' in answer.err, answer
    for order in (["apply", path, "--no-agents"], ["raise-level"]):
        answer = as_nobody(n1, *order)
        assert answer.status == 1 and "as root or as the daemon's user" in answer.err, answer
    assert n1.version() == version
    assert n1.status()["cluster"]["directives"] == []
    denied = last_event(c, "request_denied", applied=False, cause="standby requested for n2")
    assert denied["user"] == "nobody (65534)" and "no right" in denied["outcome"], denied


def test_a_viewer_sees_no_password_of_the_past(c):
    path = formed(c, POWER.format("hunter2") + '[alert.chat]\nurl = "http://127.0.0.1:1/Z-9"\nevents = ["fencing"]\n')
    path.write_text(path.read_text().replace("hunter2", "other", 1).replace("/Z-9", "/Q-7"))
    assert c["n1"].troupe("apply", path, "--no-agents", "-m", "it was hunter2").status == 0
    for question, shown in ((["history"], "it was (secret)"), (["history", "--versions"], "url changed"),
                            (["history", "--json"], "it was (secret)"), (["config"], "127.0.0.1:1/(secret)")):
        told = as_nobody(c["n1"], *question).out
        assert shown in told and not any(word in told for word in ("hunter2", "Z-9", "Q-7")), told
    tried = as_nobody(c["n1"], "alert", "test")
    assert tried.status == 1 and "chat: not sent" in tried.out, tried


def test_single_rights(c):
    formed(c, f'[access]\nstandby = ["nobody"]\ncleanup = ["%{GROUP}"]\nmove = ["somebody-else", "%tty"]\n')
    n1 = c["n1"]
    assert as_nobody(n1, "standby", "n2").status == 0
    assert last_event(c, "standby_on", node="n2")["user"] == "nobody (65534)"
    assert as_nobody(n1, "unstandby", "n2").status == 0
    assert as_nobody(n1, "cleanup").status == 0
    answer = as_nobody(n1, "move", "note", "n2")
    assert answer.status == 1 and "`move` in [access]" in answer.err, answer


def test_an_agent_that_has_become_its_services_user(c):
    """What it calls may note attributes in the name of that user, if he has the right to."""
    formed(c, '[access]\nattributes = ["nobody"]\n')
    command = pathlib.Path(TROUPE).resolve().parent / "agent-commands/crm_attribute"
    score = [*NOBODY, GROUP, "env", f"TROUPE_CONTROL={c['n1'].control}", "OCF_RESKEY_CRM_meta_on_node=n1", command,
             "-l", "reboot", "-n", "master-db"]
    for more, out in ((["-v", "50"], ""), (["-G", "-q"], "50\n")):
        answer = Answer(subprocess.run([*score, *more], capture_output=True, text=True, timeout=DEADLINE))
        assert (answer.status, answer.out) == (0, out)
    assert last_event(c, "attribute_set", node="n1", name="master-db", value="50")["user"] == "nobody (65534)"


def test_strangers_are_kept_out_and_viewers_keep_nobody_out(c):
    formed(c)
    n1 = c["n1"]
    answer = as_nobody(n1, "status", group="tty")
    assert answer.status == 3
    assert "adduser NAME troupe" in answer.err, answer
    with subprocess.Popen([*NOBODY, GROUP, "/usr/bin/python3", "-c", TAKES_ALL, n1.control], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, text=True) as many:
        assert many.stdout.readline() == "ready\n"
        assert n1.troupe("attributes").status == 0
        many.stdin.close()
        assert many.wait(DEADLINE) == 0
