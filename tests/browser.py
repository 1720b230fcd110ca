"""A headless Chromium for tests, driven by ChromeDriver over HTTP: Debian's packages chromium and chromium-driver.

It speaks to nobody but the pages that a test opens. Everything ends with `end()`.
"""
import base64
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import urllib.error
import urllib.request

from lab.network import free_ports
from lab.waiting import wait_for

DEADLINE = 60  # seconds for anything that is awaited
TAB, ENTER, ESCAPE, DOWN = "\ue004", "\ue007", "\ue00c", "\ue015"  # WebDriver's codes of keys
MAX_TABS = 80
WIDE, NARROW = (1280, 800), (390, 844)
FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync", "--hide-scrollbars"]


def missing():
    """The packages that are not there."""
    return [package for program, package in (("chromium", "chromium"), ("chromedriver", "chromium-driver"))
            if not shutil.which(program)]


class Browser:
    def __init__(self, dark=False, more_flags=()):
        self.folder = tempfile.TemporaryDirectory(prefix="troupe-browser-")
        self.port = free_ports(1)[0]
        log = open(pathlib.Path(self.folder.name) / "log", "wb")
        self.driver = subprocess.Popen(["chromedriver", f"--port={self.port}"], stdout=log, stderr=log)
        log.close()
        self.session = None
        flags = [*FLAGS, *more_flags, f"--user-data-dir={self.folder.name}/profile"]
        if os.geteuid() == 0:  # it does not start as root otherwise
            flags.append("--no-sandbox")
        if dark:
            flags.append("--force-dark-mode")
        options = {"binary": shutil.which("chromium"), "args": flags}
        wanted = {"capabilities": {"alwaysMatch": {"browserName": "chrome", "goog:chromeOptions": options,
                                                   "goog:loggingPrefs": {"browser": "ALL"}}}}
        self.wait("ChromeDriver answers", self.is_ready)
        self.session = self.ask("POST", "/session", wanted)["sessionId"]

    def ask(self, method, path, body=None):
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"http://127.0.0.1:{self.port}{path}", data,
                                         {"Content-Type": "application/json"}, method=method)
        try:
            with urllib.request.urlopen(request, timeout=DEADLINE) as answer:
                return json.load(answer)["value"]
        except urllib.error.HTTPError as e:
            raise AssertionError(f"{method} {path}: {e.read().decode()[:2000]}") from e

    def is_ready(self):
        with contextlib.suppress(OSError):
            return self.ask("GET", "/status")["ready"]
        return False

    def of(self, method, path, body=None):
        return self.ask(method, f"/session/{self.session}{path}", body)

    def open(self, address):
        self.of("POST", "/url", {"url": address})

    def run(self, script, *args):
        """What the page's JavaScript returns."""
        return self.of("POST", "/execute/sync", {"script": script, "args": args})

    def type(self, keys):
        """Into the element that has the focus."""
        presses = [{"type": half, "value": key} for key in keys for half in ("keyDown", "keyUp")]
        self.of("POST", "/actions", {"actions": [{"type": "key", "id": "keyboard", "actions": presses}]})

    def focused(self):
        """The name of the element that has the focus."""
        return self.run("const e = document.activeElement;"
                        "return (e.getAttribute('aria-label') ?? (e.labels?.[0]?.firstChild ?? e).textContent).trim()")

    def tab_to(self, name):
        for _ in range(MAX_TABS):
            if self.focused() == name:
                return
            self.type(TAB)
        raise AssertionError(f"the Tab key does not reach {name!r}:\n{self.text()}")

    def press(self, name):
        """A button or a link, with the keyboard."""
        self.tab_to(name)
        self.type(ENTER)

    def click(self, name):
        """A button or a link, with the mouse."""
        path = f"//*[self::button or local-name()='a'][normalize-space()='{name}' or @aria-label='{name}']"
        found = self.wait(name, lambda: self.of("POST", "/elements", {"using": "xpath", "value": path}))
        self.of("POST", f"/element/{next(iter(found[0].values()))}/click", {})

    def overflow(self):
        """The pixels by which the page, or its open dialog, scrolls sideways."""
        return self.run("return Math.max(...[...document.querySelectorAll('html, dialog[open]')]"
                        ".map((e) => e.scrollWidth - e.clientWidth))")

    def size(self, width, height):
        """Of the page itself; a window of Chromium cannot be as narrow as a telephone."""
        self.of("POST", "/goog/cdp/execute", {"cmd": "Emulation.setDeviceMetricsOverride", "params": {
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}})

    def picture(self, path):
        pathlib.Path(path).write_bytes(base64.b64decode(self.of("GET", "/screenshot")))

    def check_layout(self, name):
        """In both sizes, nothing scrolls sideways and no time has milliseconds. TROUPE_SCREENSHOTS keeps pictures."""
        size = self.run("return [innerWidth, innerHeight]")
        for width, height in (WIDE, NARROW):
            self.size(width, height)
            self.await_drawing()
            self.wait("nothing moves", lambda: self.run("return document.getAnimations().length") == 0)
            if folder := os.environ.get("TROUPE_SCREENSHOTS"):
                self.picture(pathlib.Path(folder) / f"{name}-{width}.png")
            assert (name, width, self.overflow()) == (name, width, 0)
        assert re.findall(r".*(?:\d ?ms\b|:\d\d\.\d).*", self.text()) == []
        self.size(*size)

    def await_drawing(self):
        self.of("POST", "/execute/async",
                {"script": "requestAnimationFrame(() => requestAnimationFrame(arguments[0]))", "args": []})

    def sign_in(self, token):
        self.wait("the field has the focus", lambda: self.focused() == "API token")
        self.type(token + ENTER)

    def text_of(self, selector):
        return self.run("return document.querySelector(arguments[0])?.innerText ?? ''", selector)

    def complaints(self):
        """What the browser has against the page: faults of scripts, refused requests."""
        log = self.of("POST", "/se/log", {"type": "browser"})
        return [line["message"] for line in log if line["level"] == "SEVERE"]

    def text(self):
        return self.run("return document.body.innerText")

    def wait(self, what, so):
        return wait_for(what, so, details=lambda: self.text() if self.session else "")

    def see(self, *texts):
        """Until all of them are on the page."""
        return self.wait(f"{texts}", lambda: all(t in self.text() for t in texts))

    def end(self):
        with contextlib.suppress(AssertionError, OSError):
            if self.session:
                self.of("DELETE", "")
        self.driver.terminate()
        self.driver.wait(DEADLINE)
        self.folder.cleanup()
