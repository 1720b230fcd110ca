"""Promotable resources with real agents, on three machines, each a PID and a network namespace: one is promoted, and
what happens to that when its node goes. ocf:pacemaker:Stateful keeps a word in a file; ocf:heartbeat:redis runs a real
primary with its replicas. Both speak to us through the commands that they know from Pacemaker.
"""
import os
import pathlib
import subprocess

import pytest

from lab.cluster import toml
from lab.events import actions, indexes

NODES = ("n1", "n2", "n3")
STATEFUL = {"/usr/lib/ocf/resource.d/pacemaker/Stateful": "pacemaker-resource-agents"}
REDIS = {"/usr/lib/ocf/resource.d/heartbeat/redis": "resource-agents", "/usr/bin/redis-server": "redis-server"}
REDIS_CONFIG = """bind 0.0.0.0
protected-mode no
port 6379
dir /run/redis
save ""
repl-diskless-sync-delay 0
"""


# --- what the cluster says ---

def instances(c, of, node=None):
    """{node: role} where it runs healthily with nothing under way; None: it cannot be said, or something is."""
    s = next((s for n in ([node] if node else c.up()) if (s := n.status()) and s["cluster"]), None)
    mine = [h for h in s["cluster"]["holders"] if h["resource"] == of] if s else [{"phase": "unknown"}]
    if any(h["phase"] != "running" or h["open_act"] for h in mine):
        return None
    return {h["node"]: h["role"] for h in mine}


def promoted(c, of, nodes, node=None):
    """The one that is promoted, once it runs on all of these nodes and no others; None: not yet."""
    found = instances(c, of, node)
    if found is None or tuple(sorted(found)) != tuple(nodes):
        return None
    ones = [n for n, role in found.items() if role == "promoted"]
    assert len(ones) <= 1, found
    return ones[0] if ones else None


# A database takes whole seconds for each of its steps, and more of them on a machine that is busy.
PATIENCE = 240


def wait_promoted(c, of, nodes=NODES, but=None):
    asked = next(c[n] for n in nodes)
    return c.wait(f"one of {of} on {nodes} is promoted",
                  lambda: (p := promoted(c, of, nodes, asked)) and p != but and p, PATIENCE)


def in_order(*indexes):
    assert all(indexes) and all(a[-1] < b[-1] for a, b in zip(indexes, indexes[1:])), indexes


def inside(c, node, *command, text=None):
    """A command on that machine: its output."""
    done = subprocess.run(["nsenter", "-t", str(c[node].machine.first), "--net", "--pid", "--mount", *command],
                          capture_output=True, text=True, input=text, timeout=60)
    return done.stdout.strip()


# --- ocf:pacemaker:Stateful ---

def stateful(c, more=""):
    log = c.folder / "environments"
    return (f'[resource.db]\nagent = "ocf:pacemaker:Stateful"\nparams = {{ envfile = {toml(log)} }}\n'
            'clone = { notify = true }\npromotable = {}\n'
            'monitor = [{ interval = "1s", role = "promoted" }, { interval = "1100ms", role = "started" }]\n' + more)


def settings(c, services):
    return c.config(services, tolerate="2s", restart_grace="5s", late_margin="1s")


def word_of(c, node):
    return c[node].machine.path("/run/Stateful-db.state").read_text().strip()


def calls(c):
    """What the agent was called with, in order: {variable: value}, without the prefix of what is ours."""
    out = []
    for line in (c.folder / "environments").read_text(errors="replace").splitlines():
        if line.startswith("### ") and "@" in line:
            out.append({})
        name, _, value = line.partition("=")
        if out and name.startswith("OCF_RESKEY_CRM_meta_"):
            out[-1][name.removeprefix("OCF_RESKEY_CRM_meta_")] = value
    return out


def notices(c, on, since=0):
    """The notices on a node, as "pre-promote"."""
    return [f'{e["notify_type"]}-{e["notify_operation"]}' for e in calls(c)[since:]
            if e.get("name") == "notify" and e["on_node"] == on]


