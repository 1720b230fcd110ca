"""The nginx example of docs/guide/security.md, with its commands, in a headless Chromium."""
import base64
import contextlib
import hashlib
import http.client
import os
import shutil
import socket
import ssl
import subprocess

import pytest

import browser
from lab.network import free_ports
from lab.waiting import wait_for
from project import BIN, SOURCE
from real_nodes import DEADLINE
from services.manual import page_blocks
from web_client import Stream, Web

HOST, PASSWORD = "n1.example.org", "for-this-test"
MISSING = browser.missing() + [program for program in ("nginx", "openssl") if not shutil.which(program)]
pytestmark = pytest.mark.skipif(bool(MISSING), reason=f"not installed: {', '.join(MISSING)}")


def replaced(text, changes):
    for old, new in changes.items():
        assert old in text, f"the example has no '{old}'"
        text = text.replace(old, new)
    return text


class Proxy:
    """Only the ports, the directories and the group differ from the guide."""

    def __init__(self, folder, web, location):
        self.folder, self.port = folder, free_ports(1)[0]
        self.url = f"https://{HOST}:{self.port}{location}"
        server, add_user = page_blocks(SOURCE / "docs/guide/security.md", "Share the web page")
        server = replaced(server, {
            "listen 443": f"listen 127.0.0.1:{self.port}", "127.0.0.1:7631": f"127.0.0.1:{web.port}",
            "location /troupe/": f"location {location}",
            **{path: str(folder) for path in ("/etc/ssl/certs", "/etc/ssl/private", "/etc/nginx")}})
        temporary = "".join(f"{kind}_temp_path {folder}/{kind};\n"
                            for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        is_root = os.geteuid() == 0
        (folder / "nginx.conf").write_text(f"{'user www-data;' * is_root} daemon off; pid {folder}/nginx.pid;\n"
                                           f"events {{}}\nhttp {{\naccess_log off;\n{temporary}{server}}}\n")
        folder.chmod(0o755)
        self.shell(f"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={HOST} "
                   f"-addext subjectAltName=DNS:{HOST} -keyout {HOST}.key -out {HOST}.pem")
        self.shell(replaced(add_user, {"/etc/nginx": str(folder),
                                       "www-data": "www-data" if is_root else str(os.getegid())}),
                   typed=2 * f"{PASSWORD}\n".encode())

    def shell(self, script, typed=b""):
        """In a new session, so that openssl finds no terminal and reads the password from its input."""
        return subprocess.run(["sh", "-ec", script], cwd=self.folder, input=typed, stdout=subprocess.PIPE, check=True,
                              timeout=DEADLINE, start_new_session=True).stdout

    def connect(self):
        return socket.create_connection(("127.0.0.1", self.port), DEADLINE)

    def is_listening(self):
        with contextlib.suppress(ConnectionRefusedError), self.connect():
            return True
        return False

    @contextlib.contextmanager
    def running(self):
        with subprocess.Popen(["nginx", "-e", "stderr", "-c", self.folder / "nginx.conf"]) as nginx:
            try:
                wait_for("nginx listens", self.is_listening)
                yield self
            finally:
                nginx.terminate()

    def get(self, path, password=None):
        connection = http.client.HTTPConnection(HOST, self.port)
        trusted = ssl.create_default_context(cafile=self.folder / f"{HOST}.pem")
        connection.sock = trusted.wrap_socket(self.connect(), server_hostname=HOST)
        login = {"Authorization": b"Basic " + base64.b64encode(f"alice:{password}".encode())} if password else {}
        connection.request("GET", path, headers={"Connection": "close", **login})
        return connection.getresponse()

    def browser(self):
        """It finds the host name on loopback, and trusts this certificate."""
        key = self.shell(f"openssl pkey -in {HOST}.key -pubout -outform DER")
        return browser.Browser(more_flags=[
            f"--host-resolver-rules=MAP {HOST} 127.0.0.1", "--no-proxy-server",
            f"--ignore-certificate-errors-spki-list={base64.b64encode(hashlib.sha256(key).digest()).decode()}"])


@pytest.mark.parametrize("location", ["/troupe/", pytest.param("/", marks=pytest.mark.slow)])
def test_the_page_is_live_and_needs_the_password(c, folder, location):
    c.form()
    with Web(BIN, c["n1"].control) as web, Proxy(folder, web, location).running() as proxy:
        for path in ("", "main.js", "live", "v1/resources/db/running"):
            for password in (None, "wrong"):
                with proxy.get(location + path, password) as answer:
                    assert (path, answer.status) == (path, 401)
        with proxy.get(location + "live", PASSWORD) as answer:
            assert Stream(answer).await_event("alive", lambda _: True) == {}

        page = proxy.browser()
        try:
            page.open(proxy.url)
            assert "loopback" not in page.run("return document.documentElement.outerHTML")
            page.open(proxy.url.replace("//", f"//alice:{PASSWORD}@"))  # the browser remembers the password
            page.open("about:blank")
            page.complaints()
            page.open(proxy.url)
            page.see("loopback", "n3")
            assert page.run("return document.styleSheets[0].cssRules.length") > 0
            page.run("window.stays = true")
            assert "standby" not in page.text().lower()
            assert c["n1"].troupe("standby", "n3").status == 0
            page.wait("the standby is shown", lambda: "standby" in page.text().lower())
            assert page.run("return window.stays") is True
            assert page.complaints() == []
        finally:
            page.end()
