"""Secrets in parameters, with three real daemons on loopback: agents get them, and nothing that can be read has them.
"""
import io
import subprocess
import tarfile

import pytest

from project import TROUPE
from real_nodes import AGENTS, DEADLINE

VALUE, NEW, PLAIN = "planted-hunter2", "planted-correct-horse", "planted-in-the-file"
# Both write down what they got, and are as talkative as agents are when something is wrong.
SERVICE = """#!/bin/sh
echo "$1 $OCF_RESKEY_password" >>{0}/service-got
echo "ocf-exit-reason:logged in with $OCF_RESKEY_password" >&2
case $1 in
start) : >{0}/runs ;;
stop) rm -f {0}/runs ;;
monitor)
  [ -e {0}/runs ] || exit 7
  if [ -e {0}/fails ]; then rm {0}/fails; exit 1; fi ;;
esac
"""
RESENTFUL = """#!/bin/sh
case $1 in
start) echo "$OCF_RESKEY_password" >{0}.new; mv {0}.new {0} ;;
stop) rm -f {0} ;;
monitor)
  [ -e {0} ] || exit 7
  [ "$(cat {0})" != "$OCF_RESKEY_password" ] || exit 0
  echo "ocf-exit-reason:started with $(cat {0}), and $OCF_RESKEY_token" >&2; exit 1 ;;
esac
"""
POWER = """#!/bin/sh
cat >{0}/input.$$
cat {0}/input.$$ >>{0}/power-got
grep passwd {0}/input.$$ >&2
{1} <{0}/input.$$
"""
CONFIG = ('[resource.db]\nagent = "ocf:test:talkative"\nparams = {{ password = {{ secret = "db" }} }}\n'
          'monitor = {{ interval = "1s" }}\n'
          '[fence.power]\nagent = "fence_talkative"\ntargets = ["n1", "n2", "n3"]\n'
          'params = {{ folder = "{0}", passwd = {{ secret = "ipmi" }} }}\n')


def seal(node, name, value, readers=3):
    done = subprocess.run([TROUPE, "secret", "set", name, "--socket", node.control], input=value + "\n", text=True,
                          capture_output=True, timeout=DEADLINE)
    assert done.returncode == 0 and f"Secret {name} encrypted for {readers} nodes" in done.stdout, done
    return done.stdout


