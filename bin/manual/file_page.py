#!/usr/bin/env python3
"""The manual page of a configuration file: its example, whose comments explain the keys.

Usage: file_page.py EXAMPLE VERSION. The page goes to standard output."""
import pathlib
import sys


def roff(line: str) -> str:
    line = line.replace("\\", "\\e").replace("-", "\\-")
    return "\\&" + line if line[:1] in (".", "'") else line


def main(example: pathlib.Path, version: str) -> None:
    name = example.name
    print(f'.TH "{name.upper()}" 5 "" "Troupe {version}" "File formats"')
    print(f".SH NAME\n{roff(name)} \\- configuration of a Troupe {example.stem}")
    print(".SH DESCRIPTION\nThe file format is TOML 1.0. The comments in the example below explain the keys.")
    print("docs/reference/node-toml.md in the package documentation lists all keys with their defaults and ranges.")
    print(f".PP\n.B troupe check\n.I {roff(name)}\nvalidates the file.")
    print(".SH EXAMPLE\n.nf\n" + "\n".join(map(roff, example.read_text().splitlines())) + "\n.fi")
    print(".SH SEE ALSO\n.BR troupe (1),\n.BR trouped (8)")


main(pathlib.Path(sys.argv[1]), sys.argv[2])