@pytest.fixture
def c(make_lab):
    if reason := missing(STATEFUL):
        pytest.skip(reason)
    return make_lab()


@pytest.mark.slow
def test_one_is_promoted(c):
    c.form(settings(c, stateful(c)))
    one = wait_promoted(c, "db")
    for n in NODES:
        assert word_of(c, n) == ("Promoted" if n == one else "Unpromoted")
        assert inside(c, n, "env", f"TROUPE_CONTROL=/run/troupe/control.sock", f"OCF_RESKEY_CRM_meta_on_node={n}",
                      str(c.bin / "agent-commands/crm_attribute"), "-G", "-q", "-l", "reboot", "-n", "master-db") == (
            "10" if n == one else "5")
    assert {a["node"]: a["value"] for a in c[one].troupe("attributes", "--json").json["attributes"]
            if (a["lasts"], a["name"]) == ("reboot", "master-db")} == {n: "10" if n == one else "5" for n in NODES}
    def updater(*words):
        return inside(c, one, "env", "TROUPE_CONTROL=/run/troupe/control.sock", f"OCF_RESKEY_CRM_meta_on_node={one}",
                      str(c.bin / "agent-commands/attrd_updater"), *words)

    for node, value in [("n1", "value++"), ("n1", "value+=4"), ("n3", "value++")]:
        updater("-n", "tries", "-N", node, "-U", value)
    assert updater("-n", "tries", "-Q", "-A") == 'name="tries" host="n1" value="5"\nname="tries" host="n3" value="1"'
    members = inside(c, one, "env", "TROUPE_CONTROL=/run/troupe/control.sock", str(c.bin / "agent-commands/cibadmin"),
                     "-Q", "--xpath", "//node_state[@crmd='online']//nvpair[@name='master-db']")
    assert [line.strip() for line in members.splitlines()] == [
        
        "<xpath-query>",
        *(f'<nvpair id="status-{n}-master-db" name="master-db" value="{10 if n == one else 5}"/>' for n in sorted(NODES)),
        "</xpath-query>"]
    status = c[one].troupe("status")
    assert f"{one} (promoted)" in status.out or "promoted" in status.out, status


def test_told_of_each_promotion(c):
    c.form(settings(c, stateful(c)))
    one = wait_promoted(c, "db")
    other = next(n for n in NODES if n != one)
    c.wait("all rounds are over", lambda: notices(c, other)[-1:] == ["post-promote"])
    assert "pre-promote" in notices(c, other), notices(c, other)
    after = next(e for e in reversed(calls(c)) if e.get("name") == "notify" and e["on_node"] == other)
    assert after["notify_promote_uname"] == one
    assert sorted(after["notify_active_uname"].split()) == sorted(NODES)
    assert after["notify_promoted_uname"] == " "  # before the promotion there was none
    assert after["notify_demote_uname"] == " "
    assert (after["notify"], after["promoted_max"], after["master_max"], after["clone_max"]) == ("true", "1", "1", "3")


def test_holder_killed(c):
    c.form(settings(c, stateful(c)))
    gone = wait_promoted(c, "db")
    rest = tuple(n for n in NODES if n != gone)
    c[gone].machine.crash()
    other = c.wait("another one is promoted", lambda: next(
        (n for n, role in (instances(c, "db", c[rest[0]]) or {}).items() if role == "promoted" and n != gone), None))
    in_order(indexes(c[rest[0]], "node_lost", node=gone), indexes(c[rest[0]], "fenced", node=gone, result="power"),
             actions(c[rest[0]], "promote", "db", node=other))
    c.wait("the strip switched it on again", c[gone].machine.on)
    c.settled()
    assert wait_promoted(c, "db") == other  # it stays where it is: the one that came back has a lower score
    assert word_of(c, gone) == "Unpromoted"


