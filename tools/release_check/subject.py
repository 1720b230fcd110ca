"""Finds the tracked files that a step depends on, and computes their digest."""
import ast
import fnmatch
import hashlib
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

from .step import Step

IMPORT_ROOTS = ("tests", "tools")  # as in pytest.ini
# The start of a string that names a page or a script, or the beginning of such a name.
NAMED_PATH = re.compile(r"""["']((?:docs|packaging|tools)/[\w/-]*(?:\.\w+)?)""")


class Tree:
    """The tracked files of a checkout, with uncommitted changes. Each file is read once, when it is first needed."""

    def __init__(self, root: Path):
        self.root = root
        listing = subprocess.check_output(["git", "ls-files", "-z"], cwd=root, text=True)
        self.files = {name for name in listing.split("\0")[:-1] if os.path.lexists(root / name)}
        self._digests: dict[str, str] = {}
        self._matches: dict[str, set[str]] = {}
        self._uses: dict[str, set[str]] = {}

    def text(self, name: str) -> str:
        return (self.root / name).read_text()

    def matching(self, *patterns: str) -> set[str]:
        found: set[str] = set()
        for pattern in patterns:
            if pattern not in self._matches:
                self._matches[pattern] = set(fnmatch.filter(self.files, pattern.removeprefix("!")))
            found = found - self._matches[pattern] if pattern.startswith("!") else found | self._matches[pattern]
        return found

    def subject(self, step: Step) -> set[str]:
        """The matching files, and the modules, pages and scripts that the tests among them use."""
        found = self.matching(*step.subject)
        queue = list(found)
        while queue:
            new = self._used_by(queue.pop()) - found
            found |= new
            queue += new
        return found - self.matching(*step.unread)

    def digest(self, step: Step) -> str:
        files = [(name, self._file_digest(name)) for name in sorted(self.subject(step))]
        return hashlib.sha256(repr((step.command, [each.command for each in step.needs], files)).encode()).hexdigest()

    def _file_digest(self, name: str) -> str:
        if name not in self._digests:
            path = self.root / name
            content = bytes(path.readlink()) if path.is_symlink() else path.read_bytes()
            self._digests[name] = f"{path.lstat().st_mode & 0o100} {hashlib.sha256(content).hexdigest()}"
        return self._digests[name]

    def _used_by(self, name: str) -> set[str]:
        if name not in self._uses:
            is_python_test = name.startswith("tests/") and name.endswith(".py")
            self._uses[name] = set(self._imports(name)) & self.files if is_python_test else set()
            if is_python_test or name.endswith(".test.cpp"):
                self._uses[name] |= self.matching(*(f"{path}*" for path in NAMED_PATH.findall(self.text(name))))
        return self._uses[name]

    def _imports(self, name: str) -> Iterator[str]:
        """Each file that an import could mean."""
        for node in ast.walk(ast.parse(self.text(name), name)):
            if isinstance(node, ast.Import):
                modules = [alias.name for alias in node.names]
            elif isinstance(node, ast.ImportFrom):
                modules = [node.module or "", *(f"{node.module or ''}.{alias.name}" for alias in node.names)]
            else:
                continue
            for root in (*map(Path, IMPORT_ROOTS), *Path(name).parents):
                for module in modules:
                    path = Path(root, *module.split("."))
                    yield from (f"{path}.py", f"{path}/__init__.py")
