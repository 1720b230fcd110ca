"""What tools/demo shows, in the order in which it is told."""
import contextlib
import datetime
import time
import urllib.request

from . import network
from .cluster import CONTROL, Cluster, toml
from .freezing import freeze_descendants

GRACE = "1s"
TOLERATE = "1s"
WITHOUT_PROXY = urllib.request.build_opener(urllib.request.ProxyHandler({}))


@contextlib.contextmanager
def stage(programs, folder, plain=False):
    with Cluster(programs, folder=folder, plain=plain) as c:
        yield c


def settings():
    return {"name": "demo", "tolerate": TOLERATE, "restart_grace": GRACE, "late_margin": "1s"}


def services(c, port):
    run = "" if c.plain else ', run = "/run"'  # the default is the node's $TMPDIR
    return f"""
[resource.nameplate]              # stands in for a virtual IP: a file with the name of the active node
agent = "ocf:troupe:nameplate"
params = {{ file = {toml(c.folder / "nameplate")} }}
monitor = {{ interval = "2s" }}

[resource.site]                   # a web server that answers with its node's name
agent = "ocf:troupe:service"
params = {{ port = {port}, log = {toml(c.run_log.path)}{run} }}
monitor = {{ interval = "2s" }}

[group.web]                       # both on one node, in this order
members = ["nameplate", "site"]

[resource.cache]                  # one on every node
agent = "ocf:troupe:service"
params = {{ log = {toml(c.run_log.path)}{run} }}
monitor = {{ interval = "2s" }}
clone = {{}}
"""


def say(text=""):
    print(text, flush=True)


def show(node, *words):
    """A command and what it prints, as on a terminal of that machine."""
    answer = node.troupe(*words)
    say(f"    {node.name}$ troupe {' '.join(str(w).rsplit('/', 1)[-1] for w in words)}")
    for line in (answer.out + answer.err).splitlines():
        say(f"    {line}")
    say()
    return answer


def ask_site(port):
    """What the web server answers; None: nobody does."""
    try:
        with WITHOUT_PROXY.open(f"http://127.0.0.1:{port}/", timeout=2) as answer:
            return answer.read().decode().strip()
    except OSError:
        return None


def all_run(c, whom):
    h = c.holders(whom)
    return h and all(len(h.get(name, ())) == 1 for name in ("nameplate", "site")) and (
        h.get("cache") == sorted(n.name for n in c.up()))


def play(c):
    port = c.port = network.free_ports(1)[0]
    kind = "as plain processes" if c.plain else "each in its own PID namespace"
    say(f"Starting three nodes on this computer, {kind}. Their files are in {c.folder}\n")
    c.form(c.config("", file="empty.toml", **settings()))
    n1 = c["n1"]
    c.wait("all three have joined", lambda: all(m["state"] == "joined" for m in n1.status()["cluster"]["members"]))
    say("1. `troupe init` has created the cluster:\n")
    show(n1, "status")

    say("2. One file configures a web server grouped with a stand-in for its virtual IP, a cache on every node,\n"
        "   and a fence device. You can apply it on any node:\n")
    show(n1, "apply", c.config(services(c, port), **settings()))
    c.wait("everything runs", lambda: all_run(c, n1))
    serves = c.wait("the site answers", lambda: ask_site(port))
    show(n1, "status")
    say(f"    $ curl http://127.0.0.1:{port}/\n    {serves}\n")

    fail_over(c, port, serves)


def fail_over(c, port, serves):
    other = next(n for n in c if n.name != serves)
    say(f"3. {serves} runs the web server and loses power (simulated: all its processes freeze):\n")
    before = max(e["index"] for e in other.history())
    killed, killed_at = time.monotonic(), time.time()
    freeze_descendants(c[serves].machine.first)
    now = c.wait("the site answers again", lambda: (a := ask_site(port)) != serves and a)
    answered = time.monotonic() - killed
    c.wait("the cluster has recovered", lambda: (c.plain or c[serves].machine.on()) and all_run(c, other))
    say(f"     seconds after {serves} lost power")
    for event in other.history():
        if event["index"] > before and event["outcome"] == "applied":
            say(f"    {seconds(event['at']) - killed_at:6.2f}  {event['what'][:100]}")
    say(f"    {answered:6.2f}  http://127.0.0.1:{port}/ answers: {now}\n")
    say(f"   A node may be unresponsive for {TOLERATE} (`tolerate`). Then it is lost, and the cluster fences it.\n"
        f"   Its resources fail over only after the fence device confirms that it is off.\n")
    say("4. `troupe why` explains the failover:\n")
    show(other, "why", "site")
    faults = c.run_log.faults(clones=("cache",))
    assert not faults, faults
    outcome = "stays off, because plain processes cannot reboot" if c.plain else "was powered on and has rejoined"
    say(f"5. The services log their own starts and stops. In {len(c.run_log.lines())} lines, nothing ran twice.\n"
        f"   {serves} {outcome}:\n")
    show(other, "status")


def seconds(stamp):
    """Of a stamp as `troupe history` prints it."""
    return datetime.datetime.fromisoformat(stamp.replace("Z", "+00:00")).timestamp()


def what_to_try(c):
    first, second, *_ = c.up()
    for n in c:
        path = n.folder / "troupe"
        control = n.control if c.plain else f"/proc/$(cat {n.folder}/pid)/root{CONTROL}"
        path.write_text(f'#!/bin/sh\nTROUPE_SOCKET="{control}" exec "{c.bin}/troupe" "$@"\n')
        path.chmod(0o755)
    effect = "; the cluster loses quorum" if c.plain else ""
    say(f"""The cluster keeps running until you run `tools/demo --stop`. Try:

    {first.folder}/troupe status              run on {first.name}; {second.name} works the same way
    {first.folder}/troupe history
    {first.folder}/troupe standby {second.name}          drain {second.name}; undo with `unstandby {second.name}`
    {first.folder}/troupe apply {c.folder}/cluster.toml    apply your edits
    kill -9 $(cat {second.folder}/pid)                cut the power of {second.name}{effect}
    curl http://127.0.0.1:{c.port}/                         show the active node
""")
