"""What the page shows in bad states and in large clusters, and that old data never looks current.

Set TROUPE_SCREENSHOTS to a directory to keep screenshots.
"""
import contextlib
import os
import pathlib
import re
import signal

import pytest

import browser
import firefox
from api_client import new_token
from project import BIN
from restricted_nodes import succeeds
from web_browser import page  # noqa: F401
from web_client import Web

SEVEN = ["db", "mail", "site", "cache", "queue", "search", "reports-of-the-accounting-department"]
MANY = [f"r{n:03}" for n in range(200)]
OUTPUT = "line 7 of the configuration is wrong"

# Holds back the page's `cluster` events while window.holds is set, as a daemon does that is slow to make a status.
SLOW_STATUS = """const fetchNow = fetch;
window.fetch = async (path, options) => {
  const response = await fetchNow(path, options);
  if (!path.startsWith("live") || !response.ok) return response;
  let rest = "", held = "";
  return new Response(response.body.pipeThrough(new TextDecoderStream()).pipeThrough(new TransformStream({
    transform(text, out) {
      const events = (rest + text).split("\\n\\n");
      rest = events.pop();
      for (const event of events) {
        if (event.startsWith("event: cluster")) held = event;
        else out.enqueue(`${event}\\n\\n`);
      }
      if (held && !window.holds) out.enqueue(`${held}\\n\\n`), held = "";
    } })).pipeThrough(new TextEncoderStream()));
};"""


def form(c, names, extra=""):
    """A resource fails to start while the file `broken-NAME` exists."""
    agent = c.folder / "agents/test/service"
    agent.parent.mkdir(parents=True)
    agent.write_text(f"""#!/bin/sh
state={c.folder}/$OCF_RESOURCE_INSTANCE-$OCF_RESKEY_CRM_meta_on_node
case $1 in
meta-data) echo '<resource-agent name="service"><parameters/></resource-agent>' ;;
start) if [ -e {c.folder}/broken-$OCF_RESOURCE_INSTANCE ]; then
         echo '{OUTPUT}'; echo 'ocf-exit-reason:cannot start' >&2; exit 1
       fi; echo up >$state ;;
stop) : >$state ;;
monitor) [ -s $state ] || exit 7 ;;
esac
""")
    agent.chmod(0o755)
    for n in c:
        n.write_config(**{"resource-agents": f'["{c.folder}/agents"]'})
    c.form(tolerate="2s")
    configure(c, names, extra)


def configure(c, names, extra=""):
    path = c.config(tolerate="2s", fencing='"off"')
    resources = "".join(f'[resource.{name}]\nagent = "ocf:test:service"\nmonitor.interval = "5m"\n' for name in names)
    path.write_text(path.read_text() + resources + extra + '[access]\nstandby = ["@alice"]\nvalues = ["@alice"]\n')
    succeeds(c["n1"], "apply", path, "--no-agents", "--yes", "--no-settle")


def on(node, names):
    return "".join(f'[[location]]\nresource = "{name}"\nnode = "{node}"\nscore = 100\n' for name in names)


def await_running(c, count):
    c.wait(f"{count} resources run",
           lambda: [s["state"] for s in c["n1"].status()["cluster"]["services"]].count("good") == count)


@contextlib.contextmanager
def opened(c, page, user=None):  # noqa: F811
    with Web(BIN, c["n1"].control, *(["--api"] if user else [])) as web:
        page.open(f"http://127.0.0.1:{web.port}/")
        if user:
            page.sign_in(new_token(c["n1"], user))
        page.see("connected to n1")
        yield web


@pytest.fixture
def tab(page):  # noqa: F811
    page.size(*browser.WIDE)
    yield page
    assert [each for each in page.complaints() if "Failed to load resource" not in each] == []


def is_dimmed(tab):
    return tab.run("return getComputedStyle(document.querySelector('main')).filter") != "none"


def age(tab):
    """In seconds, by the sign at the top of the window; None if there is no such sign."""
    sign = tab.run("return document.elementFromPoint(innerWidth / 2, 5).closest('#old')?.innerText ?? ''")
    found = re.search(r"The data shown is (\d+) s old", sign)
    return found and int(found[1])


def await_old(tab):
    tab.wait("the page says how old its data is", lambda: age(tab) is not None)
    assert is_dimmed(tab) and "Health: OK" not in tab.text()


def await_current(tab):
    tab.wait("the data is current", lambda: age(tab) is None and not is_dimmed(tab))


@pytest.mark.parametrize("user", [None, pytest.param("alice", marks=pytest.mark.slow)])
def test_data_is_marked_as_old_when_the_daemon_is_gone(c, tab, user):
    form(c, SEVEN)
    with opened(c, tab, user):
        tab.see("Health: OK", SEVEN[-1])
        tab.check_layout("seven")
        c["n1"].kill()
        await_old(tab)
        assert "last connected to n1" in tab.text() and "No connection" in tab.run("return document.title")
        tab.check_layout("seven-old")
        tab.size(390, 400)
        tab.run("scrollTo(0, document.body.scrollHeight)")
        assert tab.run("return scrollY") > 100
        tab.wait("the age grows, and stays in view", lambda: (age(tab) or 0) >= 3)
        tab.run("location.hash = '#/timeline'")
        tab.see("db started on")
        assert age(tab) >= 3
        c["n1"].start()
        await_current(tab)


