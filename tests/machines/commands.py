"""`troupe resource add --command`: plain programs as resources."""
import os
import re
import signal
import subprocess

import pytest

from lab.cluster import AGENTS, CONTROL, Answer
from lab.findings import select
from project import BIN, TROUPE
from systemd_units import n  # noqa: F401 (a fixture)

# Arguments: the run log, and a name for it. The file /run/node has the name of the machine.
WORKER = """#!/bin/sh
note() { echo "0 $(cat /run/node) $name $1" >>"$log"; }
log=$1 name=$2
trap 'sleep ${LINGER:-0}; note stop; exit' TERM
trap 'echo "queue is corrupt, key $KEY" >&2; note stop; exit 3' USR1
note start
echo "$(id -un) works in $PWD on $QUEUE with $KEY"
sleep 1000 & wait
"""
START_JOURNAL = """mount -t tmpfs tmpfs /var/log; mount --bind $1/machine-id /etc/machine-id
printf '[Journal]\\nReadKMsg=no\\nAudit=\\n' >/etc/systemd/journald.conf
setsid /lib/systemd/systemd-journald </dev/null >/dev/null 2>&1 &"""
NO_POLLING = ("--monitor", "1h")  # only the exit itself can reveal a failure


def write_worker(folder, log):
    folder.chmod(0o755)
    (folder / "worker").write_text(WORKER)
    (folder / "worker").chmod(0o755)
    log.touch()
    log.chmod(0o666)
    return f"{folder}/worker {log}"


def inside(node, *command):
    return Answer(subprocess.run(["nsenter", "-t", str(node.machine.first), "--mount", "--pid", *map(str, command)],
                                 capture_output=True, text=True, timeout=120))


def workers(node):
    return inside(node, "pgrep", "-x", "worker").out.split()


def await_on(c, name):
    c.wait(f"worker runs on {name}", lambda: c.holders() == {"worker": [name]})


@pytest.fixture
def c(make_lab):
    cluster = make_lab()
    cluster.command = write_worker(cluster.folder, cluster.run_log.path) + " worker"
    cluster.form(cluster.config("", tolerate="3s"))
    for node in cluster:
        node.machine.path("/run/node").write_text(node.name)
    return cluster


def add_worker(c, *options):
    """Returns the node on which it runs."""
    c["n1"].order("resource", "add", "worker", "--command", c.command, "--user", "nobody", *options)
    name, = c.wait("worker runs", lambda: (c.holders() or {}).get("worker"))
    return c[name]


def test_an_exit_a_daemon_restart_and_a_failover(c):
    subprocess.run([TROUPE, "secret", "set", "key", "--socket", c["n1"].control], input=b"tiger-lily\n", check=True)
    node = add_worker(c, "--group", "web", "--secret", "KEY=key", "--open-files", "900", *NO_POLLING)
    first = workers(node)
    assert re.search(r"Max open files +900 +900 ", inside(node, "cat", f"/proc/{first[0]}/limits").out)
    assert inside(node, "pgrep", "-u", "nobody", "-x", "worker").out.split() == first
    assert "KEY=tiger-lily" in inside(node, "cat", f"/proc/{first[0]}/environ").out
    assert "tiger" not in inside(node, "ps", "-eww", "-o", "args").out + node.order("config").out

    session = node.says()["session"]
    node.machine.restart_daemon()
    c.wait("the daemon has joined again", lambda: (node.status() or {}).get("session") not in (None, session))
    node.order("wait")
    assert workers(node) == first and c.run_log.starts("worker") == [node.name]

    node.machine.kill_inside(first[0], signal.SIGUSR1)
    c.wait("it is started again", lambda: len(c.run_log.starts("worker")) == 2)
    await_on(c, node.name)
    other = next(each for each in c if each is not node)
    why = other.order("why", "worker").out
    assert "exited with status 3: queue is corrupt, key (secret)" in why and "nobody works in /" in why, why
    assert "tiger" not in why + other.order("history").out + node.machine.log.read_text()
    assert len(inside(node, "pgrep", "-x", "sleep").out.split()) == 1  # the child of the first one is gone

    node.machine.crash()
    successor = c.wait("it starts elsewhere", lambda: c.run_log.next_start("worker", node.name))
    assert successor != node.name and len(workers(c[successor])) == 1


