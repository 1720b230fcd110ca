"""The firewall commands of the manual, and the SELinux module. Needs root and the results of tools/package."""
import re

import pytest

from lab.waiting import wait_for
from package_machines import APT, machines
from project import SOURCE
from services.manual import page_blocks

pytestmark = [pytest.mark.manual, pytest.mark.timeout(3600)]

TARBALL = "tar -xf *.tar.gz; troupe-*/install"
# How each firewall is set up to reject everything.
CLOSE = {
    "firewalld": f"{APT} install firewalld; systemctl start firewalld; firewall-cmd --state",
    "nftables": f"{APT} install nftables; nft -f /etc/nftables.conf; "
                "nft add rule inet filter input meta l4proto '{ tcp, udp }' reject",
    "ufw": f"{APT} install ufw; ufw logging off; ufw default reject incoming; ufw --force enable",
}
ECHO = """
import socket
udp, tcp = socket.socket(type=socket.SOCK_DGRAM), socket.create_server(("", 5410))
udp.bind(("", 5410))
while True:
    udp.sendto(*udp.recvfrom(9))
"""
PROBE = """
import contextlib, socket, sys
for name, kind in (("tcp", socket.SOCK_STREAM), ("udp", socket.SOCK_DGRAM)):
    with contextlib.suppress(OSError), socket.socket(type=kind) as link:
        link.settimeout(10)
        link.connect((sys.argv[1], 5410))
        if name == "tcp" or link.send(b"x") and link.recv(9):
            print(name)
"""
# Debian's policy lacks these types of Fedora's.
STAND_INS = "".join(f"(type {name})\n(roletype object_r {name})\n"
                    for name in ("cluster_t", "cluster_exec_t", "cluster_var_lib_t", "cluster_var_run_t"))


@pytest.mark.parametrize("firewall, install", [("firewalld", f"{APT} install ./troupe_*.deb ./troupe-server_*.deb"),
                                               ("firewalld", TARBALL), ("nftables", "true"), ("ufw", "true")],
                         ids=["firewalld-deb", "firewalld-tarball", "nftables", "ufw"])
def test_the_commands_open_the_port(folder, firewall, install):
    with machines(folder, 2) as (node, peer):
        def open_protocols():
            return peer.must(f"python3 probe.py {node.address}").split()
        node.path("/root/echo.py").write_text(ECHO)
        peer.path("/root/probe.py").write_text(PROBE)
        node.must("systemd-run python3 /root/echo.py")
        wait_for("the port answers", lambda: open_protocols() == ["tcp", "udp"])
        node.must(f"{CLOSE[firewall]}; {install}")
        assert open_protocols() == []
        commands, = page_blocks(SOURCE / "docs/guide/install.md", firewall)
        node.must(commands)
        assert open_protocols() == ["tcp", "udp"]
        if install == TARBALL:
            assert "--remove-service=troupe" in node.must("troupe-*/install --remove")
            assert "INVALID_SERVICE" in node.run("firewall-cmd --check-config").stderr


def test_the_selinux_module_labels_the_daemon(folder):
    """Only the policy's files are checked. The machine has no selinuxfs, so nothing reaches the kernel."""
    with machines(folder, 1) as (m,):
        def types(*paths):
            return re.findall(r":(\w+_t):", m.must(f"matchpathcon -n {' '.join(paths)}"))
        assert not m.path("/sys/fs/selinux/load").exists()
        m.must(f"{APT} install policycoreutils selinux-policy-default")
        m.imitate_rpm_system()
        assert "WARNING" not in m.must("rpm -i troupe-[0-9]*.rpm troupe-server-*.rpm")
        assert types("/usr/sbin/trouped") == ["bin_t"]

        m.path("/root/stand_ins.cil").write_text(STAND_INS)
        m.must("semodule --install stand_ins.cil")
        assert types("/usr/sbin/trouped", "/usr/local/sbin/trouped", "/usr/sbin/troupe-web", "/var/lib/troupe/log",
                     "/run/troupe/control.sock") == [
            "cluster_exec_t", "cluster_exec_t", "bin_t", "cluster_var_lib_t", "cluster_var_run_t"]
        assert "WARNING" not in m.must("rpm -e troupe-server troupe")
        assert types("/usr/sbin/trouped") == ["bin_t"]

        assert "WARNING" not in m.must(TARBALL)
        assert types("/usr/local/sbin/trouped") == ["cluster_exec_t"]
        assert "WARNING" not in m.must("troupe-*/install --remove")
        assert "troupe" not in m.must("semodule --list")

        m.must("mkdir -p /var/lib/troupe; touch /var/lib/troupe/genesis")
        assert "existing node" in m.must(TARBALL + " 2>&1")
        assert "troupe" not in m.must("semodule --list")
