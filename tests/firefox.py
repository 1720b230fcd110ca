"""A headless Firefox for tests: Debian's firefox-esr, driven through its own protocol, Marionette.

Marionette has the commands of WebDriver, so this class only replaces the transport of `Browser`.
"""
import contextlib
import json
import pathlib
import shutil
import socket
import subprocess
import tempfile
from typing import Any

from browser import DEADLINE, Browser
from lab.network import free_ports

PROGRAM = shutil.which("firefox-esr")
COMMANDS = {"/url": "Navigate", "/execute/sync": "ExecuteScript", "/execute/async": "ExecuteAsyncScript",
            "/actions": "PerformActions", "/elements": "FindElements", "/back": "Back"}
# Without name resolution, it reaches only the addresses that a test opens.
PREFERENCES = {"network.dns.disabled": True, "network.captive-portal-service.enabled": False,
               "network.connectivity-service.enabled": False, "network.trr.mode": 5,
               "services.settings.server": "data:,#remote-settings-dummy/v1"}


class Firefox(Browser):
    def __init__(self) -> None:
        self.folder = tempfile.TemporaryDirectory(prefix="troupe-firefox-")
        self.port, self.session = free_ports(1)[0], None
        profile = pathlib.Path(self.folder.name)
        (profile / "user.js").write_text("".join(f"user_pref({json.dumps(key)}, {json.dumps(value)});\n" for key, value
                                                 in {**PREFERENCES, "marionette.port": self.port}.items()))
        command = [str(PROGRAM), "--headless", "--marionette", "--no-remote", "--profile", str(profile)]
        self.driver = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                       env={"HOME": str(profile), "PATH": "/usr/bin:/bin"})

    def connect(self) -> None:
        def connection() -> socket.socket | None:
            with contextlib.suppress(ConnectionRefusedError):
                return socket.create_connection(("127.0.0.1", self.port), DEADLINE)
            return None
        with self.wait("Firefox listens", connection) as connected:
            self.stream = connected.makefile("rwb")
        self.receive()  # the greeting
        self.session = self.command("NewSession", {})["sessionId"]

    def receive(self) -> Any:
        """A message is its length, a colon, and JSON."""
        length = b""
        while (digit := self.stream.read(1)).isdigit():
            length += digit
        return json.loads(self.stream.read(int(length)))

    def command(self, name: str, body: dict) -> Any:
        message = json.dumps([0, 1, f"WebDriver:{name}", body]).encode()
        self.stream.write(b"%d:%s" % (len(message), message))
        self.stream.flush()
        _, _, error, result = self.receive()
        assert error is None, f"{name}: {error}"
        return result.get("value", result) if isinstance(result, dict) else result

    def of(self, method: str, path: str, body: Any = None) -> Any:
        if path == "/screenshot":
            return self.command("TakeScreenshot", {"full": False})
        if path.endswith("/click"):
            return self.command("ElementClick", {"id": path.split("/")[2]})
        return self.command(COMMANDS[path], body)

    def end(self) -> None:
        self.driver.terminate()
        self.driver.wait(DEADLINE)
        if self.session:
            self.stream.close()
        self.folder.cleanup()
