"""Records the stored data, flags and JSON fields of the current build. See released/README.md."""
import argparse
import json
import pathlib
import re
import subprocess
import tarfile

from lab import network
from lab.cluster import toml
from project import TROUPE
from release_lab import (SHAPES, ask_questions, configuration_of, fields_of, help_of, lab_in, passphrase_option, reopen,
                         wait_for_resources)

FENCING = """
[fence.power]
agent = "fence_pid"
targets = {targets}
action = "off"
params.switch = {switch}
"""
SERVICE = """
agent = "ocf:troupe:service"
monitor = {{ interval = "1s", timeout = "20s" }}
params.log = {log}
"""
RESOURCES = """
[resource.db]{service}
params.run = "/run"
stickiness = 5
failure-threshold = 3
[resource.cache]{service}
params.run = "/run"
clone = {{}}
[resource.sealed]{service}
params.run = {{ secret = "folder" }}
[resource.off]{service}
params.run = "/run"
[resource.billing]{service}
params.run = "/run"
check = {{ command = ["/bin/true"] }}
[resource.vip]
agent = "troupe:address"
params.ip = "10.66.0.200/24"
track = {{ command = ["/bin/true"], timeout = "20s", required = true, nodes = ["n1", "n2"] }}
[[location]]
resource = "db"
node = "n2"
score = 100
[[order]]
first = "db"
then = "billing"
[[ticket]]
name = "site"
resource = "billing"
[alert.log]
program = "/bin/true"
"""


def use_features(c):
    n1 = c["n1"]
    settings = {"fencing": FENCING.format(targets=toml(list(c.nodes)), switch=toml(c.power.path)), "tolerate": "3s"}
    c.form(c.config("", **settings))
    subprocess.run([TROUPE, "secret", "set", "folder", "--socket", n1.control], input=b"/run/.\n", check=True)
    resources = RESOURCES.format(service=SERVICE.format(log=toml(c.run_log.path)))
    n1.order("apply", c.config(resources, **settings), "-m", "kept comment")
    n1.order("ticket", "grant", "site")
    n1.order("stop", "off", "--reason", "kept reason")
    n1.order("attribute", "set", "n1", "rack", "kept-rack")
    n1.order("ban", "billing", "n2", "--reason", "kept ban")
    n1.order("token", "create")
    wait_for_resources(c)
    n1.order("wait", "vip")
    n1.order("restart", "cache")
    n1.order("switchover", "vip")
    n1.order("set", "resource.db.stickiness", "6", "--yes")


def cut_power(c):
    """n2 fails first, so that n1 is the last survivor of a pair."""
    c["n2"].machine.crash()
    wait_for_resources(c, "the resources leave n2",
                       lambda holders: "vip" in holders and all("n2" not in nodes for nodes in holders.values()))
    for node in c.up():
        node.machine.crash()


def record_cluster(directory, shape):
    archive = directory / f"{shape}.tar.gz"
    with lab_in(shape=shape) as c, tarfile.open(archive, "w:gz") as stored:
        use_features(c)
        c["n1"].order("backup", directory / f"{shape}.backup", *passphrase_option(c))
        cut_power(c)
        keys = {node.name: node.key for node in c}
        for node in c:
            for name in ("data", "identity.key", "machine-id"):
                stored.add(node.folder / name, f"{node.name}/{name}")
    fields = []
    for _ in range(2):  # a field that appears only once depends on timing
        with lab_in(shape=shape) as c:
            reopen(c, archive, keys)
            fields.append(fields_of(ask_questions(c)))
            configuration = configuration_of(c)
    recorded = {"keys": keys, "config": configuration, "fields": sorted(set.intersection(*fields))}
    (directory / f"{shape}.json").write_text(json.dumps(recorded, indent=1) + "\n")


def record_flags(directory):
    lines = {f"{command} {flag}\n" for command in re.findall(r"(?m)^  ([a-z][a-z-]+)(?:  |$)", help_of())
             for flag in re.findall(r"(?m)^ +(?:-\w, ?)?(--[a-z0-9-]+)", help_of(command))}
    (directory / "flags.txt").write_text("".join(sorted(lines)))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=pathlib.Path, help="a new directory, such as tests/install/released/COMMIT")
    directory = parser.parse_args().directory
    if directory.exists():
        parser.error(f"{directory} already exists. Choose a new directory.")
    if reason := network.check_possible():
        parser.error(reason)
    directory.mkdir(parents=True)
    record_flags(directory)
    for shape in SHAPES:
        record_cluster(directory, shape)


if __name__ == "__main__":
    main()
