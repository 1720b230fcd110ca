"""Follows docs/guide/from-keepalived.md with a real Keepalived, in both directions, under a polling client."""
import re
import shlex
import signal
import subprocess

import pytest

from lab import address_client, keepalived
from lab.cluster import CONTROL, DEADLINE
from project import SOURCE, TROUPE

VIP = "10.66.0.200"
PAGE = (SOURCE / "docs/guide/from-keepalived.md").read_text().replace("10.0.0.200", VIP)
LONGEST_GAP = 1.0  # seconds
CONFIGURATION = f"""global_defs {{
    script_user root
}}
vrrp_script healthy {{
    script "/usr/bin/test ! -e /run/unhealthy"
    timeout 10
    rise 2
}}
vrrp_instance vip {{
    interface eth0
    virtual_router_id 51
@n1 priority 150
@n2 priority 100
@n3 priority 50
    virtual_ipaddress {{
        {VIP}/24
    }}
    track_script {{
        healthy
    }}
}}
"""
SIGNALS = {"kill --signal=STOP": signal.SIGSTOP, "kill --signal=KILL": signal.SIGKILL}


def section(heading):
    return PAGE.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]


def commands_in(text):
    return re.findall(r"(?m)^ {4,}(\S.*)$", text)


def steps(heading):
    """[(nodes, commands, text)] of a numbered list whose items begin with "On NODES,"."""
    items = re.split(r"(?m)^\d\. ", section(heading))[1:]
    return [(re.findall(r"n\d", re.match(r"On (n\d(, | and )?)+", item)[0]), commands_in(item), item) for item in items]


def systemctl(service, action):
    """Lab machines have no systemd. An action that the page adds fails here until it is given its meaning."""
    if action in SIGNALS:
        service.send(SIGNALS[action])
    else:
        {"disable --now": service.stop, "disable": service.wait_until_ended, "start --no-block": service.start,
         "enable --now": service.start}[action]()


def run(service, command):
    if unit := re.fullmatch("systemctl (.*) keepalived", command):
        return systemctl(service, unit[1])
    if command.startswith("troupe "):
        socket = "" if command.startswith("troupe import-") else f" --socket {CONTROL}"
        command = shlex.quote(TROUPE) + command.removeprefix("troupe") + socket
    done = subprocess.run([*keepalived.inside(service.node), "bash", "-ec", command], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=2 * DEADLINE)
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"


def follow(heading, services):
    for nodes, commands, text in steps(heading):
        for name in nodes:
            for command in commands:
                run(services[name], command)
            if "Entering MASTER STATE" in text:
                services[name].wait_for_state("MASTER")


def start_keepalived(c):
    services = {n.name: keepalived.Keepalived(n, CONFIGURATION) for n in c}
    for n in c:
        keepalived.start_service(n, address_client.server_command(), n.folder / "server.log")
        services[n.name].start()
        services[n.name].wait_for_state("MASTER" if n.name == "n1" else "BACKUP")
    return services


def test_switch_from_keepalived_and_back(make_lab):
    if reason := keepalived.missing():
        pytest.skip(reason)
    assert (len(steps("Switch to Troupe")), len(steps("Switch back to Keepalived"))) == (3, 4)
    c = make_lab()
    c.form(c.config("", fencing="", tolerate="3s"))
    address_client.wire(c)
    services = start_keepalived(c)

    with address_client.Client(c, VIP) as client:
        began = client.next_answer()
        for command in commands_in(section("Import")):
            run(services["n1"], command)
        assert "# differs" not in (c.folder / "addresses.toml").read_text()
        follow("Switch to Troupe", services)
        c.wait("Troupe has adopted the address", lambda: c.holders() == {"vip": ["n1"]})
        assert [name for name, service in services.items() if service.pids()] == []

        # The imported track and priorities take effect.
        c["n1"].machine.path("/run/unhealthy").touch()
        c.wait("the address has moved to n2", lambda: c.holders() == {"vip": ["n2"]})
        c["n1"].machine.path("/run/unhealthy").unlink()
        c.wait("the address has failed back", lambda: c.holders() == {"vip": ["n1"]})
        c["n1"].order("move", "vip", "n3", "--settle")  # so that the way back has to collect it

        follow("Switch back to Keepalived", services)
        for name, service in services.items():
            service.wait_for_state("MASTER" if name == "n1" else "BACKUP")
        assert client.longest_gap(began, client.next_answer()) < LONGEST_GAP
        assert (client.duplicates, address_client.holders(c, VIP), c.holders()) == ([], ["n1"], {})

        # Keepalived's failover works again, so Troupe has left no gate behind.
        services["n1"].stop()
        services["n2"].wait_for_state("MASTER")
        client.next_answer()
        assert address_client.holders(c, VIP) == ["n2"]
