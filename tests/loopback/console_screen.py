"""`troupe console` in a real terminal (tmux), and `status --follow`, against real daemons on loopback."""
import json
import os
import re
import shlex
import shutil
import signal
import subprocess

import pytest

from project import TROUPE
from real_nodes import DEADLINE

pytestmark = pytest.mark.skipif(not shutil.which("tmux"), reason="tmux is not installed")

COLOUR = re.compile(r"\x1b\[(\d+;)*[34][0-7]m")  # 39 and 49 are the terminal's own
SERVICES = "".join(f'[resource.web-{i:03}]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\n' for i in range(100))


class Terminal:
    """A terminal of its own tmux server, in which one command runs."""

    def __init__(self, cluster, command, size=(80, 24), **environment):
        name = os.urandom(4).hex()  # an earlier server may still be ending
        self.cluster, self.socket = cluster, str(cluster.folder / f"tmux-{name}")
        self.ended = cluster.folder / f"ended-{name}"
        words = " ".join(shlex.quote(str(w)) for w in command)
        told = " ".join(f"{key}={shlex.quote(value)}" for key, value in environment.items())
        self.tmux("-f", "/dev/null", "new-session", "-d", "-x", size[0], "-y", size[1],
                  f"env {told} {words}; echo $? > {shlex.quote(str(self.ended))}; cat")

    def tmux(self, *args):
        done = subprocess.run(["tmux", "-S", self.socket, *map(str, args)], capture_output=True, text=True, timeout=60,
                              env={**os.environ, "LC_ALL": "C.UTF-8"})
        assert done.returncode == 0, done
        return done.stdout

    def press(self, *keys):
        self.tmux("send-keys", *keys)

    def type(self, text):
        self.tmux("send-keys", "-l", text)

    def seen(self, *, colours=False):
        return self.tmux("capture-pane", "-p", *(["-e"] if colours else []))

    def wait(self, *texts):
        """Until all of them are seen; what is seen then."""
        def so():
            now = self.seen()
            return now if all(t in now for t in texts) else None
        try:
            return self.cluster.wait(f"{texts} on the screen", so)
        except AssertionError as e:
            raise AssertionError(f"{texts} not within {DEADLINE}s on\n{self.seen()}") from e

    def end(self):
        subprocess.run(["tmux", "-S", self.socket, "kill-server"], capture_output=True, timeout=60)


def console(c, node, *args, **more):
    return Terminal(c, [TROUPE, "console", "--socket", c[node].control, *args], **more)


def test_live_and_with_actions(c):
    c.form()
    t = console(c, "n1")
    try:
        t.wait("loopback  OK", "● n1", "● n3", "online", "survives the loss of any one node")
        assert c["n2"].troupe("standby", "n3", "--reason", "new disk").status == 0
        t.wait("online, standby", "n3: new disk")  # nobody has pressed a key
        t.press("Down", "Down")  # n3
        t.type("b")
        t.wait("$ troupe unstandby n3", "Edit the command")
        t.press("Escape")
        t.wait("Enter open")
        assert {d["subject"] for d in c["n1"].status()["cluster"]["directives"]} == {"n3"}
        t.type("b")
        t.wait("$ troupe unstandby n3")
        t.press("Enter")
        t.wait("n3 is no longer in standby (history entry ")
        assert c["n1"].status()["cluster"]["directives"] == []
        t.press("Enter")
        t.wait("› n3", "LINKS", "HISTORY")
        t.type("4")
        t.wait("ACTORS OF n1", "node/executor")
        t.press("Right")
        t.wait("ACTORS OF n2", "node/executor")  # which n1 has asked
        t.type("/links")
        t.press("Enter")
        t.wait("filter: links")
        t.press("Enter")
        t.wait("MESSAGES", "troupe::links::")
        t.type("5")
        t.wait("FROM / TO", "ms")
        c["n3"].kill()
        t.wait("down")
        t.type("1")
        t.wait("PROBLEMS", "n3")
        t.type("q")
        c.wait("it has ended", lambda: t.ended.exists() and t.ended.read_text())
        assert t.ended.read_text() == "0\n"
    finally:
        t.end()


def test_readonly_without_colours_and_without_utf8(c):
    c["n1"].start()
    t = console(c, "n1", "--readonly", TERM="vt100", LC_ALL="C")
    try:
        t.wait("This node is not in a cluster", "read-only")
        t.type("b")
        t.wait("Actions are disabled by --readonly")
        text = t.seen(colours=True)
        assert text.isascii(), text
        assert not COLOUR.search(text), text
        c["n1"].kill()
        t.wait("the daemon")
        c["n1"].start()
        t.wait("This node is not in a cluster")
    finally:
        t.end()


@pytest.mark.slow
def test_a_hundred_services_fit(c):
    c.form()
    path = c.config()
    path.write_text(path.read_text() + SERVICES)
    assert c["n1"].troupe("apply", path, "--no-agents").status == 0
    t = console(c, "n2")
    try:
        t.wait("100 resources", "stopped (disabled)")
        t.press("C-c")
        c.wait("it has ended", t.ended.exists)
    finally:
        t.end()
    assert c["n2"].troupe("wait").status == 0  # the next status is printed only once
    # On a busy machine, 300 probes cause warnings, which need lines of their own.
    c.wait("no warnings", lambda: c["n2"].troupe("status").status == 0)
    t = Terminal(c, [TROUPE, "status", "--socket", c["n2"].control], size=(100, 24))
    try:
        assert "Nodes" in t.wait("100 resources", "troupe status --all", "Cluster loopback")
    finally:
        t.end()


def test_status_follows(c):
    c.form()
    with subprocess.Popen([TROUPE, "status", "--follow", "--json", "--socket", c["n1"].control], stdout=subprocess.PIPE,
                          text=True) as process:
        try:
            def until(so):
                for line in process.stdout:
                    if so(json.loads(line)["cluster"]):
                        return
                raise AssertionError("it has ended")
            until(lambda cluster: cluster["directives"] == [])
            assert c["n2"].troupe("standby", "n3").status == 0
            until(lambda cluster: [d["subject"] for d in cluster["directives"]] == ["n3"])
            c["n1"].kill()
            for _ in process.stdout:
                pass
            assert process.wait(DEADLINE) == 3
        finally:
            process.kill()


def test_a_daemon_that_hangs_is_not_taken_for_a_calm_one(c):
    c.form()
    t = console(c, "n1")
    follows = Terminal(c, [TROUPE, "status", "--follow", "--socket", c["n1"].control])
    try:
        t.wait("loopback  OK")
        follows.wait("Nodes")
        c["n1"].process.send_signal(signal.SIGSTOP)
        for each in (t, follows):
            assert "not responding" in each.wait("the daemon is not responding").splitlines()[0], each.seen()
            assert "OK" not in each.seen(), each.seen()
        c["n1"].process.send_signal(signal.SIGCONT)
        for each in (t, follows):
            c.wait("it is heard again", lambda each=each: "the daemon is not responding" not in each.seen())
    finally:
        t.end()
        follows.end()


def test_status_of_what_is_not_there(c):
    c.form()
    for more in ((), ("--follow",)):
        answer = c["n1"].troupe("status", "--node", "n9", *more)
        assert (answer.status, answer.out) == (1, "")
        assert "there is no node 'n9'" in answer.err, answer
    assert c["n1"].troupe("status", "--node", "n2", "--state", "running").out.count("n2"), "it is refused"
