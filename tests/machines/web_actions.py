"""The page of `troupe-web --api` in a headless Chromium, on lab machines.

Set TROUPE_SCREENSHOTS to a directory to keep screenshots.
"""
import contextlib
import pathlib
import re
from collections.abc import Iterator

import pytest

import browser
from lab.cluster import toml
from lab.events import events
from lab.network import Switch
from project import BIN
from web_client import Web

IP = f"{Switch.PREFIX}200"
RIGHTS = ("standby", "move", "start", "cleanup", "maintenance")


@pytest.fixture
def page():
    if packages := browser.missing():
        pytest.skip(f"not installed: {', '.join(packages)}")
    chromium = browser.Browser()
    chromium.size(*browser.WIDE)
    yield chromium
    chromium.end()


@pytest.fixture
def c(make_lab):
    """The group `shop` runs on n2."""
    lab = make_lab()
    access = "".join(f'{right} = ["@alice"]\n' for right in RIGHTS)
    lab.form(lab.config(
        f'[resource.vip]\nagent = "troupe:address"\nparams = {{ ip = "{IP}/24" }}\n'
        f'[resource.db]\nagent = "ocf:troupe:service"\nparams = {{ log = {toml(lab.run_log.path)}, run = "/run" }}\n'
        f'monitor = {{ interval = "10s" }}\n'
        f'[group.shop]\nmembers = ["db", "vip"]\n[[location]]\nresource = "shop"\nnode = "n2"\nscore = 100\n'
        f'[access]\n{access}', tolerate="3s"))
    await_shop(lab, "n2")
    return lab


def await_shop(c, node):
    c.wait(f"shop runs on {node}", lambda: c.holders() == {"db": [node], "vip": [node]})


def new_token(c, name):
    return c["n1"].order("token", "create", "--api", name, "--ttl", "1h", "--json").json


@contextlib.contextmanager
def signed_in(c, page, name="alice") -> Iterator[dict]:
    token = new_token(c, name)
    with Web(BIN, c["n1"].control, "--api") as web:
        page.open(f"http://127.0.0.1:{web.port}/")
        page.sign_in(token["token"])
        page.see("Sign out", IP)
        yield token
    assert [each for each in page.complaints() if "Failed to load resource" not in each] == []


def requests(c):
    return [(d["kind"], d["subject"], d["note"]) for d in c["n1"].status()["cluster"]["directives"]]


def can_confirm(page):
    return page.run("return document.querySelector('#confirm:enabled') !== null")


def test_a_resource_is_moved_with_the_keyboard(c, page):
    with signed_in(c, page) as token:
        page.see("Health: OK")
        page.check_layout("healthy")
        page.press("shop")
        page.see("Move shop")
        page.check_layout("resource")
        page.press("Move shop")
        page.see("troupe move shop n1", "start db on n1")
        page.type(browser.ESCAPE)
        assert page.focused() == "Move shop"

        page.type(browser.ENTER)
        page.tab_to("Node")
        page.type(browser.DOWN)
        page.tab_to("Reason")
        page.type("new disk")
        page.see("troupe move shop n3 --reason 'new disk'", "stop db on n2", "start db on n3")
        page.check_layout("move-dry-run")
        assert requests(c) == []
        page.press("Confirm")
        page.see("Done")
        assert c.holders() == {"db": ["n3"], "vip": ["n3"]}
        assert requests(c) == [("move", "shop", "new disk")]
        page.check_layout("move-done")
        page.press("Close")
        page.press("Overview")
        page.see("OPERATOR REQUESTS", "shop: move to n3", "by @alice", "Unmove shop")
        page.check_layout("request")

        stored = page.run("return JSON.stringify([localStorage, sessionStorage, document.cookie, location.href,"
                          "document.documentElement.outerHTML])")
        assert token["token"] not in stored
        page.of("POST", "/refresh", {})
        page.see("API token")
        assert IP not in page.text()


@pytest.mark.slow
def test_a_user_without_the_right_sees_what_to_set(c, page):
    with signed_in(c, page, "bob"):
        page.click("db")
        page.click("Move db")
        page.see("Not allowed", "access", "move", "@bob")
        page.check_layout("not-allowed")
        assert not can_confirm(page)
        assert requests(c) == []


@pytest.mark.slow
def test_a_node_is_drained_on_a_phone_and_a_changed_plan_is_confirmed_again(c, page):
    page.size(*browser.NARROW)
    with signed_in(c, page):
        page.click("n2: online")
        page.see("Standby n2")
        page.check_layout("node")
        page.click("Standby n2")
        page.see("troupe standby n2", "stop db on n2", "start db on")
        c["n1"].order("standby", "n1", "n3", "--yes")
        page.click("Confirm")
        page.see("The plan has changed", "Warning:")
        page.check_layout("drain-warning")
        assert [subject for _, subject, _ in requests(c)] == ["n1", "n3"]
        c["n1"].order("unstandby", "n3")
        page.click("Confirm despite the warnings")
        page.see("start db on n3")
        page.click("Confirm")
        page.see("Done", "n2: online, standby. Active resources: none")
        page.check_layout("drain-done")
        assert c.holders() == {"db": ["n3"], "vip": ["n3"]}


