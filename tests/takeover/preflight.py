"""The dry run finds what would stop a takeover or a handback, and a failed step returns control to the old manager."""
import pytest

from takeover.steps import blockers, interrupt, managers, meanwhile, shop_cluster, takeover, troupe_status, undisturbed
from takeover.steps import wait

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1800)]
COMMANDS = "PATH=/usr/libexec/troupe:$PATH;"
SCRIPT = """#!/bin/sh
case $1 in start) touch /run/old ;; stop) rm -f /run/old ;; status) [ -e /run/old ] || exit 3 ;; esac
"""
# Once Pacemaker has stopped, three logins fail: one of the takeover, and two of the return of control.
FAILING_SSH = """#!/bin/sh
touch /run/refused
if ! systemctl is-active --quiet pacemaker && [ "$(wc -l </run/refused)" -lt 3 ]; then
  echo "ssh: Connection refused" | tee -a /run/refused >&2
  exit 255
fi
exec ssh "$@"
"""


def create(c, scope, xml):
    (c.shared / "new.xml").write_text(xml)
    c["n1"].must(f"cibadmin --create --scope {scope} --xml-file /lab/new.xml")
    c.settle()


def dropping(node, protocol, port):
    rule = f"ipproto {protocol} dport {port} blackhole"
    return meanwhile(node, f"ip rule add {rule}", f"ip rule delete {rule}")


def broken_fence_agent(node):
    return meanwhile(node, "mv /usr/sbin/fence_pid .", "mv fence_pid /usr/sbin")


def edited_configuration(node, name, lines):
    """The converted configuration, with more lines for the resource `job`."""
    node.must(f"troupe takeover --dry-run --skip-check ports --output {name} && "
              f"sed -i '/^.resource.job.$/a {lines}' {name}")
    return f"--config {name}"


def test_checks_in_both_directions():
    with shop_cluster("n1", "n2") as c, undisturbed(c):
        n1, n2 = c
        for protocol in (6, 17):
            with dropping(n1, protocol, 5410):
                [closed] = takeover(n1, "--dry-run", status=1)["blockers"]
            assert (closed["kind"], closed["subject"]) == ("port-closed", "n2")
            assert "firewall-cmd --permanent --add-service=troupe" in closed["text"]
        with broken_fence_agent(n2):
            assert blockers(n1) == {("fencing-failed", "n1")}
            assert takeover(n1, "--dry-run --skip-check fencing")["blockers"] == []
        blind = edited_configuration(n1, "blind.toml", 'params = { state = "/run/other" }')
        assert blockers(n1, f"--yes --allow-actions {blind}") == {("probe-mismatch", "job")}
        answer = takeover(n1, "--dry-run " + edited_configuration(n1, "stop.toml", 'target = "stopped"'), status=1)
        assert [b["kind"] for b in answer["blockers"]] == ["actions-needed"]
        assert [(a["action"], a["resource"]) for a in answer["actions"]] == [("stop", "job")]
        assert [n.must("ls -d /var/lib/troupe-* || true") for n in c] == ["", ""]

        takeover(n1, "--yes")
        with dropping(n1, 17, 5405):
            assert blockers(n1, "--undo --yes") == {("port-closed", "n2")}
        with broken_fence_agent(n2):
            assert blockers(n1, "--undo --yes") == {("fencing-failed", "n1")}
        for options, name, value in (("-N n2 -l reboot", "note", r"$'a\tb'"), ("-t crm_config", "a/b", "1")):
            attribute = f"{COMMANDS} crm_attribute {options} -n {name}"
            with meanwhile(n1, f"{attribute} -v {value}", f"{attribute} -D"):
                assert blockers(n1, "--undo --yes") == {("attribute-not-portable", name)}
        assert takeover(n1, "--undo --yes")["manager"] == "pacemaker"


def test_a_service_must_be_of_one_kind_on_all_nodes():
    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        (c.shared / "old").write_text(SCRIPT)
        for node in c:
            node.must("install /lab/old /etc/init.d/old")
        create(c, "resources", '<primitive id="old" class="service" type="old"/>')
        create(c, "constraints", '<rsc_location id="old-on-n1" rsc="old" node="n1" score="100"/>')
        with meanwhile(n2, "cp /etc/systemd/system/{app,old}.service && systemctl daemon-reload && rm /etc/init.d/old",
                       "install /lab/old /etc/init.d/old"):
            assert ("probe-mismatch", "old") in blockers(n1)
        with undisturbed(c):
            takeover(n1, "--yes")
        assert n1.must("troupe config").count('agent = "lsb:old"') == 1
        assert [n.path("/run/old").exists() for n in c] == [True, False]


def test_an_init_script_that_starts_a_unit_stops_for_good():
    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        (c.shared / "old").write_text("#!/bin/sh\n. /lib/lsb/init-functions\n")
        (c.shared / "old.service").write_text("[Service]\nExecStart=sleep infinity\nRestart=always\n")
        for node in c:
            node.must("install /lab/old /etc/init.d && cp /lab/old.service /etc/systemd/system && "
                      "systemctl daemon-reload")
        create(c, "resources", '<primitive id="old" class="lsb" type="old"/>')
        create(c, "constraints", '<rsc_location id="old-on-n1" rsc="old" node="n1" score="100"/>')
        n1.must("troupe takeover --dry-run --skip-check ports --output lsb.toml && "
                "sed -i s/systemd:old/lsb:old/ lsb.toml")
        assert ("probe-mismatch", "old") in blockers(n1, "--yes --config lsb.toml")
        takeover(n1, "--yes")
        n1.must("troupe move old n2 --settle")
        assert [n.run("systemctl is-active old").returncode == 0 for n in c] == [False, True]


