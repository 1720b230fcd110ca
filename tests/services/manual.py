"""Reads configurations from the manual, so that the tests run what users copy."""
import pathlib
import re
import textwrap

from lab import network

RECIPES = pathlib.Path(__file__).resolve().parents[2] / "docs/recipes"


def page_blocks(page: pathlib.Path, heading: str) -> list[str]:
    """The indented blocks under a heading."""
    found = re.search(rf"^#+ {re.escape(heading)}\n(.*?)(?=^#|\Z)", page.read_text(), re.M | re.S)
    assert found, f"{page} has no heading '{heading}'"
    return [textwrap.dedent(block).strip() + "\n"
            for block in re.findall(r"^\n((?:    .*\n|\n(?=    ))+)", found[1], re.M)]


def blocks(recipe: str, heading: str = "Set up") -> list[str]:
    """The blocks of a page in docs/recipes, with the addresses of the lab's network."""
    return [block.replace("10.0.0.", network.Switch.PREFIX)
            for block in page_blocks(RECIPES / f"{recipe}.md", heading)]


def join_command(block: str, printed: str) -> str:
    """A block with `troupe join TOKEN`, and the token that `setup` or `token create` has printed."""
    token = re.search(r"troupe1_\S+", printed)
    assert token, printed
    return block.replace("TOKEN", token[0])
