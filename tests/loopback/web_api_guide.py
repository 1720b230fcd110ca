"""The guide's script for the API, directly and through the proxies of docs/guide/security.md."""
import contextlib
import json
import os
import re
import shutil
import subprocess

import pytest

from lab.waiting import wait_for
from project import SOURCE
from real_nodes import DEADLINE
from restricted_nodes import succeeds
from services.manual import page_blocks
from web_api import serving
from web_behind_nginx import HOST, Proxy, replaced

*_, CREATE, STORE, SCRIPT = page_blocks(SOURCE / "docs/guide/scripting.md", "Use the HTTP API")


@contextlib.contextmanager
def direct(_, web):
    yield f"http://127.0.0.1:{web.port}"


def trusting(folder, port):
    (folder / ".curlrc").write_text(f"cacert = {folder}/{HOST}.pem\nresolve = {HOST}:{port}:127.0.0.1\n")


@contextlib.contextmanager
def nginx(folder, web):
    proxy = Proxy(folder, web, "/troupe/")
    text, removed = re.subn(r"(?m)^ *auth_basic.*\n", "", (folder / "nginx.conf").read_text())
    assert removed == 2
    (folder / "nginx.conf").write_text(text)
    trusting(folder, proxy.port)
    with proxy.running():
        yield proxy.url.rstrip("/")


@contextlib.contextmanager
def haproxy(folder, web):
    proxy = Proxy(folder, web, "/")  # only for its certificate and port
    (section,) = page_blocks(SOURCE / "docs/guide/security.md", "Serve the API with TLS")
    (folder / "both.pem").write_text((folder / f"{HOST}.pem").read_text() + (folder / f"{HOST}.key").read_text())
    (folder / "haproxy.cfg").write_text("global\n    maxconn 100\n" + replaced(section, {
        ":8443": f"127.0.0.1:{proxy.port}", ":7631": f":{web.port}",
        f"/etc/ssl/private/{HOST}.pem": f"{folder}/both.pem"}))
    trusting(folder, proxy.port)
    with subprocess.Popen(["haproxy", "-db", "-f", folder / "haproxy.cfg"]) as process:
        try:
            wait_for("HAProxy listens", proxy.is_listening)
            yield proxy.url.rstrip("/")
        finally:
            process.terminate()


@pytest.mark.parametrize("way", [direct, *(pytest.param(way, marks=pytest.mark.slow) for way in (nginx, haproxy))])
def test_the_script_drains_a_node(c, folder, way):
    if way is not direct and not (shutil.which(way.__name__) and shutil.which("openssl")):
        pytest.skip(f"needs {way.__name__} and openssl")
    n1 = c["n1"]

    def shell(script):
        return subprocess.run(["bash", "-c", script], capture_output=True, text=True, timeout=DEADLINE,
                              env={"PATH": os.environ["PATH"], "HOME": folder})

    with serving(c) as api, way(folder, api.web) as url:
        succeeds(n1, "move", "db", "n2", "--settle")
        succeeds(n1, "unmove", "db", "--settle")
        succeeds(n1, "set", "access.standby=alice")
        create, grant = (line.split()[1:] for line in CREATE.splitlines())
        token = re.search(r"troupe_api1_\S+", n1.troupe(*create).out)[0]
        assert shell(STORE.replace("TOKEN", token)).returncode == 0
        script = replaced(SCRIPT, {"http://127.0.0.1:7631": url})
        denied = shell(script)
        assert denied.returncode == 1 and '"permission-denied"' in denied.stderr, denied

        succeeds(n1, *grant)
        done = shell(script)
        assert done.returncode == 0, done
        assert [h["node"] for h in n1.status()["cluster"]["holders"]] in (["n1"], ["n3"])
        assert json.loads(done.stdout.splitlines()[-1])["cause"] == "standby"
        live = shell(f"curl -sN -H @$HOME/.troupe-token {url}/live | grep -m1 '^event: cluster'")
        assert live.stdout == "event: cluster\n"
