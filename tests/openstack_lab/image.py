"""The machines' disk image: Debian's packages, and a cached layer for each configuration step of the manual."""
import hashlib
import pathlib
import shutil

from lab import debian_root, network
from lab.cluster import SOURCE
from services import manual, rabbit

from .node import Node

CACHE = SOURCE / "build-other"
PACKAGES = CACHE / "openstack-packages"
# The lab shares the host's kernel, so its machines must leave block devices alone.
MASKED = """iscsid.socket iscsid open-iscsi tgt rtslib-fb-targetctl blk-availability lvm2-monitor lvm2-lvmpolld.socket
dm-event.socket e2scrub_reap e2scrub_all.timer fstrim.timer apt-daily.timer apt-daily-upgrade.timer""".split()
HYPERVISOR = "nova-compute-ironic"  # the smallest package that satisfies nova-compute

# Everything in which the lab differs from the manual.
SMALL_CORE = """
sed -i 's/^processes = .*/processes = 1/; /^apparmor-profile/d; s/,apparmor//' /etc/keystone/*-uwsgi.ini
crudini --set /etc/keystone/keystone.conf identity password_hash_rounds 4
"""
SMALL_SERVICES = f"""
sed -i 's/^processes = .*/processes = 1/' /etc/*/*-uwsgi.ini
echo '{rabbit.FRUGAL}' >>/etc/rabbitmq/rabbitmq-env.conf
crudini --set /etc/glance/glance-api.conf DEFAULT workers 1
for section in conductor scheduler; do crudini --set /etc/nova/nova.conf $section workers 1; done
"""
FAKE_BACKENDS = """
printf '[DEFAULT]\\ncompute_driver = fake.FakeDriver\\n' >/etc/nova/nova-compute.conf
crudini --set /etc/cinder/cinder.conf shared volume_driver cinder.tests.fake_driver.FakeLoggingVolumeDriver
crudini --set /etc/cinder/cinder.conf shared target_helper fake
{ account neutron; echo project_name = service; echo endpoint_override = http://cloud:19696; } |
  crudini --merge /etc/nova/nova.conf
echo '{"ports": [], "networks": [], "extensions": [], "security_groups": []}' >/etc/haproxy/neutron.json
cat >>/etc/haproxy/haproxy.cfg <<END
frontend neutron
  bind :19696
  http-request return status 200 content-type application/json file /etc/haproxy/neutron.json
END
"""
# If this file exists, nova-compute removes it and freezes just before it records itself as an instance's new host.
# That moment is too short to hit with a signal from outside.
PAUSE_FILE = "/var/lib/nova/pause"
PAUSING_DRIVER = f"""
sed -i 's/fake.FakeDriver/pausing.FakeDriver/' /etc/nova/nova-compute.conf
cat >/usr/lib/python3/dist-packages/nova/virt/pausing.py <<END
import os
import signal

from nova.compute.resource_tracker import ResourceTracker
from nova.virt.fake import FakeDriver


def pause_and_finish(*args, finish=ResourceTracker.finish_evacuation):
    if os.path.exists("{PAUSE_FILE}"):
        os.remove("{PAUSE_FILE}")
        os.kill(os.getpid(), signal.SIGSTOP)
    return finish(*args)


ResourceTracker.finish_evacuation = pause_and_finish
END
"""


def blocks(heading: str) -> list[str]:
    return manual.page_blocks(SOURCE / "docs/recipes/openstack.md", heading)


def install(build: pathlib.Path, full: bool) -> None:
    """This is the only step that needs the host's network."""
    steps = [blocks("Install the core")]
    if full:
        steps += [blocks("Install the other services"), [HYPERVISOR, "systemctl disable nova-compute"]]
    for packages, disable in steps:
        debian_root.prepare(PACKAGES, packages.split())
        debian_root.chroot(PACKAGES, disable)
    debian_root.chroot(PACKAGES, f"systemctl mask {' '.join(MASKED)}")
    debian_root.write(PACKAGES, "/etc/hosts", "127.0.0.1 localhost\n")
    debian_root.write(PACKAGES, "/etc/resolv.conf", "")
    debian_root.install_troupe(build, PACKAGES)


def add_layer(name: str, script: str, below: list[pathlib.Path], switch: network.Switch) -> list[pathlib.Path]:
    """Runs `script` on ctl1, unless its result is cached for the same script and the same layers below."""
    directory = CACHE / f"openstack-{name}"
    stamp = directory / "written/complete"
    digest = hashlib.sha256(((below[0] / "complete").read_text() + script).encode()).hexdigest()
    if not stamp.exists() or stamp.read_text() != digest:
        print(f"Configuring {directory}", flush=True)
        shutil.rmtree(directory, ignore_errors=True)
        node = Node("ctl1", "172.16.0.11", below, directory, switch)
        try:
            node.boot(0).result()
            node.script(script)
        finally:
            node.crash()
        stamp.write_text(digest)
    return [stamp.parent, *below]


def layers(full: bool, switch: network.Switch) -> list[pathlib.Path]:
    core = add_layer("core", SMALL_CORE + "".join(blocks("Configure the core")), [PACKAGES], switch)
    steps = blocks("Configure the other services") + blocks("Configure the service token")
    script = SMALL_SERVICES + "".join(steps) + FAKE_BACKENDS
    return add_layer("pause", PAUSING_DRIVER, add_layer("services", script, core, switch), switch) if full else core
