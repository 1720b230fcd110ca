"""The gates of units on two machines that boot a whole Debian, with its nginx and PostgreSQL.

The programs of the build stand in for Troupe's packages. Needs root. The first run installs Debian in
build-other/machine-units-RELEASE. TROUPE_RELEASE selects another release, such as trixie.
"""
import contextlib
import json
import os
import platform
import re
import shutil

import pytest

from lab import debian_root, network, systemd_machine
from lab.waiting import wait_for
from package_machines import Machine
from project import BIN, RELEASED_BIN, SOURCE

pytestmark = [pytest.mark.manual, pytest.mark.timeout(3600)]

RELEASE = os.environ.get("TROUPE_RELEASE") or platform.freedesktop_os_release().get("VERSION_CODENAME")
BASE = SOURCE / f"build-other/machine-units-{RELEASE}"
PATIENCE = 180  # seconds: a node examines its units once a minute
HOOK = "/usr/libexec/troupe/package-hook"
MOUNT = "tmpfs /srv/data tmpfs {} 0 0"


@pytest.fixture(scope="module")
def base():
    if reason := network.check_possible() or systemd_machine.check_possible():
        pytest.skip(reason)
    BASE.parent.mkdir(exist_ok=True)
    debian_root.prepare(BASE, ["nginx", "postgresql"], RELEASE)
    if not list(BASE.glob("root/nginx_*.deb")):
        debian_root.chroot(BASE, "cd /root; apt-get -q download nginx nginx-common postgresql-common "
                                 "postgresql-$(ls /usr/lib/postgresql)", network=True)
    debian_root.chroot(BASE, "systemctl disable nginx postgresql")
    debian_root.write(BASE, "/etc/dpkg/dpkg.cfg.d/unsafe-io", "force-unsafe-io\n")
    debian_root.install_troupe(BIN.parent, BASE)
    shutil.copy(SOURCE / "packaging/package-hook", BASE / HOOK.lstrip("/"))


@pytest.fixture
def machines(base, folder):
    with contextlib.ExitStack() as cleanup:
        switch = network.Switch()
        cleanup.callback(switch.end)
        made = [Machine(f"n{i}", BASE, folder / f"n{i}", switch.cable(i - 1), f"10.0.0.{i}") for i in (1, 2)]
        for m in made:
            cleanup.callback(m.power_off)
            m.power_on()
            m.must("rm /usr/sbin/policy-rc.d")
        yield made


def form(n1, n2):
    token = re.search(r"troupe1_\S+", n1.must("troupe setup"))[0]
    n2.must(f"troupe join {token}")
    await_online(n2)
    n1.must("troupe set cluster.fencing off")


@pytest.fixture
def cluster(machines):
    form(*machines)
    return machines


def wait(what, so, m):
    return wait_for(what, so, PATIENCE, 0.5, lambda: m.run("troupe status; journalctl -n 40").stdout)


def status(m):
    return json.loads(m.run("troupe status --json").stdout or "{}")


def await_online(m):
    wait(f"{m.name} is online", lambda: status(m).get("session"), m)


def is_gated(m, unit):
    return "zz-troupe-gate.conf" in m.must(f"systemctl show --property=DropInPaths {unit}")


def add_on_n1(n1, n2, name, unit):
    n1.must(f"troupe resource add {name} systemd:{unit} --stopped; troupe ban {name} n2; troupe start {name} --settle")
    n1.must(f"troupe set cluster.stickiness 100; troupe unban {name} n2")
    for m in (n1, n2):
        wait(f"{unit} has its gate", lambda: is_gated(m, unit), m)


def reboot(m):
    m.must("systemctl stop trouped")
    m.power_off()
    m.power_on()


def has_started(m, unit):
    return f"Started {unit}" in m.must(f"journalctl --boot --output=cat --unit={unit}")


def await_warning(m, node, unit):
    (found,) = wait(f"{unit} is reported", lambda: [
        f for f in status(m)["findings"] if (f["kind"], f["node"], f["name"]) == ("unit-enabled", node, unit)], m)
    assert found["severity"] != "remark" and m.run("troupe status").returncode == 1
    return found


def refusal(m, arguments):
    done = m.run(f"troupe resource add {arguments} --no-agents")
    assert done.returncode == 1, done.stdout + done.stderr
    return done.stderr[done.stderr.index("refused: "):]


def test_refusals_with_debians_units(cluster):
    n1, n2 = cluster
    n2.must("systemctl enable nginx postgresql")
    instance = "postgresql@" + n1.must("ls /usr/lib/postgresql").strip() + "-main"
    for unit, cause in (("nginx", "nginx"), ("postgresql", "postgresql"), (instance, "postgresql")):
        assert re.search(rf"On n2: .*un `systemctl disable {cause}.service`", refusal(n1, f"a systemd:{unit}"))
    n2.must("systemctl disable nginx postgresql")
    n2.must(f"echo '{MOUNT.format('defaults')}' >>/etc/fstab; systemctl daemon-reload")
    assert "Add the option noauto to its line in /etc/fstab" in refusal(n1, "data systemd:srv-data.mount")
    n2.must("sed -i s/defaults/noauto/ /etc/fstab; echo '/var /var none bind 0 0' >>/etc/fstab")
    n2.must(r"cd /etc/systemd/system; mkdir nginx.service.d; printf '[Unit]\nRequiresMountsFor=/var /srv/data\n' "
            ">nginx.service.d/mounts.conf")
    reboot(n2)
    await_online(n2)
    text = refusal(n1, "site systemd:nginx")
    assert "nginx.service mounts srv-data.mount" in text and "var.mount" not in text
    for arguments in ("data systemd:srv-data.mount --group web", "site systemd:nginx --group web",
                      f"db systemd:{instance}"):
        n1.must(f"troupe resource add {arguments} --stopped --no-agents")


