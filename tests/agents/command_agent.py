"""ocf:troupe:command without a daemon, with its own processes and /run. A socket stands in for journald."""
import contextlib
import pathlib
import pwd
import shutil
import socket
import subprocess
import threading
import time

import pytest

from lab import machine
from lab.cluster import Answer
from lab.waiting import wait_for
from project import BIN, SOURCE

GENERIC, PERMISSION, INSTALLED, CONFIGURED, NOT_RUNNING = 1, 4, 5, 6, 7
NOBODY = pwd.getpwnam("nobody")
INIT = 'mount --bind "$1/run" /run; touch /run/up; while :; do tail -f /dev/null & wait; done'
UNTIL_TOLD = "until [ -e /run/go ]; do sleep 0.05; done"
STUBBORN = "sh -c 'trap \"\" TERM; exec sleep 1001'"


class Host:
    def __init__(self, folder):
        self.folder, self.run = folder, folder / "run"
        folder.chmod(0o755)
        self.run.mkdir()
        self.run.chmod(0o1777)
        # As installed, and where other users can reach it.
        self.agent = folder / "lib/ocf/resource.d/troupe/command"
        for source, target in ((SOURCE / "agents/resource.d/troupe/command", self.agent),
                               (BIN / "troupe-run-command", folder / "libexec/troupe/troupe-run-command")):
            target.parent.mkdir(parents=True)
            shutil.copy(source, target)
        self.holder = subprocess.Popen([*machine.unshare(True), "sh", "-c", INIT, "sh", folder])
        wait_for("the namespaces exist", (self.run / "up").exists)
        self.first = pathlib.Path(f"/proc/{self.holder.pid}/task/{self.holder.pid}/children").read_text().split()[0]
        self.entries, self.socket = [], None

    def inside(self, *command):
        return Answer(subprocess.run(["nsenter", "-t", self.first, "--mount", "--pid", *map(str, command)],
                                     capture_output=True, text=True, errors="replace", timeout=120))

    def call(self, action, command=None, timeout=60, caller=(), secrets="", **params):
        params = {"command": command, "CRM_meta_timeout": timeout * 1000, **params}
        environment = {f"OCF_RESKEY_{name}": str(value) for name, value in params.items() if value is not None}
        environment |= {"OCF_RESOURCE_INSTANCE": "job", "TROUPE_SECRET_PARAMETERS": secrets, "PATH": "/usr/bin:/bin"}
        return Answer(subprocess.run(["nsenter", "-t", self.first, "--mount", "--pid", *caller, self.agent, action],
                                     env=environment, capture_output=True, text=True, errors="replace", timeout=120))

    def must(self, action, *command, **params):
        answer = self.call(action, *command, **params)
        assert answer.status == 0, answer

    def failure(self):
        return wait_for("the monitor fails", lambda: (answer := self.call("monitor")).status != 0 and answer)

    def script(self, text):
        path = self.folder / "program"
        path.write_text(f"#!/bin/sh\n{text}\n")
        path.chmod(0o755)
        return path

    def pids(self, *selection):
        return self.inside("pgrep", "--runstates", "R,S,D,T", *selection).out.split()

    def remains(self):
        return self.pids("-x", "troupe-command|sleep|program|yes")

    def listen(self, read=True):
        path = self.run / "systemd/journal/socket"
        path.parent.mkdir(parents=True, exist_ok=True)
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.socket.bind(str(path))
        if read:
            threading.Thread(target=self.receive, daemon=True).start()

    def receive(self):
        with contextlib.suppress(OSError):
            while entry := self.socket.recv(1 << 17).decode(errors="replace"):
                self.entries.append(dict(line.split("=", 1) for line in entry.split("\n")[:-1]))

    def journal_until(self, last):
        def messages():
            return [entry["MESSAGE"] for entry in self.entries]
        wait_for(f"the journal has '{last}'", lambda: last in messages())
        return messages()

    def end(self):
        self.holder.kill()
        self.holder.wait()
        if self.socket:
            self.socket.shutdown(socket.SHUT_RDWR)
            self.socket.close()


