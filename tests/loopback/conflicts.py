"""Typing mistakes that make two sections control the same thing, and their correction."""
import pytest

from catalog import SWITCH, append_to_config, configured, ok
from project import TROUPE
from real_nodes import cluster_run
from secret_values import executable, seal

# It marks `disk` as unique unless the file `lenient` exists, and rejects the disk "typo".
AGENT = """#!/bin/sh
here=${0%/*}
state=$here/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node
[ -e "$here/lenient" ] && unique=0 || unique=1
case $1 in
meta-data) echo "<resource-agent name='volume'><parameters><parameter name='disk' unique='$unique'/>
<parameter name='password'/></parameters></resource-agent>" ;;
start) [ "$OCF_RESKEY_disk" != typo ] || exit 2; touch "$state" ;;
stop) rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7 ;;
esac
"""
# Its metadata says that it has no plugs.
BMC = SWITCH.replace('<parameter name="password"/>', '<parameter name="port_as_ip"/>').replace("[123]", "n?")


@pytest.fixture
def c(loopback):
    folder = loopback.folder
    executable(folder / "agents/test/volume", AGENT)
    executable(folder / "fence/fence_bmc", BMC)
    for n in loopback:
        n.write_config(**{"resource-agents": f'["{folder / "agents"}"]', "fence-agents": f'["{folder / "fence"}"]'})
    loopback.form()
    return loopback


def add(c, name, disk, *more):
    return c["n1"].troupe("resource", "add", name, "ocf:test:volume", f"disk={disk}", *more)


def add_bmc(c, node, address, *more):
    return c["n1"].troupe("device", "add", f"bmc-{node}", "fence_bmc", f"ip={address}", "--target", node, *more)


def assert_refused(answer, key):
    assert answer.status == 1 and f"{key}: " in answer.err, answer


def test_check_names_the_line_the_key_and_the_fix(loopback):
    path = loopback.config()
    path.write_text('[resource.vip]\nagent = "ocf:test:IPaddr2"\nparams = { ip = "127.0.0.1/8" }\n' + path.read_text())
    answer = cluster_run(TROUPE, "check", path, "--no-agents", "--json")
    [error] = [d for d in answer.json["diagnostics"] if d["severity"] == "error"]
    assert (answer.status, error["line"], error["key"]) == (1, 3, "resource.vip.params.ip")
    assert 'shared = ["ip"]' in error["fix"]


def test_the_daemon_reads_unique_parameters_itself(c):
    assert add(c, "b", "sda").status == add(c, "other", "sdb").status == 0
    for more in ([], ["--no-agents"]):
        assert_refused(add(c, "a", "sda", "--stopped", *more), "resource.a.params.disk")
        assert_refused(c["n2"].troupe("set", "resource.b.params.disk", "sdb", *more), "resource.b.params.disk")
    assert add(c, "a", "sda", "--set", 'shared=["disk"]').status == 0
    assert_refused(c["n1"].troupe("set", "resource.a.shared", "[]", "--no-agents"), "resource.a.params.disk")


def test_a_stored_conflict_allows_other_changes_but_cannot_return(c):
    lenient = c.folder / "agents/test/lenient"
    lenient.touch()
    assert add(c, "a", "sda").status == add(c, "b", "sda").status == 0
    lenient.unlink()
    assert "warning: resource.b.params.disk: " in ok(c, "set", "resource.b.priority", "5", "--verbose").err
    ok(c, "backup", c.folder / "backup")
    ok(c, "set", "resource.b.params.disk", "sdb")
    assert_refused(c["n1"].troupe("rollback"), "resource.b.params.disk")
    assert_refused(c["n1"].troupe("restore", c.folder / "backup", "--yes"), "resource.b.params.disk")
    ok(c, "restore", c.folder / "backup", "--yes", "--allow-conflicts")
    assert configured(c)["resource"]["b"]["shared"] == ["disk"]


def test_one_bmc_for_two_nodes(c):
    assert add_bmc(c, "n1", "bmc-1").status == 0
    for more in ([], ["--no-agents"]):
        assert_refused(add_bmc(c, "n2", "BMC-1", *more), "fence.bmc-n2.params.ip")

    agent = c.folder / "fence/fence_bmc"
    executable(agent, BMC.replace("port_as_ip", "password"))
    assert add_bmc(c, "n2", "BMC-1").status == 0
    executable(agent, BMC)
    answer = c["n1"].troupe("device", "test", "--json")
    problems = [(k["result"], k["device"], k["target"]) for k in answer.json["checks"] if k["result"] != "passed"]
    assert (answer.status, problems) == (1, [("warning", None, "n3"), ("failed", "bmc-n2", "n2")]), answer


def test_a_secret_in_use_cannot_be_removed(c):
    append_to_config(c, '[resource.a]\nagent = "ocf:test:volume"\nparams = { password = { secret = "key" } }\n'
                        'target = "stopped"\n')
    answer = c["n2"].troupe("secret", "remove", "key")
    assert answer.status == 1 and "used by resource a" in answer.err, answer
    ok(c, "resource", "remove", "a", "--settle")
    ok(c, "secret", "remove", "key")


def test_a_running_resource_cannot_get_a_secret_that_is_not_set(c):
    assert add(c, "a", "sda", "--settle").status == 0
    change = ("set", "resource.a.params.password", '{ secret = "key" }')
    seal(c["n2"], "key", "long-enough")
    ok(c, *change, "--settle")
    ok(c, "set", "resource.a.params.password", "plain", "--settle")
    ok(c, "secret", "remove", "key")
    for command in (change, ("rollback",)):
        answer = c["n1"].troupe(*command)
        assert answer.status == 1 and "secret key is not set, so a would stop" in answer.err, answer
    ok(c, "stop", "a", "--settle")
    assert "warning: Secret key is not set" in ok(c, "rollback").err


def test_failures_expire_when_the_typo_is_corrected(c):
    def failures():
        return c["n1"].troupe("status", "--json").json["cluster"]["failures"]
    assert add(c, "a", "typo").status == 0
    c.wait("every node has rejected it", lambda: len(failures()) == 3)
    ok(c, "set", "resource.a.params.disk", "sda")
    c.wait("it runs without a cleanup", lambda: any((c.folder / "agents/test").glob("a.n?")) and not failures())
