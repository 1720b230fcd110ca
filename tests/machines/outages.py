"""Outages of real daemons, as `troupe history --outages`, `status`, the metrics and an alert recipient report them."""
import json
import subprocess
import time

import pytest

from json_page import assert_documented
from lab.cluster import toml
from project import BIN

RECORDER = """#!/bin/sh
echo "$CRM_alert_event $CRM_alert_outage $CRM_alert_outage_state" >>"$CRM_alert_recipient"
"""


def form(c):
    (c.folder / "recorder").write_text(RECORDER)
    (c.folder / "recorder").chmod(0o755)
    (c.folder / "alerts").touch()
    config = c.config(f'[resource.db]\nagent = "ocf:troupe:service"\n'
                      f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                      '[[location]]\nresource = "db"\nnode = "n1"\nscore = 10\n'
                      f'[alert.chat]\nprogram = "{c.folder}/recorder"\nrecipients = ["{c.folder}/alerts"]\n'
                      'min-severity = "warning"\nfold-repeats = "10m"\n', tolerate="3s")
    config.write_text(config.read_text().replace("[cluster]\n", "[cluster]\nstickiness = 100\n"))
    c.form(config)
    c.wait("db runs", lambda: c.holders() and c["n1"].says()["health"] == "ok")


def outages(node, *more):
    answer = node.troupe("history", "--outages", "--json", *more)
    return json.loads(answer.out) if answer.status == 0 else []


def await_end(c, node, count=1):
    return c.wait("the outage has ended", lambda: (found := outages(c[node])) and len(found) == count
                  and found[-1]["ended"] and found[-1])


def alerts(c):
    return [" ".join(line.split()) for line in (c.folder / "alerts").read_text().splitlines()]


def test_a_failover_has_one_account(make_lab):
    c = make_lab()
    form(c)
    began = time.monotonic()
    c["n1"].machine.crash()
    outage = await_end(c, "n2")
    assert 1 <= outage["downtime_ms"] / 1000 <= time.monotonic() - began + 1
    assert (outage["cause"], outage["nodes"], outage["uncertain"]) == ("node-lost", ["n1"], None)
    assert [step["kind"] for step in outage["steps"]] == ["silence", "fencing", "action"]
    assert_documented("history --outages", outage)
    assert_documented("outage.resources", outage["resources"][0])
    assert_documented("outage.steps", outage["steps"][0])
    assert await_end(c, "n3") == outage
    last = c["n2"].says()["last_failover"]
    assert (last["outage"], last["duration_ms"], last["recovered"]) == (1, outage["downtime_ms"], 1)
    metrics = subprocess.check_output([BIN / "troupe-metrics", "--once", "--socket", c["n2"].control], text=True)
    [line] = [each for each in metrics.splitlines() if "downtime_seconds_total{" in each and '"false"' in each]
    assert float(line.split()[-1]) == pytest.approx(outage["downtime_ms"] / 1000)
    report = c["n2"].troupe("history", "--availability", "--json").json
    (line,) = report["services"]
    assert_documented("history --availability", report)
    assert_documented("availability.services", line)
    assert (line["unplanned_ms"], line["outages"], line["planned_ms"]) == (outage["downtime_ms"], 1, 0)
    assert "not covered before" in c["n2"].order("history", "--availability", "db", "--since", "30d").out
    c.wait("n1 is announced", lambda: "node-joined" in alerts(c))
    assert sorted(alerts(c)) == ["fenced", "node-joined", "node-lost 1 began", "problem-cleared 1 ended"]

    c["n2"].order("standby", outage["resources"][0]["to"])
    assert await_end(c, "n2", 2)["cause"] == "standby"
    assert c["n2"].says()["last_failover"] == last
    assert [each["id"] for each in outages(c["n2"], "--last", "1")] == [2]


@pytest.mark.slow
def test_a_power_cut_of_all_nodes_counts_from_the_last_write(make_lab):
    c = make_lab()
    form(c)
    for n in c:
        n.machine.crash()
    off = time.monotonic()
    time.sleep(15)  # the outage itself
    c.boot()
    booted = time.monotonic()
    outage = await_end(c, "n1")
    assert booted - off - 1 <= outage["downtime_ms"] / 1000 <= time.monotonic() - off + 11
    assert (outage["cause"], outage["uncertain"]) == ("node-rebooted", "estimated-begin")


@pytest.mark.slow
def test_a_stop_without_quorum_is_recorded_when_quorum_returns(make_lab):
    c = make_lab()
    form(c)
    for name in ("n2", "n3"):
        c[name].machine.crash()
    c.wait("n1 stops db", lambda: not c.run_log.running().get("db"))
    stopped = time.monotonic()
    assert "no quorum" in c["n1"].troupe("history", "--outages").err
    time.sleep(5)  # the outage itself
    for name in ("n2", "n3"):
        c[name].machine.boot()
    outage = await_end(c, "n1")
    assert 5 <= outage["downtime_ms"] / 1000 <= time.monotonic() - stopped + 2
    assert (outage["cause"], outage["uncertain"]) == ("no-quorum", None)