@pytest.fixture
def h(folder):
    if reason := machine.missing():
        pytest.skip(reason)
    host = Host(folder)
    yield host
    host.end()


def test_actions_can_be_repeated_and_need_no_journal(h):
    assert h.call("monitor").status == NOT_RUNNING
    h.must("stop")
    h.must("start", "sleep 1000")
    first = h.pids("-x", "sleep")
    h.must("start", "sleep 1000")
    h.must("monitor")
    assert len(first) == 1 and h.pids("-x", "sleep") == first
    h.must("stop")
    assert (h.remains(), h.call("monitor").status) == ([], NOT_RUNNING)


def test_the_program_gets_its_arguments_user_directory_and_variables(h):
    h.listen()
    program = h.script('printf "<%s>" "$@"; echo; id -u; id -G; pwd; echo reopened >/dev/stderr\n'
                       'tr "\\0" "\\n" </proc/$$/environ | sort; echo done; exec sleep 1000')
    h.must("start", f"{program} 'a b' \"c'd\" '' * '$HOME'", user="nobody", directory="/run", env_QUEUE="mail out")
    *lines, _ = h.journal_until("done")
    assert lines == ["<a b><c'd><><*><$HOME>", str(NOBODY.pw_uid), str(NOBODY.pw_gid), "/run", "reopened",
                     f"HOME={NOBODY.pw_dir}", "LANG=C.UTF-8", "LOGNAME=nobody", "PATH=/usr/bin:/bin", "QUEUE=mail out",
                     "USER=nobody"]
    assert {entry["SYSLOG_IDENTIFIER"] for entry in h.entries} == {"job"}
    sleep, = wait_for("it sleeps", lambda: h.pids("-x", "sleep"))
    assert h.inside("ls", f"/proc/{sleep}/fd").out.split() == ["0", "1", "2"]
    assert h.inside("grep", "-c", r"^Sig\(Blk\|Ign\):\s*0*$", f"/proc/{sleep}/status").out == "2\n"


@pytest.mark.parametrize("command, params, status, reason", [
    ("/usr/bin/no-such", {}, INSTALLED, "program /usr/bin/no-such does not exist"),
    ("no-such", {}, INSTALLED, "program no-such is not in PATH"),
    ("sleep 1000", {"user": "no-such"}, INSTALLED, "user no-such does not exist"),
    ("sleep 1000", {"directory": "/no-such"}, INSTALLED, "directory /no-such does not exist"),
    ("sleep 1000", {"user": "nobody", "directory": "/run/private"}, PERMISSION, "user nobody cannot enter directory"),
    ("/run/up", {}, PERMISSION, "user root cannot run program /run/up"),
    ("sleep 1000 &", {}, CONFIGURED, "runs without a shell"),
    ("sleep 1000", {"secrets": "command"}, CONFIGURED, "command cannot be a secret")])
def test_what_cannot_start_is_named(h, command, params, status, reason):
    (h.run / "private").mkdir(0o700)
    for action in ("validate-all", "start"):
        answer = h.call(action, command, **params)
        assert answer.status == status and reason in answer.err, answer
    assert (h.remains(), h.call("monitor", command, **params).status) == ([], NOT_RUNNING)
    h.must("stop", command, **params)


@pytest.mark.parametrize("text, reason", [("sleep 1000", "needs a #! line"), ("#!/no-such", "the interpreter of")])
def test_a_script_is_not_passed_to_a_shell(h, text, reason):
    program = h.script("")
    program.write_text(text + "\n")
    answer = h.call("start", program)
    assert answer.status == INSTALLED and reason in answer.err, answer


@pytest.mark.parametrize("text, reason, output", [
    ("seq 30; printf 'no config' >&2; exit 3", "exited with status 3: no config",
     [*map(str, range(21, 31)), "no config"]),
    ("echo finished", "exited with status 0; it must keep running until it is stopped", ["finished"]),
    ("echo private; kill -SEGV $$", "was killed by signal 11 (Segmentation fault)", ["private"])])
