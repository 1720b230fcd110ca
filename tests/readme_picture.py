#!/usr/bin/env python3
"""Takes the picture of README.md: the page of `troupe-web` on the cluster of `tools/demo`, after a failover.

Usage: readme_picture.py BIN docs/page.png. Needs Debian's chromium and chromium-driver.
"""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import browser  # noqa: E402
from lab import demo_story, network  # noqa: E402
from lab.cluster import Cluster  # noqa: E402
from web_client import Web  # noqa: E402

BIN = pathlib.Path(sys.argv[1]).resolve()
SIZE = (1100, 481)

with Cluster(BIN) as c:
    c.form(c.config(demo_story.services(c, network.free_ports(1)[0]), **demo_story.settings()))
    c.wait("all runs", lambda: demo_story.all_run(c, c["n1"]))
    lost = c[c.holders()["site"][0]]
    other = next(n for n in c if n is not lost)
    page = browser.Browser()
    try:
        with Web(BIN, other.control) as web:
            page.size(*SIZE)
            page.open(f"http://127.0.0.1:{web.port}/")
            lost.machine.crash()
            page.see(f"Failover from {lost.name}", "recovered in")
            c.wait("it is back", lambda: len(c.up()) == len(c.nodes) and demo_story.all_run(c, other))
            page.see("Health: OK")
            page.picture(sys.argv[2])
    finally:
        page.end()
