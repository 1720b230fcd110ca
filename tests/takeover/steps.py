"""Actions and observations that the takeover tests share."""
import contextlib
import json
import os
import signal
import subprocess

import pytest

from lab import debian_machine, network
from lab.pacemaker_cluster import TIMEOUT, PacemakerCluster
from lab.waiting import wait_for
from project import BUILD
from takeover import shop


@contextlib.contextmanager
def shop_cluster(*names, **options):
    if reason := network.check_possible():
        pytest.skip(reason)
    with PacemakerCluster(BUILD, names, **options) as c:
        try:
            shop.start(c)
            yield c
        except AssertionError:
            print(c.story())
            raise


@contextlib.contextmanager
def meanwhile(node, begin, end):
    node.must(begin)
    yield
    node.must(end)


def wait(what, condition):
    return wait_for(what, condition, TIMEOUT, 1)


def takeover(node, options="", status=0):
    done = node.run(f"troupe takeover --json {options}")
    assert done.returncode == status, done.stdout + done.stderr
    return json.loads(done.stdout)


def blockers(node, options="--yes"):
    answer = takeover(node, options, status=1)
    assert not answer["changed"]
    return {(b["kind"], b["subject"]) for b in answer["blockers"]}


def interrupt(node, options, should_die):
    """Kills the command at the first step that `should_die` accepts. Returns that step, or None after a success."""
    with subprocess.Popen(node.entering(f"troupe takeover --yes {options}"), stdin=subprocess.DEVNULL, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, env=debian_machine.ENVIRONMENT) as command:
        shown = ""
        for line in command.stdout:
            shown += line
            if line.startswith("==>") and should_die(line):
                with open(f"/proc/{command.pid}/task/{command.pid}/children") as children:
                    for pid in children.read().split():
                        os.kill(int(pid), signal.SIGKILL)
                return line
    assert command.returncode == 0, shown
    return None


def troupe_status(node):
    return json.loads(node.run("troupe status --json").stdout)


def managers(c):
    """Which managers would act on a failure, now or after a reboot."""
    found = set()
    for node in c:
        if node.run("systemctl is-active pacemaker || systemctl is-enabled pacemaker").returncode == 0:
            query = "crm_attribute --name maintenance-mode --query --quiet --default false"
            if node.must(f"{query} || CIB_file=/var/lib/pacemaker/cib/cib.xml {query}") != "true":
                found.add("pacemaker")
        cluster = troupe_status(node).get("cluster")
        if cluster and cluster["services"] and not any(
                d["kind"] == "maintenance" and not d["subject"] for d in cluster["directives"]):
            found.add("troupe")
    return found


@contextlib.contextmanager
def undisturbed(c):
    """No agent starts, stops, promotes or demotes anything, no process is replaced, and no node is fenced."""
    def observe():
        processes = [n.run("pidof redis-server; systemctl show --property=MainPID app").stdout for n in c]
        return c.actions(), processes, list(c.power.acts)
    before = observe()
    yield
    if managers(c) == {"troupe"}:
        c["n1"].must("troupe wait --timeout 5m")
    elif managers(c):
        c.settle()
    assert observe() == before
