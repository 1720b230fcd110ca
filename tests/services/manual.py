"""What docs/SERVICES.md gives to copy is what is tried: the lab has no configurations beside it."""
import pathlib
import re
import textwrap

from lab import network

PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs/SERVICES.md"


def page_blocks(page: pathlib.Path, heading: str) -> list[str]:
    """The indented blocks under a heading."""
    found = re.search(rf"^#+ {re.escape(heading)}\n(.*?)(?=^#|\Z)", page.read_text(), re.M | re.S)
    assert found, f"{page} has no heading '{heading}'"
    return [textwrap.dedent(block).strip() + "\n"
            for block in re.findall(r"^\n((?:    .*\n|\n(?=    ))+)", found[1], re.M)]


def blocks(heading: str) -> list[str]:
    """The blocks of a service recipe, with the addresses of the lab's network."""
    return [block.replace("10.0.0.", network.Switch.PREFIX) for block in page_blocks(PAGE, heading)]