def test_any_exit_is_a_failure_with_the_last_lines(h, text, reason, output):
    expected = (f"ocf-exit-reason:the program {reason}\n", output)
    at_once = h.call("start", h.script(text))
    assert (at_once.status, at_once.err, at_once.out.splitlines()) == (GENERIC, *expected)
    h.must("start", h.script(f"{UNTIL_TOLD}\n{text}"))
    (h.run / "go").touch()
    later = h.failure()
    assert (later.status, later.err, later.out.splitlines()) == (NOT_RUNNING, *expected)


def test_a_program_that_forks_fails_and_is_stopped(h):
    answer = h.call("start", h.script("setsid sleep 1000 </dev/null >/dev/null 2>&1 &"))
    assert answer.status == GENERIC and "run it in the foreground" in answer.err, answer
    assert h.call("monitor").status == GENERIC and h.pids("-x", "sleep")
    h.must("stop")
    assert h.remains() == []


def test_a_start_ends_the_children_of_a_crashed_program(h):
    program = h.script("sleep 1000 & wait")
    h.must("start", program)
    old, = h.pids("-x", "sleep")
    h.inside("kill", "-9", *h.pids("-x", "program"))
    assert h.failure().status == GENERIC
    h.must("start", program)
    new, = h.pids("-x", "sleep")
    assert new != old


@pytest.mark.parametrize("frozen", [False, True])
def test_a_stop_lets_the_program_clean_up(h, frozen):
    h.listen()
    h.must("start", h.script("trap 'sleep 0.3 && echo saved; exit 0' TERM; (setsid sleep 1000 &); sleep 1000 & wait"))
    if frozen:
        h.inside("kill", "-STOP", *h.remains())
    h.must("stop", timeout=3600)
    assert h.remains() == []
    assert h.journal_until("troupe: the program exited with status 0")[0] == "saved"


@pytest.mark.parametrize("text", [f"exec {STUBBORN}", f"setsid {STUBBORN} & wait"], ids=["program", "child"])
def test_sigkill_comes_before_the_timeout(h, text):
    h.must("start", h.script(text))
    wait_for("it ignores SIGTERM", lambda: h.pids("-fx", "sleep 1001"))
    began = time.monotonic()
    h.must("stop", timeout=8)
    assert 4 <= time.monotonic() - began < 8 and h.remains() == []


def test_a_killed_supervisor_is_a_failure(h):
    h.must("start", h.script("sleep 1000 & wait"))
    h.inside("kill", "-9", *h.pids("-x", "troupe-command"))
    assert h.failure().status == GENERIC
    h.must("stop")
    assert h.remains() == []


def test_a_reused_pid_is_neither_monitored_nor_signalled(h):
    h.must("start", "sleep 1000")
    pid, = h.pids("-x", "sleep")
    h.inside("kill", "-9", pid)
    wait_for("it is gone", lambda: not h.remains())
    h.inside("sh", "-c", f"echo {int(pid) - 1} >/proc/sys/kernel/ns_last_pid; sleep 1000 >/dev/null 2>&1 &")
    wait_for("another process has its PID", lambda: h.pids("-x", "sleep") == [pid])
    assert h.call("monitor").status == NOT_RUNNING
    h.must("stop")
    assert h.pids("-x", "sleep") == [pid]


def test_a_copy_is_reported_and_left_alone(h):
    program = h.script("sleep 1000")
    h.must("start", f"{program} -q mail")
    h.inside("sh", "-c", f"{program} -q news >/dev/null 2>&1 &")
    h.must("validate-all", f"{program} -q mail")
    h.must("stop")
    copy = h.inside("sh", "-c", f"cd {h.folder}; ./program -q mail >/dev/null 2>&1 & echo $!").out.strip()
    wait_for("the copy runs", lambda: copy in h.pids("-x", "program"))
    answer = h.call("validate-all", f"{program} -q mail")
    assert answer.status == GENERIC and f"outside the cluster, as process {copy};" in answer.err, answer
    h.must("validate-all", f"{program} -q mail", user="nobody")
    assert h.call("monitor", f"{program} -q mail").status == NOT_RUNNING
    h.must("stop", f"{program} -q mail")
    assert copy in h.pids("-x", "program")