def executable(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    path.chmod(0o755)


def formed(c):
    """With a service and a device that need a secret each, which nobody has set yet. Where they write what they got."""
    kept = c.folder / "agents-wrote"
    kept.mkdir()
    executable(c.folder / "agents/test/talkative", SERVICE.format(kept))
    executable(c.folder / "agents/fence_talkative", POWER.format(kept, AGENTS / "fence/fence_pid"))
    for n in c:
        n.write_config(**{kind: f'["{c.folder / "agents"}"]' for kind in ("resource-agents", "fence-agents")})
    c.form()
    path = c.config()
    path.write_text(path.read_text() + CONFIG.format(kept))
    answer = c["n1"].troupe("apply", path, "--no-agents")
    assert answer.status == 0, answer
    return kept


def got(path, line):
    return path.exists() and line in path.read_text().splitlines()


def readable(c):
    """Name and bytes of all that a cluster leaves and tells, but for what its agents have written themselves."""
    for n in c:
        kept = [top for top in n.folder.iterdir() if top.name != "scopes"]  # those come and go
        yield from ((p, p.read_bytes()) for top in kept for p in (top, *top.rglob("*")) if p.is_file())
        for question in (["status"], ["status", "--json"], ["config"], ["config", "--json"], ["why", "db"],
                         ["history", "--last", "1000"], ["history", "--versions"], ["attributes"], ["plan"]):
            yield (n.name, question), n.troupe(*question).out.encode()
    packed = subprocess.run([TROUPE, "report", "--output", "-", "--socket", c["n1"].control], capture_output=True,
                            timeout=DEADLINE, check=True).stdout
    with tarfile.open(fileobj=io.BytesIO(packed)) as tar:
        yield from ((m.name, tar.extractfile(m).read()) for m in tar if m.isfile())


def test_agents_get_them_and_nobody_else(c):
    kept = formed(c)
    n1 = c["n1"]
    c.wait("status says who cannot read it", lambda: n1.findings("secret-not-set", name="db", nodes=["n1", "n2", "n3"]))
    assert got(kept / "service-got", "start ") is False  # nothing begins without its password
    c.wait("its start has failed", lambda: n1.status()["cluster"]["failures"])
    assert "`troupe cleanup db`" in seal(n1, "db", VALUE)
    assert "cleanup" not in seal(c["n2"], "ipmi", NEW)
    assert n1.troupe("cleanup").status == 0
    c.wait("the service has started with it", lambda: got(kept / "service-got", f"start {VALUE}"))
    c.wait("the device was asked with it", lambda: got(kept / "power-got", f"passwd={NEW}"))
    assert not n1.findings("secret-not-set") and not n1.findings("secret-unreadable")
    assert 'secret = "db"' in n1.troupe("config").out and "(sealed)" in n1.troupe("attributes").out
    (kept / "fails").touch()  # then everybody is told what the agent said
    c.wait("the failure is told", lambda: "logged in with" in n1.troupe("history").out)
    everything = list(readable(c))
    for name, content in everything:
        for value in (VALUE, NEW):
            assert value.encode() not in content, f"{value} is in {name}"
    assert any(b"logged in with (secret)" in content for _, content in everything)

    # A daemon that starts anew reads them from its log; another value counts from the next call on.
    for n in c:
        n.kill()
    for n in c:
        n.start()
    c.settled()
    (kept / "service-got").write_text("")
    c.wait("it is looked at with the same", lambda: got(kept / "service-got", f"monitor {VALUE}"))
    seal(n1, "db", NEW)
    c.wait("it is looked at with the new one", lambda: got(kept / "service-got", f"monitor {NEW}"))


@pytest.mark.slow
def test_a_value_that_was_replaced_stays_masked(c):
    """An agent has kept the password with which it started, and repeats it when it has another one."""
    kept = c.folder / "started-with"
    executable(c.folder / "agents/test/resentful", RESENTFUL.format(kept))
    for n in c:
        n.write_config(**{"resource-agents": f'["{c.folder / "agents"}"]'})
    c.form()
    n1 = c["n1"]
    seal(n1, "db", VALUE)
    path = c.config(fencing='"off"')
    path.write_text(path.read_text() + '[resource.db]\nagent = "ocf:test:resentful"\nmonitor = { interval = "1s" }\n'
                    f'params = {{ password = {{ secret = "db" }}, token = "{PLAIN}" }}\n')
    assert n1.troupe("apply", path, "--no-agents").status == 0
    c.wait("it has started", kept.exists)
    seal(n1, "db", NEW)
    c.wait("the failure is told", lambda: "started with" in n1.troupe("history", "--last", 1000).out)
    assert "started with (secret), and (secret)" in n1.troupe("history", "--last", 1000).out
    for name, content in readable(c):
        assert VALUE.encode() not in content, f"{VALUE} is in {name}"


def test_a_witness_gets_none(c):
    for n in c:
        n.start()
    path = c.config()
    path.write_text(path.read_text() + "witness = true\n")  # n3
    assert c["n1"].troupe("init", path).status == 0
    c.settled()
    seal(c["n1"], "db", VALUE, readers=2)
    told = c["n1"].troupe("attributes").out
    assert [line.split()[0] for line in told.splitlines() if "(sealed)" in line] == ["n1", "n2"]


def test_what_cannot_be_one(c):
    c.form()
    for name, value, why in (("a b", VALUE, "letters, digits"), ("db", "abc", "the value is 3 bytes"),
                             ("db", "", "the value is 0 bytes")):
        done = subprocess.run([TROUPE, "secret", "set", name, "--socket", c["n1"].control], input=value, text=True,
                              capture_output=True, timeout=DEADLINE)
        assert done.returncode == 1 and why in done.stderr, done
