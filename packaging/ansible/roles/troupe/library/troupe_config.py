#!/usr/bin/python
"""Ansible module: applies a cluster.toml if it differs from the active configuration.

Node keys are generated on the nodes, so the text cannot contain them. `--keep-nodes` completes it.
"""
import json
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import]

FILE = ("cluster.toml", "--keep-nodes")


def troupe(module: Any, *words: str, tolerated: str = "") -> Any:
    """Uses JSON, because the text form of an error quotes the line, which may contain a password."""
    status, out, err = module.run_command(["troupe", *words, "--json"], cwd=module.tmpdir)
    answer = json.loads(out or "{}")
    is_report = words[0] in ("diff", "plan") and "changes" in answer and not answer.get("refused")
    if status != 0 and not is_report and answer.get("kind") != tolerated:
        module.fail_json(msg=f"`troupe {words[0]}` failed. Fix the cause, and run the playbook again.",
                         cause=answer or err)
    return answer


def warn_of_plan(module: Any, plan: Any) -> None:
    interrupted = [step["resource"] for step in plan["steps"] if step["action"] in ("stop", "demote")]
    if interrupted:
        module.warn(f"The change stops, restarts, moves or demotes: {', '.join(dict.fromkeys(interrupted))}")
    for text in [each["what"] for each in plan["waits"]] + plan["others"]:
        module.warn(f"Not resolved by this change: {text}")


def main() -> None:
    module = AnsibleModule({"content": {"type": "str", "required": True, "no_log": True}}, supports_check_mode=True)
    version = str(troupe(module, "config")["version"])
    Path(module.tmpdir, "cluster.toml").write_text(module.params["content"], encoding="utf-8")
    # Values appear only with --diff, because Troupe cannot recognize every password.
    changes = [f"{each['kind']}: {each['subject']}{' (restart)' if each['restarts'] else ''}"
               for each in troupe(module, "diff", version, *FILE)["changes"]]
    plan = troupe(module, "plan", *FILE)
    for each in plan["diagnostics"]:
        module.warn(f"{each['key']}: {each['what']}; {each['fix']}")
    if not changes:
        module.exit_json(changed=False, changes=[], steps=[])
    warn_of_plan(module, plan)
    shown = {}
    if module._diff:
        shown["prepared"] = module.run_command(["troupe", "plan", *FILE, "--no-agents"], cwd=module.tmpdir)[1]
    apply = ("apply", *FILE, "--version", version, "--yes", "--message", "Ansible")
    if module.check_mode:  # the role does not restart an older daemon, which has no dry run
        result = troupe(module, *apply, "--dry-run", tolerated="version-mismatch")
    else:
        result = troupe(module, *apply)
    for each in result.get("warnings", []):
        module.warn(each["text"])
    module.exit_json(changed=True, changes=changes, steps=[step["what"] for step in plan["steps"]], diff=shown)


if __name__ == "__main__":
    main()
