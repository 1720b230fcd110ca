"""What keeps two cluster managers apart, and what an operator's requests become on the other side."""
import json

import pytest

from lab.findings import select
from takeover import shop
from takeover.steps import blockers, managers, meanwhile, shop_cluster, takeover, troupe_status, undisturbed, wait

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1800)]


def test_refusals_change_nothing():
    with shop_cluster("n1", "n2") as c:
        n1, n2 = c
        configuration = n1.must("cibadmin -Q -o configuration")
        with undisturbed(c):
            answer = takeover(n1, "--dry-run --output new.toml")
            assert (answer["changed"], answer["nodes"], answer["blockers"]) == (False, ["n1", "n2"], [])
            assert "stickiness" in [d["feature"] for d in answer["differences"]]
            assert blockers(n1, "") == blockers(n1, "--undo --yes") == set()
            for command in ("init new.toml", "setup"):
                refused = n1.run(f"troupe {command} --json")
                assert refused.returncode == 1 and "troupe takeover" in json.loads(refused.stdout)["error"]
            n1.must("sed s/resource.job/resource.other/ new.toml >other.toml")
            assert blockers(n1, "--yes --config other.toml") == {("resource-missing", "job")}
            with meanwhile(n2, "systemctl stop ssh", "systemctl start ssh"):
                assert blockers(n1) == {("node-unreachable", "n2")}
            with meanwhile(n2, "systemctl mask trouped", "systemctl unmask trouped"):
                assert blockers(n1) == {("node-not-ready", "n2")}
            with meanwhile(n2, "cp /bin/sleep sbd && systemd-run -u extra -p PartOf=corosync.service /root/sbd 1d",
                           "systemctl stop extra"):
                assert blockers(n1) == {("needs-corosync", "n2"), ("dependent-unit", "n2")}
        assert n1.must("cibadmin -Q -o configuration") == configuration
        assert [n.must("find /etc/troupe /var/lib/troupe* -type f || true") for n in c] == ["", ""]

        n1.must("crm_attribute -n maintenance-mode -v true && crm_resource -r job -m -p target-role -v Stopped")
        assert n1.run("troupe init new.toml").returncode == 3  # the guard lets it pass, but there is no daemon
        assert blockers(n1) == {("actions-pending", "job")}
        n2.must("systemctl stop pacemaker")
        wait("n1 is the controller", lambda: c.status().find("summary/current_dc[@name='n1']") is not None)
        assert ("node-offline", "n2") in blockers(n1)


def test_requests_and_warnings():
    with shop_cluster("n1", "n2") as c:
        primary = shop.primary(c)
        replica = next(n for n in c if n is not primary)
        primary.must("""cibadmin -C -o constraints -X '<rsc_ticket id="t" rsc="job" ticket="site"/>' &&"""
                     f"crm_ticket -t site -g --force && crm_standby -N {replica.name} -v on")
        c.settle()
        with undisturbed(c):
            status, shown = primary.type("troupe takeover")
            print(shown)
            assert status == 0

        for verb, undo, kind in (("enable", "disable", "pacemaker-enabled"), ("start", "stop", "pacemaker-running")):
            with meanwhile(replica, f"systemctl {verb} pacemaker", f"systemctl {undo} pacemaker"):
                wait(kind, lambda: select(troupe_status(primary), kind, node=replica.name))
            wait(f"{kind} ends", lambda: not select(troupe_status(primary), kind))

        for request in (f"unstandby {replica.name}", f"move job {replica.name} --expires 2h", "stop app",
                        f"move redis {primary.name}", f"ban cache {replica.name}"):
            primary.must(f"troupe {request} --settle")
        with meanwhile(replica, "systemctl mask pacemaker", "systemctl unmask pacemaker"):
            assert blockers(primary, "--undo --yes") == {("pacemaker-missing", replica.name)}
        primary.must("troupe set resource.job.priority 5")
        assert blockers(primary, "--undo --yes") == {("configuration-changed", None)}
        with undisturbed(c):
            takeover(primary, "--undo --yes --discard-changes")
        assert managers(c) == {"pacemaker"}
        assert "cli-prefer-job" in primary.must("cibadmin -Q -o constraints")
