"""Records what agents and alerts get from real Pacemaker, and compares it with what they get after the takeover."""
import fnmatch
import pathlib
import tarfile

import pytest

from lab import network, pacemaker_cluster
from lab.debian_root import write
from project import BUILD
from takeover.steps import takeover, wait

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1800)]

# Arguments: the name of the record, and the process. A record has NAME=VALUE entries, each ended by NUL.
RECORD = r"""{
  cat /proc/$2/environ
  printf '%s\0' "user=$(id -un)" "groups=$(id -Gn)" "directory=$PWD" "umask=$(umask)" "nice=$(nice)" \
    "oom-score=$(cat /proc/$2/oom_score_adj)"
  prlimit --pid $2 --noheadings --raw --output RESOURCE,SOFT,HARD | sed 's/ /=/; s/^/limit-/' | tr '\n' '\0'
  grep -E '^(Sig(Ign|Blk)|CapEff)' /proc/$2/status | tr ':\n' '=\0'
} >/lab/records/.$1.$2 && mv -f /lab/records/.$1.$2 /lab/records/$1
"""
AGENT = """#!/bin/sh
state=/run/$OCF_RESOURCE_INSTANCE.state
case "$(uname -n) $1 $OCF_RESKEY_CRM_meta_interval" in
"n1 start "* | "n1 monitor 3000") sh /lab/record $1-$OCF_RESOURCE_INSTANCE $$ ;;
esac
case $1 in
meta-data) echo '<resource-agent name="app"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
start) touch $state ;;
stop) rm -f $state ;;
monitor) [ -e $state ] || exit 7 ;;
esac
"""
INIT_SCRIPT = """#!/bin/sh
case $1 in
start) sh /lab/record init-script $$; touch /run/old.state ;;
stop) rm -f /run/old.state ;;
status) [ -e /run/old.state ] || exit 3 ;;
esac
"""
FENCE_AGENT = """#!/bin/sh
input=$(cat)
case $input in *action=monitor*) sh /lab/record fence-agent $$ ;; esac
echo "$input" | /usr/sbin/fence_pid "$@"
"""
ALERT = """#!/bin/sh
if [ "$CRM_alert_event" = test ]; then sh /lab/commands >/lab/records/answers 2>&1
elif [ "$CRM_alert_rsc" = app ]; then sh /lab/record alert $$
fi
exit 0
"""
PASSWORD = "pw-7f3a9c"
VARIABLES = f"""https_proxy=http://fencer:{PASSWORD}@127.0.0.1:3128
QUOTED="two words, a \\" and a # sign"
LICENCE=unusual-value
PCMK_logfacility=local3
"""
DROP_IN = "[Service]\nEnvironment=DROP_IN=yes\nLimitNOFILE=2000:3000\nLimitSTACK=16M\n"
MONITOR = '<operations><op id="{}-monitor" name="monitor" interval="3s" timeout="60s"/>{}</operations>'
START = '<op id="{}-start" name="start" interval="0" timeout="90s"/>'


def primitive(name):
    return (f'<primitive id="{name}" class="ocf" provider="local" type="app">'
            f'{MONITOR.format(name, START.format(name))}</primitive>')


RESOURCES = f"""{primitive("app")}<primitive id="old" class="lsb" type="old"/>
<clone id="copies"><meta_attributes id="copies-meta"><nvpair id="copies-max" name="clone-max" value="1"/>
</meta_attributes>{primitive("copy")}</clone>"""
CONSTRAINTS = "".join(f'<rsc_location id="{name}-home" rsc="{name}" node="n1" score="1000"/>'
                      for name in ("app", "old", "copies"))

AGENTS = ("start-app", "monitor-app", "monitor-copy")
ALL = (*AGENTS, "init-script", "fence-agent", "alert")
# The differences that remain: where, which entries, and why. Each row must be needed.
DIFFERENCES = [
    (ALL, "INVOCATION_ID JOURNAL_STREAM SYSTEMD_EXEC_PID NOTIFY_SOCKET", "they describe one run of Pacemaker's unit"),
    (ALL, "HA_LOGFACILITY HA_LOGFILE HA_logfile", "agents log to standard error, where `troupe why` finds it"),
    (ALL, "HA_debug PCMK_debug", "0 and unset both turn debug messages off"),
    (ALL, "HA_cluster_type HA_quorum_type HA_mcp PCMK_cluster_type PCMK_quorum_type PCMK_mcp PCMK_watchdog PCMK_log*",
     "they describe Pacemaker and Corosync, and none of Debian's agents reads them"),
    ((*AGENTS, "init-script", "alert"), "PCMK_service", "only fence agents read it"),
    (ALL, "directory", "Pacemaker's directory for core files goes away with its package"),
    (ALL, "limit-CORE", "Pacemaker turns core files on; in our working directory they would fill the root file system"),
    (("fence-agent", "alert"), "OCF_OUTPUT_FORMAT", "Pacemaker's daemons leak it; only resource agents read it"),
    (AGENTS, "OCF_RESKEY_CRM_meta_on_node_uuid", "nodes are identified by name; none of Debian's agents reads it"),
    (("alert",), "groups", "the group troupe gives access to the cluster commands"),
]
# What only Troupe sets.
ADDITIONS = ("TROUPE_CONTROL", "HA_SBIN_DIR", "XDG_SESSION_CLASS", "SYSTEMCTL_SKIP_REDIRECT", "OCF_*", "CRM_alert_*",
             "CRM_notify_*", "HOME", "USER", "LOGNAME")


