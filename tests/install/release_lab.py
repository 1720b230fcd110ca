"""The lab cluster that record_release.py stores and released_data.py opens again."""
import contextlib
import fcntl
import functools
import os
import pathlib
import subprocess
import tarfile
import tomllib

from lab.cluster import Cluster
from project import BIN, SOURCE, TROUPE

DATA = SOURCE / "tests/install/released"
DIRECTORY = pathlib.Path("/tmp/troupe-release")  # the stored configurations contain this path
SHAPES = {"three": ("n1", "n2", "n3"), "pair": ("n1", "n2")}
CLONES = ("cache",)
# The commands whose JSON fields are recorded.
QUESTIONS = ("status", "history", "history --versions", "why db", "plan --fail n1", "rehearse", "attributes", "ticket",
             "drill", "device test", "wait db", "operation list", "address list", "resource list", "resource show db",
             "constraint list", "node list", "device list", "secret list", "alert list", "token list",
             "history --outages")
OPTIONS = {"history": ("--last", 1000)}  # timing decides which kinds of entries are the newest


@contextlib.contextmanager
def lab_in(directory=DIRECTORY, shape="three"):
    """Machines that are still off. Waits while another process uses the directory."""
    with open(os.open(f"{directory}.lock", os.O_CREAT | os.O_NOFOLLOW, 0o600)) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        assert not directory.exists(), f"{directory} is left over from an interrupted test. Remove it."
        directory.mkdir()
        with Cluster(BIN, folder=directory, switched=True, names=SHAPES[shape]) as c:
            c.poll_interval = 0.1
            yield c


def passphrase_option(c):
    file = c.folder / "passphrase"
    file.touch(0o600)
    file.write_text("for this test data only\n")
    return "--passphrase-file", file


def wait_for_resources(c, what="the resources run", placed=lambda holders: True):
    """`sealed` needs the secret, `billing` needs the ticket, and `off` must stay stopped."""
    def run():
        holders = c.holders(c["n1"]) or {}
        return set(holders) - {"vip", "worker"} == {"db", "cache", "sealed", "billing"} and placed(holders)
    c.wait(what, run)


def unpack_nodes(c, archive, keys):
    with tarfile.open(archive) as stored:
        stored.extractall(c.folder)
    for node in c:
        node.key = keys[node.name]
    for node in c:
        node.write_config()


def reopen(c, archive, keys):
    """n2 was fenced before the power cut, so the other nodes must start without it."""
    unpack_nodes(c, archive, keys)
    for node in c:
        if node.name != "n2":
            node.machine.boot()
    wait_for_resources(c, "the resources run without n2")
    c["n2"].machine.boot()
    c.settled()
    wait_for_resources(c, "db fails back to n2", lambda holders: holders["db"] == ["n2"])


def ask_questions(c):
    node = c["n1"]
    if "vip" in configuration_of(c)["resource"]:
        node.order("wait", "vip")
    return {question: node.troupe(*question.split(), *OPTIONS.get(question, ()), "--json").json
            for question in QUESTIONS}


def outages_of(answers):
    """Those that are over, as far as later versions must keep them."""
    return [[outage[key] for key in ("id", "cause", "began", "ended", "planned")]
            for outage in answers["history --outages"] if outage["ended"]]


def fields_of(answers):
    """The paths of all JSON fields, such as "status.cluster.level"."""
    def paths(value, prefix):
        if isinstance(value, list):
            for item in value:
                yield from paths(item, prefix)
        elif isinstance(value, dict):
            for key, item in value.items():
                yield f"{prefix}.{key}"
                yield from paths(item, f"{prefix}.{key}")
    return {path for question, answer in answers.items() for path in paths(answer, question)}


def configuration_of(c):
    return tomllib.loads(c["n1"].order("config").out.replace(str(c.folder), "LAB"))


@functools.cache
def help_of(*command):
    return subprocess.run([TROUPE, *command, "--help"], capture_output=True, text=True, check=True).stdout
