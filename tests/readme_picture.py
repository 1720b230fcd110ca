#!/usr/bin/env python3
"""Takes the picture of README.md: the page of `troupe-web` on three lab machines, after a failover.

Usage: readme_picture.py BIN docs/page.png. Needs root, and Debian's chromium and chromium-driver.
"""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import browser  # noqa: E402
from lab import network  # noqa: E402
from lab.cluster import Cluster, toml  # noqa: E402
from web_client import Web  # noqa: E402

BIN = pathlib.Path(sys.argv[1]).resolve()
SIZE = (1100, 580)


def services(c):
    service = f'agent = "ocf:troupe:service"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
    service += 'monitor = { interval = "10s" }\n'
    return (f'[resource.vip]\nagent = "troupe:address"\nparams = {{ ip = "{network.Switch.PREFIX}200/24" }}\n'
            f'[resource.site]\n{service}[group.web]\nmembers = ["vip", "site"]\n'
            f'[resource.cache]\n{service}clone = {{}}\n')


def all_run(c, node):
    return {name: len(nodes) for name, nodes in (c.holders(node) or {}).items()} == {"vip": 1, "site": 1, "cache": 3}


with Cluster(BIN, switched=True) as c:
    c.form(c.config(services(c), name="shop"))
    c.wait("all runs", lambda: all_run(c, c["n1"]))
    lost = c[c.holders()["site"][0]]
    other = next(n for n in c if n is not lost)
    page = browser.Browser()
    try:
        with Web(BIN, other.control) as web:
            page.size(*SIZE)
            page.open(f"http://127.0.0.1:{web.port}/")
            lost.machine.crash()
            page.see(f"{lost.name} stopped responding and was fenced; service resumed on")
            c.wait("it is back", lambda: len(c.up()) == len(c.nodes) and all_run(c, other))
            page.see("Health: OK", "3 running")
            page.wait("nothing moves", lambda: page.run("return document.getAnimations().length") == 0)
            page.picture(sys.argv[2])
    finally:
        page.end()
