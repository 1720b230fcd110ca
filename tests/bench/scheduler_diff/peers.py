"""How the two programs are run on one CIB."""
import os
import shutil
import subprocess
import tempfile

from . import reports

SECONDS = 5


PEER = shutil.which("crm_simulate") or shutil.which("crm_simulate", path="/usr/sbin:/usr/local/sbin")
RULES = "2.1"
ACTIONS_ONLY = False  # the peer does not carry its plan out, which is nine tenths of its time for a large cluster


def use(program):
    """Another crm_simulate, or the one that is here; and the rules of its version."""
    global PEER, RULES
    PEER = program or PEER
    if PEER is not None:
        version = _run([PEER, "--version"])[1].partition("Pacemaker ")[2].split("-")[0].split()
        RULES = "3.0" if version and [int(n) for n in version[0].split(".")] > [2, 1, 5] else "2.1"
    return PEER


def _run(command):
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=SECONDS,
                              env={**os.environ, "LC_ALL": "C", "TZ": "UTC"}, check=False)
    except subprocess.TimeoutExpired:
        return None, "took too long"
    return done.returncode, done.stdout if done.returncode == 0 else done.stderr


def compare(cib, ours):
    """-> (None, why the peer refuses it) or (lines of difference, "")."""
    with tempfile.NamedTemporaryFile("w", suffix=".xml") as f:
        f.write(cib)
        f.flush()
        code, theirs = _run([PEER, "-R" if ACTIONS_ONLY else "-S", "-x", f.name])
        if code != 0:
            return None, theirs.strip()
        code, mine = _run([ours, "--cib", f.name, "--rules", RULES])
        if code != 0:
            return [f"+ exit status {code}: {mine.strip()[:200]}"], ""
    if ACTIONS_ONLY:
        mine = mine.partition("Revised Cluster Status:")[0]
    return reports.differences(theirs, mine), ""
