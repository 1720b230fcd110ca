"""One machine is the witness of several clusters (docs/guide/quorum.md), under a real systemd with the shipped unit.

The other node of each cluster runs on the same machine, in a directory of its own.
"""
import json
import pathlib
import re
import tempfile

import pytest

from lab import systemd_machine
from lab.cluster import Answer
from project import BIN, RELEASED_BIN

UNIT = (BIN / "troupe-witness@.service").read_text() if BIN.is_dir() else ""
UNIT_PATH = f"{systemd_machine.UNITS}/troupe-witness@.service"
# As it was released with level 11.
ROOT_UNIT = """[Service]
Type=notify
ExecStart=/usr/local/sbin/trouped --config /etc/troupe/%i/node.toml
Restart=on-failure
StateDirectory=troupe/%i
StateDirectoryMode=0700
RuntimeDirectory=troupe/%i
NoNewPrivileges=yes
ProtectSystem=full
ProtectHome=yes
PrivateTmp=yes
[Install]
WantedBy=multi-user.target
"""
# The machine gets its own users and files.
PRIVATE_FILES = """
cp -a /etc /run/etc; mount --bind /run/etc /etc
rm -rf /etc/troupe; mkdir /etc/troupe; tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id
mount -t tmpfs -o mode=755 tmpfs /var/lib
mount -t tmpfs -o mode=755 tmpfs /usr/local; mkdir /usr/local/bin /usr/local/sbin
systemd-sysusers --inline 'g troupe -' 'u viewer -' 'm viewer troupe'
mkdir -m 1777 /run/alerts
"""
# Reports its privileges, and what it can reach of each instance.
ALERT = """#!/bin/sh
[ "$CRM_alert_event" = quorum-lost ] || exit 0
{
  echo "user $(id -un) groups $(id -Gn)"
  echo "capabilities $(awk '/^CapPrm/ { print $2 }' /proc/self/status)"
  test "$(cat /proc/self/oom_score_adj)" -lt 0 && echo "OOM protection"
  for each in /etc/troupe/*/; do
    name=$(basename "$each")
    test -r "$each/identity.key" && echo "$name key"
    test -w "$each/node.toml" && echo "$name node.toml"
    test -r "/var/lib/troupe/$name/genesis" -o -w "/var/lib/troupe/$name" && echo "$name data"
    test -w "/run/troupe/$name/control.sock" -o -w "/run/troupe/$name" && echo "$name socket"
  done
} > "/run/alerts/.$CRM_alert_recipient"
mv "/run/alerts/.$CRM_alert_recipient" "/run/alerts/$CRM_alert_recipient"
"""


class Host(systemd_machine.SystemdMachine):
    def __init__(self):
        super().__init__(pathlib.Path(tempfile.mkdtemp(prefix="troupe-witness-")), {})
        self.ports = iter(range(5410, 5500))

    def must(self, script):
        done = self.run("sh", "-ec", f"PATH=/usr/local/bin:/usr/local/sbin:$PATH\n{script}")
        assert done.returncode == 0, f"{script}\n{done.stdout}{done.stderr}"
        return done.stdout.strip()

    def install(self, programs=BIN, unit=UNIT):
        self.must(f"install {programs}/troupe /usr/local/bin; install {programs}/trouped /usr/local/sbin")
        self.path(UNIT_PATH).write_text(re.sub(r"/\S*/trouped\b", "/usr/local/sbin/trouped", unit)
                                        + "[Service]\nStandardError=append:/run/witness-%i.log\n")
        self.systemctl("daemon-reload")

    def troupe(self, *words, user="root"):
        return Answer(self.run("runuser", "-u", user, "--", "/usr/local/bin/troupe", *words))

    def story(self):
        return "\n".join(f"{log.name}\n{log.read_text(errors='replace')[-3000:]}"
                         for log in [self.log, *self.path("/run").glob("witness-*.log")])


class Cluster:
    def __init__(self, host, name, instance=None):
        self.host, self.name, self.instance = host, name, instance or name
        self.unit = f"troupe-witness@{self.instance}.service"
        self.socket = f"/run/troupe/{self.instance}/control.sock"
        self.data = f"/var/lib/troupe/{self.instance}"
        self.node_file = host.path(f"/etc/troupe/{self.instance}/node.toml")
        self.home = f"/run/nodes/{name}"
        self.address = f"127.0.0.1:{next(host.ports)}"
        host.must(f"mkdir -p {self.home}; tr -d - </proc/sys/kernel/random/uuid >{self.home}/machine-id\n"
                  f"echo 'machine-id = \"{self.home}/machine-id\"' >{self.home}/node.toml\n"
                  f"echo 'cgroup = \"/sys/fs/cgroup/{name}\"' >>{self.home}/node.toml\n"
                  f"troupe setup --cluster {name} --name n1 --directory {self.home} "
                  f"--address 127.0.0.1:{next(host.ports)}")

    def on_node(self, words):
        return self.host.must(f"troupe {words} --socket {self.home}/control.sock")

    def join(self, port=None):
        self.address = f"127.0.0.1:{port}" if port else self.address
        token = re.search(r"troupe1_\S+", self.on_node("token create --witness"))[0]
        self.host.must(f"troupe join {token} --witness --instance {self.instance} --address {self.address} --name w")
        return self

    def status(self, user="root"):
        return self.host.troupe("status", "--json", "--socket", self.socket, user=user)

    def restart(self):
        self.host.systemctl("restart", self.unit)
        self.host.wait("the witness is online", lambda: json.loads(self.status().out or "{}").get("session"))

    def process(self, file):
        return self.host.must(f"cat /proc/{self.host.show(self.unit, 'MainPID')}/{file}")

    def user(self):
        real, *others = re.search(r"Uid:(.*)", self.process("status"))[1].split()
        assert others == 3 * [real]
        return self.host.must(f"id -un {real}")

    def log(self):
        return self.host.path(f"/run/witness-{self.instance}.log").read_text()

    def alert_reports(self, settings=""):
        """The witness sends an alert when it loses the other node."""
        self.host.path("/usr/local/bin/alert").write_text(ALERT)
        self.host.path("/usr/local/bin/alert").chmod(0o755)
        self.host.path(f"{self.home}/cluster.toml").write_text(
            self.on_node("config") + f'\n[alert.probe]\nprogram = "/usr/local/bin/alert"\n'
                                     f'recipients = ["{self.name}"]\n{settings}')
        self.on_node(f"apply --yes {self.home}/cluster.toml")
        self.host.wait("the witness has the alert",
                       lambda: "alert.probe" in self.host.troupe("config", "--socket", self.socket).out)
        self.host.must(f"kill -KILL $(pgrep -f '^[^ ]*trouped --config {self.home}/')")
        report = self.host.path(f"/run/alerts/{self.name}")
        self.host.wait("the alert has run", report.exists)
        return report.read_text().splitlines()


