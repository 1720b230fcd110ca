"""Follows docs/recipes/kolla-ansible.md. Commands that the page shows for one host are repeated for the others."""
import re

from lab import bmc
from services import manual

from .cloud import Cloud
from .host import Host


def blocks(heading: str) -> list[str]:
    return manual.blocks("kolla-ansible", heading)


def for_host(block: str, example: Host, host: Host) -> str:
    return block.replace(example.name, host.name).replace(example.address, host.address)


def form_cluster(cloud: Cloud) -> None:
    setup, join = blocks("Form the cluster")
    first, *others = cloud.controllers
    join = manual.join_command(join, first.script(setup))
    for host in others:
        host.script(for_host(join, others[0], host))


def replace_keepalived(cloud: Cloud) -> None:
    variables, convert, tracks, remove, apply = blocks("Replace Keepalived")
    first, holder = cloud.controllers[0], cloud.holder()
    cloud.deployment.add_to_globals(variables)
    for host in cloud.controllers:
        first.path(f"/root/{host.name}.conf").write_text(host.path("/etc/kolla/keepalived/keepalived.conf").read_text())
    first.script(convert)
    imported = first.path("/root/addresses.toml")
    text, count = re.subn(r"(?m)^track .*\n", tracks, imported.read_text())
    assert count == 1 and "# differs" not in text, text
    imported.write_text(text)
    for host in sorted(cloud.controllers, key=lambda each: each is holder):
        host.script(remove)
    first.script(apply)


def replace_pacemaker(cloud: Cloud) -> None:
    invite, join, fence, variables, override, reconfigure, check, remove = blocks("Replace Pacemaker")
    first, example = cloud.controllers[0], cloud.computes[0]
    first.path("/root/password").write_text(bmc.PASSWORD)
    join = manual.join_command(join, first.script(invite))
    for host in cloud.computes:
        host.script(for_host(join, example, host))
    for host in cloud.computes:
        bmcs = cloud.rack.addresses
        first.script(for_host(fence, example, host).replace(bmcs[example.name], bmcs[host.name]))
    cloud.deployment.add_to_globals(variables)
    cloud.deployment.monitor_override = override
    assert reconfigure.startswith("kolla-ansible reconfigure "), reconfigure
    cloud.deployment.deploy()
    for host in cloud.controllers:
        cloud.wait(f"the monitor on {host.name} has started", lambda: host.run(check).returncode == 0)
        shown = host.script(check)
        assert f"RemoteOnline: [ {' '.join(each.name for each in cloud.computes)} ]" in shown, shown
    for host in cloud.hosts.values():
        host.script(remove)