@pytest.mark.slow
def test_an_exit_while_the_daemon_is_down_keeps_its_cause(c):
    node = add_worker(c, *NO_POLLING)
    first, = workers(node)
    node.machine.signal_daemon()
    node.machine.kill_inside(-int(first), signal.SIGUSR1)  # with its child, so that nothing is left
    c.wait("it has exited", lambda: not workers(node))
    node.machine.start_daemon()
    c.wait("it is started again", lambda: len(c.run_log.starts("worker")) == 2)
    c.wait("why has the cause", lambda: "queue is corrupt" in node.troupe("why", "worker").out)


@pytest.mark.slow
def test_without_cgroups(make_lab):
    c = make_lab(names=("n1",))
    settings = c["n1"].folder / "node.toml"
    settings.write_text(f'cgroup = "{c.folder}/none"\n' + re.sub(r"(?m)^cgroup = .*", "", settings.read_text()))
    c.command = "sh -c 'setsid sleep 1001 & wait'"
    c.form(c.config(""))
    node = add_worker(c, "--monitor", "1s")
    c.wait("the node has no cgroups", lambda: node.findings("cgroups-unavailable"))
    child = inside(node, "pgrep", "-x", "sleep").out
    inside(node, "pkill", "-u", "nobody", "-x", "sh")
    c.wait("it has one new child", lambda: inside(node, "pgrep", "-x", "sleep").out not in ("", child))
    assert len(inside(node, "pgrep", "-x", "sleep").out.split()) == 1
    node.order("stop", "worker", "--settle")
    assert inside(node, "pgrep", "-x", "sleep").out == ""


@pytest.mark.slow
def test_a_start_by_hand_on_a_second_node(c):
    node = add_worker(c)
    other = next(each for each in c if each is not node)
    assert other.troupe("debug-start", "worker", "--node", other.name).status == 1

    # From a shell, it is not the resource.
    as_nobody = "setpriv --reuid=nobody --regid=nogroup --clear-groups"
    copy = inside(other, "sh", "-c", f"{as_nobody} {c.command} >/dev/null 2>&1 & echo $!").out.strip()
    c.wait("the copy runs", lambda: len(c.run_log.starts("worker")) == 2)
    checks = node.troupe("drill", "--no-devices", "--json").json["checks"]
    failed, = [each for each in checks if each["result"] == "failed"]
    assert failed["node"] == other.name and f"outside the cluster, as process {copy};" in str(failed), failed
    warning, = c.wait("status warns", lambda: node.findings("command-runs-outside", resource="worker"))
    assert (warning["node"], warning["cause"]) == (other.name, f"process {copy}")
    node.order("cleanup", "worker")
    node.order("wait")
    assert workers(other) == [copy] and c.holders() == {"worker": [node.name]}
    inside(other, "pkill", "-u", "nobody")
    c.wait("the copy has ended", lambda: not workers(other) and not node.findings("command-runs-outside"))

    # Through its agent, it is.
    started = inside(other, "env", f"HA_SBIN_DIR={BIN}", f"TROUPE_CONTROL={CONTROL}", "OCF_RESOURCE_INSTANCE=worker",
                     f"OCF_RESKEY_command={c.command}", AGENTS / "troupe/command", "start")
    assert started.status == 0 and c.run_log.starts("worker")[-1] == other.name, started
    node.order("cleanup", "worker")  # probes now, instead of within 15 minutes
    c.wait("one instance is left", lambda: sum(len(workers(each)) for each in c) == 1)
    node.order("wait")
    assert c.holders() == {"worker": [node.name]} and workers(other) == []
    assert len(c.run_log.faults()) == 2
    c.run_log.path.write_text("")


