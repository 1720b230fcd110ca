"""`troupe import-cib` on the shared cases of a peer, where they lie beside the project.

Two claims are tested on each case without failed history:
  what it writes passes `troupe check`;
  `simulate --config WRITTEN --status CIB` decides the same as `simulate --cib CIB`, unless the file says at its head that
  something is handled otherwise. Such cases are counted apart, by what cluster.toml cannot say.
With -rP, pytest prints the verdict of each case.
"""
import collections
import json
import pathlib
import subprocess
import tempfile
import xml.etree.ElementTree as ET

import pytest

from project import SCHEDULER_CASES, TROUPE

FINE = {"0", "7", "8"}  # of a probe: what it found is no failure
PLACED = "# note: fence device: "  # only a simulation gives devices a place, and counts them where services are spread
# These matter to a running cluster, and to no decision that is compared here.
BEYOND = {"no fence device", "two nodes", "transient attribute", "booth", "check", "service", "init script",
          "default timeout", "monitor timeout", "probe timeout", "dc-deadtime", "start-failure-is-fatal",
          "fencing defaults"}


def failed(path):
    """Does its status tell of a failure? What becomes of those depends on what cluster.toml says otherwise."""
    for e in ET.parse(path).getroot().iter():
        if e.tag == "nvpair" and e.get("name", "").startswith("fail-count-"):
            return True
        if e.tag != "lrm_rsc_op":
            continue
        rc = e.get("rc-code") or e.get("rc_code")
        key = (e.get("transition-key") or "").split(":")
        expected = key[2] if len(key) > 3 else rc
        probe = e.get("operation") == "monitor" and e.get("interval", "0") == "0"
        if rc not in (None, expected) and not (probe and rc in FINE) and e.get("op-status") != "-1":
            return True
    return False


def run(*command):
    done = subprocess.run([str(c) for c in command], capture_output=True, text=True, timeout=60, errors="replace")
    return done.returncode, done.stdout, done.stderr


def decided(text):
    """What matters of a simulation: who is fenced, what is done, where everything is in the end."""
    j = json.loads(text)
    return {"fencing": sorted((f["node"], f["kind"]) for f in j.get("fencing") or []),
            "decisions": sorted((d["what"], d["resource"], d.get("from", ""), d.get("to", ""), d["from_role"], d["to_role"],
                                 d["blocked"]) for d in j["decisions"]),
            "placement": sorted((p["resource"], p["node"], p["role"]) for p in j.get("placement") or [])}


def differences(a, b):
    return [f"{part}: {sign} {x}" for part in a for sign, these, those in (("-", a, b), ("+", b, a))
            for x in these[part] if x not in those[part]]


Verdict = collections.namedtuple("Verdict", "name kind features told")


def judge(troupe, path):
    name = path.stem
    if failed(path):
        return Verdict(name, "failed history", [], [])
    with tempfile.TemporaryDirectory() as folder:
        good, everything = pathlib.Path(folder) / "good.toml", pathlib.Path(folder) / "all.toml"
        rc, _, err = run(troupe, "import-cib", path, "-o", good)
        if rc != 0:
            return Verdict(name, "refused", [], [err.strip()])
        rc, out, _ = run(troupe, "check", "--no-agents", good)
        if rc != 0:
            return Verdict(name, "check fails", [], out.strip().splitlines()[:5])
        run(troupe, "import-cib", path, "--all", "-o", everything)
        features = sorted({line.split(":")[1].strip() for line in everything.read_text().splitlines()
                           if line.startswith(("# differs: ", PLACED))} - BEYOND)
        rc, ours, err = run(troupe, "simulate", "--config", everything, "--status", path, "--json")
        if rc != 0:
            return Verdict(name, "not read back", features, [err.strip()])
        told = differences(decided(run(troupe, "simulate", "--cib", path, "--json")[1]), decided(ours))
        return Verdict(name, ("differs" if told else "same") + (", as told" if features else ""), features, told)


@pytest.mark.skipif(not SCHEDULER_CASES.is_dir(), reason="needs ../shared/scheduler-cases")
@pytest.mark.parametrize("name", sorted(p.stem for p in SCHEDULER_CASES.glob("xml/*.xml")))
@pytest.mark.slow
def test_import(name):
    verdict = judge(TROUPE, SCHEDULER_CASES / f"xml/{name}.xml")
    print(f"verdict: {verdict.kind}", *(f"not expressible: {f}" for f in verdict.features), *verdict.told[:12], sep="\n")
    assert verdict.kind not in ("refused", "check fails", "not read back", "differs")
