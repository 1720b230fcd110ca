"""A stand-in for kolla-ansible: the containers that its variables and override files select.

Names, ports, users and the settings of Keepalived and the host monitor are those of kolla-ansible. Unlike there, no
container is privileged.
"""
import configparser
import io
import json
import re
from typing import Any

from lab import network

from .host import CONFIG_DIRECTORY, Container, Host

INTERNAL, EXTERNAL, BACKEND = (f"{network.Switch.PREFIX}{number}" for number in (250, 251, 100))
KEYSTONE_PORT, MASAKARI_PORT, HAPROXY_MONITOR_PORT, PROXYSQL_ADMIN_PORT = 5000, 15868, 61313, 6032
MONITOR = "masakari_hostmonitor"

KEEPALIVED = """vrrp_script check_alive {{
    script "/check_alive.sh"
    interval 2
    fall 2
    rise 10
}}
vrrp_instance kolla_internal_vip_51 {{
    state BACKUP
    nopreempt
    interface eth0
    virtual_router_id 51
    priority {priority}
    advert_int 1
    virtual_ipaddress {{
        {internal} dev eth0
        {external} dev eth0
    }}
    authentication {{
        auth_type PASS
        auth_pass lab
    }}
    track_script {{
        check_alive
    }}
}}
"""
MONITOR_CONFIG = f"""[api]
auth_url = http://{INTERNAL}:{KEYSTONE_PORT}
region = RegionOne
api_interface = internal
username = masakari
password = lab
user_domain_id = default
project_name = service
project_domain_id = default
[host]
restrict_to_remotes = true
disable_ipmi_check = true
pacemaker_node_type = cluster
corosync_multicast_interfaces = eth0
corosync_multicast_ports = 5405
"""


def haproxy(host: Host) -> Container:
    config = f"""global
    maxconn 100
    nbthread 1
defaults
    mode http
    timeout connect 10s
    timeout client 1m
    timeout server 1m
frontend status
    bind {host.address}:{HAPROXY_MONITOR_PORT}
    bind {INTERNAL}:{HAPROXY_MONITOR_PORT}
    monitor-uri /
listen apis
    bind {INTERNAL}:{KEYSTONE_PORT}
    bind {EXTERNAL}:{KEYSTONE_PORT}
    bind {INTERNAL}:{MASAKARI_PORT}
    server backend {BACKEND}:{KEYSTONE_PORT}
"""
    return Container(f"haproxy -W -db -f {CONFIG_DIRECTORY}/haproxy.cfg", {"haproxy.cfg": config})


def proxysql(host: Host) -> Container:
    """Debian has no ProxySQL. This accepts connections on its admin port."""
    return Container(f"socat TCP-LISTEN:{PROXYSQL_ADMIN_PORT},bind={host.address},fork,reuseaddr OPEN:/dev/null")


def keepalived(host: Host, priority: int) -> Container:
    check = "#!/bin/bash -e\n" + "".join(f": </dev/tcp/{host.address}/{port}\n"
                                         for port in (HAPROXY_MONITOR_PORT, PROXYSQL_ADMIN_PORT))
    start = (f"cd {CONFIG_DIRECTORY}; install -m 600 keepalived.conf /etc/keepalived; cp check_alive.sh /\n"
             "rm -f /run/keepalived.pid /run/vrrp.pid\nexec keepalived -nld -p /run/keepalived.pid\n")
    config = KEEPALIVED.format(priority=priority, internal=INTERNAL, external=EXTERNAL)
    files = {"start": start, "check_alive.sh": check, "keepalived.conf": config}
    return Container(f"sh {CONFIG_DIRECTORY}/start", files, ("--cap-add=NET_ADMIN",))


def idle(process: str) -> Container:
    """A process of this name, because Troupe looks for Pacemaker's daemons."""
    return Container(f"sh -c 'cp /bin/sleep /{process}; exec /{process} infinity'")


def host_monitor(override: str, volumes: list[str]) -> Container:
    config, merged = configparser.ConfigParser(), io.StringIO()
    config.read_string(MONITOR_CONFIG)
    config.read_string(override)
    config.write(merged)
    return Container(f"masakari-hostmonitor --config-file {CONFIG_DIRECTORY}/masakari-monitors.conf",
                     {"masakari-monitors.conf": merged.getvalue()},
                     ("--user=masakari", *(f"--volume={volume}" for volume in volumes)))


class Deployment:
    def __init__(self, controllers: list[Host], computes: list[Host]) -> None:
        self.controllers, self.computes = controllers, computes
        self.variables: dict[str, Any] = {"enable_keepalived": True, "enable_hacluster": True,
                                          "masakari_hostmonitor_extra_volumes": []}
        self.monitor_override = ""

    def add_to_globals(self, text: str) -> None:
        """Reads as much of YAML as the page uses: booleans, and lists of quoted texts."""
        for name, value in re.findall(r"(?m)^(\w+):(.*(?:\n  - .*)*)", text):
            assert name in self.variables, f"the lab does not know the variable {name}"
            self.variables[name] = list(map(json.loads, value.split("\n  - ")[1:])) or json.loads(value)

    def containers_of(self, host: Host) -> dict[str, Container]:
        hacluster = self.variables["enable_hacluster"]
        if host in self.computes:
            return {"hacluster_pacemaker_remote": idle("pacemaker-remoted")} if hacluster else {}
        found = {"haproxy": haproxy(host), "proxysql": proxysql(host),
                 MONITOR: host_monitor(self.monitor_override, self.variables["masakari_hostmonitor_extra_volumes"])}
        if self.variables["enable_keepalived"]:
            found["keepalived"] = keepalived(host, self.controllers.index(host) + 1)
        if hacluster:
            found |= {"hacluster_corosync": idle("corosync"), "hacluster_pacemaker": idle("pacemakerd")}
        return found

    def deploy(self) -> None:
        """Like kolla-ansible, this does not remove a container that is no longer enabled."""
        for host in (*self.controllers, *self.computes):
            for name, container in self.containers_of(host).items():
                host.deploy(name, container)
