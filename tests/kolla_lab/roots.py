"""The cached root directories of the hosts and of the containers' only image."""
import json
import pathlib
import subprocess

import container_engines
from lab import debian_root
from lab.cluster import SOURCE

HOST, IMAGE = SOURCE / "build-other/kolla-host", SOURCE / "build-other/kolla-image"
IMAGE_RELEASE = "trixie"  # one of kolla's distributions
NOT_IN_IMAGE = ("./var/cache", "./var/lib/apt", "./usr/share/doc", "./usr/share/locale", "./usr/share/man")
# The lab shares the host's kernel, so the units must not load modules or raise limits.
WITHIN_LIMITS = "[Service]\nExecStartPre=\nLimitNOFILE=1024\nLimitNPROC=4096\nLimitCORE=0\nOOMScoreAdjust=0\n"


def prepare_host(build: pathlib.Path) -> None:
    debian_root.prepare(HOST, ("docker.io", "curl", "fence-agents", "ipmitool"))
    files = dict(container_engines.FILES["docker"])
    # Overlays do not nest, and /lab is the only directory of a machine that is not on one.
    files["/etc/docker/daemon.json"] = json.dumps(
        {**json.loads(files["/etc/docker/daemon.json"]), "storage-driver": "overlay2", "data-root": "/lab/docker"})
    files |= {f"/etc/systemd/system/{unit}.service.d/lab.conf": WITHIN_LIMITS for unit in ("containerd", "docker")}
    for name, text in {**files, "/etc/resolv.conf": ""}.items():
        debian_root.write(HOST, name, text)
    (HOST / "lab").mkdir(exist_ok=True)
    debian_root.install_troupe(build, HOST)
    subprocess.run([SOURCE / "packaging/standalone/assemble", build / "bin/troupe-agent-commands",
                    HOST / "usr/libexec/troupe/standalone"], check=True)


def prepare_image() -> None:
    """As in kolla's image, the monitor's package brings Pacemaker's crm_mon, and sudo keeps the PATH."""
    debian_root.prepare(IMAGE, ("haproxy", "keepalived", "masakari-host-monitor", "sudo", "dumb-init", "socat"),
                        IMAGE_RELEASE)
    debian_root.write(IMAGE, "/etc/sudoers", "@includedir /etc/sudoers.d\n", 0o440)


def image_archive() -> list[str]:
    """A command that writes the image to its standard output."""
    return ["tar", "-C", str(IMAGE), "--numeric-owner", *(f"--exclude={path}" for path in NOT_IN_IMAGE), "-c", "."]