@pytest.fixture
def host():
    if reason := systemd_machine.check_possible():
        pytest.skip(reason)
    machine = Host()
    try:
        machine.must(PRIVATE_FILES)
        machine.install()
        yield machine
        print(machine.story())  # shown if the test has failed
    finally:
        machine.end()


def confined(name):
    return [f"user troupe-w-{name} groups troupe-w-{name}", "capabilities 0000000000000000",
            f"{name} data", f"{name} socket"]


def test_each_cluster_has_its_own_user(host):
    host.install(unit=UNIT + "[Service]\nExecStartPost=/bin/true\n")  # a local addition must not change any owner
    shop, mail = (Cluster(host, name).join() for name in ("shop", "mail"))
    assert (shop.user(), mail.user()) == ("troupe-w-shop", "troupe-w-mail")

    assert shop.status("viewer").json["cluster"]["name"] == "shop"
    assert host.troupe("leave", "--socket", shop.socket, user="viewer").status != 0
    for stranger in ("nobody", "troupe-w-mail"):
        assert "denied" in shop.status(stranger).err.lower()

    assert shop.alert_reports() == confined("shop")
    assert mail.alert_reports('user = "root"') == confined("mail")
    host.must(f"runuser -u troupe-w-mail -- troupe alert test --socket {mail.socket}")


def test_a_witness_of_the_last_release_continues(host):
    """Without a build of the release, this build writes the same files under the old unit."""
    host.install(RELEASED_BIN if (RELEASED_BIN / "trouped").exists() else BIN, ROOT_UNIT)
    shop = Cluster(host, "shop", "the.shop-with-a-name-too-long-for-a-user").join(port=541)
    assert shop.user() == "root"

    # As if it was set up by hand, beside a full node.
    host.must(f"mv /etc/troupe/{shop.instance}/identity.key /etc/troupe/shop.key; chmod 700 /var/lib/troupe\n"
              f"chmod 600 /etc/troupe/{shop.instance}/node.toml; systemd-sysusers --inline 'm nobody shop-staff'")
    shop.node_file.write_text('viewers = "shop-staff"\n' + re.sub(
        "(?m)^identity = .*", 'identity = "/etc/troupe/shop.key"', shop.node_file.read_text()))

    def precedence():
        """What this machine allows of OOM protection, locked memory and real-time threads."""
        threads = host.must(f"ps -L -o class= -p {host.show(shop.unit, 'MainPID')}").split()
        return shop.process("oom_score_adj"), "VmLck:\t       0 kB" in shop.process("status"), "RR" in threads

    as_root, lineage = precedence(), shop.status().json["cluster"]["lineage"]
    for unit in (UNIT, ROOT_UNIT, UNIT):  # with a downgrade
        host.install(BIN, unit)
        shop.restart()
        assert re.fullmatch("troupe-w-[0-9a-f]{20}" if unit == UNIT else "root", shop.user())
        assert precedence() == as_root
        assert shop.status("nobody").json["cluster"]["lineage"] == lineage
        assert "denied" in shop.status("viewer").err.lower()
    assert host.must(f"find {shop.data} -user root") == ""
    assert host.must("stat -c '%U %a' /etc/troupe/shop.key") == "root 600"


def test_root_follows_no_link_in_the_data_directory(host):
    shop = Cluster(host, "shop").join()
    shop.on_node("node remove w")
    host.wait("the witness has stopped", lambda: host.show(shop.unit, "ActiveState") == "inactive")
    host.must(f"mkdir /var/lib/other; touch /var/lib/other/file; cd {shop.data}\n"
              "ln -s /var/lib/other .previous; ln -s /var/lib/other/file soft")
    other = Cluster(host, "other", instance="shop")
    other.address = shop.address
    other.join()
    host.must(f"ln /var/lib/other/file {shop.data}/hard")
    other.restart()
    assert other.user() == "troupe-w-shop"
    assert host.must("find /var/lib/other -printf '%f %u '") == "other root file root"


def test_directories_that_may_be_shared_keep_their_owner(host):
    shop = Cluster(host, "shop").join()
    shop.socket = "/run/troupe/control.sock"
    shop.node_file.write_text(re.sub("(?m)^control = .*", "", shop.node_file.read_text()))
    shop.restart()
    assert shop.user() == "root"
    assert "this witness runs as root" in shop.log()
    assert host.path("/run/troupe").stat().st_uid == 0
