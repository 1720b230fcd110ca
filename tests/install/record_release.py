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
from release_lab import (SHAPES, ask_questions, configuration_of, fields_of, help_of, lab_in, outages_of,
                         passphrase_option, reopen, wait_for_resources)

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
HOOK = 'hook = {{ on = ["active"], command = ["/bin/touch", {file}], retries = 2 }}'
STAND_IN = """
[resource.vip]
agent = "troupe:address"
params.ip = "10.66.0.200/24"
pair-failover = true
{hook}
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
{hook}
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


def hook(c):
    return HOOK.format(file=toml(c.folder / "hook-ran"))


def use_features(c):
    n1 = c["n1"]
    settings = {"fencing": FENCING.format(targets=toml(list(c.nodes)), switch=toml(c.power.path)), "tolerate": "3s"}
    c.form(c.config("", **settings))
    subprocess.run([TROUPE, "secret", "set", "folder", "--socket", n1.control], input=b"/run/.\n", check=True)
    resources = RESOURCES.format(service=SERVICE.format(log=toml(c.run_log.path)), hook=hook(c))
    n1.order("apply", c.config(resources, **settings), "-m", "kept comment")
    n1.order("ticket", "grant", "site")
    n1.order("stop", "off", "--reason", "kept reason")
    n1.order("attribute", "set", "n1", "rack", "kept-rack")
    n1.order("ban", "billing", "n2", "--reason", "kept ban")
    n1.order("token", "create")
    n1.order("resource", "add", "worker", "--command", "/bin/sleep 86400", "--secret", "FOLDER=folder", "--yes")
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


def store_nodes(c, archive):
    """Returns their public keys."""
    with tarfile.open(archive, "w:gz") as stored:
        for node in c:
            for name in ("data", "identity.key", "machine-id"):
                stored.add(node.folder / name, f"{node.name}/{name}")
    return {node.name: node.key for node in c}


def record_stand_in(directory):
    with lab_in(shape="pair") as c:
        c.form(c.config(STAND_IN.format(hook=hook(c)), fencing="", tolerate="3s"))
        c["n1"].order("standby", "n2")
        c["n1"].order("wait", "vip")
        configuration = configuration_of(c)
        c.wait("the hook runs on n1", (c.folder / "hook-ran").exists)
        c["n1"].machine.crash()
        (c.folder / "hook-ran").unlink()
        c.wait("n2 accepts the override", lambda: c["n2"].troupe("address", "stand-in", "vip", "on").status == 0)
        c.wait("n2 serves the address", (c.folder / "hook-ran").exists)
        c["n2"].machine.crash()
        recorded = {"keys": store_nodes(c, directory / "stand-in.tar.gz"), "config": configuration}
    (directory / "stand-in.json").write_text(json.dumps(recorded, indent=1) + "\n")


def record_cluster(directory, shape):
    archive = directory / f"{shape}.tar.gz"
    with lab_in(shape=shape) as c:
        use_features(c)
        token = c["n1"].order("token", "create", "--api", "ci", "--ttl", "365d", "--json").json["token"]
        outages = outages_of(ask_questions(c))
        c["n1"].order("backup", directory / f"{shape}.backup", *passphrase_option(c))
        cut_power(c)
        keys = store_nodes(c, archive)
    fields = []
    for _ in range(2):  # a field that appears only once depends on timing
        with lab_in(shape=shape) as c:
            reopen(c, archive, keys)
            fields.append(fields_of(ask_questions(c)))
            configuration = configuration_of(c)
    recorded = {"keys": keys, "api_token": token, "outages": outages, "config": configuration,
                "fields": sorted(set.intersection(*fields))}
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
    record_stand_in(directory)


if __name__ == "__main__":
    main()
