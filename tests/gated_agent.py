"""A resource agent that a test can hold or fail at any action, and that logs what it has done."""

SCRIPT = r"""#!/bin/sh
if [ "$1" = meta-data ]; then
    echo '<resource-agent name="gated"><parameters><parameter name="value"><content type="string"/></parameter>
      </parameters><actions><action name="start"/><action name="stop"/><action name="monitor"/>
      <action name="promote"/><action name="demote"/></actions></resource-agent>'
    exit
fi
cd "${0%/*}/.." || exit 1
instance="${OCF_RESOURCE_INSTANCE} $OCF_RESKEY_CRM_meta_on_node"
while [ -e "hold $1 $instance" ]; do : > "held $1 $instance"; sleep 0.05; done
if [ -e "fail $1 $instance" ]; then echo "ocf-exit-reason:told to fail" >&2; exit 1; fi
case $1 in
monitor) read -r code 2>/dev/null < "state $instance"; exit "${code:-7}" ;;
start | demote) echo 0 > "state $instance" ;;
promote) echo 8 > "state $instance" ;;
stop) rm -f "state $instance" ;;
*) exit 0 ;;
esac
echo "$1 $instance" >> log
"""


def resource(name, more="", prefers=None):
    text = f'[resource.{name}]\nagent = "ocf:test:gated"\nstart.timeout = "2m"\nstop.timeout = "2m"\n{more}\n'
    return text + (f'[[location]]\nresource = "{name}"\nnode = "{prefers}"\nscore = 10\n' if prefers else "")


class GatedAgent:
    """A call is written as "start db n1"."""

    def __init__(self, folder):
        self.folder = folder / "agents"
        path = self.folder / "test/gated"
        path.parent.mkdir(parents=True)
        path.write_text(SCRIPT)
        path.chmod(0o755)
        (self.folder / "log").touch()
        self.seen = 0

    def hold(self, call):
        (self.folder / f"hold {call}").touch()

    def is_held(self, call):
        return (self.folder / f"held {call}").exists()

    def fail(self, call):
        (self.folder / f"fail {call}").touch()

    def release(self):
        for path in [*self.folder.glob("hold *"), *self.folder.glob("fail *")]:
            path.unlink()

    def crash(self, instance):
        (self.folder / f"state {instance}").unlink()

    def nodes(self, name):
        return sorted(path.name.split()[2] for path in self.folder.glob(f"state {name} *"))

    def new_calls(self):
        calls = (self.folder / "log").read_text().splitlines()[self.seen:]
        self.seen += len(calls)
        return calls
