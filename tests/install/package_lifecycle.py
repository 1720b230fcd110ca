"""Installs, upgrades and removes each kind of package on a lab machine. Needs root and the results of tools/package."""
import json
import os
import re
import shutil

import pytest

from lab.waiting import wait_for
from package_machines import APT, SERVICE, machines

pytestmark = [pytest.mark.manual, pytest.mark.timeout(3600)]

RPMS = "troupe troupe-server troupe-simulator troupe-pacemaker-commands"
# The commands to install, upgrade and remove. `rpm --reinstall` runs the same scriptlets as an upgrade.
STEPS = {
    "deb": (f"{APT} install ./*.deb", f"{APT} install --reinstall ./*.deb", f"{APT} purge {RPMS}"),
    "rpm": ("rpm -i troupe*.rpm", "rpm --reinstall troupe*.rpm", f"rpm -e {RPMS}"),
    "tarball": ("umask 077; tar -xf *.tar.gz; troupe-*/install; troupe-pacemaker-commands enable", "troupe-*/install",
                "troupe-*/install --remove"),
}
# Mounts as for Masakari's host monitor, in a root directory that has a shell and no library.
CONTAINER = """mkdir -p box/bin box/usr/local/sbin box/run/troupe; mv busybox box/bin/sh
mount --bind -o ro {prefix}/libexec/troupe/standalone box/usr/local/sbin
mount --bind -o ro /run/troupe box/run/troupe"""
PACEMAKER_CLI = """%description
%install
mkdir -p %{buildroot}/usr/sbin
printf '#!/bin/sh\\necho pacemaker %{version}\\n' >%{buildroot}/usr/sbin/crm_node
%files
%attr(755,root,root) /usr/sbin/crm_node
"""
SMARTCTL = """#!/bin/sh
echo 'SMART support is: Enabled'
echo 'SMART overall-health self-assessment test result: PASSED'
echo '194 Temperature_Celsius 0 0 0 0 0 0 - 30'
"""
AGENTS = {"ping": 'host_list = "127.0.0.1", dampen = "1s", attempts = 1', "HealthSMART": 'dampen = "1s"',
          "HealthCPU": "", "HealthIOWait": "red_limit = 100, yellow_limit = 99", "SysInfo": "", "attribute": "",
          "Dummy": "", "Stateful": ""}


@pytest.fixture
def m(folder):
    with machines(folder, 1) as (machine,):
        yield machine


@pytest.mark.parametrize("kind", STEPS)
def test_a_service_outlives_the_upgrade_and_stops_at_removal(m, kind):
    install, upgrade, remove = STEPS[kind]
    if kind == "rpm":
        m.imitate_rpm_system()
    m.must(install)
    m.must("systemctl is-enabled trouped; getent group troupe; test -x /usr/lib/ocf/resource.d/troupe/container")
    assert m.run("pgrep trouped").returncode == 1
    m.form_cluster(SERVICE)
    m.wait_until_running("web")
    m.must("systemctl enable --now troupe-web troupe-metrics")

    def pids():
        return m.must("systemctl show --value --property MainPID web trouped troupe-web").split()
    before = pids()
    assert "the old daemon is still running" in m.must(upgrade)
    assert pids()[:2] == before[:2] and pids()[2] not in (before[2], "0")
    m.must("troupe maintenance on n1; systemctl restart trouped")
    wait_for("n1 is online", lambda: json.loads(m.run("troupe status --json").stdout).get("session"))
    m.must("troupe maintenance off n1")
    m.wait_until_running("web")
    assert pids()[0] == before[0] and pids()[1] != before[1]
    assert m.must("env -i /usr/sbin/crm_resource -Q -W -r web") == "n1\n"
    assert m.run("CIB_file=/tmp/cib crm_attribute -n a -v b").returncode == 3
    m.must("systemctl is-enabled trouped; systemctl is-active troupe-web; systemctl is-active troupe-metrics")

    assert "this node runs cluster resources: web" in m.must(remove)
    assert pids() == ["0"] * 3
    assert m.must("find /usr /etc/systemd -name '*troupe*' -o -lname '*troupe*'; dpkg-divert --list '*troupe*'") == ""
    assert m.path("/etc/troupe/identity.key").exists()
    assert m.must("find /run/systemd/system -name '*troupe*'; systemctl start web") == ""


def start_node(m, kind):
    if kind == "rpm":
        m.imitate_rpm_system()
    m.must(STEPS[kind][0])
    m.form_cluster(SERVICE)
    m.wait_until_running("web")


@pytest.mark.parametrize("kind", STEPS)
def test_the_standalone_commands_stay_mounted_through_an_upgrade(m, kind):
    def check_answers():
        assert re.search('<node name="n1".* online="true"', m.must("chroot box crm_mon -X"))
        assert re.search('<node_state .*uname="n1".* crmd="online"', m.must("chroot box cibadmin --query"))
        assert "S_IDLE" in m.must("chroot box crmadmin -S n1")

    start_node(m, kind)
    shutil.copy(shutil.which("busybox"), m.path("/root/busybox"))
    m.must(CONTAINER.format(prefix="/usr/local" if kind == "tarball" else "/usr"))
    check_answers()
    assert "permission denied" in m.run("chroot --userspec=4242:4242 box crm_mon -X").stderr
    m.must("chroot --userspec=4242:$(stat -c %g /run/troupe/control.sock) box crm_mon -X")
    with open(m.path("/root/box/usr/local/sbin/lib/program"), "rb") as old:  # keeps its inode number in use
        m.must(STEPS[kind][1])
        assert not os.path.samestat(os.fstat(old.fileno()), os.stat(old.name))
    check_answers()
    m.must("systemctl stop trouped")
    assert "Connection to cluster failed" in m.run("chroot box crm_mon -X").stderr
    m.must("systemctl start trouped")
    m.wait_until_running("web")
    check_answers()


