"""HAProxy on each node before Apache on each node, and an address where a proxy runs. Nothing is stored."""
import socket
from typing import Any

from lab import systemd_machine

from . import machines, systemd, writer
from .service import ADDRESS, Service

NOTHING_STORED = "nothing is stored"
NO_SYSLOG = "[Service]\nBindReadOnlyPaths=\n"  # Debian's unit needs /dev/log, which the lab's machines lack


class Web(Service):
    page, resource, program = "haproxy", "proxy", "haproxy"
    needs = ["/usr/sbin/haproxy", "/usr/sbin/apache2", "/usr/bin/curl", systemd_machine.SYSTEMD]
    folders = {"/etc/haproxy": "root", "/srv": "root"}
    left_out = Service.left_out | dict.fromkeys(
        ("lagging", "restarted", "behind", "deposed", "missing", "rested"), NOTHING_STORED)

    def prepare(self, c: Any) -> None:
        proxy, stop, site = self.files
        units = {**systemd_machine.units_of_this_computer(["haproxy.service"]),
                 "haproxy.service.d/stop.conf": stop, "haproxy.service.d/lab.conf": NO_SYSLOG}
        for n in c:
            systemd.install(n, units)
            machines.disk(n, "/etc/haproxy/haproxy.cfg").write_text(proxy)
            machines.disk(n, "/srv/site.conf").write_text(site)
            machines.disk(n, "/srv/index.html").write_text("<html></html>\n")

    def write(self, number: int) -> bool:
        try:
            with socket.create_connection((ADDRESS, 80), 1.0) as line, line.makefile("rb") as answer:
                line.settimeout(writer.PATIENCE)
                line.sendall(f"GET /index.html?{number} HTTP/1.0\r\n\r\n".encode())
                return b" 200 " in answer.readline()
        except OSError:
            return False

    def is_whole(self, nodes: list[Any]) -> bool:
        return all(machines.answer("curl", "--fail", "--noproxy", "*", f"http://{n.cable.host}:{port}/index.html")
                   for n in nodes for port in (80, 8080))

    def stored(self, node: Any) -> set[int] | None:
        return set()

    def lost(self, nodes: list[Any], acknowledged: set[int]) -> set[int]:
        return set()
