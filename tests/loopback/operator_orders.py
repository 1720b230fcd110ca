"""Orders of an operator to three real daemons on loopback: at a terminal, in a script, and while nobody leads."""
import os
import pathlib
import pty
import re
import signal
import subprocess

from project import TROUPE
from real_nodes import DEADLINE
from lab.events import events

NOTE = '[resource.note]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\nmonitor = { interval = "7s" }\n'
DEAF_SWITCH = """#!/bin/sh
case "$* $(cat)" in
*metadata*) echo '<resource-agent name="fence_deaf"><parameters/><actions>
  <action name="on"/><action name="off"/><action name="status"/><action name="monitor"/></actions></resource-agent>' ;;
*action=off*) echo $$ >> {shots}; exec sleep 300 ;;
esac
"""


def at_terminal(node, *args, types=""):
    """The exit status, and all that somebody sees who types this."""
    ours, theirs = pty.openpty()
    with subprocess.Popen([TROUPE, *map(str, args), "--socket", str(node.control)], stdin=theirs, stdout=theirs,
                          stderr=theirs) as process:
        os.close(theirs)
        os.write(ours, types.encode())  # it stays in the terminal until it is read
        seen = b""
        while True:
            try:
                more = os.read(ours, 65536)
            except OSError:  # the other end is closed
                break
            seen += more
        status = process.wait(DEADLINE)
    os.close(ours)
    return status, seen.decode().replace("\r\n", "\n")


def with_note(c):
    path = c.config()
    with open(path, "a") as f:
        f.write(NOTE)
    return path


def resources(node):
    return {s["resource"] for s in node.status()["cluster"]["services"]}


def test_apply_at_a_terminal(c):
    c.form()
    n1, n2 = c["n1"], c["n2"]
    assert at_terminal(n1, "apply", with_note(c))[0] == 0  # nothing is lost: no question
    cut = c.config()
    status, seen = at_terminal(n1, "apply", cut, types="no\n")
    assert status == 1
    assert "  removes resource note\n" in seen and "Type yes to apply the change: " in seen, seen
    assert resources(n1) == {"note"}
    mine = c.folder / "mine.toml"
    mine.write_text(n1.troupe("config").out)
    before = n1.version()
    assert at_terminal(n1, "apply", c.config(tolerate="600ms"), types="yes\n")[0] == 0
    c.wait("n2 has it", lambda: n2.version() != before)
    # A file that was made from an older version undoes nothing unseen.
    status, seen = at_terminal(n2, "apply", mine, types="no\n")
    assert status == 1
    assert f"is based on version {before}, but " in seen and "600ms" in seen and "Type yes" in seen, seen
    status, seen = at_terminal(n2, "apply", mine, "--yes")
    assert status == 1 and f"Add --version {n2.version()} " in seen, seen
    for tolerate in ("700ms", "800ms"):  # the same file can be edited and applied again
        mine.write_text(re.sub(r'tolerate = ".*"', f'tolerate = "{tolerate}"', mine.read_text()))
        assert at_terminal(n2, "apply", mine, types="yes\n")[0] == 0
        assert f'tolerate = "{tolerate}"' in n2.troupe("config").out
    done = n2.troupe("apply", cut)
    assert done.status == 0
    assert "removes resource note" in done.err, done


def test_fence_asks_for_who_is_well(c):
    c.form()
    status, seen = at_terminal(c["n1"], "fence", "n2", types="n3\n")
    assert status == 1
    assert "n2 is online." in seen, seen
    assert "not confirmed; nothing was done" in seen, seen


def test_orders_without_a_leader(c):
    c.form()
    n3 = c["n3"]
    c["n1"].kill()
    c["n2"].kill()
    c.wait("it knows no leader", lambda: n3.status()["leader"] is None)
    void = n3.troupe("standby", "n3", "--wait", "2")
    assert void.status == 1
    first, last = void.err.strip().split("\n")
    assert first.startswith("troupe: no quorum for ") and first.endswith("; waiting up to 2 s more"), void
    assert last.startswith("troupe: no answer within 2s: "), last
    assert "request expired" in last, last
    tried = n3.troupe("standby", "n3", "--wait", "1", "--dry-run")
    assert (tried.status, tried.err.rstrip().endswith("Nothing was changed.")) == (1, True), tried
    vouched = n3.troupe("fence", "n2", "--confirmed-off", "--reason", "seen")
    assert vouched.status == 1
    assert "cannot be recorded. Last state that n3 recorded for n2: online" in vouched.err, vouched
    stays = n3.troupe("leave")
    assert stays.status == 1
    assert "refused: no quorum, so resources cannot be moved" in stays.err, stays
    c["n1"].start()
    c.wait("there is a leader", lambda: c.leader(among=[c["n1"], n3]))
    assert n3.troupe("maintenance", "on").status == 0  # so far the log has come
    kept = {(d["kind"], d["subject"]) for d in n3.status()["cluster"]["directives"]}
    assert kept == {("maintenance", "")}
    told = c.wait("each history says what became of it",
                  lambda: events(c["n1"], "request_denied", applied=False, cause="standby requested for n3"))
    assert len(told) == 1 and "void: its author had stopped waiting" in told[0]["outcome"], told
    assert not events(c["n1"], "standby_on", node="n3")


