"""Takeover from real Pacemaker, a failover, and the handback, while a client writes."""
import contextlib
import json

import pytest

from json_page import assert_documented
from takeover import redis_client, shop
from takeover.steps import managers, shop_cluster, takeover, troupe_status, undisturbed, wait

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1800)]
COMMANDS = "PATH=/usr/libexec/troupe:$PATH;"
ODD = "it's $(odd) <a> & München"


def await_writes(results, result="safe"):
    count = len(results(result))
    wait("the client writes", lambda: len(results(result)) > count + 5)


@contextlib.contextmanager
def unnoticed(c, results):
    await_writes(results)
    errors = results("error")
    with undisturbed(c):
        yield
    await_writes(results)
    assert results("error") == errors


def fail_over(c, results):
    old = shop.primary(c)
    fenced = len(c.power.acts)
    old.cable.cut() if len(c.nodes) > 2 else old.crash()
    wait("the old primary is off", lambda: not old.on())
    new = shop.primary(c)
    await_writes(results, "written")
    assert {name for _, _, name in c.power.acts[fenced:]} <= {old.name}
    assert set(results("safe")) <= set(new.must("redis-cli smembers written").split())
    return old, new


@pytest.mark.parametrize("names", [("n1", "n2", "n3"), ("n1", "n2")], ids=["three", "two"])
def test_takeover_failover_and_handback(names):
    with shop_cluster(*names) as c, redis_client.writing(c, shop.ADDRESS) as results:
        n1, n2, first = c["n1"], c["n2"], shop.primary(c)
        n1.must("crm_attribute -n hana_ha1_site_srHook_B -v SFAIL -t crm_config -s SAPHanaSR &&"
                "crm_attribute -N n2 -n data-status -v LATEST && attrd_updater -N n2 -n position -U 7")
        n2.must("mkdir -p /etc/systemd/system/pacemaker.service.d && cd /etc/systemd/system/pacemaker.service.d &&"
                r"printf '[Service]\nKillMode=control-group\n' >kill.conf && systemctl daemon-reload")

        with unnoticed(c, results):
            answer = takeover(n2, "--yes")
        assert_documented("takeover", answer)
        assert (answer["manager"], answer["actions"], managers(c)) == ("troupe", [], {"troupe"})
        for node in c:
            assert node.run("systemctl is-active pacemaker corosync").stdout.split() == ["inactive"] * 2
            assert node.run("systemctl is-enabled pacemaker corosync").stdout.split() == ["disabled"] * 2
        assert first.must("ls /run/systemd/system/app.service.d").split() == ["zz-troupe-gate.conf", "zz-troupe.conf"]
        assert {tuple(a.values()) for a in json.loads(n1.must("troupe attributes --json"))["attributes"]} >= {
            (None, "forever", "redis_REPL_INFO", first.name), (None, "forever", "hana_ha1_site_srHook_B", "SFAIL"),
            ("n2", "forever", "data-status", "LATEST"), ("n2", "reboot", "position", "7")}
        assert not takeover(n1, "--yes")["changed"]

        old, second = fail_over(c, results)
        old.boot()
        assert shop.primary(c) is second
        n1.must("troupe wait --timeout 5m")
        (c.shared / "odd").write_text(ODD)
        n1.must(f"{COMMANDS} crm_attribute -n hana_ha1_site_srHook_B -v SOK -t crm_config &&"
                'crm_attribute -N n2 -n data-status -D && attrd_updater -N n2 -n position -U "$(cat /lab/odd)"')

        with unnoticed(c, results):
            answer = takeover(n1, "--undo --yes")
        assert (answer["manager"], answer["actions"], managers(c)) == ("pacemaker", [], {"pacemaker"})
        for node in c:
            assert node.run("systemctl is-enabled pacemaker corosync trouped; systemctl is-active trouped"
                            ).stdout.split() == ["enabled", "enabled", "disabled", "inactive"]
        assert second.must("ls /run/systemd/system/app.service.d") == "50-pacemaker.conf"
        assert [n1.must(f"crm_attribute -G -q -d unset {which}") for which in (
            "-n redis_REPL_INFO", "-n hana_ha1_site_srHook_B", "-N n2 -n data-status", "-N n2 -n position -l reboot"
        )] == [second.name, "SOK", "unset", ODD]
        fail_over(c, results)


def test_moves_bans_and_maintenance_stay_requests():
    with shop_cluster("n1", "n2") as c:
        n1 = c["n1"]
        start = n1.must("crm_resource -Q -W -r job")
        [other] = {"n1", "n2"} - {start}
        n1.must(f"crm_resource -r job -M -N {other} && crm_resource -r cache-clone -B -N n2 -u PT1H &&"
                "crm_resource -r redis-clone -m -p maintenance -v true")
        c.settle()
        with undisturbed(c):
            takeover(n1, "--yes")
        assert {(d["kind"], d["subject"], bool(d["left_ms"])) for d in troupe_status(n1)["cluster"]["directives"]} == {
            ("move", "job", False), ("ban", "cache", True), ("maintenance", "redis", False)}
        n1.must(f"troupe move job {start} --settle && troupe maintenance off redis --settle && "
                "troupe unban cache --settle")
        with undisturbed(c):
            takeover(n1, "--undo --yes")
        configuration = n1.must("cibadmin -Q -o configuration")
        assert "cli-ban" not in configuration and 'name="maintenance"' not in configuration
        assert f'node="{start}"' in n1.must("cibadmin -Q --xpath \"//*[@id='cli-prefer-job']\"")


def test_the_qdevice_becomes_a_witness():
    with shop_cluster("n1", "n2", qdevice=True) as c:
        n1 = c["n1"]
        with undisturbed(c):
            takeover(n1, "--yes")
        assert [v["node"] for v in troupe_status(n1)["cluster"]["voters"]] == ["n1", "n2", "witness"]
        with undisturbed(c):
            takeover(n1, "--undo --yes")
        assert n1.must("systemctl is-active corosync-qdevice; systemctl is-enabled corosync-qdevice").split() == [
            "active", "enabled"]
        assert c.arbiters[0].run("systemctl is-active trouped").stdout == "inactive\n"