def test_secrets_are_masked_and_not_in_the_process_list(h):
    h.listen()
    program = h.script('echo "$LEVEL $KEY"; echo "$PEM"; printf "%16380s%s and more\\n" x "$KEY"\n'
                       f'printf tiger-; sleep 0.1; echo lily; {UNTIL_TOLD}; exit 1')
    h.must("start", program, env_KEY="tiger-lily", env_PEM="first-half\nsecond-half", env_LEVEL="debug",
           secrets="env_KEY env_PEM")
    assert "tiger" not in h.inside("ps", "-eww", "-o", "args").out
    (h.run / "go").touch()
    assert [line.strip() for line in h.journal_until("troupe: the program exited with status 1")[:-1]] == [
        "debug (secret)", "(secret)", "(secret)", "x(secret)", "(secret)"]
    shown = repr(h.failure()) + "".join(path.read_text() for path in (h.run / "troupe/commands").iterdir())
    assert "debug (secret)" in shown and "tig" not in shown and "half" not in shown


def test_a_flood_is_limited(h):
    h.listen()
    h.must("start", h.script(f"seq 300000; head -c 200000000 /dev/zero; echo; touch /run/written; {UNTIL_TOLD}\n"
                             "echo the cause; exit 2"))
    wait_for("all is written", (h.run / "written").exists)
    supervisor, = h.pids("-x", "troupe-command")
    assert int(h.inside("grep", "VmHWM", f"/proc/{supervisor}/status").out.split()[1]) < 100_000  # kB
    (h.run / "go").touch()
    assert h.failure().out.endswith("the cause\n")
    lines = h.journal_until("troupe: the program exited with status 2")
    assert lines[:10000] == [*map(str, range(1, 10001))] and lines[10000].endswith("were dropped")
    assert sum(path.stat().st_size for path in (h.run / "troupe/commands").iterdir()) < 4096


def test_an_endless_flood_does_not_delay_a_stop(h):
    h.must("start", "yes")
    h.must("stop", timeout=3600)
    assert h.remains() == []


def test_a_journal_that_hangs_does_not_block_the_program(h):
    h.listen(read=False)
    h.must("start", h.script("seq 100000; touch /run/written; sleep 1000"))
    wait_for("all is written", (h.run / "written").exists)
    h.must("stop", timeout=3600)
    assert h.remains() == []


def test_a_journal_that_appears_later_gets_the_output(h):
    h.must("start", h.script(f"echo early; {UNTIL_TOLD}; echo late; sleep 1000"))
    h.listen()
    (h.run / "go").touch()
    assert h.journal_until("late") == ["troupe: 1 lines of output were dropped", "late"]


def test_nothing_starts_without_a_record(h):
    assert h.inside("sh", "-ec", "mkdir /run/troupe; mount -t tmpfs -o size=4k tmpfs /run/troupe; "
                                 "echo full >/run/troupe/file").status == 0
    answer = h.call("start", "touch /run/started")
    assert answer.status == GENERIC and "No space left" in answer.err, answer
    assert not (h.run / "started").exists()
    h.must("stop")


def test_without_root_only_the_own_user_is_possible(h):
    caller = ["setpriv", f"--reuid={NOBODY.pw_uid}", f"--regid={NOBODY.pw_gid}", "--clear-groups"]
    answer = h.call("start", "sleep 1000", user="root", caller=caller)
    assert answer.status == PERMISSION and "the daemon is not root" in answer.err, answer
    for user in (None, "nobody", NOBODY.pw_uid):
        h.must("start", "sleep 1000", user=user, caller=caller)
        assert h.pids("-u", "nobody", "-x", "sleep")
        h.must("stop", caller=caller)
        assert h.remains() == []
