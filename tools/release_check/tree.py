"""The tracked files and the commit of a checkout."""
import fnmatch
import subprocess
from pathlib import Path


class Tree:
    def __init__(self, root: Path):
        self.root = root
        self.files = {name for name in self._git("ls-files", "-z").split("\0")[:-1] if (root / name).exists()}

    def text(self, name: str) -> str:
        return (self.root / name).read_text()

    def matching(self, *patterns: str) -> set[str]:
        """In a pattern, * also matches a slash."""
        return {name for pattern in patterns for name in fnmatch.filter(self.files, pattern)}

    def commit(self) -> str:
        """The current commit, with `-dirty` if a tracked file has changed."""
        return self._git("describe", "--always", "--dirty", "--abbrev=8", "--exclude=*").strip()

    def _git(self, *arguments: str) -> str:
        return subprocess.check_output(["git", *arguments], cwd=self.root, text=True)