@pytest.mark.parametrize("kind", STEPS)
def test_needrestart_spares_the_daemon(m, kind):
    def pids():
        return m.must("systemctl show --value --property MainPID trouped troupe-metrics").split()

    start_node(m, kind)
    m.must(f"{APT} install needrestart; systemctl start troupe-metrics")
    wait_for("the exporter has loaded glibc", lambda: "libc.so" in m.run("pmap $(pgrep -x troupe-metrics)").stdout)
    daemon, exporter = pids()
    m.must("libc=$(realpath /lib/*/libc.so.6); cp $libc $libc.new; mv $libc.new $libc; needrestart -l -r a")
    assert pids()[0] == daemon and pids()[1] != exporter
    m.must(STEPS[kind][2])
    assert m.must("find /etc/needrestart -name '*troupe*'") == ""


def test_the_tarball_keeps_an_administrators_needrestart_file(m):
    path = "/etc/needrestart/conf.d/troupe.conf"
    m.must(f"install -D /dev/stdin {path} <<<'# mine'; {STEPS['tarball'][0]}; {STEPS['tarball'][2]}")
    assert m.path(path).read_text() == "# mine\n"


def test_the_rpm_follows_changes_of_pacemaker(m):
    m.imitate_rpm_system()
    m.install_test_rpm("pacemaker-cli", 1, PACEMAKER_CLI)
    m.must("rpm -i troupe*.rpm")
    assert m.must("crm_node") == "pacemaker 1\n"
    m.install_test_rpm("pacemaker-cli", 2, PACEMAKER_CLI)
    assert m.must("troupe-pacemaker-commands status >/dev/null; crm_node") == "pacemaker 2\n"
    m.must("rpm -e pacemaker-cli; troupe-pacemaker-commands status; test ! -e /usr/lib/troupe/pacemaker/crm_node")
    m.install_test_rpm("pacemaker-cli", 3, PACEMAKER_CLI)
    m.must("troupe-pacemaker-commands status; rpm -e troupe-pacemaker-commands; rpm --verify pacemaker-cli")


def test_calls_reach_the_cluster_manager_that_is_running(m):
    """Debian's default Corosync configuration calls its only node node1."""
    def reaches(node):
        wait_for(f"crm_node lists {node}", lambda: node in m.run("/usr/sbin/crm_node -l").stdout.split(), 120)
    m.must(f"{APT} install pacemaker pacemaker-cli-utils; {APT} install ./*.deb")
    reaches("node1")
    m.must("systemctl stop pacemaker")
    m.form_cluster("")
    reaches("n1")
    m.must(f"{APT} install --reinstall pacemaker-cli-utils; troupe-pacemaker-commands status")
    m.must("/usr/lib/troupe/pacemaker/cibadmin --empty >cib")
    m.must("CIB_file=cib crm_attribute -n offline -v 1; grep offline cib")
    # A bundle that was taken over still has Pacemaker's daemon in its container.
    m.must("cp /bin/sleep pacemaker-remoted; systemd-run unshare --pid --fork /root/pacemaker-remoted infinity")
    wait_for("the container runs", lambda: m.run("pgrep -x pacemaker-remot").returncode == 0)
    reaches("n1")
    # Agents ask pacemakerd for its version.
    m.must("cp /bin/sh pacemakerd; systemd-run --unit query /root/pacemakerd -c 'sleep infinity; :' --version")
    wait_for("the query runs", lambda: m.run("pgrep -x pacemakerd").returncode == 0)
    assert "n1" in m.must("/usr/sbin/crm_node -l").split()
    m.must("systemctl stop query; systemctl start pacemaker")
    reaches("node1")
    assert "n1" in m.must("TROUPE_CONTROL=/run/troupe/control.sock /usr/sbin/crm_node -l").split()
    m.must(f"{APT} remove troupe-pacemaker-commands")
    assert m.must("dpkg --verify pacemaker pacemaker-cli-utils; find /usr/sbin -lname '*troupe*'") == ""


def test_pacemakers_agents_work_without_pacemaker(m):
    planned = re.findall(r"^Inst (\S+)", m.must(f"{APT} --simulate --install-recommends install ./*.deb"), re.M)
    assert [name for name in planned if name.startswith(("pacemaker", "corosync"))] == ["pacemaker-resource-agents"]
    m.path("/usr/sbin/smartctl").write_text(SMARTCTL)
    m.must(f"chmod +x /usr/sbin/smartctl; {APT} install ./*.deb")
    m.form_cluster("".join(f'[resource.{name}]\nagent = "ocf:pacemaker:{name}"\nparams = {{ {params} }}\n'
                           'monitor = { interval = "5s" }\n' for name, params in AGENTS.items()) + "promotable = {}\n")
    m.wait_until_running(*AGENTS)
    for name in ("pingd", "#health-smart", "#health-cpu", "#health-iowait", "cpu_cores", "opa-attribute"):
        wait_for(f"{name} is set", lambda: name in m.must("troupe attributes --json"), 120)
    assert m.cluster()["failures"] == []
