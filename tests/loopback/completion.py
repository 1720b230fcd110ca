"""What bash and fish offer on a command line of `troupe`, with a real cluster behind it; zsh only reads its file.

A shell that is not installed is left out.
"""
import os
import shlex
import shutil
import subprocess

from project import BIN
from real_nodes import DEADLINE

CONFIG = ('[resource.db]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\nparams = { fake = { secret = "ipmi" } }\n'
          '[group.shop]\nmembers = ["db"]\n[alert.pager]\nprogram = "/bin/true"\n'
          '[[ticket]]\nname = "payments"\nresource = "shop"\n')
NODES, RESOURCES, FILES = {"n1", "n2", "n3"}, {"db", "shop"}, {"a-file", "a-folder"}
OFFERS = {  # behind `troupe`
    "standby ": NODES, "standby n1 ": NODES, "standby --reason why ": NODES, "standby --reason ": set(),
    "fence ": NODES, "attributes ": NODES, "attribute set ": NODES, "attribute set n1 ": set(),
    "start ": RESOURCES, "cleanup ": RESOURCES, "cleanup --node ": NODES, "move ": RESOURCES, "move db ": NODES,
    "why ": NODES | RESOURCES, "maintenance ": {"on", "off"}, "maintenance on ": NODES | RESOURCES,
    "status ": NODES | RESOURCES, "status --state w": {"waits", "wrong"}, "status --state ru": {"running"},
    "status --name ": RESOURCES, "status --node ": NODES, "plan --fail ": NODES, "plan --fail n1 ": FILES,
    "apply ": FILES, "apply a-file -m ": set(), "diff a-file ": FILES, "rehearse --storms ": set(),
    "rollback ": {"0"}, "config --version ": {"0"}, "recover --data ": {"a-folder"}, "simulate --cib ": FILES,
    "set resource.db.t": {"resource.db.target"}, "set cluster.tolerate ": set(), "alert test ": {"pager"},
    "move db --to ": NODES, "switchover db ": NODES,
    "secret set ": {"ipmi"}, "ticket standby ": {"payments"}, "trace consensus --node ": NODES,
}


def of_bash(line):
    words = " ".join(shlex.quote(word) for word in line.split(" "))
    return ["bash", "-c", f"source <(troupe completion bash); COMP_WORDS=({words}); COMP_CWORD={line.count(' ')}; "
                          "_troupe troupe; printf '%s\\n' \"${COMPREPLY[@]}\""]


def of_fish(line):
    return ["fish", "--no-config", "-c", f"troupe completion fish | source; complete -C {shlex.quote(line)}"]


def test_each_value_is_offered_what_it_takes(c):
    for n in c:
        n.start()
    path = c.config(fencing='"off"')
    path.write_text(path.read_text() + CONFIG)
    answer = c["n1"].troupe("init", path, "--no-agents")
    assert answer.status == 0, answer
    c.settled()
    here = c.folder / "here"
    (here / "a-folder").mkdir(parents=True)
    (here / "a-file").touch()
    environment = {"PATH": f"{BIN}:{os.environ['PATH']}", "TROUPE_SOCKET": str(c["n1"].control),
                   "HOME": str(c.folder)}

    def said(command):
        done = subprocess.run(command, cwd=here, env=environment, capture_output=True, text=True, timeout=DEADLINE)
        assert done.stderr == "", done
        return {line.split("\t")[0].rstrip("/") for line in done.stdout.splitlines() if line}

    commands = {line: [shell(f"troupe {line}") for shell in (of_bash, of_fish)] for line in OFFERS}
    wrong = [(command[0], line, got) for line, both in commands.items() for command in both
             if shutil.which(command[0]) and (got := said(command)) != OFFERS[line]]
    assert not wrong, wrong
    if shutil.which("zsh"):
        said(["sh", "-c", "troupe completion zsh | zsh -n"])
