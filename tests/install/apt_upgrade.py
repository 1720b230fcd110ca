"""`apt upgrade` from the last release under a writing client. Needs root and the results of tools/package."""
import json

import pytest

from lab.waiting import wait_for
from mixed_versions import HAS_NEW_LEVEL, NEW_LEVEL, OLD_LEVEL
from package_machines import APT, machines
from package_repository import Server, signer
from project import PACKAGES, RELEASED_PACKAGES

pytestmark = [
    pytest.mark.manual,
    pytest.mark.timeout(3600),
    pytest.mark.skipif(not RELEASED_PACKAGES.is_dir(), reason="run tools/build-release --packages"),
]

TROUPE = "TROUPE_SOCKET=/run/troupe/control.sock troupe"
VIP = "10.0.0.200"
# Redis keeps nothing on disk here, so the counter would begin again after any restart or move.
STORE = '[Service]\nExecStart=/usr/bin/redis-server --protected-mode no --save ""\n'
RESOURCES = f"""[resource.address]
agent = "ocf:heartbeat:IPaddr2"
params = {{ ip = "{VIP}", cidr_netmask = 24 }}
[resource.store]
agent = "systemd:store"
[group.db]
members = ["address", "store"]
"""


def status(node):
    return json.loads(node.run(f"{TROUPE} status --json").stdout)


def form(nodes):
    config = '[cluster]\nname = "lab"\nfencing = "off"\n'
    peers = {n.name: f'addresses = ["{n.address}:5410"]\n'
                     f'key = "{n.run(f"{TROUPE} keygen /etc/troupe/identity.key").stdout.strip()}"\n' for n in nodes}
    for n in nodes:
        seeds = "".join(f"[seed.{name}]\n{peer}" for name, peer in peers.items() if name != n.name)
        n.path("/etc/troupe/node.toml").write_text(f'name = "{n.name}"\nlisten = ["{n.address}:5410"]\n{seeds}')
        n.must("systemctl start trouped")
        config += f"[node.{n.name}]\n{peers[n.name]}"
    nodes[0].path("/root/cluster.toml").write_text(config + RESOURCES)
    nodes[0].must(f"{TROUPE} init cluster.toml")
    nodes[0].wait_until_running("address", "store")


class Client:
    """Increments a counter over one connection."""

    def __init__(self, machine):
        self.machine = machine
        wait_for("Redis answers", lambda: machine.run(f"redis-cli -h {VIP} ping").stdout == "PONG\n")
        machine.must("touch replies; systemd-run --unit client -p StandardOutput=append:/root/replies "
                     f"redis-cli -h {VIP} -r -1 -i 0.05 incr counter")

    def replies(self):
        return self.machine.path("/root/replies").read_text().split("\n")[:-1]

    def keeps_writing(self):
        before = len(self.replies())
        wait_for("the client writes", lambda: len(self.replies()) > before + 5)
        replies = self.replies()
        assert replies == [str(number) for number in range(1, len(replies) + 1)]


def upgrade(node):
    daemon = node.must("systemctl show --value --property MainPID trouped").strip()
    assert "the old daemon is still running" in node.must("apt update; apt upgrade")
    assert node.must("systemctl show --value --property MainPID trouped").strip() == daemon
    node.must(f"{TROUPE} maintenance on {node.name} --reason upgrade; systemctl restart trouped")
    wait_for(f"{node.name} is online", lambda: status(node).get("session"), 120)
    node.must(f"{TROUPE} maintenance off {node.name}; {TROUPE} wait --timeout 2m")
    node.must("cmp /usr/sbin/trouped /proc/$(systemctl show --value --property MainPID trouped)/exe")


def versions(machines):
    return {m.must("dpkg-query --show --showformat='${Version}' troupe-server") for m in machines}


def version_in(directory):
    deb, = directory.glob("troupe-server_*.deb")
    return deb.name.split("_")[1]


def test_a_client_keeps_its_connection_and_its_writes(folder):
    with signer(folder) as keys, machines(folder, 4) as (*nodes, outside):
        server = Server(outside, keys)
        server.publish(RELEASED_PACKAGES)
        outside.must(f"{APT} install redis-tools")
        for node in nodes:
            server.prepare(node)
            node.path("/etc/systemd/system/store.service").write_text(STORE)
            node.must(f"systemctl mask redis-server; {APT} install redis-server\n{server.instructions('apt')}")
        assert versions(nodes) == {version_in(RELEASED_PACKAGES)}
        form(nodes)
        client = Client(outside)
        client.keeps_writing()

        server.publish(PACKAGES)
        for node in nodes:
            upgrade(node)
            client.keeps_writing()
        assert versions(nodes) == {version_in(PACKAGES)}
        assert status(nodes[0])["cluster"]["level"] == OLD_LEVEL
        if HAS_NEW_LEVEL:
            nodes[0].must(f"{TROUPE} raise-level")
        nodes[0].must(f"{TROUPE} wait --timeout 2m")
        client.keeps_writing()
        cluster = status(nodes[0])["cluster"]
        assert cluster["level"] == NEW_LEVEL and cluster["failures"] == []
        assert "total_connections_received:3\n" in outside.must(f"redis-cli -h {VIP} info stats")  # with ping and info