@pytest.mark.slow
def test_a_tab_that_was_hidden_shows_old_data_until_the_first_answer(c, tab):
    form(c, ["db"])
    with opened(c, tab) as web:
        tab.see("Health: OK")
        tab.run("""document.addEventListener("visibilitychange", () => document.hidden || requestAnimationFrame(
                   () => { window.firstPicture = document.body.innerText; }))""")
        first = tab.of("GET", "/window")
        tab.of("POST", "/window", {"handle": tab.of("POST", "/window/new", {"type": "tab"})["handle"]})
        c["n3"].kill()
        c.wait("n3 is lost", lambda: c["n1"].status()["health"] == "warning")
        web.process.send_signal(signal.SIGSTOP)
        try:
            tab.of("POST", "/window", {"handle": first})
            shown = tab.wait("the tab is shown", lambda: tab.run("return window.firstPicture"))
            assert "Health: OK" not in shown and "s old" in shown
            await_old(tab)
        finally:
            web.process.send_signal(signal.SIGCONT)
        await_current(tab)
        tab.see("n3 is offline")


@pytest.mark.slow
def test_a_status_that_lags_behind_a_change_is_marked(c, tab):
    form(c, ["db"], on("n2", ["db"]))
    with opened(c, tab, "alice"):
        tab.see("Health: OK", "db")
        tab.run(SLOW_STATUS)
        tab.click("n2: online")
        tab.click("Standby n2")
        tab.see("stop db on n2")
        tab.run("window.holds = true")
        tab.tab_to("Reason")
        tab.type("new disk" + browser.ENTER)
        shown = tab.wait("the request is done", lambda: "Done" in (text := tab.text_of("dialog")) and text)
        assert "Active resources: db" not in shown and "s old" in shown
        tab.click("Close")
        await_old(tab)
        tab.run("window.holds = false")
        await_current(tab)
        tab.see("n2 is in standby", "new disk")
        tab.run("window.holds = true")
        succeeds(c["n2"], "unstandby", "n2")
        await_old(tab)


@pytest.mark.slow
def test_an_outage_names_only_the_resources_that_are_still_down(c, tab):
    form(c, SEVEN, on("n2", ["db", SEVEN[-1]]))
    await_running(c, 7)
    with opened(c, tab):
        (c.folder / f"broken-{SEVEN[-1]}").touch()
        c["n2"].kill()
        await_running(c, 6)
        tab.wait("one resource is named", lambda: tab.text_of(".outage b") == f"{SEVEN[-1]} STILL DOWN since")
        tab.check_layout("partly-down")
        tab.click("Outages")
        tab.see("db started on")
        tab.check_layout("partly-down-steps")
        tab.size(*browser.NARROW)
        tab.await_drawing()
        assert tab.run("""return [...document.querySelectorAll(".step")].filter((step) => {
            const [label, length] = [...step.querySelectorAll("text")].map((text) => text.getBBox());
            return label.x + label.width > length.x; }).length""") == 0


@pytest.mark.slow
def test_failed_starts_have_a_total_and_show_the_output_to_those_who_may_see_it(c, tab):
    for name in SEVEN:
        (c.folder / f"broken-{name}").touch()
    form(c, SEVEN)
    c.wait("all have failed everywhere", lambda: len(c["n1"].status()["cluster"]["failures"]) == 21)
    assert OUTPUT in c["n1"].troupe("why", "db", "--json").json["outputs"][0]["text"]
    with opened(c, tab, "alice"):
        tab.see("CRITICAL: 7 problems")
        tab.check_layout("seven-failed")
        assert tab.run("return document.querySelector('.services').getBoundingClientRect().top") < 400
        tab.run("location.hash = '#/service/db'")
        tab.see("AGENT OUTPUT", OUTPUT)
        tab.check_layout("agent-output")
        tab.click("Sign out")
        tab.sign_in(new_token(c["n1"], "bob"))
        tab.see("AGENT OUTPUT", "as root")
        assert OUTPUT not in tab.text()
    with opened(c, tab):
        tab.run("location.hash = '#/service/db'")
        tab.see("AGENT OUTPUT", "as root")
        assert OUTPUT not in tab.text()


