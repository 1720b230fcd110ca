"""Machines with a minimal Debian and systemd, for tests that install Troupe. They lack most bundled libraries."""
import contextlib
import fcntl
import json
import shutil

import pytest

from lab import debian_root, network, systemd_machine
from lab.debian_machine import DebianMachine
from lab.waiting import wait_for
from project import PACKAGES, SOURCE

BASE = SOURCE / "build-other/machine-packages"
INSTALLED = ("ansible-core", "gawk", "iputils-ping", "openssh-server", "resource-agents", "rpm", "sudo")
DOWNLOADED = ("curl", "dnf", "firewalld", "needrestart", "nftables", "pacemaker", "pacemaker-cli-utils",
              "policycoreutils", "redis-server", "selinux-policy-default", "ufw")
APT = "DEBIAN_FRONTEND=noninteractive apt-get -qy"
SYSTEM = ("Provides: /bin/sh, /usr/bin/pgrep, coreutils, findutils, gawk, grep, systemd, "
          "libc.so.6(GLIBC_2.34)(64bit), libgcc_s.so.1()(64bit)\n%description\n%files\n")
SERVICE = '[resource.web]\nagent = "systemd:web"\n'


def fill_base():
    """The machines have no network, so the packages that apt will need are downloaded first."""
    debian_root.prepare(BASE, INSTALLED)
    debian_root.write(BASE, "/etc/apt/apt.conf.d/lab", 'APT::Install-Recommends "false";\n')
    debian_root.write(BASE, "/etc/dpkg/dpkg.cfg.d/unsafe-io", "force-unsafe-io\n")
    debian_root.write(BASE, "/etc/systemd/system/web.service", "[Service]\nExecStart=/bin/sleep infinity\n")
    files = [path for pattern in ("*.deb", "*.rpm", "*.tar.gz") for path in PACKAGES.glob(pattern)
             if "dbgsym" not in path.name]
    assert files, f"no packages in {PACKAGES}: run tools/package"
    stamp = BASE / "packages-ready"
    identity = str(sorted((path.name, path.stat().st_mtime) for path in files)) + str(DOWNLOADED)
    if stamp.exists() and stamp.read_text() == identity:
        return
    for old in BASE.glob("root/troupe*"):
        old.unlink()
    for path in files:
        shutil.copy(path, BASE / "root")
    debian_root.chroot(BASE, "rm -f /etc/apt/apt.conf.d/docker-clean\n"
                       f"apt-get -qy --download-only install /root/*.deb {' '.join(DOWNLOADED)}", network=True)
    stamp.write_text(identity)


class Machine(DebianMachine):
    def must(self, script):
        done = self.run(f"set -e; {script}")
        assert done.returncode == 0, f"{script}\n{done.stdout}{done.stderr}"
        return done.stdout + done.stderr

    def install_test_rpm(self, name, version, body):
        self.path("/tmp/spec").write_text(
            f"Name: {name}\nVersion: {version}\nRelease: 1\nSummary: test\nLicense: none\n{body}")
        self.must(f"rpmbuild -D '__os_install_post %{{nil}}' -bb /tmp/spec; rpm -U rpmbuild/RPMS/*/{name}-{version}-*")

    def imitate_rpm_system(self):
        self.must("rm /etc/debian_version")
        self.install_test_rpm("system", 1, SYSTEM)

    def cluster(self):
        return json.loads(self.run("troupe status --json").stdout).get("cluster")

    def wait_until_running(self, *resources):
        wait_for(f"{resources} are running", lambda: (cluster := self.cluster()) and set(resources) <= {
            each["resource"] for each in cluster["holders"] if each["phase"] == "running"},
            120, details=lambda: self.run("troupe status").stdout)

    def form_cluster(self, resources):
        """A cluster of this node alone."""
        key = self.run("troupe keygen /etc/troupe/identity.key").stdout.strip()
        addresses = f'["{self.address}:5410"]'
        self.path("/etc/troupe/node.toml").write_text(f'name = "{self.name}"\nlisten = {addresses}\n')
        self.path("/root/cluster.toml").write_text(f'[cluster]\nname = "lab"\nfencing = "off"\n[node.{self.name}]\n'
                                                   f'addresses = {addresses}\nkey = "{key}"\n{resources}')
        self.must("systemctl start trouped")
        wait_for("trouped answers", lambda: self.run("troupe actors").returncode == 0)
        self.must("troupe init cluster.toml")


@contextlib.contextmanager
def machines(directory, count):
    if reason := network.check_possible() or systemd_machine.check_possible():
        pytest.skip(reason)
    BASE.parent.mkdir(exist_ok=True)
    with open(BASE.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        fill_base()
    with contextlib.ExitStack() as cleanup:
        switch = network.Switch()
        cleanup.callback(switch.end)
        made = [Machine(f"n{i}", BASE, directory / f"n{i}", switch.cable(i - 1), f"10.0.0.{i}")
                for i in range(1, count + 1)]
        for machine in made:
            cleanup.callback(machine.power_off)
            machine.power_on()
            machine.must(f"rm /usr/sbin/policy-rc.d; echo {machine.address} {machine.name} >>/etc/hosts")
        yield made