def test_a_unit_that_is_enabled_later_does_not_start_at_boot(cluster):
    n1, n2 = cluster
    add_on_n1(n1, n2, "site", "nginx")
    n2.must("systemctl enable nginx")
    assert await_warning(n1, "n2", "nginx.service")["command"] == "systemctl disable nginx.service"
    reboot(n2)
    await_online(n2)
    assert not has_started(n2, "nginx") and "Assertion failed" in n2.run("systemctl start nginx").stderr
    n2.must("systemctl disable nginx")
    wait("the warning ends", lambda: n1.run("troupe status").returncode == 0, n1)
    n1.must("troupe switchover site")
    assert has_started(n2, "nginx")


def test_a_mount_that_is_put_into_fstab_does_not_stop_the_boot(cluster):
    n1, n2 = cluster
    for m in cluster:
        m.must(f"echo '{MOUNT.format('noauto')}' >>/etc/fstab; systemctl daemon-reload")
    add_on_n1(n1, n2, "data", "srv-data.mount")
    n2.must("sed -i s/noauto/defaults/ /etc/fstab")
    reboot(n2)
    assert n2.run("systemctl is-active multi-user.target emergency.target").stdout.split() == ["active", "inactive"]
    assert "noauto" in str(await_warning(n1, "n2", "srv-data.mount"))
    wait("it is mounted once", lambda: sum(m.run("mountpoint /srv/data").returncode == 0 for m in cluster) == 1, n1)
    n2.must("systemctl is-active trouped dbus")


@pytest.mark.parametrize("state", ["disable", "enable"])
def test_packages_are_upgraded_on_both_nodes(cluster, state):
    n1, n2 = cluster
    add_on_n1(n1, n2, "site", "nginx")
    add_on_n1(n1, n2, "db", "postgresql")
    n1.must("troupe maintenance on")
    for m in cluster:
        m.must(f"systemctl {state} nginx postgresql; DEBIAN_FRONTEND=noninteractive dpkg --install ./*.deb")
    n1.must("troupe maintenance off")
    n1.wait_until_running("site", "db")
    assert not has_started(n2, "nginx")


def test_a_unit_starts_after_a_release_while_the_node_was_off(cluster):
    n1, n2 = cluster
    add_on_n1(n1, n2, "site", "nginx")
    n2.must("systemctl stop trouped")
    n2.power_off()
    n1.must("troupe set cluster.on-removal release; troupe resource remove site")
    n2.power_on()
    wait("the gate is gone", lambda: n2.run("systemctl start nginx").returncode == 0, n2)
    reboot(n2)
    assert not is_gated(n2, "nginx")


def test_a_boot_without_the_daemon_has_no_gate(cluster):
    n1, n2 = cluster
    add_on_n1(n1, n2, "site", "nginx")
    n2.must("systemctl disable trouped; systemctl enable nginx")
    reboot(n2)
    assert has_started(n2, "nginx")


def test_nothing_is_left_after_the_removal_of_the_package(cluster):
    n1, n2 = cluster
    add_on_n1(n1, n2, "site", "nginx")
    n1.must("troupe standby n2")
    n1.must("troupe resource add old --command 'sleep infinity' --settle")
    n1.must("troupe set cluster.on-removal release; troupe resource remove old; troupe maintenance on")
    assert "WARNING" not in n2.must(f"{HOOK} before-removal")
    assert re.findall(r"(?:resources|monitored): (.*?) *\n", n1.must(f"{HOOK} before-removal"))[0] == "site"
    for m in cluster:
        assert m.must("find /run/systemd/system -name '*troupe*'; systemctl restart nginx") == ""


def test_a_rolling_upgrade_and_a_downgrade_with_an_enabled_unit(machines):
    if not RELEASED_BIN.exists():
        pytest.skip("needs the last release: run tools/build-release")
    n1, n2 = machines

    def install(m, programs):
        for name, directory in debian_root.PROGRAMS.items():
            m.path(f"/{directory}/{name}").unlink()
            shutil.copy(programs / name, m.path(f"/{directory}"))
        gate = m.path("/usr/libexec/troupe/unit-gate")
        shutil.copy(BIN / "agent-commands/unit-gate", gate) if programs == BIN else gate.unlink()

    def replace_daemon(m, programs):
        install(m, programs)
        n1.must(f"troupe maintenance on {m.name}")
        m.must("systemctl restart trouped")
        await_online(m)
        n1.must(f"troupe maintenance off {m.name}; troupe wait")

    for m in machines:
        install(m, RELEASED_BIN)
    form(n1, n2)
    n2.must("systemctl start nginx; systemctl enable nginx")
    n1.must("troupe set cluster.stickiness 100; troupe resource add site systemd:nginx --settle")
    replace_daemon(n2, BIN)
    wait("nginx has its gate", lambda: is_gated(n2, "nginx"), n2)
    n2.must("systemctl restart nginx; troupe set resource.site.priority 5")
    n2.must("troupe resource add db systemd:postgresql --stopped; troupe switchover site")
    assert n2.run("systemctl start nginx").returncode == 1
    replace_daemon(n2, RELEASED_BIN)
    n1.must("troupe switchover site")
    n2.must("systemctl is-active nginx")