@pytest.mark.slow
def test_without_quorum_the_page_makes_one_statement(c, tab):
    (c.folder / "broken-mail").touch()
    form(c, ["db", "mail"], on("n3", ["db"]))
    c.wait("mail has failed everywhere", lambda: len(c["n1"].status()["cluster"]["failures"]) == 3)
    with opened(c, tab):
        tab.click("db")
        tab.see("db runs on n3")
        c["n2"].kill()
        c["n3"].kill()
        tab.see("CRITICAL: No quorum", "UNKNOWN (last on n3)", "db was last seen on n3")
        assert "runs on n3" not in tab.text()
        await_old(tab)
        tab.check_layout("no-quorum-resource")
        tab.click("Overview")
        tab.see("No resource can be started")
        assert not re.search("is scheduled|action scheduled|next try", tab.text()), tab.text()
        tab.check_layout("no-quorum-overview")


@pytest.mark.slow
def test_a_large_cluster(c, tab):
    form(c, ["db"], on("n3", ["db"]))
    await_running(c, 1)
    c["n3"].kill()
    c.wait("n3 is lost", lambda: c["n1"].findings("node-assumed-down"))
    c["n3"].start()
    c.settled()
    address = '[resource.vip]\nagent = "ocf:heartbeat:IPaddr2"\nparams = { ip = "192.0.2.9" }\n'
    (c.folder / "agents/heartbeat").mkdir()
    (c.folder / "agents/heartbeat/IPaddr2").symlink_to("../test/service")  # it adds no address
    configure(c, ["db", *MANY], address + on("n2", MANY[:100]))
    await_running(c, 202)
    with opened(c, tab, "alice"):
        tab.see("Health: OK", "192.0.2.9")
        assert not re.search(r"\b1 resource\b", tab.text())
        tab.check_layout("many")
        tab.tab_to("Filter resources")
        tab.type("n2 r09")
        tab.wait("two words match", lambda: len(re.findall(r"r\d+", tab.text_of(".services"))) == 10)
        tab.click("r091")
        tab.see("r091 runs on n2")
        tab.of("POST", "/back", {})
        tab.wait("the filter is kept", lambda: tab.run("return document.getElementById('filter')?.value") == "n2 r09")

        tab.run("document.querySelector('.outage a').click()")
        tab.see("EVENT", "n3 is lost")
        tab.click("Fencing")
        tab.see("n3 assumed to be off")
        tab.click("History")
        tab.tab_to("Filter events")
        tab.type("n3 assumed")
        tab.see("No matches")
        while "n3 assumed to be off" not in tab.text():
            tab.click("Older events")
            tab.await_drawing()
            tab.wait("they are loaded", lambda: "Loading" not in tab.text())

        tab.run("location.hash = '#/node/n2'")
        tab.see("n2 is online", "Standby n2")
        tab.check_layout("many-node")
        assert tab.run("return document.querySelector('[data-action]').getBoundingClientRect().bottom") < 600
        tab.click("Standby n2")
        tab.wait("the plan has a summary", lambda: re.search(r"stop 1\d\d resources on n2", tab.text()))
        tab.check_layout("many-dry-run")
        tab.click("Confirm")
        shown = tab.wait("the node is drained", lambda: "Done" in (text := tab.text_of("dialog")) and text)
        assert "Active resources: none" in shown or "s old" in shown, shown
        tab.see("Active resources: none")


@pytest.mark.slow
def test_wrong_input_is_explained(c, tab):
    form(c, ["db"])
    token = new_token(c["n1"], "alice")
    with opened(c, tab, "bob"):
        tab.run("location.hash = '#/service/100%'")
        tab.see("There is no resource or group 100%.")
        tab.run("location.hash = '#/node/n2'")
        tab.click("Standby n2")
        tab.see("Not allowed", 'add "@bob" to')
        tab.click("Close")
        tab.click("Sign out")
        tab.sign_in("nonsense")
        tab.see("this is not an API token")
        c["n1"].process.send_signal(signal.SIGSTOP)
        tab.sign_in(token)
        tab.see("Cannot sign in", "the daemon is hung", "API token")
        assert "may still take effect" not in tab.text()
        c["n1"].kill()
        tab.sign_in(token)
        tab.see("Cannot sign in", "cannot reach the daemon", "API token")


@pytest.mark.slow
@pytest.mark.skipif(not firefox.PROGRAM, reason="not installed: firefox-esr")
def test_firefox_drains_a_node_and_marks_old_data(c):
    form(c, SEVEN, on("n2", ["db"]))
    tab = firefox.Firefox()
    try:
        tab.connect()
        with opened(c, tab, "alice"):
            tab.see("Health: OK", SEVEN[-1])
            assert tab.overflow() == 0
            tab.press("n2: online")
            tab.click("Standby n2")
            tab.see("stop db on n2")
            tab.click("Confirm")
            tab.see("Done", "Active resources: none")
            tab.click("Close")
            tab.click("Overview")
            tab.see("n2: standby")
            c["n1"].kill()
            await_old(tab)
            if folder := os.environ.get("TROUPE_SCREENSHOTS"):
                tab.picture(pathlib.Path(folder) / "firefox.png")
    finally:
        tab.end()
