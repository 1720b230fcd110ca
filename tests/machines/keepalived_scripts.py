"""Imported scripts and settings act as they do in Keepalived, and `drill` runs the scripts."""
import json

import pytest

from addresses import output_of, run
from lab import keepalived
from lab.address_observer import IPV4 as IP


@pytest.fixture
def c(make_lab):
    lab = make_lab()
    lab.form(lab.config("", fencing="", tolerate="3s"))
    return lab


def script(c, name, text):
    path = c.folder / name
    path.write_text(text)
    path.chmod(0o755)
    return path


def install(c, instance, before="", address=f"{IP}/24", differences=0):
    """Imports a site that prefers n1, then n2."""
    path = c.folder / "site.conf"
    path.write_text(f"global_defs {{\n script_user root\n}}\n{before}\nvrrp_instance vip {{\n interface eth0\n"
                    f" virtual_router_id 51\n@n1 priority 150\n@n2 priority 100\n@n3 priority 50\n"
                    f" virtual_ipaddress {{\n {address}\n }}\n{instance}\n}}\n")
    result = c.folder / "addresses.toml"
    assert c.run("import-keepalived", *(f"{name}={path}" for name in c.nodes), "-o", result).status == 0
    assert result.read_text().count("# differs") == differences
    c["n1"].order("apply", "--add", result)


def tracking(command, options=""):
    return {"before": f'vrrp_script s {{\n script "{command}"\n timeout 20\n {options}\n}}',
            "instance": "track_script {\n s\n}"}


def await_holder(c, name):
    c.wait(f"{name} holds the address", lambda: c.holders() == {"vip": [name]})


def commands_in_drill(c):
    checks = c["n1"].troupe("drill", "vip", "--json").json["checks"]
    return {each["node"]: each["result"] for each in checks if each["check"] == "command"}


@pytest.mark.parametrize("user", ["nobody", pytest.param("nobody nogroup", marks=pytest.mark.slow)])
def test_a_check_of_another_user_does_not_find_itself(c, user):
    worker = c.folder / "shop-worker"
    worker.symlink_to("/bin/sleep")
    keepalived.start_service(c["n2"], [str(worker), "600"], c.folder / "worker.log")
    install(c, **tracking("/usr/bin/pgrep -f shop-worker", f"user {user}"))
    await_holder(c, "n2")


def test_plain_scripts_run_and_a_notify_script_may_exit_with_1(c):
    check = script(c, "check", "#/bin/sh\n[ ! -e /run/dead ]\n")
    notify = script(c, "notify", "echo $3 >>/run/calls\nexit 1\n")
    site = tracking(check)
    install(c, f"{site['instance']}\nnotify {notify}", site["before"], f"{IP}/24 label eth0:1", differences=2)
    await_holder(c, "n1")
    (interface,) = json.loads(output_of(c["n1"], "ip", "-4", "-json", "address", "show", "eth0"))
    assert {each["local"]: each["label"] for each in interface["addr_info"]}[IP] == "eth0:1"
    assert commands_in_drill(c) == {"n1": "passed", "n2": "passed", "n3": "passed"}

    run(c["n1"], "touch", "/run/dead")
    await_holder(c, "n2")
    assert commands_in_drill(c) == {"n1": "failed", "n2": "passed", "n3": "passed"}
    run(c["n1"], "rm", "/run/dead")
    calls = c["n1"].machine.path("/run/calls")
    c.wait("n1 is the master again", lambda: calls.read_text().split()[-1] == "MASTER" and "FAULT" in calls.read_text())
    c.wait("status is OK", lambda: c["n1"].says()["health"] == "ok")


def test_a_failback_waits_for_preempt_delay_and_a_move_does_not(c):
    site = tracking("/usr/bin/test ! -e /run/dead")
    install(c, f"{site['instance']}\nstate BACKUP\npreempt_delay 1000", site["before"])
    await_holder(c, "n1")
    run(c["n1"], "touch", "/run/dead")
    await_holder(c, "n2")
    run(c["n1"], "rm", "/run/dead")
    c.wait("the failback waits", lambda: "`failback-delay` has not ended" in c["n1"].order("why", "vip").out)
    assert c.holders() == {"vip": ["n2"]}
    c["n1"].order("move", "vip", "n3", "--settle")
    c["n1"].order("set", "resource.vip.failback-delay", "4s")
    run(c["n1"], "touch", "/run/dead")
    c.wait("the track fails", lambda: "exit code 1" in c["n1"].order("why", "vip").out)
    c["n1"].order("unmove", "vip")
    await_holder(c, "n2")
    run(c["n1"], "rm", "/run/dead")
    await_holder(c, "n1")
