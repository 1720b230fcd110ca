"""Links into the manual lead to an existing file and heading, and the index lists every page."""
import os
import re
import subprocess

import pytest

from project import SOURCE

README, DOCS = SOURCE / "README.md", SOURCE / "docs"
PAGES = [README, *sorted(DOCS.rglob("*.md"))]
INDEX = DOCS / "README.md"
# A path from the root of the source. A name in capitals is the form of a page without its directory.
LINK_IN_SOURCE = r"\b(?:docs/[\w/-]+|(?!README)[A-Z_]{2,})\.md(?:#[\w-]+)?"
SOURCE_DIRECTORIES = ("actors", "agents", "bin", "conf", "debian", "messages", "packaging", "tests", "tools",
                      "transport")


def prose(page):
    return re.sub(r"^```.*?^```", "", page.read_text(), flags=re.M | re.S)


def anchors(page):
    headings = re.findall(r"^#+ (.+)$", prose(page), flags=re.M)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def links(page):
    return [link for link in re.findall(r"\]\(([^)\s]+)\)", prose(page)) if "://" not in link]


def exists(link, page):
    name, _, anchor = link.partition("#")
    target = page.parent / name if name else page
    return target.exists() and (not anchor or anchor in anchors(target))


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(SOURCE)))
def test_links_of_a_page(page):
    assert [link for link in links(page) if not exists(link, page)] == []


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(SOURCE)))
def test_source_paths_of_a_page(page):
    paths = re.findall(rf"`((?:{'|'.join(SOURCE_DIRECTORIES)})/[a-z0-9_./-]+)[` ]", prose(page))
    assert [p for p in paths if not any(os.path.exists(f"{SOURCE}/{p}{end}") for end in ("", ".hpp", ".cpp"))] == []


def test_links_in_alert_rules_examples_and_source():
    found = {(str(path.relative_to(SOURCE)), link)
             for directory in SOURCE_DIRECTORIES for path in (SOURCE / directory).rglob("*")
             if path.is_file() and path.suffix != ".pyc"
             for link in re.findall(LINK_IN_SOURCE, path.read_text(errors="replace"))}
    assert "conf/prometheus/troupe.rules.yml" in dict(found)
    assert sorted((name, link) for name, link in found if not exists(link, README)) == []


def test_the_index_lists_every_page():
    listed = {(DOCS / link.partition("#")[0]).resolve() for link in links(INDEX)}
    assert set(DOCS.rglob("*.md")) - listed - {INDEX} == set()
    assert "docs/README.md" in links(README)


def test_the_packaged_manual_has_no_internals_and_no_dead_link(tmp_path):
    subprocess.run([SOURCE / "packaging/install-manual", tmp_path], check=True)
    (tmp_path / "examples").symlink_to(SOURCE / "conf/examples")  # as dh_installexamples does
    pages = sorted(tmp_path.rglob("*.md"))
    assert {page.relative_to(tmp_path) for page in pages} == \
        {page.relative_to(SOURCE) for page in PAGES if page.parent.name != "internals"}
    assert [(page.name, link) for page in pages for link in links(page) if not exists(link, page)] == []
    assert "](../../examples/gfs2.toml)" in (tmp_path / "docs/recipes/gfs2.md").read_text()
    runbooks = re.findall(r'/usr/share/doc/troupe/(.*)"', (SOURCE / "conf/prometheus/troupe.rules.yml").read_text())
    assert runbooks and [link for link in runbooks if not exists(link, tmp_path / "README.md")] == []


def test_figures_of_the_readme_are_those_of_the_linked_section():
    sections = {heading.lower().replace(" ", "-"): text for heading, text in
                re.findall(r"(?ms)^## (.*?)\n(.*?)(?=^## |\Z)", (SOURCE / "docs/internals/FIGURES.md").read_text())}
    figures = re.findall(r"\[(\d[^]]*)\]\(docs/internals/FIGURES\.md#([^)]+)\)", README.read_text())
    assert figures and [figure for figure, anchor in figures if f" {figure} " not in sections[anchor]] == []