@pytest.mark.parametrize("origin", ["released", pytest.param("by hand", marks=pytest.mark.slow)])
def test_a_copy_blocks_the_start_until_it_has_ended(c, origin):
    node = add_worker(c)
    if origin == "released":
        node.order("set", "cluster.on-removal=release", "--yes")
        node.order("resource", "remove", "worker", "--yes")
        node.order("resource", "add", "mailer", "--command", c.command, "--user", "nobody")
    else:
        node.order("stop", "worker", "--settle")
        inside(node, "sh", "-c", f"setpriv --reuid=nobody --regid=nogroup --clear-groups {c.command} >/dev/null 2>&1 &")
        c.wait("the copy runs", lambda: len(c.run_log.starts("worker")) == 2)
        node.order("start", "worker")
    name, starts = "mailer" if origin == "released" else "worker", len(c.run_log.starts("worker"))
    warning, = c.wait("status warns", lambda: c["n1"].findings("command-runs-outside", resource=name))
    assert warning["node"] == node.name and warning["cause"].split()[1] in workers(node)
    assert [len(workers(each)) for each in c] == [each is node for each in c]
    inside(node, "pkill", "-u", "nobody")
    c.wait("it starts", lambda: name in (c.holders() or {}) and len(c.run_log.starts("worker")) == starts + 1)


@pytest.mark.slow
def test_a_program_that_ignores_sigterm_gets_no_node_fenced(c):
    c.command = "sh -c 'trap \"\" TERM; sleep 1001 & wait'"
    node = add_worker(c, "--set", "stop.timeout=8s")
    node.order("stop", "worker", "--settle")
    assert inside(node, "pgrep", "-x", "sleep").out == ""
    assert (c.power.acts, node.says()["cluster"]["failures"]) == ([], [])


@pytest.mark.slow
def test_a_missing_directory_moves_it_and_a_health_check_applies(c):
    os.mkdir(c["n3"].machine.path("/run/data"))
    c["n1"].order("resource", "add", "worker", "--command", c.command, "--directory", "/run/data", "--monitor", "1s",
                  "--set", 'check.command=["/usr/bin/test", "-e", "/run/data/ready"]')
    c.wait("the check is pending", lambda: select(c["n1"].status(), "check-pending"))
    assert c.run_log.starts("worker") == ["n3"] and c.power.acts == []
    assert "directory /run/data does not exist" in c["n1"].order("why", "worker").out
    ready = c["n3"].machine.path("/run/data/ready")
    ready.touch()
    c.wait("the check passes", lambda: (s := c["n1"].status()) and not select(s, "check-pending"))
    ready.unlink()
    c.wait("the failed check restarts it", lambda: c.run_log.starts("worker") == ["n3", "n3"])


def test_the_journal_and_a_reboot_under_systemd(n):  # noqa: F811
    """The machine shuts down without a standby. app needs db, and stops slowly."""
    log = n.folder / "runs.log"
    worker = write_worker(n.folder, log)
    n.path("/run/node").write_text("n1")
    n.say("resource-agents", [str(AGENTS)])
    assert n.run("sh", "-ec", START_JOURNAL, "sh", n.folder).returncode == 0
    n.wait("journald listens", n.path("/run/systemd/journal/socket").exists)
    n.form()
    n.order("resource", "add", "db", "--command", f"{worker} db", "--group", "shop", "--user", "nobody",
            "--directory", "/run", "--env", "QUEUE=mail", "--env", "KEY=none")
    n.order("resource", "add", "app", "--command", f"{worker} app", "--group", "shop", "--env", "LINGER=2")
    n.await_phase("app", "running")
    n.wait("the journal has the output",
           lambda: n.run("journalctl", "-t", "db", "-o", "cat").stdout == "nobody works in /run on mail with none\n")

    n.systemctl("start", "--job-mode=replace-irreversibly", "shutdown.target")
    n.wait("the daemon has stopped", lambda: "shutdown complete" in n.logged())
    assert [line.split(maxsplit=2)[2] for line in log.read_text().splitlines()] == [
        "db start", "app start", "app stop", "db stop"]
    assert n.run("pgrep", "-x", "worker|sleep").stdout == ""
