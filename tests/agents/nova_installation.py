"""nova-evacuate works wherever Troupe is installed, and with Python 3.6."""
import ast
import importlib

import pytest

from nova_worker import AGENT

# Python 3.6 parses these, and fails when it runs them.
BUILTIN_GENERICS = {"list", "dict", "set", "tuple", "frozenset", "type"}
NEWER_NAMES = {"dataclasses", "__future__", "capture_output", "removeprefix", "removesuffix", "fromisoformat",
               "monotonic_ns", "nullcontext", "cached_property", "Literal", "Protocol", "TypedDict", "Final"}


@pytest.mark.parametrize("commands, program", [("bin/agent-commands", "bin"), ("libexec/troupe", "bin"),
                                               ("lib/other/commands", "path")])
def test_the_troupe_command_is_found(monkeypatch, tmp_path, commands, program):
    monkeypatch.setattr("sys.dont_write_bytecode", True)
    monkeypatch.syspath_prepend(AGENT)
    for directory in {program, "path"}:
        (tmp_path / directory).mkdir()
        (tmp_path / directory / "troupe").touch(0o755)
    (tmp_path / commands).mkdir(parents=True)
    monkeypatch.setenv("HA_SBIN_DIR", str(tmp_path / commands))
    monkeypatch.setenv("PATH", str(tmp_path / "path"))
    assert importlib.import_module("troupe_api").find_troupe() == str(tmp_path / program / "troupe")


def test_the_sources_need_only_python_3_6():
    for path in AGENT.glob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(), path.name, feature_version=(3, 6))):
            where = f"{path.name}:{getattr(node, 'lineno', 0)}"
            assert not {getattr(node, key, None) for key in ("name", "module", "attr", "arg")} & NEWER_NAMES, where
            assert not (isinstance(node, ast.keyword) and node.arg == "text"), where
            assert not (isinstance(node, ast.Subscript) and getattr(node.value, "id", "") in BUILTIN_GENERICS), where
            for annotation in filter(None, (getattr(node, "annotation", None), getattr(node, "returns", None))):
                assert not any(isinstance(part, ast.BitOr) for part in ast.walk(annotation)), where
