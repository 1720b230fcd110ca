"""Metrics of a real daemon, read by Debian's Prometheus with the queries of dashboards that were made for Pacemaker.
"""
import contextlib
import json
import pathlib
import shutil
import subprocess
import urllib.parse
import urllib.request

import pytest

import real_nodes
from lab.network import free_ports
from lab.waiting import wait_for
from project import BIN, SOURCE

pytestmark = pytest.mark.skipif(not shutil.which("prometheus"), reason="prometheus is not installed")

RULES = SOURCE / "conf/prometheus/troupe.rules.yml"
# What dashboards, workbooks and scripts ask for, and what this cluster of one node answers.
QUERIES = {
    'ha_cluster_pacemaker_nodes{status="dc"} == 1': 1,
    'sum(ha_cluster_pacemaker_nodes{type="member",status="online"})': 1,
    'ha_cluster_corosync_quorate': 1,
    'ha_cluster_corosync_quorum_votes{type="expected_votes"}': 1,
    'ha_cluster_corosync_ring_errors': 0,
    'ha_cluster_pacemaker_stonith_enabled': 0,
    'ha_cluster_pacemaker_maintenance_mode_enabled': 0,
    'time() - ha_cluster_pacemaker_config_last_change < bool 600': 1,
    'count(ALERTS{alertstate="firing"}) or vector(0)': 0,
    # The gauges of the two dashboards count series, and divide by how many nodes or instances have any.
    'count(ha_cluster_pacemaker_nodes{status="online"} == 1) / count(group by (node) (ha_cluster_pacemaker_nodes))': 1,
    'count(ha_cluster_pacemaker_resources{status="active"} == 1)'
    ' / count(group by (resource, node) (ha_cluster_pacemaker_resources))': 0.5,
    # Their tables.
    'ha_cluster_pacemaker_resources{resource="db",node="n1",role="started",agent="ocf:heartbeat:Dummy"} == 1': 1,
    'ha_cluster_pacemaker_fail_count{resource="db",node="n1"}': 0,
    'ha_cluster_pacemaker_migration_threshold{resource="db",node="n1"}': 3,
    'ha_cluster_pacemaker_node_attributes{node="n1",name="site",value="berlin"}': 1,
    'clamp_max(ha_cluster_pacemaker_location_constraints{resource="db",node="n1"}, 1000000)': 1000000,
}
SERVICES = """[resource.db]
agent = "ocf:heartbeat:Dummy"
params = {{ state = "{0}/db" }}
failure-threshold = 3
[resource.mail]
agent = "ocf:heartbeat:Dummy"
params = {{ state = "{0}/mail" }}
target = "stopped"
[[location]]
resource = "db"
node = "n1"
score = "infinity"
[[location]]
resource = "db"
where = "node != n1"
score = "-infinity"
look = false  # the nodes share the state file
"""


@contextlib.contextmanager
def process(folder, *command):
    log = folder / f"{pathlib.Path(command[0]).name}.log"
    with open(log, "w") as out:
        running = subprocess.Popen([str(word) for word in command], stdout=out, stderr=out)
    try:
        yield log
    finally:
        running.terminate()
        running.wait(real_nodes.DEADLINE)


def ask(port, query):
    where = f"http://127.0.0.1:{port}/api/v1/query?" + urllib.parse.urlencode({"query": query})
    with urllib.request.urlopen(where, timeout=real_nodes.DEADLINE) as answer:
        return [float(each["value"][1]) for each in json.load(answer)["data"]["result"]]


def await_value(port, query, wanted, log):
    def values():
        with contextlib.suppress(OSError):  # Prometheus is still starting
            return ask(port, query)
    wait_for(f"{query} is {wanted}", lambda: values() == [wanted],
             details=lambda: f"got {values()}\n{log.read_text()[-3000:]}")


def test_dashboards_read_a_real_cluster(folder):
    metrics, server = free_ports(2)
    config = folder / "prometheus.yml"
    config.write_text(f"global: {{scrape_interval: 1s, evaluation_interval: 1s}}\nrule_files: ['{RULES}']\n"
                      "scrape_configs:\n"
                      f"  - {{job_name: troupe, static_configs: [{{targets: ['127.0.0.1:{metrics}']}}]}}\n")
    cluster = real_nodes.Cluster(BIN / "troupe", BIN / "trouped", folder, names=("n1",))
    try:
        cluster.form()
        path = cluster.config(tolerate="600ms")
        path.write_text(path.read_text() + SERVICES.format(folder))
        for order in (["apply", path], ["attribute", "set", "n1", "site", "berlin"]):
            answer = cluster["n1"].troupe(*order)
            assert answer.status == 0, answer
        with process(folder, BIN / "troupe-metrics", "--listen", f"127.0.0.1:{metrics}", "--socket",
                     cluster["n1"].control), \
                process(folder, "prometheus", f"--config.file={config}", f"--storage.tsdb.path={folder / 'tsdb'}",
                        f"--web.listen-address=127.0.0.1:{server}") as log:
            for query, wanted in QUERIES.items():
                await_value(server, query, wanted, log)
            cluster["n1"].kill()
            await_value(server, "troupe_up", 0, log)
        told = subprocess.run([BIN / "troupe-metrics", "--once", "--socket", cluster["n1"].control],
                              capture_output=True, text=True, check=True).stdout
        assert "\ntroupe_up 0" in told, told
    finally:
        cluster.end()