@pytest.mark.slow
def test_standby_demotes_first(c):
    c.form(settings(c, stateful(c)))
    one = wait_promoted(c, "db")
    rest = tuple(n for n in NODES if n != one)
    c[one].order("standby", one)
    other = wait_promoted(c, "db", rest)
    for later, node in (("stop", one), ("promote", other)):
        in_order(actions(c[other], "demote", "db", node=one), actions(c[other], later, "db", node=node))
    wanted = {"pre-demote", "post-demote", "pre-promote", "post-promote", "pre-stop", "post-stop"}
    c.wait("the replicas have been told of all of it", lambda: all(wanted <= set(notices(c, n)) for n in rest))
    c[one].order("unstandby", one)
    assert wait_promoted(c, "db") == other


@pytest.mark.slow
def test_daemon_restarted_keeps_the_scores(c):
    c.form(settings(c, stateful(c)))
    one = wait_promoted(c, "db")
    acts = len(actions(c[one], "demote", "db"))
    c[one].machine.restart_daemon()
    c.settled()
    assert wait_promoted(c, "db") == one
    assert len(actions(c[one], "demote", "db")) == acts


@pytest.mark.slow
def test_start_promotes(c):
    """After a stop one is promoted again; an operator's word for less has it demoted."""
    c.form(settings(c, stateful(c)))
    one = wait_promoted(c, "db")
    c[one].order("start", "db", "--role", "started")
    c.wait("nobody is promoted", lambda: instances(c, "db") == {n: "started" for n in NODES})
    c[one].order("stop", "db")
    c.wait("nothing runs", lambda: instances(c, "db") == {})
    c[one].order("start", "db")
    wait_promoted(c, "db")


@pytest.mark.slow
def test_higher_score_takes_over(c):
    """An operator's word, as an agent would say it; and with it goes what is colocated with the promoted one."""
    address = (f'[resource.address]\nagent = "ocf:troupe:service"\n'
               f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\nmonitor = {{ interval = "1s" }}\n'
               '[[colocation]]\nresource = "address"\nwith = { promoted = "db" }\n'
               '[[order]]\nfirst = { promote = "db" }\nthen = { start = "address" }\n')
    c.form(settings(c, stateful(c, address)))
    one = wait_promoted(c, "db")
    c.wait("the address follows it", lambda: instances(c, "address") == {one: "started"})
    other = next(n for n in NODES if n != one)
    inside(c, other, "env", "TROUPE_CONTROL=/run/troupe/control.sock", f"OCF_RESKEY_CRM_meta_on_node={other}",
           str(c.bin / "agent-commands/crm_attribute"), "-l", "reboot", "-n", "master-db", "-v", "50")
    c.wait("it is promoted", lambda: promoted(c, "db", NODES) == other)
    c.wait("the address follows it", lambda: instances(c, "address") == {other: "started"})
    in_order(actions(c[one], "stop", "address", node=one), actions(c[one], "demote", "db", node=one),
             actions(c[one], "promote", "db", node=other), actions(c[one], "start", "address", node=other))


# --- DRBD's handlers, called as its kernel module does ---

def drbd_calls(c, node, handler, current, names=NODES):
    """Its exit code. `current`: who has the present data."""
    told = {"DRBD_RESOURCE": "r0", "DRBD_MY_NODE_ID": NODES.index(node),
            "UP_TO_DATE_NODES": f"0x{sum(1 << NODES.index(n) for n in current):08X}",
            **{f"DRBD_NODE_ID_{i}": n for i, n in enumerate(names)}}
    return subprocess.run(["nsenter", "-t", str(c[node].machine.first), "--net", "--pid", "--mount", "env", "-i",
                           *(f"{name}={value}" for name, value in told.items()),
                           str(c.bin / f"agent-commands/drbd-{handler}")], timeout=PATIENCE).returncode


def outdated(c, node):
    return sorted(a["node"] for a in c[node].troupe("attributes", "--json").json["attributes"]
                  if a["name"] == "drbd-outdated-r0")


