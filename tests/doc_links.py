"""Links into the manual lead to an existing file and heading, and an index lists every page."""
import os
import re

import pytest

from project import SOURCE

README, DOCS = SOURCE / "README.md", SOURCE / "docs"
PAGES = [README, *sorted(DOCS.rglob("*.md"))]
LINK_IN_SOURCE = r"\b(?:(?!README)[A-Z_]{2,}|services/[a-z0-9-]+)\.md(?:#[\w-]+)?"
SOURCE_DIRECTORIES = ("actors", "agents", "conf", "debian", "messages", "tests", "tools", "transport")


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


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_links_of_a_page(page):
    assert [link for link in links(page) if not exists(link, page)] == []


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_source_paths_of_a_page(page):
    paths = re.findall(rf"`((?:{'|'.join(SOURCE_DIRECTORIES)})/[a-z0-9_./-]+)[` ]", prose(page))
    assert [p for p in paths if not any(os.path.exists(f"{SOURCE}/{p}{end}") for end in ("", ".hpp", ".cpp"))] == []


def test_links_in_alert_rules_examples_and_source():
    found = {(str(path.relative_to(SOURCE)), link)
             for directory in SOURCE_DIRECTORIES for path in (SOURCE / directory).rglob("*")
             if path.is_file() and path.suffix != ".pyc"
             for link in re.findall(LINK_IN_SOURCE, path.read_text(errors="replace"))}
    assert "conf/prometheus/troupe.rules.yml" in dict(found)
    assert sorted((name, link) for name, link in found if not exists(link, DOCS / "HACKING.md")) == []


def test_readme_lists_every_page():
    assert {f"docs/{page.name}" for page in DOCS.glob("*.md")} - set(links(README)) == set()


def test_the_index_lists_every_recipe():
    recipes = {f"services/{page.name}" for page in DOCS.glob("services/*.md")}
    assert recipes and recipes - set(links(DOCS / "SERVICES.md")) == set()


def test_figures_of_the_readme_are_those_of_the_linked_section():
    sections = {heading.lower().replace(" ", "-"): text for heading, text in
                re.findall(r"(?ms)^## (.*?)\n(.*?)(?=^## |\Z)", (DOCS / "FIGURES.md").read_text())}
    figures = re.findall(r"\[(\d[^]]*)\]\(docs/FIGURES.md#([^)]+)\)", README.read_text())
    assert figures and [figure for figure, anchor in figures if f" {figure} " not in sections[anchor]] == []