def matches(name, patterns):
    return any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)


def take_records(c):
    directory = c.shared / "records"
    wait("every program has run", lambda: all((directory / name).exists() for name in ALL))
    records = {name: dict(entry.split("=", 1) for entry in (directory / name).read_text().split("\0") if entry)
               for name in ALL}
    for record in records.values():
        record["PATH"] = record["PATH"].removeprefix("/usr/libexec/troupe:")
        record.update({name: "" for name in record if name.startswith(("CRM_alert_", "CRM_notify_"))})  # of one event
    return records


def local_settings(c):
    line = "find /etc/troupe/node.toml /etc/systemd/system/trouped*; systemctl show trouped | grep ^Limit"
    return [node.run(line).stdout for node in c]


class Recording:
    def __init__(self, c):
        self.cluster, self.node = c, c["n1"]
        self.pacemaker, self.settings = take_records(c), local_settings(c)
        self.dry_run = self.node.must("troupe takeover --dry-run")
        assert takeover(self.node, "--yes")["manager"] == "troupe"
        self.node.must("rm -f /lab/records/*; troupe restart app && troupe restart old; troupe drill || true")
        self.troupe = take_records(c)


@pytest.fixture
def recording():
    if reason := network.check_possible():
        pytest.skip(reason)
    with pacemaker_cluster.PacemakerCluster(BUILD, ("n1", "n2")) as c, pytest.MonkeyPatch.context() as patch:
        alerts = '</constraints><alerts><alert id="record" path="/usr/local/bin/alert"/></alerts>'
        patch.setattr(pacemaker_cluster, "CIB",
                      pacemaker_cluster.CIB.replace("</constraints>", alerts).replace("fence_pid", "fence_recorded"))
        write(c.shared, "record", RECORD)
        (c.shared / "records").mkdir()
        (c.shared / "records").chmod(0o777)
        for path, text in {"usr/lib/ocf/resource.d/local/app": AGENT, "etc/init.d/old": INIT_SCRIPT,
                           "usr/sbin/fence_recorded": FENCE_AGENT, "usr/local/bin/alert": ALERT}.items():
            write(c.layer, path, text, 0o755)
        write(c.layer, "etc/default/pacemaker", VARIABLES)
        write(c.layer, "etc/systemd/system/pacemaker.service.d/local.conf", DROP_IN)
        c.start(RESOURCES, CONSTRAINTS)
        yield Recording(c)


def check_only_the_listed_differences_remain(recording):
    unexplained, used = {}, set()
    for program in ALL:
        before, after = recording.pacemaker[program], recording.troupe[program]
        for name in before.keys() | after.keys():
            if before.get(name) == after.get(name) or (name not in before and matches(name, ADDITIONS)):
                continue
            reasons = {why for where, names, why in DIFFERENCES if program in where and matches(name, names.split())}
            used |= reasons
            if not reasons:
                unexplained[program, name] = before.get(name), after.get(name)
    assert unexplained == {}
    assert used == {why for _, _, why in DIFFERENCES}


def check_the_settings_of_the_unit_arrive(recording):
    expected = {"QUOTED": 'two words, a " and a # sign', "DROP_IN": "yes", "limit-NOFILE": "2000 3000", "umask": "0026"}
    for records in (recording.pacemaker, recording.troupe):
        for program in ALL:
            assert {name: records[program].get(name) for name in expected} == expected, program


def check_values_stay_private(recording):
    assert "https_proxy" in recording.dry_run and "LimitNOFILE=2000:3000" in recording.dry_run
    assert PASSWORD not in recording.dry_run
    assert recording.node.must("stat -c %a /etc/troupe/node.toml") == "600"
    recording.node.must("troupe report --output /lab/report.tar.gz")
    with tarfile.open(recording.cluster.shared / "report.tar.gz") as archive:
        parts = {pathlib.Path(m.name).name: archive.extractfile(m).read().decode() for m in archive if m.isfile()}
    assert 'LICENCE = "(secret)"' in parts["node.toml"]
    assert [name for name, text in parts.items() if PASSWORD in text or "unusual-value" in text] == []


def check_an_alert_has_limited_rights(recording):
    write(recording.cluster.shared, "commands", """echo "$DROP_IN $(id -Gn)"
crm_attribute --query --name cluster-name --quiet
attrd_updater --name alerted --update 1 >/dev/null; echo attribute $?
crm_resource --cleanup --resource app >/dev/null; echo cleanup $?
troupe stop app >/dev/null 2>&1 || echo stop denied
""")
    answers = recording.node.must("troupe alert test >/dev/null; cat /lab/records/answers").splitlines()
    assert answers == ["yes haclient troupe", "lab", "attribute 0", "cleanup 0", "stop denied"]
    outside = recording.node.run("runuser -u hacluster -- troupe status")
    assert outside.returncode != 0, "hacluster has access only while it runs an alert"


def check_the_handback_removes_the_settings(recording):
    assert local_settings(recording.cluster) != recording.settings
    assert takeover(recording.node, "--undo --yes")["manager"] == "pacemaker"
    assert local_settings(recording.cluster) == recording.settings


def test_agents_keep_their_environment(recording):
    check_only_the_listed_differences_remain(recording)
    check_the_settings_of_the_unit_arrive(recording)
    check_values_stay_private(recording)
    check_an_alert_has_limited_rights(recording)
    check_the_handback_removes_the_settings(recording)