def test_drbd_promotes_no_old_data(c):
    c.form(settings(c, stateful(c, '[[location]]\nresource = { promoted = "db" }\nwhere = "drbd-outdated-r0"\n'
                                   'score = "-infinity"\n')))
    one = wait_promoted(c, "db")
    stale, other = (n for n in NODES if n != one)
    misnamed = [n if n != stale else "stranger" for n in NODES]  # to its peers, it is a host outside the cluster
    assert drbd_calls(c, one, "fence-peer", [one, other], misnamed) == 4
    assert drbd_calls(c, stale, "fence-peer", [stale], misnamed) == 1
    assert outdated(c, one) == []
    assert drbd_calls(c, one, "fence-peer", [one, other]) == 4
    assert outdated(c, one) == [stale]
    c.wait("it knows", lambda: outdated(c, stale))
    assert drbd_calls(c, stale, "fence-peer", [stale]) == 1
    assert outdated(c, stale) == [stale]
    c[one].order("standby", one)
    assert wait_promoted(c, "db", (stale, other)) == other
    assert drbd_calls(c, other, "unfence-peer", NODES) == 0
    assert outdated(c, other) == []
    c[one].order("standby", other)
    assert wait_promoted(c, "db", (stale,)) == stale


# --- a real Redis ---

def redis(c):
    os.chmod(c.folder, 0o755)  # the server runs as a user of its own
    (c.folder / "redis.conf").write_text(REDIS_CONFIG)
    return (f'[resource.redis]\nagent = "ocf:heartbeat:redis"\nparams = {{ config = {toml(c.folder / "redis.conf")} }}\n'
            'clone = { notify = true }\npromotable = {}\n'
            'start = { timeout = "60s" }\npromote = { timeout = "60s" }\ndemote = { timeout = "60s" }\n'
            'monitor = [{ interval = "3s", role = "promoted" }, { interval = "4s", role = "started" }]\n')


def ask(c, node, *words):
    return inside(c, node, "redis-cli", "-h", c[node].cable.host, *words)


def written(c, node, key, value):
    """True once a replica has it as well."""
    answer = inside(c, node, "redis-cli", "-h", c[node].cable.host, text=f"SET {key} {value}\nWAIT 1 3000\n")
    return answer.splitlines()[:1] == ["OK"] and int(answer.splitlines()[1]) >= 1


def replicate_from(c, nodes, one):
    """All others have their link to it up."""
    def so():
        return all(f"master_host:{one}" in (info := ask(c, n, "INFO", "replication")) and "master_link_status:up" in info
                   for n in nodes if n != one)
    c.wait(f"all replicate from {one}", so, PATIENCE)


def missing(needed):
    return next((f"{path} is missing: install {package}" for path, package in needed.items()
                 if not pathlib.Path(path).exists()), None)


@pytest.mark.skipif(bool(missing(REDIS)), reason=str(missing(REDIS)))
@pytest.mark.slow
def test_redis(c):
    c.form(settings(c, redis(c)))
    one = wait_promoted(c, "redis")
    replicate_from(c, NODES, one)
    c.wait("a value is written", lambda: written(c, one, "before", "1"))

    c[one].machine.crash()
    rest = tuple(n for n in NODES if n != one)
    other = c.wait("another one is promoted", lambda: next(
        (n for n, role in (instances(c, "redis", c[rest[0]]) or {}).items() if role == "promoted" and n != one), None), PATIENCE)
    in_order(indexes(c[rest[0]], "fenced", node=one, result="power"),
             actions(c[rest[0]], "promote", "redis", node=other))
    replicate_from(c, rest, other)
    assert ask(c, other, "GET", "before") == "1"
    c.wait("another value is written", lambda: written(c, other, "after", "2"))

    c.wait("the strip switched it on again", c[one].machine.on)
    c.settled()
    assert wait_promoted(c, "redis") == other
    replicate_from(c, NODES, other)
    assert (ask(c, one, "GET", "before"), ask(c, one, "GET", "after")) == ("1", "2")

    c[other].order("standby", other)
    last = wait_promoted(c, "redis", tuple(n for n in NODES if n != other))
    in_order(actions(c[last], "demote", "redis", node=other), actions(c[last], "promote", "redis", node=last))
    assert (ask(c, last, "GET", "before"), ask(c, last, "GET", "after")) == ("1", "2")
    c.wait("a last value is written", lambda: written(c, last, "last", "3"))
