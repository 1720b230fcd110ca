#!/usr/bin/python
"""Ansible module: applies a cluster.toml if it differs from the active configuration.

Node keys are generated on the nodes, so the text cannot contain them. `--keep-nodes` completes it.
"""
import json
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import]


def troupe(module: Any, *words: str) -> Any:
    """Uses JSON, because the text form of an error quotes the line, which may contain a password."""
    status, out, err = module.run_command(["troupe", *words, "--json"], cwd=module.tmpdir)
    answer = json.loads(out or "{}")
    is_report = words[0] in ("diff", "plan") and "changes" in answer and not answer.get("refused")
    if status != 0 and not is_report:
        module.fail_json(msg=f"`troupe {words[0]}` failed. Fix the cause, and run the playbook again.",
                         cause=answer or err)
    return answer


def main() -> None:
    module = AnsibleModule({"content": {"type": "str", "required": True, "no_log": True}}, supports_check_mode=True)
    version = str(troupe(module, "config")["version"])
    Path(module.tmpdir, "cluster.toml").write_text(module.params["content"], encoding="utf-8")
    # Values are left out, because they may be passwords.
    changes = [f"{each['kind']}: {each['subject']}{' (restart)' if each['restarts'] else ''}"
               for each in troupe(module, "diff", version, "cluster.toml", "--keep-nodes")["changes"]]
    if changes and module.check_mode:
        troupe(module, "plan", "cluster.toml", "--keep-nodes")
    elif changes:
        troupe(module, "apply", "cluster.toml", "--keep-nodes", "--version", version, "--yes", "--message", "Ansible")
    module.exit_json(changed=bool(changes), changes=changes, diff={"prepared": "\n".join(changes)})


if __name__ == "__main__":
    main()
