#!/usr/bin/python
"""Ansible module: applies a cluster.toml if it differs from the active configuration.

Node keys are generated on the nodes, so the text cannot contain them. The active [node.NAME] sections complete it.
"""
import json
import re
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import]

SET_BY_JOIN = ("addresses", "key", "witness", "light", "restricted", "site")
NODE_SECTION = re.compile(r"""^[ \t]*\[node\.(?P<name>[\w-]+|"[^"\n]+"|'[^'\n]+')\].*\n(?:(?![ \t]*\[).*\n)*""", re.M)


def with_nodes(wanted: str, active: str) -> str:
    """A node that `wanted` omits stays as it is. Any other node keeps those keys of SET_BY_JOIN that `wanted` omits."""
    nodes = {section["name"].strip("\"'"): section[0] for section in NODE_SECTION.finditer(active)}

    def complete(section: "re.Match[str]") -> str:
        given = re.findall(r"^[ \t]*([\w-]+)[ \t]*=", section[0], re.M)
        missing = tuple(f"{key} =" for key in SET_BY_JOIN if key not in given)
        lines = nodes.pop(section["name"].strip("\"'"), "").splitlines(keepends=True)
        return section[0] + "".join(line for line in lines if line.startswith(missing))
    completed = NODE_SECTION.sub(complete, wanted + "\n")
    return completed + "".join(nodes.values())


def troupe(module: Any, *words: str) -> Any:
    """Uses JSON, because the text form of an error quotes the line, which may contain a password."""
    status, out, err = module.run_command(["troupe", *words, "--json"], cwd=module.tmpdir)
    answer = json.loads(out or "{}")
    if status != 0 and not (words[0] == "diff" and "changes" in answer):
        module.fail_json(msg=f"`troupe {words[0]}` failed. Fix the cause, and run the playbook again.",
                         cause=answer or err)
    return answer


def main() -> None:
    module = AnsibleModule({"content": {"type": "str", "required": True, "no_log": True}}, supports_check_mode=True)
    version = str(troupe(module, "config")["version"])
    active = module.run_command(["troupe", "config", "--version", version], check_rc=True)[1]
    Path(module.tmpdir, "cluster.toml").write_text(with_nodes(module.params["content"], active), encoding="utf-8")
    # Values are left out, because they may be passwords.
    changes = [f"{each['kind']}: {each['subject']}{' (restart)' if each['restarts'] else ''}"
               for each in troupe(module, "diff", version, "cluster.toml")["changes"]]
    if changes and module.check_mode:
        troupe(module, "check", "cluster.toml")
    elif changes:
        troupe(module, "apply", "cluster.toml", "--version", version, "--yes", "--message", "Ansible")
    module.exit_json(changed=bool(changes), changes=changes, diff={"prepared": "\n".join(changes)})


if __name__ == "__main__":
    main()
