"""`troupe address`, and the drill of an address, in a cluster without a fence device."""
import tomllib

import pytest

from json_page import assert_documented
from lab.network import Switch

IP = f"{Switch.PREFIX}200"


@pytest.fixture
def c(make_lab):
    cluster = make_lab()
    cluster.form(cluster.config("", fencing="", tolerate="3s"))
    return cluster


def configured(c):
    return tomllib.loads(c["n1"].order("config").out)


def test_an_address_is_added_listed_drilled_and_removed(c):
    n1 = c["n1"]
    added = n1.order("address", "add", "vip", f"{IP}/24", "--prefer", "n2", "--settle", "--json").json
    assert (added["applied"], added["diagnostics"]) == (True, [])
    assert configured(c)["location"] == [{"resource": "vip", "node": "n2", "score": 100}]
    c.wait("n2 has the address", lambda: c.holders() == {"vip": ["n2"]})
    n1.order("resource", "add", "vip6", "troupe:address", "ip=FD00::9", "interface=none0", "--stopped")
    listed = n1.order("address", "list", "--json").json["addresses"]
    assert listed == [{"name": "vip", "ip": IP, "prefix": 24, "interface": None, "node": "n2", "stand_in": False},
                      {"name": "vip6", "ip": "fd00::9", "prefix": 128, "interface": "none0", "node": None,
                       "stand_in": False}]
    assert_documented("address list", listed[0])

    checks = n1.troupe("drill", "--json").json["checks"]
    assert {(each["resource"], each["check"], each["item"], each["result"]) for each in checks} == {
        ("vip", "agent", "troupe:address", "passed"), ("vip", "interface", "eth0", "passed"),
        ("vip6", "agent", "troupe:address", "passed"), ("vip6", "interface", "none0", "failed")}

    n1.order("address", "remove", "vip", "vip6")
    assert not {"resource", "location"} & set(configured(c))


def test_options_become_tracks(c):
    c["n1"].order("address", "add", "vip", IP, "--stopped", "--interface", "eth0", "--check", "http://127.0.0.1/alive",
                  "--check", "127.0.0.1:443", "--check-command", '/usr/bin/test -n "a b"', "--track-interface", "lo",
                  "--interval", "5", "--check-timeout", "2s", "--fall", "3", "--rise", "4",
                  "--set", "track[3].weight=10")
    common = {"interval": "5s", "timeout": "2s", "fall": 3, "rise": 4}
    assert configured(c)["resource"]["vip"] == {
        "agent": "troupe:address", "params": {"ip": IP, "interface": "eth0"}, "target": "stopped",
        "monitor": {"interval": "1s", "timeout": "20s"},
        "track": [{"http": "http://127.0.0.1/alive", **common}, {"tcp": "127.0.0.1:443", **common},
                  {"command": ["/usr/bin/test", "-n", "a b"], **common}, {"interface": "lo", "weight": 10, **common}]}


def test_a_wrong_address_changes_nothing(c):
    n1, before = c["n1"], configured(c)
    for args, key in (([f"{Switch.PREFIX}0/24"], "resource.vip.params.ip"),
                      ([f"{Switch.PREFIX}2/24"], "resource.vip.params.ip"),
                      ([IP, "--check", "80"], "resource.vip.track.tcp"),
                      ([IP, "--check-command", "true"], "resource.vip.track.command"),
                      ([IP, "--prefer", "nx"], "location[0].node")):
        answer = n1.troupe("address", "add", "vip", *args, "--json")
        assert answer.status == 1 and key in [each["key"] for each in answer.json["diagnostics"]], answer
    for args in (["add", "vip"], ["add", "vip", IP, "--fall", "3"], ["remove"]):
        assert n1.troupe("address", *args).status == 2, args
    for args in (["--check-command", "/bin/a && /bin/b"], ["--hook", "active=/bin/a > /tmp/b"]):
        answer = n1.troupe("address", "add", "vip", IP, *args)
        assert answer.status == 2 and "runs without a shell" in answer.err, answer
    assert n1.troupe("address", "remove", "vip", "--json").json["kind"] == "unknown-resource"
    assert configured(c) == before
