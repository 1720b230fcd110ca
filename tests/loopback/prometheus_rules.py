"""Runs every Prometheus alerting rule against made-up series with promtool."""
import json
import re
import shutil
import subprocess

import pytest

from project import SOURCE

RULES = SOURCE / "conf/prometheus/troupe.rules.yml"
NODES, RESOURCES = "ha_cluster_pacemaker_nodes", "ha_cluster_pacemaker_resources"
ONE, ZERO = "1x70", "0x70"


def series(name, values, instances="ab", job="shop", **labels):
    """One value a minute, reported by each of the instances."""
    more = "".join(f',{key}="{value}"' for key, value in labels.items())
    return [{"series": f'{name}{{job="{job}",instance="{each}"{more}}}', "values": values} for each in instances]


def node(status, values, instances="ab"):
    return series(NODES, values, instances, node="n2", status=status)


def db(fail_count, as_wanted, failed=ZERO):
    return (series("ha_cluster_pacemaker_fail_count", fail_count, node="n1", resource="db")
            + series("troupe_service_as_wanted", as_wanted, resource="db")
            + series(RESOURCES, failed, node="n1", resource="db", role="started", status="failed"))


def quorate(instance, values):
    return series("ha_cluster_corosync_quorate", values, instance)


# Situation: (alert, series, {minute: number of firing alerts})
CASES = {
    "daemon down": ("DaemonAway", series("troupe_up", "1 0x9", "a"), {1: 0, 3: 1}),
    "exporter down": ("ExporterAway", series("troupe_up", "1 1 stale", "a") + series("up", "1 1 0x60", "a")
                      + series("up", ZERO, "z", job="printers"), {1: 0, 50: 1}),
    "no quorum": ("NoLeader", quorate("a", "1 0x9") + quorate("b", ONE), {1: 0, 3: 1}),
    "danger": ("Damage", series("troupe_findings", "0 1", severity="danger"), {0: 0, 1: 1}),
    "node lost": ("NodeOffline", node("online", "1 0x20") + node("expected_up", ONE), {2: 0, 5: 1}),
    "node left": ("NodeOffline", node("online", ZERO) + node("expected_up", ZERO), {10: 0}),
    "view of a minority": ("NodeOffline", node("online", ZERO, "a") + node("online", ONE, "b") + quorate("a", ZERO)
                           + quorate("b", "1x10 0x9") + node("expected_up", ONE), {10: 0, 15: 1}),
    "not fenced": ("NodeUnclean", node("unclean", ONE), {4: 0, 6: 1}),
    "no fencing": ("FencingAbsent", series("ha_cluster_pacemaker_stonith_enabled", ZERO), {4: 0, 6: 1}),
    "only addresses": ("FencingAbsent", series("ha_cluster_pacemaker_stonith_enabled", ZERO)
                       + series("troupe_fails_over_by_lease", ONE), {6: 0}),
    "bad device": ("FencingDegraded", series("troupe_fence_device_usable", ZERO, device="d", node="n1"), {9: 0, 15: 1}),
    "failed starts": ("ServiceFailed", db("1+4x20", ZERO, "0 1 0x20"), {1: 0, 2: 1, 15: 1}),
    "no more retries": ("ServiceFailed", db(ONE, ZERO), {60: 1}),
    "restart loop, then cleanup": ("ServiceFailed", db("0+1x9 0x9", ONE), {2: 0, 6: 1, 11: 0}),
    "stays failed": ("ServiceFailed", db(ZERO, ONE, ONE), {1: 0, 3: 1}),
    "one recovered failure": ("ServiceFailed", db("0 1x20", "1 0 1x20"), {3: 0, 5: 0, 15: 0}),
    "stays down": ("ServiceNotAsWanted", db(ZERO, ZERO), {4: 0, 6: 1}),
    "recovered in time": ("ServiceNotAsWanted", db(ZERO, "0x3 1x20"), {6: 0, 15: 0}),
    "lasting problem": ("Weak", series("troupe_findings", ONE, severity="pending"), {29: 0, 31: 1}),
    "flapping": ("NodeRests", series("troupe_node_rests", "0 1x5", node="n2"), {0: 0, 2: 1}),
    "maintenance": ("InMaintenance", node("maintenance", ONE), {59: 0, 61: 1}),
    "standby": ("NodeInStandby", node("standby", ONE), {59: 0, 61: 1}),
    "unmanaged": ("ServiceUnmanaged", series(RESOURCES, ONE, resource="db", managed="false", status="active"),
                  {59: 0, 61: 1}),
    "stopped": ("ServiceStoppedByOrder", series("troupe_directive", ONE, kind="target role", subject="db"),
                {59: 0, 61: 1}),
}


def rules():
    return dict(re.findall(r"- alert: Troupe(\w+)(.*?)(?=- alert|\Z)", RULES.read_text(), re.DOTALL))


def promtool_case(name, alert, inputs, expected):
    # An alert counts only if it has every label that its summary uses.
    labels = "".join(f',{label}!=""' for label in re.findall(r"\$labels\.(\w+)", rules()[alert]))
    query = f'count(ALERTS{{alertname="Troupe{alert}",alertstate="firing"{labels}}}) or vector(0)'
    return {"name": name, "interval": "1m", "input_series": inputs, "promql_expr_test": [
        {"expr": query, "eval_time": f"{minute}m", "exp_samples": [{"labels": "{}", "value": count}]}
        for minute, count in expected.items()]}


@pytest.mark.skipif(not shutil.which("promtool"), reason="promtool is not installed")
def test_rules_fire_when_they_should(tmp_path):
    assert {alert for alert, _, _ in CASES.values()} == set(rules())
    path = tmp_path / "cases.yml"
    path.write_text(json.dumps({"rule_files": [str(RULES)], "evaluation_interval": "1m",
                                "tests": [promtool_case(name, *case) for name, case in CASES.items()]}))
    done = subprocess.run(["promtool", "test", "rules", path], capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


def test_every_rule_is_documented_and_links_to_a_heading():
    for name, rule in rules().items():
        assert f"`Troupe{name}`" in (SOURCE / "docs/reference/metrics.md").read_text()
        page, anchor = re.search(r"/usr/share/doc/troupe/([\w/-]+\.md)#([\w-]+)", rule).groups()
        headings = re.findall(r"^#+ (.*)$", (SOURCE / page).read_text(), re.MULTILINE)
        assert anchor in {re.sub(r"[^\w -]", "", h).strip().lower().replace(" ", "-") for h in headings}, name
