"""fence_aws_tag against an `aws` that keeps instances in a file."""
import os
import subprocess

import pytest

from project import SOURCE

AGENT = SOURCE / "agents/fence/fence_aws_tag"

# Each line of `instances`: id, state, tag, value. One that is told to stop or start is under way for two looks.
AWS = r"""#!/bin/sh
at=$(dirname "$0"); verb=$2; all=$*
echo "$all" >> "$at/calls"
[ ! -e "$at/dumb" ] || exit 255
becomes() { # state
  for id in $(sed 's/.*--instance-ids //' <<E
$all
E
  ); do sed -i "s/^$id [a-z]*/$id $1/" "$at/instances"; done
}
case $verb in
describe-instances)
  case $all in
  *Name=tag:*) wanted=$(echo "$all" | sed 's/.*Name=tag:\([^,]*\),Values=\([^ ]*\).*/\1 \2/') ;;
  *instance-id,*) wanted=$(echo "$all" | sed 's/.*instance-id,Values=\([^ ]*\).*/\1/') ;;
  esac
  grep "$wanted" "$at/instances" | awk '{ print $1 "\t" $2 }'
  sed -i -e 's/^\(i-[0-9]*\) stopping/\1 stopped/' -e 's/^\(i-[0-9]*\) pending/\1 running/' "$at/instances" ;;
stop-instances)
  case $all in
  *--skip-os-shutdown*) [ ! -e "$at/old" ] || { echo "Unknown options: --skip-os-shutdown" >&2; exit 252; } ;;
  esac
  becomes stopping ;;
start-instances) becomes pending ;;
esac
"""
# The agent reads the id of its own instance from a file of the machine.
CAT = """#!/bin/sh
case $1 in
*/board_asset_tag) exec /bin/cat "$(dirname "$0")/own-id" ;;
*/instance-id) exit 1 ;;
*) exec /bin/cat "$@" ;;
esac
"""


class Cloud:
    def __init__(self, folder):
        self.folder = folder
        for name, text in (("aws", AWS), ("cat", CAT)):
            (folder / name).write_text(text)
            (folder / name).chmod(0o755)
        self.has("i-1 running Cluster n1", "i-2 running Cluster n2", "i-3 terminated Cluster n2", "i-4 running Name n1")

    def has(self, *lines):
        (self.folder / "instances").write_text("".join(line + "\n" for line in lines))

    def call(self, action, plug="n1", **more):
        lines = {"action": action, "plug": plug, "tag": "Cluster", "power_timeout": 5, **more}
        done = subprocess.run([AGENT], input="".join(f"{k}={v}\n" for k, v in lines.items()), text=True,
                              capture_output=True, timeout=60, env={"PATH": f"{self.folder}:{os.environ['PATH']}"})
        self.said = done.stdout + done.stderr
        return done.returncode

    def state(self, name):
        return next(line.split()[1] for line in (self.folder / "instances").read_text().splitlines()
                    if line.startswith(name))


@pytest.fixture
def c(folder):
    return Cloud(folder)


def test_off_is_read_back_and_on_again(c):
    assert (c.call("status"), c.said) == (0, "Status: ON\n")
    assert c.call("off") == 0
    assert [c.state(i) for i in ("i-1", "i-2", "i-4")] == ["stopped", "running", "running"]
    assert (c.call("status"), c.said) == (2, "Status: OFF\n")
    assert (c.call("on"), c.state("i-1")) == (0, "running")
    calls = (c.folder / "calls").read_text()
    assert "stop-instances --output text --profile default --force --skip-os-shutdown --instance-ids i-1\n" in calls


def test_an_older_aws_command_still_stops_the_instance(c):
    (c.folder / "old").touch()
    assert (c.call("off"), c.state("i-1")) == (0, "stopped")


@pytest.mark.parametrize("own, status, target", [("running", 0, "stopped"), ("shutting-down", 1, "running")])
def test_an_instance_that_is_going_down_stops_no_other(c, own, status, target):
    (c.folder / "own-id").write_text("i-2\n")
    c.has("i-1 running Cluster n1", f"i-2 {own} Cluster n2")
    assert (c.call("off"), c.state("i-1")) == (status, target)


def test_who_is_stopping_may_still_run(c):
    c.has("i-1 stopping Cluster n1")
    assert (c.call("status"), c.said) == (0, "Status: ON\n")


def test_a_name_that_does_not_tell_which_proves_nothing(c):
    assert c.call("status", "n2") == 0  # the other one is gone for good
    c.has("i-1 stopped Cluster n1", "i-2 running Cluster n1")
    assert (c.call("status"), c.call("off")) == (1, 1)
    assert "several instances" in c.said and c.state("i-2") == "running"
    assert c.call("status", "n9") == 1
    assert "no instance has the tag Cluster = n9" in c.said
    assert c.call("status", "i-1") == 2  # by its id
    c.has("i-1 terminated Cluster n1")
    assert c.call("status") == 2


def test_silence_proves_nothing(c):
    (c.folder / "dumb").touch()
    assert [c.call(a) for a in ("status", "off", "monitor")] == [1, 1, 1]