def test_leave(c):
    c.form()
    n1, n2, n3 = c
    assert n1.troupe("leave").status == 0
    assert n1.process.wait(DEADLINE) == 0  # so that nobody starts it again
    c.wait("it has left", lambda: [m for m in n2.status()["cluster"]["members"]
                                   if (m["node"], m["state"]) == ("n1", "left")])
    refused = n3.troupe("leave")
    assert refused.status == 1
    assert "refused: without n3 only 1 of 3 votes remain, which is no quorum" in refused.err, refused
    assert n3.end() == 0  # whoever has it end by a signal is not asked, but can read it
    assert "without n3 only 1 of 3 votes remain" in n3.log.read_text()
    alone = c.wait("n2 leads alone", lambda: (s := n2.status())["leader"] == "n2" and s["cluster"]["voters"])
    assert [v["node"] for v in alone] == ["n2"]
    n3.start()
    c.wait("n3 is back", lambda: n3.session() and c.leader(among=[n2, n3]))
    assert n3.troupe("leave", "--force").status == 0
    assert n3.process.wait(DEADLINE) == 0


def test_two_leave_at_once(c):
    c.form(tolerate="5s")  # if a slow voter is suspected, both are refused
    both = [subprocess.Popen([TROUPE, "leave", "--socket", str(c[name].control)], stdout=subprocess.DEVNULL,
                             stderr=subprocess.DEVNULL) for name in ("n1", "n2")]
    assert sorted(p.wait(DEADLINE) for p in both) == [0, 1]


def lives(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except OSError:
        return False


def test_an_off_ends_with_its_daemon(c):
    """Else it could switch its target off at any later time, and nobody would know of it."""
    agent, shots = c.folder / "fence_deaf", c.folder / "shots"
    agent.write_text(DEAF_SWITCH.format(shots=shots))
    agent.chmod(0o755)
    for n in c:
        n.write_config(**{"fence-agents": f'["{c.folder}"]'})
    c.form()
    config = c.config()
    with open(config, "a") as f:
        f.write('[fence.power]\nagent = "fence_deaf"\ntargets = ["n1", "n2", "n3"]\n')
    done = c["n1"].troupe("apply", config)
    assert done.status == 0, done
    c["n1"].troupe("fence", "n3", "--wait", "2", "--no-settle")
    c.wait("somebody shoots", lambda: shots.exists() and shots.read_text().endswith("\n"))
    try:
        assert [c[name].end() for name in ("n1", "n2")] == [0, 0]
        assert [pid for pid in shots.read_text().split() if lives(pid)] == []
    finally:
        for pid in filter(lives, shots.read_text().split()):
            os.kill(int(pid), signal.SIGKILL)


def test_shutdown_and_back(c):
    c.form()
    assert c["n2"].troupe("shutdown").status == 2
    refused = c["n2"].troupe("shutdown", "--all")
    assert refused.status == 1
    assert "refused: This shuts down cluster loopback. Resources to stop: none." in refused.err, refused
    assert at_terminal(c["n2"], "shutdown", "--all", types="n2\n")[0] == 1
    assert at_terminal(c["n2"], "shutdown", "--all", types="loopback\n")[0] == 0
    for n in c:
        assert n.process.wait(DEADLINE) == 0
    for n in c:
        n.start()
    c.settled()
    c.wait("nobody is on standby", lambda: not c["n1"].status()["cluster"]["directives"])


def test_a_request_does_not_read_as_finished(c):
    c.form()
    n1 = c["n1"]
    assert n1.troupe("apply", with_note(c), "--no-agents").status == 0
    assert n1.troupe("maintenance", "on", "note").status == 0
    assert n1.troupe("standby", "n3").out.startswith("Standby requested for n3")
    moved = n1.troupe("move", "note", "n2", "--no-settle")
    assert moved.status == 0 and "cannot move note yet: note is in maintenance" in moved.err, moved
    assert "move" in [d["kind"] for d in n1.status()["cluster"]["directives"]]