def test_fail_counts_and_transient_attributes_keep_resources_in_place():
    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        create(c, "resources", """<group id="pair">
            <primitive id="flag" class="ocf" provider="pacemaker" type="attribute"/>
            <primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
              <meta_attributes id="m"><nvpair id="m1" name="migration-threshold" value="1"/></meta_attributes>
              <operations><op id="db-monitor" name="monitor" interval="2s" timeout="60s"/></operations>
            </primitive></group>""")
        create(c, "constraints", '<rsc_location id="pair-on-n1" rsc="pair" node="n1" score="100"/>')
        state = "/run/resource-agents/Dummy-db.state"

        def fail_on_n1():
            wait("db runs on n1", n1.path(state).exists)
            n1.path(state).unlink()
            wait("db runs on n2", n2.path(state).exists)

        fail_on_n1()
        c.settle()
        with undisturbed(c):
            assert interrupt(n1, "", lambda line: "Probing" in line)
            takeover(n1, "--undo --yes")
            assert "cli-ban" not in n1.must("cibadmin -Q")
            takeover(n1, "--yes")
        assert [(d["kind"], d["subject"]) for d in troupe_status(n1)["cluster"]["directives"]] == [("ban", "db")]

        with undisturbed(c):
            takeover(n1, "--undo --yes")
            assert "cli-ban" not in n1.must("cibadmin -Q")
            assert n1.must("crm_failcount --query --quiet -r db -N n1") == "1"
            takeover(n1, "--yes")

        n1.must("troupe unban db n1 --settle")
        fail_on_n1()
        n1.must("troupe wait --timeout 5m")
        with undisturbed(c):
            takeover(n1, "--undo --yes")
        assert n1.must("crm_failcount --query --quiet -r db -N n1") == "1"


def test_a_failed_step_returns_control():
    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        blind = edited_configuration(n1, "blind.toml", 'params = { state = "/run/other" }')
        with undisturbed(c):
            answer = takeover(n1, f"--yes --skip-check probes {blind}", status=1)
        assert [(a["action"], a["resource"]) for a in answer["actions"]] == [("start", "job")]
        assert (answer["manager"], managers(c)) == ("pacemaker", {"pacemaker"})

        takeover(n1, "--yes")
        n2.must("mkdir -p /run/systemd/system/pacemaker.service.d && cd /run/systemd/system/pacemaker.service.d && "
                r"printf '[Service]\nExecStartPre=false\nRestart=no\n' >fail.conf && systemctl daemon-reload")
        with undisturbed(c):
            answer = takeover(n1, "--undo --yes", status=1)
        assert (answer["manager"], managers(c)) == ("troupe", {"troupe"})
        assert [n.run("systemctl is-active pacemaker").returncode != 0 for n in c] == [True, True]


def test_control_returns_after_a_short_outage_of_ssh():
    with shop_cluster("n1", "n2") as c:
        n1 = c["n1"]
        (c.shared / "ssh").write_text(FAILING_SSH)
        n1.must("install /lab/ssh /usr/local/bin/failing-ssh")
        with undisturbed(c):
            answer = takeover(n1, "--yes --ssh failing-ssh", status=1)
        assert n1.must("wc -l </run/refused") == "3"
        assert (answer["manager"], managers(c)) == ("pacemaker", {"pacemaker"})


def test_the_peer_dies_during_a_handback():
    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        (c.shared / "only").write_text("#!/bin/sh\nexec /usr/lib/ocf/resource.d/heartbeat/Dummy $1\n")
        n1.must("install -D /lab/only /usr/lib/ocf/resource.d/local/only")  # a missing agent is no reason to refuse
        create(c, "resources", '<primitive id="only" class="ocf" provider="local" type="only"/>')
        takeover(n1, "--yes")
        assert [f["kind"] for f in troupe_status(n1)["findings"] if f["kind"].startswith("pacemaker")] == []
        n1.must("troupe switchover job --to n2 --if-needed")

        def crash_n2(line):
            if "Waiting for Pacemaker's probes" in line and n2.on():
                n2.crash()
            return False
        with pytest.raises(AssertionError, match="Control was returned to Troupe"):
            interrupt(n1, "--undo --timeout 30s", crash_n2)
        wait("job runs on n1", lambda: [h["node"] for h in troupe_status(n1)["cluster"]["holders"]
                                        if h["resource"] == "job" and h["phase"] == "running"] == ["n1"])


def test_a_login_with_sudo_that_prints_text():
    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        ssh = "--ssh 'ssh -l admin'"
        for node in c:
            node.must("useradd -m -s /bin/bash -p '*' admin && cp -r .ssh ~admin && chown -R admin ~admin && "
                      "sed -i '1i echo Authorized use only' ~admin/.bashrc && rm .ssh/authorized_keys")
        assert blockers(n1, f"--yes {ssh}") == {("node-unreachable", "n2")}
        for node in c:
            node.must("echo 'admin ALL=(root) NOPASSWD: ALL' >/etc/sudoers.d/admin")
        with undisturbed(c):
            assert takeover(n1, f"--yes {ssh}")["manager"] == "troupe"
            assert takeover(n2, f"--undo --yes {ssh}")["manager"] == "pacemaker"  # forwarded to n1
