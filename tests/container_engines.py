"""Debian's podman and Docker on a lab machine with systemd. Neither gets a network, a firewall or a registry."""
import json
import pathlib
import re
import shutil

from lab import systemd_machine

IMAGE = "localhost/test"
PATH = "/usr/sbin:/usr/bin"
# A machine needs its own copy of these. /usr/local/bin may have another client of Docker.
DIRECTORIES = {"podman": ("/var/lib", "/etc/containers"),
               "docker": ("/var/lib", "/etc/docker", "/etc/containerd", "/usr/local/bin")}
PROGRAMS = {"podman": ("podman",), "docker": ("docker", "dockerd", "containerd")}
# With any --ulimit, podman drops all of default_ulimits.
PROCESS_LIMIT = "--ulimit=nproc=1024:1024"
# The lab's machines have no journal, and may not raise their limits.
FILES = {
    "podman": {
        "/etc/containers/storage.conf": '[storage]\ndriver = "vfs"\nrunroot = "/run/containers/storage"\n'
                                        'graphroot = "/var/lib/containers/storage"\n',
        "/etc/containers/policy.json": '{"default": [{"type": "insecureAcceptAnything"}]}',
        "/etc/containers/containers.conf": '[containers]\nlog_driver = "k8s-file"\npids_limit = 0\n'
                                           'default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]\n'
                                           '[engine]\nruntime = "runc"\nevents_logger = "none"\n'
                                           '[network]\nnetwork_config_dir = "/run/cni"\n'},
    "docker": {
        "/etc/containerd/config.toml": 'version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri", '
                                       '"io.containerd.internal.v1.opt"]\n',
        "/etc/docker/daemon.json": json.dumps({
            "storage-driver": "vfs", "bridge": "none", "iptables": False, "ip-forward": False, "ip-masq": False,
            "default-ulimits": {name: {"Name": name, "Soft": 1024, "Hard": 1024} for name in ("nofile", "nproc")}})},
}


def missing(engine: str) -> str:
    """Why the engine cannot run here, or an empty text."""
    if not all(shutil.which(name, path=PATH) for name in (*PROGRAMS[engine], "runc", "busybox", "dbus-daemon")):
        return f"needs {'docker.io' if engine == 'docker' else engine}, runc, busybox-static and dbus"
    return str(systemd_machine.check_possible())


def units(engine: str) -> dict[str, str]:
    """Debian's units, without what would change the host's kernel or exceed its limits."""
    names = ["containerd.service", "docker.service", "docker.socket"] if engine == "docker" else []
    texts = systemd_machine.units_of_this_computer(["dbus.service", "dbus.socket", *names])
    unwanted = re.compile(r"(?m)^(ExecStartPre=.*modprobe|Limit|OOMScoreAdjust|StartLimit).*")
    return {"machine.slice": "[Slice]\n", **{name: unwanted.sub("", text) for name, text in texts.items()}}


def write_image(root: pathlib.Path, scripts: dict[str, str]) -> None:
    """The files of an image that has a shell and these scripts, by their paths."""
    (root / "bin").mkdir(parents=True)
    shutil.copy(str(shutil.which("busybox", path=PATH)), root / "bin")
    for name in ("sh", "sleep", "cat", "rm", "tail"):
        (root / "bin" / name).symlink_to("busybox")
    for path, text in scripts.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text(f"#!/bin/sh\n{text}\n")
        (root / path).chmod(0o755)


def import_command(engine: str, root: pathlib.Path, name: str = IMAGE, options: str = "") -> str:
    return f"tar -C {root} -c . | {engine} import {options} - {name}"


def trial_command(engine: str) -> str:
    """Fails where the kernel or the sandbox does not let the engine run a container."""
    return f"{engine} run --rm --network none {IMAGE} /bin/sleep 0"
