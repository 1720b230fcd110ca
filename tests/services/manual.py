"""What docs/SERVICES.md gives to copy is what is tried: the lab has no configurations beside it."""
import pathlib
import re
import textwrap

from lab import network

PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs/SERVICES.md"


def blocks(heading: str) -> list[str]:
    """The indented blocks under that heading, with the lab's network in the place of the page's."""
    found = re.search(rf"^#+ {re.escape(heading)}\n(.*?)(?=^#|\Z)", PAGE.read_text(), re.M | re.S)
    assert found, f"{PAGE} has no heading '{heading}'"
    text = found[1].replace("10.0.0.", network.Switch.PREFIX)
    return [textwrap.dedent(block).strip() + "\n" for block in re.findall(r"^\n((?:    .*\n|\n(?=    ))+)", text, re.M)]
