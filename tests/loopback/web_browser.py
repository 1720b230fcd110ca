"""The page of `troupe-web` in a headless Chromium, while a cluster of real daemons fails over.

Set TROUPE_SCREENSHOTS to a directory to keep screenshots.
"""
import os
import pathlib

import pytest

import browser
from project import BIN
from web_client import Web

PICTURES = pathlib.Path(os.environ["TROUPE_SCREENSHOTS"]) if "TROUPE_SCREENSHOTS" in os.environ else None
SIZES = ((1400, 900), (800, 900), (360, 740))
PAGES = ("", "outages", "timeline", "fencing", "links", "actors/n1", "actor/n1/node%2Fledger", "service/db", "node/n2")
MARK = '<img src="x" onerror="document.title = 1">'  # a text of an operator


def services(c):
    """Which no earlier test has left running."""
    return "".join(f'[resource.{name}]\nagent = "ocf:troupe-test:per-node"\nmonitor = {{ interval = "10s" }}\n'
                   f'params = {{ state = "{c.folder / name}" }}\n' for name in ("db", "mail", "site"))


def first_line(page):
    return page.run("return document.elementFromPoint(innerWidth / 2, 15).closest('.finding').innerText")


def look(page, address, name):
    """At the overview in all sizes, and at all pages in the smallest one: nothing scrolls sideways."""
    for width, height in SIZES:
        page.size(width, height)
        for where in PAGES if (width, height) == SIZES[-1] else PAGES[:1]:
            page.open(f"{address}#/{where}")
            page.wait(f"/{where} is drawn",
                      lambda: page.run("return document.querySelector('main').innerText.length > 20"))
            page.wait("nothing glides", lambda: page.run("return document.getAnimations().every((a) => "
                                                         "!(a instanceof CSSTransition))"))
            wide = page.run("return document.documentElement.scrollWidth - document.documentElement.clientWidth")
            assert (where, width, wide) == (where, width, 0)
            if PICTURES:
                page.picture(PICTURES / f"{name}-{where.replace('/', '-') or 'overview'}-{width}.png")
    page.open(f"{address}#/")


@pytest.fixture
def page():
    if packages := browser.missing():
        pytest.skip(f"not installed: {', '.join(packages)}")
    chromium = browser.Browser()
    yield chromium
    chromium.end()


def test_a_failover_is_seen(c, page):
    for node in c:
        node.start()
    path = c.config(fencing='"off"')
    path.write_text(path.read_text() + services(c))
    answer = c["n1"].troupe("init", path)
    assert answer.status == 0, answer
    c.settled()
    for name in ("db", "mail"):
        assert c["n1"].troupe("move", name, "n2", "--reason", MARK).status == 0
    with Web(BIN, c["n1"].control) as web:
        address = f"http://127.0.0.1:{web.port}/"
        page.open(address)
        page.see("Health: OK", "survives the loss of any one node")
        label = page.run("return document.querySelector('.map a[href=\"#/service/db\"]').getAttribute('aria-label')")
        assert label == "db on n2: running"
        page.see("OPERATOR REQUESTS", "db: move to n2", MARK, "troupe unmove db")
        requests = page.run("return document.querySelector('[data-key=\"Operator requests\"]').innerText")
        notices = page.run("return document.querySelector('[data-key=Notices]').innerText")
        assert "FENCING IS OFF" in notices and "FENCING" not in requests
        if PICTURES:
            look(page, address, "well")
        page.run("window.stays = true")
        c["n2"].kill()
        page.see("n2 is offline", "RECENT OUTAGES", "db, mail down for", "n2 was assumed to be off")
        page.size(*SIZES[-1])
        assert "Quorum at risk" in first_line(page), first_line(page)
        assert page.run("return window.stays") is True  # it was not loaded again
        where = page.run("return document.querySelector('.map a[href=\"#/service/db\"]').getAttribute('aria-label')")
        assert where in ("db on n1: running", "db on n3: running"), where
        look(page, address, "lost")
        page.open(f"{address}#/outages")
        page.see("AVAILABILITY", "unplanned")
        assert page.run("return document.querySelectorAll('[data-key=db] .days li').length") == 31
        assert page.run("return document.querySelectorAll('[data-key=db] .days .unplanned').length") > 0
        for turn in range(30):  # faster than the server notices that a page is left
            page.open(f"{address}#/service/s{turn}")
        page.open(f"{address}#/service/db")
        page.see("db runs on", "This page is read-only", "troupe unmove db", "troupe stop db")
        assert page.run("return document.querySelectorAll('button').length") == 0
        page.open(f"{address}#/timeline")
        page.see(MARK, "n2 assumed to be off without fencing")
        assert "fenced" not in page.run("return document.body.innerText")  # fencing is off
        assert page.run("return document.querySelectorAll('img').length") == 0
        foreign = page.run("return performance.getEntriesByType('resource').map((e) => e.name)"
                           ".filter((name) => !name.startsWith(location.origin))")
        assert foreign == []
        assert page.complaints() == []
        # On a busy machine, the two remaining nodes can lose quorum for a moment.
        page.wait("the title shows the warning",
                  lambda: page.run("return document.title").startswith("! loopback – WARNING"))
    page.wait("the title shows that the server has gone",
              lambda: page.run("return document.title") == "! loopback – No connection")
