"""A stand-in for the APIs of Keystone and Masakari behind HAProxy. It records the notifications."""
import contextlib
import http.server
import json
import threading
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from .deployment import BACKEND, INTERNAL, KEYSTONE_PORT, MASAKARI_PORT

KEYSTONE, MASAKARI = f"http://{INTERNAL}:{KEYSTONE_PORT}", f"http://{INTERNAL}:{MASAKARI_PORT}"
TOKEN = {"token": {"expires_at": "2999-01-01T00:00:00Z", "methods": ["password"], "user": {"id": "masakari"},
                   "project": {"id": "service"},
                   "catalog": [{"type": "instance-ha", "endpoints": [
                       {"interface": "internal", "region_id": "RegionOne", "url": MASAKARI}]}]}}


class Notification(NamedTuple):
    host: str
    event: str  # STOPPED or STARTED
    had_power: bool  # when the notification arrived


def versions(number: str, url: str) -> dict[str, Any]:
    return {"versions": [{"id": number, "status": "CURRENT", "links": [{"rel": "self", "href": url}]}]}


@contextlib.contextmanager
def serving(has_power: Callable[[str], bool]) -> Iterator[list[Notification]]:
    notifications: list[Notification] = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def handle(self) -> None:
            with contextlib.suppress(ConnectionError):  # HAProxy has stopped
                super().handle()

        def do_GET(self) -> None:
            masakari = self.headers["Host"].endswith(f":{MASAKARI_PORT}")
            self.reply(200, versions("v1.0", f"{MASAKARI}/v1") if masakari else versions("v3.14", f"{KEYSTONE}/v3"))

        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            if self.path == "/v3/auth/tokens":
                self.reply(201, TOKEN)
            elif self.path == "/v1/notifications":
                host = body["notification"]["hostname"]
                notifications.append(Notification(host, body["notification"]["payload"]["event"], has_power(host)))
                self.reply(202, body)
            else:
                self.reply(404, {})

        def reply(self, status: int, body: dict[str, Any]) -> None:
            data = json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(data)))
            self.send_header("X-Subject-Token", "lab")
            self.end_headers()
            self.wfile.write(data)

        def log_message(self, *_: Any) -> None:
            pass

    with http.server.ThreadingHTTPServer((BACKEND, KEYSTONE_PORT), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield notifications
        finally:
            server.shutdown()
