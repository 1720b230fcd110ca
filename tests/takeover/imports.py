"""What `troupe import-cib` keeps of a running cluster, and how it treats wrong input."""
import shutil
import subprocess
import tomllib

import pytest

from project import TROUPE

COROSYNC = ("totem {\n  cluster_name: shop\n  token: 5000\n}\n"
            "quorum {\ndevice {\nmodel: net\nnet {\nhost: 10.0.0.9\n}\n}\n}\n")


def pairs(tag, values, rule=""):
    inner = "".join(f'<nvpair id="{name}-{value}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<{tag} id="set-{"-".join(values.values())}" score="{int(bool(rule))}">{rule}{inner}</{tag}>'


def primitive(name, inner="", agent='class="ocf" provider="heartbeat" type="Dummy"'):
    return f'<primitive id="{name}" {agent}>{inner}</primitive>'


def cib(resources="", options=None, constraints="", more="", status=""):
    nodes = "".join(f'<node id="{i}" uname="n{i}">{pairs("instance_attributes", {"room": "a"})}</node>' for i in "123")
    return (f'<cib><configuration><crm_config>{pairs("cluster_property_set", options or {})}</crm_config>'
            f"<nodes>{nodes}</nodes><resources>{resources}</resources><constraints>{constraints}</constraints>{more}"
            f"</configuration><status>{status}</status></cib>")


def run(text, *options, file="/dev/stdin"):
    return subprocess.run([TROUPE, "import-cib", file, *options], input=text, capture_output=True, text=True,
                          timeout=120)


def imported(text, *options):
    """The configuration, and the features that differ."""
    done = run(text, *options)
    assert done.returncode == 0, done.stderr
    return tomllib.loads(done.stdout), {line.split(": ")[1] for line in done.stdout.splitlines()
                                        if line.startswith("# differs:")}


def test_agents_data_becomes_cluster_attributes():
    scores = pairs("instance_attributes", {"master-db": "10"})
    config, differs = imported(cib(
        options={"db_REPL_INFO": "n2", "hana_ha1_site_srHook_B": "SFAIL", "batch-limit": "5"},
        status=f'<node_state id="1" uname="n1"><transient_attributes>{scores}</transient_attributes></node_state>'))
    assert config["cluster"]["attributes"] == {"db_REPL_INFO": "n2", "hana_ha1_site_srHook_B": "SFAIL"}
    assert differs == {"transient attribute"}


@pytest.mark.parametrize("attribute, value, chosen", [
    ("#cluster-name", "west", "special"), ("#cluster-name", "east", "usual"), ("#site-name", "west", "special"),
    ("room", "a", "special"), ("#uname", "n2", "usual")])
def test_rules_select_parameters(attribute, value, chosen):
    rule = f'<rule id="r" score="0"><expression id="e" attribute="{attribute}" operation="eq" value="{value}"/></rule>'
    sets = pairs("instance_attributes", {"fake": "special"}, rule) + pairs("instance_attributes", {"fake": "usual"})
    config, differs = imported(cib(primitive("db", sets), {"cluster-name": "west"}))
    assert config["resource"]["db"]["params"] == {"fake": chosen}
    assert ("parameters by node" in differs) == (attribute == "#uname")


def test_a_lease_of_booth_is_no_grant():
    text = cib(primitive("db"), constraints='<rsc_ticket id="t" rsc="db" ticket="T"/>',
               status='<tickets><ticket_state id="T" granted="true" expires="1900000000"/></tickets>')
    assert "booth" in imported(text)[1]
    assert ["troupe ticket grant" in run(each).stdout for each in (text, text.replace("expires", "x"))] == [False, True]


def test_fence_targets_ignore_case():
    hosts = pairs("instance_attributes", {"pcmk_host_map": "N1:7", "pcmk_host_list": "N2"})
    device = imported(cib(primitive("pdu", hosts, 'class="stonith" type="fence_other"')))[0]["fence"]["pdu"]
    assert (device["targets"], device["plugs"]) == (["n1", "n2"], {"n1": "7"})


def test_nothing_gains_privileges(tmp_path):
    (tmp_path / "conf").write_text(COROSYNC)
    resources = (primitive("remote", agent='class="ocf" provider="pacemaker" type="remote"')
                 + primitive("vm", pairs("meta_attributes", {"remote-node": "guest"})))
    config, _ = imported(cib(resources, more='<alerts><alert id="log" path="/bin/true"/></alerts>'),
                         "--corosync", tmp_path / "conf")
    assert {name for name, node in config["node"].items() if node.get("restricted")} == {"remote", "guest", "witness"}
    assert config["alert"]["log"]["user"] == "hacluster"
    assert config["access"] == {"attributes": ["hacluster"], "cleanup": ["hacluster"]}


def test_clone_ids_are_kept():
    config, _ = imported(cib(f'<master id="ms">{primitive("db")}</master><clone id="a-clone">{primitive("a")}</clone>'
                             f'<clone id="all"><group id="g">{primitive("b")}</group></clone>'))
    assert {name: each.get("clone-id") for name, each in (config["resource"] | config["group"]).items()} == {
        "db": "ms", "a": None, "b": None, "g": "all"}


@pytest.mark.parametrize("text, name", [
    ("node 1: n1\nprimitive ip IPaddr2 \\\n params ip=192.0.2.1\n", "crm"),
    ("# web\nnode1 192.0.2.1 nginx\n", "haresources"), ("Cluster Name: a\r\n", "pcs config"), (COROSYNC, "corosync")])
def test_other_formats_are_named(text, name):
    done = run(text)
    assert done.returncode == 1 and name in done.stderr and "cibadmin -Q" in done.stderr


def test_a_keepalived_conf_leads_to_its_own_import():
    done = run("! web\nglobal_defs {\n}\n")
    assert done.returncode == 1 and "`troupe import-keepalived`" in done.stderr


@pytest.mark.parametrize("text", ["\ufeff" + COROSYNC, "# shop\r" + COROSYNC.replace("\n", "\r")], ids=["bom", "cr"])
def test_corosync_conf_from_another_editor(tmp_path, text):
    (tmp_path / "conf").write_bytes(text.encode())
    cluster = imported(cib(), "--corosync", tmp_path / "conf")[0]["cluster"]
    assert (cluster["name"], cluster["tolerate"]) == ("shop", "11s")


@pytest.mark.parametrize("text", ["", "# empty\n", COROSYNC + "a {\n" * 99 + "}\n" * 99, COROSYNC + "#\n" * 10**6],
                         ids=["empty", "comment", "deep", "large"])
def test_unusable_corosync_conf(tmp_path, text):
    (tmp_path / "conf").write_text(text)
    done = run(cib(), "--corosync", tmp_path / "conf")
    assert (done.returncode, done.stdout) == (1, "")


def test_an_endless_cib():
    done = run("", file="/dev/zero")
    assert done.returncode == 1 and "not a CIB" in done.stderr


@pytest.mark.parametrize("given, expected", [({}, "true"), ({"disable_timeout": "false"}, "false")])
def test_a_fence_agent_waits_as_under_pacemaker(given, expected):
    if not shutil.which("fence_vmware_rest", path="/usr/sbin"):
        pytest.skip("the package fence-agents is not installed")
    params = {"ip": "192.0.2.1", "username": "fencer", "password": "example", "pcmk_host_list": "n1", **given}
    device = primitive("vcenter", pairs("instance_attributes", params), 'class="stonith" type="fence_vmware_rest"')
    assert imported(cib(device))[0]["fence"]["vcenter"]["params"]["disable_timeout"] == expected
