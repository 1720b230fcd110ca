"""The resources and constraints of the OpenStack example, built with commands alone."""
import shlex

from project import SOURCE, TROUPE, TROUPED
from real_nodes import own_cluster

UNIT = "--set start.timeout=5m --set stop.timeout=2m --set monitor.timeout=1m"
CLONE = "--clone --set clone.interleave=true"
APIS = {"keystone": "5000/v3", "glance-api": "9292/", "placement-api": "8778/", "nova-api": "8774/",
        "cinder-api": "8776/"}
RESOURCES = [
    "address ocf:heartbeat:IPaddr2 ip=172.16.0.10 cidr_netmask=24 --set priority=10",
    f"haproxy systemd:haproxy {CLONE} --monitor 3s --set stop.timeout=2m "
    "--set check.http=http://127.0.0.1:10080/ --set check.timeout=5s",
    "galera ocf:heartbeat:galera wsrep_cluster_address=gcomm://ctl1,ctl2,ctl3 check_user=root "
    "--promotable --set promotable.max=3 --set clone.interleave=true --set clone.ordered=true "
    "--set start.timeout=2m --set stop.timeout=2m --set promote.timeout=5m --set demote.timeout=2m "
    "--set monitor[0].role=promoted --set monitor[0].timeout=30s --set monitor[0].tolerate-timeouts=0 "
    "--set monitor[1].role=started --set monitor[1].timeout=30s --set monitor[1].interval=5s",
    f"memcached systemd:memcached {CLONE} --set stop.timeout=2m --set check.tcp={{address}}:11211",
    r"""rabbitmq ocf:heartbeat:rabbitmq-cluster """
    r"""set_policy='ha-all ^(?!amq\.).* {"ha-mode":"all","ha-sync-mode":"automatic"}' """
    f"{CLONE} --set clone.ordered=true --set clone.notify=true "
    "--monitor 30s --set monitor.timeout=2m --set start.timeout=5m --set stop.timeout=3m",
    *(f"{name} systemd:{name} {UNIT} {CLONE} --set check.http=http://{{address}}:{where} --set check.timeout=20s"
      for name, where in APIS.items()),
    *(f"{name} systemd:{name} {UNIT} {CLONE}" for name in ("nova-conductor", "nova-scheduler", "cinder-scheduler")),
    f"""cinder-volume systemd:cinder-volume {UNIT} --set 'accepts=["power", "reboot"]'""",
    "evacuate ocf:troupe:nova-evacuate cloud=admin",
    f"nova-compute systemd:nova-compute {UNIT} --clone",
]
NEEDED_TO_START = {
    "promote:galera": ["glance-api", "placement-api", "cinder-api"],
    "address": ["nova-conductor"],
    "keystone": ["nova-conductor"],
    "placement-api": ["nova-conductor"],
    "rabbitmq": ["nova-conductor", "cinder-scheduler"],
    "nova-conductor": ["nova-scheduler", "nova-api", "nova-compute"],
    "cinder-api": ["cinder-scheduler"],
    "cinder-scheduler": ["cinder-volume"],
}
CONSTRAINTS = [
    "colocation address haproxy",
    "order haproxy address",
    *(f"order {first} {then} symmetrical=false" for first, later in NEEDED_TO_START.items() for then in later),
    "location nova-compute where='node == compute1 or node == compute2' score=100",
    "location nova-compute where='node == ctl1 or node == ctl2 or node == ctl3' score=-infinity look=false",
]


def test_the_example_is_built_with_commands():
    with own_cluster(TROUPE, TROUPED, names=["ctl1"]) as c:
        node = c["ctl1"]

        def do(line):
            answer = node.troupe(*shlex.split(line))
            assert answer.status == 0, answer
        # The node neither runs nor probes these resources, which name real units and addresses.
        node.write_config(**{"resource-agents": f'["{node.folder}"]'})
        c.form()
        do("set node.ctl1.opt-in true")
        for line in RESOURCES:
            do(f"resource add {line} --no-agents")
        for line in CONSTRAINTS:
            do(f"constraint add {line}")
        changes = node.troupe("diff", SOURCE / "conf/examples/control-plane.toml", "--json").json["changes"]
        machines = ["ctl1", "ctl2", "ctl3", "compute1", "compute2"]
        assert {change["subject"] for change in changes} == {
            "cluster", *(f"node {name}" for name in machines), *(f"fence bmc-{name}" for name in machines)}
        assert node.status()["cluster"]["holders"] == []
