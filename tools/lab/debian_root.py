"""Debian root directories for lab machines: cached package installations, and the programs of a build."""
import pathlib
import platform
import re
import shutil
import subprocess
from collections.abc import Mapping, Sequence

from .cluster import SOURCE

BASE = ("systemd", "systemd-sysv", "dbus", "iproute2", "procps")
PROGRAMS = {"troupe": "usr/bin", "trouped": "usr/sbin", "troupe-agent-commands": "usr/libexec/troupe",
            "troupe-run-command": "usr/libexec/troupe", "troupe-postgresql": "usr/libexec/troupe"}


def write(root: pathlib.Path, name: str, text: str, mode: int = 0o644) -> None:
    path = root / name.lstrip("/")
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    path.chmod(mode)


def chroot(root: pathlib.Path, script: str, network: bool = False) -> None:
    """Runs a shell script in `root`. Processes that it leaves behind are killed."""
    done = subprocess.run(["unshare", *([] if network else ["--net"]), "--pid", "--fork", "--kill-child",
                           f"--mount-proc={root}/proc", "chroot", root, "/bin/bash", "-ec",
                           f"export PATH=/usr/sbin:/usr/bin LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive\n{script}"],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    assert done.returncode == 0, f"a script failed in {root}:\n{done.stdout[-4000:]}"


def prepare(root: pathlib.Path, packages: Sequence[str], release: str = "") -> None:
    """Installs Debian and `packages` in `root`, unless they are there. No service starts.

    The default release is that of this machine.
    """
    release = release or platform.freedesktop_os_release()["VERSION_CODENAME"]
    subprocess.run([SOURCE / "tools/dev/debian-root", release, root, *BASE], check=True)
    record = root / "complete"
    installed = record.read_text().split()
    if missing := [name for name in packages if name not in installed]:
        print(f"Installing in {root}: {' '.join(missing)}", flush=True)
        write(root, "/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755)
        for name in ("/etc/hosts", "/etc/resolv.conf"):  # a lab may have replaced them since the last installation
            if pathlib.Path(name).exists():
                write(root, name, pathlib.Path(name).read_text())
        # An earlier installation may have been interrupted.
        chroot(root, "dpkg --configure -a\napt-get update -q\napt-get install -qy --no-install-recommends "
                     f"-o Dpkg::Options::=--force-unsafe-io {' '.join(missing)}\napt-get clean", network=True)
        record.write_text("\n".join(installed + missing))


def install_troupe(build: pathlib.Path, root: pathlib.Path, programs: Mapping[str, str] = PROGRAMS) -> None:
    """Copies the programs, agents and unit to where the packages put them, with the libraries that `root` lacks."""
    shutil.copytree(build / "lib", root / "usr/lib", dirs_exist_ok=True)
    for name, directory in programs.items():
        (root / directory).mkdir(parents=True, exist_ok=True)
        subprocess.run(["strip", "-o", root / directory / name, build / "bin" / name], check=True)
        for library in re.findall(r"=> /(\S+)", subprocess.check_output(["ldd", build / "bin" / name], text=True)):
            if "libstdc++" not in library and "libgcc_s" not in library and not (root / library).exists():
                shutil.copy(f"/{library}", root / library)
    for command in (build / "bin/agent-commands").iterdir():
        if command.name in PROGRAMS:
            continue
        link = root / PROGRAMS["troupe-agent-commands"] / command.name
        link.unlink(missing_ok=True)
        if command.name == "unit-gate":
            shutil.copy(command, link)
        else:
            link.symlink_to("troupe-agent-commands")
    shutil.copytree(SOURCE / "agents/resource.d/troupe", root / "usr/lib/ocf/resource.d/troupe", dirs_exist_ok=True)
    for name in ("trouped.service", "troupe-gate.service"):
        unit = (SOURCE / f"conf/systemd/{name}.in").read_text().replace("@sbindir@", "/usr/sbin")
        write(root, f"/usr/lib/systemd/system/{name}", unit.replace("@libexecdir@", "/usr/libexec/troupe"))
    write(root, "/usr/lib/sysusers.d/troupe.conf", (SOURCE / "conf/systemd/sysusers.conf").read_text())
    (root / "etc/troupe").mkdir(exist_ok=True)
