"""A change prints what it changes and the warnings that it causes (docs/reference/changes.md#what-a-change-prints)."""
import os
import pty
import re
import subprocess

import pytest

from catalog import add, agents_of, form, ok, runs_on
from project import TROUPE
from real_nodes import DEADLINE


def without_numbers(text):
    return re.sub(r"\b\d+\b", "N", text)


def declined_on_terminal(c, *words):
    keyboard, terminal = pty.openpty()
    try:
        os.write(keyboard, b"no\n")
        subprocess.run([TROUPE, *words, "--socket", c["n1"].control], stdin=terminal, stdout=terminal, stderr=terminal,
                       timeout=DEADLINE, check=False)
        os.write(terminal, b"END")
        shown = b""
        while not shown.endswith(b"END"):
            shown += os.read(keyboard, 65536)
        return shown.decode()
    finally:
        os.close(keyboard)
        os.close(terminal)


def test_a_change_prints_a_few_lines_and_only_its_own_warnings(c):
    form(c)
    first = add(c, "app")
    assert without_numbers(first.out) == ("Changes\n  + resource app\nPlanned: start app on n1\n"
                                          "applied: version N of the configuration is now active (previous: N)\n")
    assert first.err == ""  # `init` has warned that there is no fencing
    ok(c, "wait")
    for option in ("--dry-run", "--verbose"):
        whole = add(c, "site", option)
        assert "[resource.site]" in whole.out and "probe site on n3" in whole.out and "NO FENCING" in whole.err, whole
    ok(c, "wait")
    assert runs_on(c, "site")

    asked = declined_on_terminal(c, "set", "resource.app.params.port", "2")
    assert re.search(r"params.port: 1 -> 2\s+Planned steps\s+1  stop app on n1.*\s+2  start app on n1", asked), asked
    assert "Type yes" in asked and "NO FENCING" not in asked, asked

    caused = ok(c, "device", "add", "strip", "fence_strip", "ip=x", "--target=n1=1", "--secret", "password=pdu")
    assert "node.n2: no fence device" in caused.err and "Secret pdu is not set" in caused.err, caused
    later = ok(c, "set", "resource.site.priority", "2", "--json")
    assert later.err == "" and "node.n2" in [each["key"] for each in later.json["diagnostics"]], later
    assert "NO FENCING" in ok(c, "device", "remove", "strip").err

    path = c.folder / "next.toml"
    path.write_text(ok(c, "config").out.replace('"20s"', '"21s"'))
    applied = ok(c, "apply", path)
    assert "tolerate: 20s -> 21s" in applied.out and applied.err == "", applied

    ok(c, "standby", "n3", "--expires", "1h")
    for words in (["status"], ["why", "n3"], ["why", "app"], ["history"], ["history", "--versions"], ["config"]):
        text = c["n1"].troupe(*words).out
        assert re.search(r":\d\dZ", text) and not re.search(rf":\d\d\.\d|\({os.getuid()}\)", text), text
    entry = [each for each in ok(c, "history", "--json").json if each["user"]][-1]
    assert re.search(r":\d\d\.\d{3}Z$", entry["at"]) and entry["user"].endswith(f" ({os.getuid()})"), entry


@pytest.mark.slow
def test_problems_of_other_resources_are_not_repeated(c):
    form(c)
    add(c, "app")
    ok(c, "resource", "add", "far", "ocf:test:absent", "--no-agents", "--stopped")
    ok(c, "constraint", "add", "order", "far", "app")
    add(c, "site")
    changed = ok(c, "set", "resource.site.priority", "2")
    assert not re.search(r"\bapp\b|far|absent", changed.out + changed.err), changed
    whole = ok(c, "set", "resource.site.priority", "3", "--verbose")
    assert "absent" in whole.err and "app" in whole.out, whole
    assert "absent" in ok(c, "set", "resource.far.priority", "2").err


@pytest.mark.slow
def test_common_options_do_what_they_say(c):
    form(c)
    add(c, "app", "--settle")
    assert "Planned steps" not in ok(c, "stop", "app", "--settle").out
    for words in (["start", "app"], ["restart", "app"], ["switchover", "app", "n2"], ["standby", "n2", "n3"]):
        shown = ok(c, *words, "--verbose", "--settle").out
        assert shown.count("Planned steps") == 1 and "start app on" in shown, (words, shown)
    assert "No resource will be" in ok(c, "unstandby", "n2", "n3", "--verbose", "--settle").out

    gate = c.folder / "gate"
    (agents_of(c["n3"]) / "start.sh").write_text(f"until [ -e {gate} ]; do sleep 0.05; done")
    begun = ok(c, "switchover", "app", "n3", "--no-settle", "--json").json
    assert (begun["result"], begun["changed"]) == ("running", True)
    gate.touch()
    ok(c, "operation", "wait", begun["operation"], "--settle")
    assert runs_on(c, "app") == ["n3"]

    begun = ok(c, "node", "remove", "n3", "--no-settle", "--reason", "sold", "--json").json
    ok(c, "operation", "wait", begun["operation"])
    ok(c, "backup", c.folder / "saved")
    ok(c, "set", "resource.app.priority", "2")
    ok(c, "restore", c.folder / "saved", "--reason", "wrong priority")
    history = ok(c, "history", "--requests").out
    assert "sold" in history and "wrong priority" in history, history


@pytest.mark.slow
def test_leave_records_its_reason(c):
    form(c)
    assert c["n3"].troupe("leave", "--reason", "new disk", "--settle").status == 0
    assert "new disk" in ok(c, "history", "--requests").out
