"""The JSON Schema, cluster.toml(5) and the pages of docs/reference that are generated from the code."""
import json
import shutil
import subprocess
import tomllib

import jsonschema
import pytest

from project import SOURCE, TROUPE

EXAMPLES = sorted(path for path in (SOURCE / "conf/examples").glob("*.toml") if path.name != "node.toml")
RESOURCE = '\n[resource.extra]\nagent = "ocf:heartbeat:Dummy"\n'


@pytest.fixture(scope="module")
def schema():
    printed = json.loads(subprocess.check_output([TROUPE, "schema"]))
    jsonschema.Draft7Validator.check_schema(printed)
    return printed


def test_the_schema_accepts_all_examples(schema):
    assert len(EXAMPLES) >= 10
    for path in EXAMPLES:
        jsonschema.validate(tomllib.loads(path.read_text()), schema)


@pytest.mark.parametrize("valid, text", [
    (True, 'monitor = [{ interval = "1s" }, { interval = "2s", on-fail = "fence" }]'),
    (True, 'params = { a = 1, b = true, "c.d" = "", e = { secret = "s" } }'),
    (True, 'migrate.timeout = "90s"\nstickiness = "-infinity"'),
    (True, '[[location]]\nresource = "extra"\nwhere = "anywhere"\nscore = { attribute = "#health-disk" }'),
    (True, '[resource.a]\nagent = "troupe:address"\nparams.ip = "192.0.2.1"\ntrack = { interface = "eth1" }'),
    (False, '[resource.a]\nagent = "troupe:adress"'),
    (False, 'track = { tcp = "a:1", fall = 0 }'),
    (False, 'target-role = "stopped"'),
    (False, 'monitor = { timeout = "1s" }'),
    (True, 'monitor = []'),
    (False, 'start.timeout = "10"'),
    (False, 'stop.on-fail = "restart"'),
    (False, 'clone.max = 129'),
    (False, 'params.a = 1.5'),
    (False, '[group."a b"]\nmembers = ["extra"]'),
    (False, '[group.g]\nmembers = ["extra"]\nclone.numbered = true'),
    (False, '[[order]]\nfirst = { start = "vip", stop = "vip" }\nthen = "extra"'),
    (False, '[resorce.a]')])
def test_the_schema_agrees_with_check(schema, tmp_path, valid, text):
    path = tmp_path / "cluster.toml"
    path.write_text((SOURCE / "conf/examples/cluster.toml").read_text() + RESOURCE + text)
    assert jsonschema.Draft7Validator(schema).is_valid(tomllib.loads(path.read_text())) == valid
    assert subprocess.run([TROUPE, "check", "--no-agents", path]).returncode == (0 if valid else 1)


def test_the_man_page_has_every_key_and_renders_without_warnings(schema):
    source = subprocess.check_output([TROUPE, "schema", "--format", "man"], text=True)
    page = subprocess.run(["groff", "-man", "-ww", "-Tascii", "-P-cbou"], input=source, capture_output=True, text=True)
    assert (page.returncode, page.stderr) == (0, "")
    for name, section in schema["properties"].items():
        text = page.stdout.replace("[[", "[").split(f"\n[{name}")[1].split("\n[")[0]
        entries = {paragraph.split()[0].split(".")[0] for paragraph in text.strip().split("\n\n") if paragraph}
        keys = (section.get("items") or section["additionalProperties"] or section)["properties"]
        assert set(keys) <= entries


def update_reference(*options):
    return subprocess.run([SOURCE / "tools/dev/update-reference", "--troupe", TROUPE, *options],
                          capture_output=True, text=True)


def test_the_generated_reference_is_current():
    done = update_reference("--check")
    assert (done.returncode, done.stderr) == (0, "")


def test_a_missing_entry_is_found_in_each_page(tmp_path):
    entries = {"cluster-toml.md": "| `tolerate` |", "node-toml.md": "| `agent-umask` |", "events.md": "| `node_lost` |",
               "commands.md": "Usage: troupe status", "findings.md": "| `no-quorum` |", "metrics.md": "| `troupe_up` |"}
    pages = shutil.copytree(SOURCE / "docs/reference", tmp_path / "reference")
    for name, entry in entries.items():
        (pages / name).write_text((pages / name).read_text().replace(entry, ""))

    def stale(*options):
        done = update_reference("--pages", pages, *options)
        assert done.returncode == 1
        return {name for name in entries if name in done.stderr}

    assert stale("--check") == set(entries)
    assert stale() == stale("--check") == {"node-toml.md"}  # its descriptions are not in the code
    events = pages / "events.md"
    events.write_text(events.read_text().replace("| `stuck` |", ""))
    assert "events.md" in stale()