@pytest.mark.slow
def test_operations_are_followed_to_their_result(c, page):
    with signed_in(c, page):
        page.click("shop")
        for button, step in (("Restart shop", "start db on n2"), ("Stop shop", "stop db on n2"),
                             ("Start shop", "start db on n2")):
            page.click(button)
            page.see(step)
            page.click("Confirm")
            page.see("Done")
            page.click("Close")
        assert len(c.run_log.starts("db")) == 3


@pytest.mark.slow
def test_a_move_that_cannot_happen_is_not_done(c, page):
    c["n1"].order("standby", "n1", "n3", "--yes")
    with signed_in(c, page):
        page.click("shop")
        page.click("Move shop")
        page.see("No resource will be started, stopped or moved")
        page.see("is in standby")
        page.check_layout("move-impossible-dry-run")
        page.click("Confirm despite the warnings")
        page.see("Requested, but not completed", "standby")
        page.check_layout("move-impossible")


@pytest.mark.slow
def test_a_stop_in_maintenance_is_not_done(c, page):
    c["n1"].order("maintenance", "on")
    with signed_in(c, page):
        page.click("shop")
        page.click("Stop shop")
        page.see("It takes effect when the maintenance ends")
        page.click("Confirm despite the warnings")
        page.see("Requested, but not completed", "is still active")


@pytest.mark.slow
def test_a_request_is_refused_without_quorum(c, page):
    with signed_in(c, page):
        c.power.broken.update(("n2", "n3"))
        for name in ("n2", "n3"):
            c[name].machine.crash()
        page.see("NO QUORUM")
        page.check_layout("no-quorum")
        page.click("n1: online")
        page.click("Standby n1")
        page.see("The dry run failed")
        page.check_layout("no-quorum-refusal")
        assert "quorum" in page.run("return document.querySelector('dialog').innerText")
        assert not can_confirm(page)


@pytest.mark.slow
def test_a_revoked_token_ends_the_session(c, page):
    with signed_in(c, page) as token:
        c["n2"].order("token", "revoke", token["id"])
        page.see("The token was rejected", "API token")
        page.check_layout("revoked")
        assert IP not in page.text()
        page.complaints()
        page.sign_in(new_token(c, "carol")["token"])
        page.see(IP)
        page.press("Sign out")
        page.sign_in("nonsense")
        page.see("The token was rejected")
        assert IP not in page.text()


@pytest.mark.slow
def test_a_failed_start_is_explained_and_cleaned_up(c, page):
    with signed_in(c, page):
        c["n1"].order("resource", "add", "mail", "ocf:heartbeat:Dummy", "state=/run/spool/state")
        c.wait("mail has failed everywhere", lambda: len(c["n1"].status()["cluster"]["failures"]) == 3)
        page.see("CRITICAL", "Cleanup mail", "No such file or directory")
        page.check_layout("failed-start")
        page.click("Details of mail")
        page.see("mail will be retried", "ACTIONS")
        page.check_layout("failed-start-details")
        page.click("Overview")
        for node in c:
            pathlib.Path(node.machine.path("/run/spool")).mkdir()
        page.see("WARNING: mail avoids")  # a retry has succeeded, so the plan stays the same
        page.click("Cleanup mail")
        page.wait("the dry run is shown", lambda: can_confirm(page))
        page.click("Confirm")
        page.see("Done", "Health: OK")


@pytest.mark.slow
def test_an_outage_is_shown_while_fencing_fails_and_after_the_node_reboots(c, page):
    with signed_in(c, page):
        c.power.broken.add("n2")
        c["n2"].machine.crash()
        c.wait("fencing keeps failing", lambda: len(events(c["n1"], "fence_failed", node="n2")) >= 2)
        page.see("STILL DOWN", "not yet fenced", "troupe fence n2 --confirmed-off")
        page.check_layout("failed-fencing")
        c["n2"].machine.boot()
        page.see("n2 stopped responding and rebooted", "down for")
        page.check_layout("after-reboot")
        [outage] = [o for o in c["n1"].order("history", "--outages", "--json").json if not o["planned"]]
        shown = float(re.search(r"down for ([\d.]+) s", page.text())[1])
        assert abs(shown - outage["downtime_ms"] / 1000) <= 0.5
        page.click("Outages")
        page.see("db started on")
        page.check_layout("outages")


@pytest.mark.slow
def test_a_device_that_fails_to_fence_is_not_shown_as_ok(c, page):
    with signed_in(c, page):
        c.power.broken.add("n2")
        c["n2"].machine.crash()
        c.wait("status blames the device", lambda: any(
            f["device"] == "power" and f["urgency"] != "notice" for f in c["n1"].status()["findings"]))
        for link, section in (("Fencing", "Devices"), ("Overview", "Nodes"), ("n2: UNCLEAN", "Fence devices")):
            page.press(link)
            page.see(section.upper(), *(["power"] if link != "Overview" else []))
            if link != "Overview":
                marks = f'[data-key="{section}"] .mark'
                page.wait("the device has a warning", lambda: page.text_of(f"{marks}:is(.bad, .danger)"))
                assert page.text_of(f"{marks}.good") == ""
                page.check_layout(f"failing-device-{section.split()[0].lower()}")
