"""Messages and the manual use the standard terms of the field, which are the ones that users search for."""
import re
import subprocess

import pytest

from project import SOURCE, TROUPE

# Pattern: what to write instead.
AVOID = {
    r"prove[ds]? (?:no )?dea(?:d|th)|proofs? of (?:its )?death|taken for dead": "fenced, fencing",
    r"(?:your|operator's) word|vouch(?:es|ed)?": "confirm, confirmation",
    r"no leader is (?:heard|known)|nobody leads|majority is here": "no quorum",
    r"(?:leaves?|stops?|ends?|ended)(?: the cluster)? in order(?! of| to)": "gracefully",
    r"what (?:runs|ran) (?:there|here)": "its resources",
    r"management boards?": "BMC",
    r"calendars": "clocks",
    r"mend(?:s|ed)?": "fix",
    r"anew": "again",
    r"in force": "active",
    r"borne|bears": "tolerated, tolerates",
    r"folders?": "directory",
    r"web hooks?": "webhook",
    r"all the same": "anyway",
    r"for good": "permanently",
    r"in the place of": "instead of",
    r"whoever": "the noun",
}
ANY_AVOIDED = re.compile(rf"\b(?:{'|'.join(AVOID)})\b", re.IGNORECASE)
SEARCH_TERMS = ("quorum", "quorate", "failover", "failback", "switchover", "split brain", "stonith", "unclean", "bmc",
                "online", "offline", "drain", "dry run", "fail count", "graceful", "rolling upgrade", "live migration",
                "backup", "restore", "encrypt", "qdevice", "webhook", "health check", "affinity", "troubleshoot")
PROGRAMS = ("actors", "agents", "conf", "messages", "transport", "tools")
PAGES = ("README.md", "docs/**/*.md", "conf/examples/*", "conf/systemd/*", "conf/prometheus/*", "debian/control")
NOT_FOR_USERS = re.compile(r"\.test\.cpp$|/testing/|^tools/sim/(?!main|storms/)")
# Text that released versions store or print as JSON values.
RELEASED = ("messages/migrate/", "tools/migrate/old_history.cpp", "messages/command/outcome.cpp")
LITERAL = r'"(?:[^"\\\n]|\\.)*"'
# Comments, character literals and assertions are matched only to skip them.
TOKEN = re.compile(rf"""//[^\n]*|'(?:[^'\\\n]|\\.)'|TROUPE_ASSERT\(.*?"\);|((?:{LITERAL}\s*)+)""", re.DOTALL)


def messages_in(source):
    """Yields (line, text) for each C++ string of several words. Adjacent literals are joined."""
    for token in TOKEN.finditer(source):
        text = "".join(piece[1:-1] for piece in re.findall(LITERAL, token[1] or "")).replace("\\n", " ")
        if " " in text:
            yield source.count("\n", 0, token.start()) + 1, text


def faults_in(text):
    """Text in backticks is exempt, because released names do not change."""
    prose = re.sub(r"`[^`]*`", "`", text)
    if not ANY_AVOIDED.search(prose):  # much faster than one search for each pattern
        return []
    return [f"'{found[0]}' (write: {better})" for pattern, better in AVOID.items()
            if (found := re.search(rf"\b(?:{pattern})\b", prose, re.IGNORECASE))]


def help_of(*words):
    return subprocess.run([TROUPE, *words, "--help"], capture_output=True, text=True, check=True).stdout


@pytest.fixture(scope="module")
def command_help():
    return {name: help_of(name) for name in re.findall(r"(?m)^  ([a-z][a-z-]+)  ", help_of("--all"))}


def test_the_rule_reads_split_strings_and_skips_comments():
    source = '// "try anew"\nsay("n1 is proved "\n    "dead", "folder", "set `folder` first");'
    assert [(line, len(faults_in(text))) for line, text in messages_in(source)] == [(2, 1), (3, 0)]


def test_messages_use_standard_terms():
    names = [str(path.relative_to(SOURCE)) for top in PROGRAMS for path in sorted((SOURCE / top).rglob("*.[ch]pp"))]
    found = [f"{name}:{line}: {fault}" for name in names
             if not (NOT_FOR_USERS.search(name) or name.startswith(RELEASED))
             for line, text in messages_in((SOURCE / name).read_text()) for fault in faults_in(text)]
    assert not found, "\n".join(found)


def test_pages_use_standard_terms():
    found = [f"{path.relative_to(SOURCE)}:{line}: {fault}" for pattern in PAGES for path in sorted(SOURCE.glob(pattern))
             for line, text in enumerate(path.read_text().splitlines(), 1) for fault in faults_in(text)]
    assert not found, "\n".join(found)


def test_help_groups_the_commands_and_fits_a_terminal():
    text = help_of("--all")
    groups = dict(re.findall(r"(?m)^(\S.*):\n((?:  .*\n)+)", text))
    assert "Subcommands" not in groups
    assert "  standby " in groups["Manage nodes"] and "  move " in groups["Manage resources"]
    assert [line for line in text.splitlines() if len(line) > 80] == []


def test_short_help_has_the_everyday_commands():
    short, whole = help_of(), help_of("--all")
    listed, all_listed = (re.findall(r"(?m)^  ([a-z][a-z-]+)\s", text) for text in (short, whole))
    assert len(short.splitlines()) <= 40 and max(map(len, short.splitlines())) <= 80
    assert {"status", "standby", "resource"} <= set(listed) < set(all_listed) and "actors" not in listed
    assert f"`troupe help --all` lists all {len(all_listed)} commands" in short
    for words in (["manual"], ["completion", "bash"], ["completion", "zsh"], ["completion", "fish"]):
        text = subprocess.check_output([TROUPE, *words], text=True).replace("\\-", "-")
        assert [name for name in all_listed if name not in text] == [], words


def test_operator_requests_have_one_name(command_help):
    """The code and the released JSON call them directives."""
    pages = [SOURCE / "README.md", *SOURCE.glob("docs/guide/*.md"), *SOURCE.glob("docs/recipes/*.md")]
    texts = command_help | {path.name: re.sub("`[^`]*`", "", path.read_text()) for path in pages}
    assert [name for name, text in texts.items() if "directive" in text.lower()] == []


def test_every_command_has_an_example(command_help):
    assert "status" in command_help
    assert [name for name, text in command_help.items() if not re.search(f"Examples:\n  .*troupe {name}", text)] == []


def test_help_contains_the_terms_that_users_search_for(command_help):
    text = " ".join((help_of("--all") + "".join(command_help.values())).lower().split())
    assert [term for term in SEARCH_TERMS if term not in text] == []
