"""Which fields docs/reference/json.md promises, for tests that have the real thing at hand."""
import pathlib
import re

PAGE = pathlib.Path(__file__).resolve().parents[1] / "docs/reference/json.md"
OF_ALL_CHANGES = {"changed", "dry_run", "would_change"}  # docs/guide/scripting.md


def fields_under(heading, page=PAGE):
    section = re.search(rf"^#+ `?{re.escape(heading)}`?\n(.*?)(?=^#|\Z)", page.read_text(), re.MULTILINE | re.DOTALL)[1]
    return {name for first in re.findall(r"^\|(.*?)\|", section, re.MULTILINE) for name in re.findall("`(.*?)`", first)}


def assert_documented(heading, value, page=PAGE):
    assert (set(value) ^ fields_under(heading, page)) - OF_ALL_CHANGES == set(), heading
