"""What `troupe-web` answers and tells, without a browser: HTTP, its stream of events, refusals; against real daemons.
"""
import contextlib
import signal
import subprocess

from project import BIN
from real_nodes import DEADLINE
from web_client import Web

MOST = 48  # pages that may be open at once


def test_answers_and_refusals(c):
    c["n1"].start()
    with Web(BIN, c["n1"].control, "--name", "n1.example.org") as web:
        with web.ask("/") as answer:
            assert b"<!doctype html>" in answer.read()
            policy = answer.getheader("Content-Security-Policy")
            assert "default-src 'none'" in policy and "unsafe" not in policy and "http" not in policy, policy
        assert web.status("/main.js") == 200
        assert web.status("/", Host="n1.example.org:7631") == 200
        assert web.status("/", Host="evil.example") == 421
        assert web.status("/live", Host="evil.example") == 421
        assert web.status("/", Sec_Fetch_Site="cross-site") == 403
        assert web.status("/", Sec_Fetch_Site="cross-site", Sec_Fetch_Dest="document") == 200
        assert web.status("/", Sec_Fetch_Site="cross-site", Sec_Fetch_Dest="iframe") == 403
        assert web.status("/live", Sec_Fetch_Site="cross-site", Sec_Fetch_Dest="document") == 403
        assert web.status("/", "POST") == 405
        for path in ("/page.html", "/../../etc/passwd", "/%2e%2e/%2e%2e/etc/passwd", "/index.html/"):
            assert (path, web.status(path)) == (path, 404)
        assert web.status("/live?page=shell") == 400
        assert web.status("/live?page=service&subject=" + "a" * 600) == 400
        taken = subprocess.run([BIN / "troupe-web", "--listen", f"127.0.0.1:{web.port}"], capture_output=True,
                               text=True, timeout=DEADLINE)
        assert taken.returncode == 1
        assert "cannot listen on 127.0.0.1" in taken.stderr and "the port is in use" in taken.stderr, taken
    wrong = subprocess.run([BIN / "troupe-web", "--listen", "n1:80"], capture_output=True, text=True, timeout=DEADLINE)
    assert wrong.returncode == 2
    assert "write a literal address and a port" in wrong.stderr, wrong


def test_tells_what_changes_as_it_changes(c):
    c.form()
    with Web(BIN, c["n1"].control) as web, web.live() as stream, web.live("page=node&subject=n3") as of_node:
        told = stream.await_event("cluster", lambda told: told.get("is") == "good")
        assert (told["name"], [n["name"] for n in told["nodes"]]) == ("loopback", ["n1", "n2", "n3"])
        of_node.await_event("why", lambda told: told.get("subject") == "n3")
        of_node.await_event("facts", lambda told: told["about"] == "links" and told.get("paths"))
        text = '<img src=x onerror="alert(1)">'
        assert c["n2"].troupe("standby", "n3", "--reason", text).status == 0
        events = stream.await_event("events", lambda told: any("standby" in e["what"] for e in told["events"]))
        # On a busy machine, an entry about the clocks can follow.
        assert [e["what"] for e in events["events"] if "standby" in e["what"]] == [f"standby requested for n3: {text}"]
        of_node.await_event("why", lambda told: any("standby" in line for line in told["now"]))
        assert c["n2"].troupe("unstandby", "n3").status == 0
        c["n1"].kill()
        stream.await_event("cluster", lambda told: "the daemon" in told["trouble"])
        c["n1"].start()
        stream.await_event("cluster", lambda told: told["trouble"] == "" and told["leader"])


def test_a_daemon_that_hangs_is_told_first(c):
    c["n1"].start()  # of no cluster: nothing that it says ever changes
    with Web(BIN, c["n1"].control) as web, web.live() as stream:
        calm = stream.await_event("cluster", lambda told: told.get("findings"))
        c["n1"].process.send_signal(signal.SIGSTOP)
        stream.await_event("cluster", lambda told: "the daemon is not responding" in told["trouble"])
        assert stream.await_event("age", lambda _: True) >= 3000
        c["n1"].process.send_signal(signal.SIGCONT)
        assert stream.await_event("cluster", lambda told: told["trouble"] == "")["headline"] == calm["headline"]


def test_who_browses_quickly_takes_the_room_of_one(c):
    """That a browser has left a page, the server notices only when it next writes to it."""
    c.form()
    with Web(BIN, c["n1"].control) as web, contextlib.ExitStack() as pages:
        for turn in range(2 * MOST):
            last = pages.enter_context(web.live(f"page=service&subject=s{turn}", tab=f"mine.{turn}"))
        last.await_event("why", lambda told: f"s{turn}" in told["why_not"])
        assert web.status("/live?tab=mine.0") == 503  # overtaken on its way


def test_many_look_and_the_daemon_hears_one(c):
    c["n1"].start()
    with Web(BIN, c["n1"].control) as web, contextlib.ExitStack() as pages:
        streams = [pages.enter_context(web.live()) for _ in range(MOST)]
        for stream in streams:
            stream.await_event("cluster", lambda told: told["findings"])
        assert web.status("/live") == 503
        assert web.status("/") == 200
        actors = c["n1"].troupe("actors", "--json").json["actors"]
        assert len([a for a in actors if a["path"].endswith("/live")]) == 1
