"""The setup of the API in docs/guide/scripting.md, under the unit of troupe-web, on a minimal Debian with systemd.

The programs of the build stand in for Troupe's packages. Needs root. It shares its Debian with haproxy_pair.py.
"""
import contextlib
import json
import re
import subprocess

import pytest

from haproxy_pair import BASE, PATIENCE, type_at, wait
from lab import debian_root, network, systemd_machine
from lab.debian_machine import DebianMachine
from project import BIN, SOURCE
from services.manual import page_blocks

pytestmark = pytest.mark.manual


@pytest.fixture
def n2(folder):
    if reason := network.check_possible() or systemd_machine.check_possible():
        pytest.skip(reason)
    debian_root.prepare(BASE, [])
    debian_root.install_troupe(BIN.parent, BASE, {**debian_root.PROGRAMS, "troupe-web": "usr/sbin"})
    unit = (SOURCE / "conf/systemd/troupe-web.service.in").read_text().replace("@sbindir@", "/usr/sbin")
    with contextlib.ExitStack() as cleanup:
        switch = network.Switch()
        cleanup.callback(switch.end)
        machine = DebianMachine("n2", BASE, folder / "n2", switch.cable(0), "10.0.0.2")
        debian_root.write(folder / "n2/written", "/usr/lib/systemd/system/troupe-web.service", unit)
        cleanup.callback(machine.power_off)
        machine.power_on()
        yield machine


def test_the_api_works_under_the_unit(n2, folder):
    edit, override, start, create, store, script = page_blocks(SOURCE / "docs/guide/scripting.md", "Use the HTTP API")

    def client(text):
        """This machine's curl and jq, on the node's network."""
        return subprocess.run(["nsenter", "-t", str(n2.first), "--net", "bash", "-c", text], capture_output=True,
                              text=True, timeout=PATIENCE, env={"PATH": "/usr/bin", "HOME": folder})

    type_at(n2, "troupe setup --yes")
    n2.path("/root/typed").write_text(override)
    type_at(n2, "SYSTEMD_EDITOR='cp /root/typed' " + edit)
    type_at(n2, start)
    assert client(store.replace("TOKEN", re.search(r"troupe_api1_\S+", type_at(n2, create))[0])).returncode == 0
    wait("troupe-web asks for a token",
         lambda: '"invalid-token"' in client("curl -s http://127.0.0.1:7631/v1/status").stdout, n2)
    pid = n2.run("systemctl show --value -p MainPID troupe-web").stdout.strip()
    assert re.search(r"(?ms)^Uid:\t[1-9].*^Seccomp:\t2", n2.run(f"cat /proc/{pid}/status").stdout)

    done = client(script)
    assert done.returncode == 0, done
    (request,) = [e for e in json.loads(n2.run("troupe history --json").stdout) if e["kind"] == "standby_on"]
    assert request["user"].startswith("@ci ")
    live = client("curl -sN -H @$HOME/.troupe-token http://127.0.0.1:7631/live | grep -m1 '^data: .*\"n2\"'")
    assert live.returncode == 0, live
